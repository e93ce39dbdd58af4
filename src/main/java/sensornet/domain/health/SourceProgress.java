package sensornet.domain.health;

/**
 * The progress of one source towards its first reading since startup. Only the peer knows under which id a program or a probe reports.
 *
 * @param source the id of the source's {@code --sensor} option
 * @param sensor the sensor id of its first reading, or the expected id until there is a reading
 * @param first the timestamp of its first reading, or empty if it has submitted none
 * @param standsBy whether the source has taken readings, but has left them all to another host to record
 * @param trouble the source's current problem; empty if none is known, and always once the source has submitted a reading
 */
public record SourceProgress(String source, String sensor, String first, boolean standsBy, String trouble) {
}
