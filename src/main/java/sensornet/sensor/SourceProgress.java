package sensornet.sensor;

import sensornet.base.Internal;

/**
 * The progress of one source since its peer started. Only the peer knows under which id a program or a probe reports.
 *
 * @param source the id of the source's {@code --sensor} option
 * @param sensor the sensor id of its first reading, or the expected id until there is a reading
 * @param first the timestamp of its first reading, or empty if it has submitted none
 * @param standsBy whether the source has taken a reading, but left it to another host to record
 * @param trouble the source's current problem, or empty if none is known
 */
@Internal
public record SourceProgress(String source, String sensor, String first, boolean standsBy, String trouble) {
}
