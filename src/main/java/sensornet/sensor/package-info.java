/**
 * The sources that {@code --sensor} accepts, and the running sensors of a peer. Every source has its own thread, named {@code sensor-<id>}.
 * It passes its readings to one {@link sensornet.sensor.source.ReadingSink}, which blocks while the group accepts nothing. To add a source,
 * add a line to {@link sensornet.sensor.Sources}. Start with {@link sensornet.sensor.Sensors}.
 *
 * <pre>
 *   package   used by                purpose
 *   device    iio, hwmon             DeviceSources finds devices; DevicePoll reads a device
 *   program   exec, follow, serial   ExecPoll and FollowSource run a Program; SerialSource runs stty and cat
 *   text      stdin                  LinePump reads lines; StdinParser and ProgramLines parse them
 *   limit     (shared)               SensorLimit refuses sensors beyond --max-sensors
 *   guard     (shared)               timeouts, retries, ranges, offsets, and logging of sensor failures
 *   source    (shared)               basic types: readings, sources and their options
 * </pre>
 *
 * <p>Readings also arrive through {@code listen} (HTTP devices) and {@code imports} (files). They await commits with {@code submit}.
 * {@code shared} records a sensor once when several hosts read it.
 */
package sensornet.sensor;
