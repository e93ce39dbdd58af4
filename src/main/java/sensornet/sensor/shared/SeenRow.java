package sensornet.sensor.shared;

/**
 * The details of a committed row that are needed to coordinate hosts that share a source.
 *
 * @param host the peer that submitted the row, or empty if unknown, as at very high reading rates
 * @param millis the row's timestamp in milliseconds since 1970, on a clock that may be wrong
 */
public record SeenRow(String host, String sensor, String timestamp, long millis) {
}
