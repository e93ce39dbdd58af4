/**
 * Where readings come from: the sources that {@code --sensor} knows, and the running sensors of a peer. Every source has its own thread,
 * named {@code sensor-<id>}. It hands its readings to one {@link sensornet.sensor.source.ReadingSink}, which blocks while the group accepts
 * nothing. To add a source, add a line to {@link sensornet.sensor.Sources}. Start with {@link sensornet.sensor.Sensors}.
 *
 * <pre>
 *   device    iio, hwmon      DeviceSources finds Devices; DevicePoll reads one
 *   program   exec, follow    ExecPoll and FollowSource run a Program
 *             serial          SerialSource runs stty and cat
 *   limit     behind them     SensorLimit refuses sensors beyond --max-sensors
 *   text      stdin           LinePump takes lines; StdinParser and ProgramLines understand them
 *   guard     around them     deadlines, retries, ranges, offsets, and what is said when a sensor fails
 *   source    below them      what a reading, a source and its options are
 * </pre>
 */
package sensornet.sensor;
