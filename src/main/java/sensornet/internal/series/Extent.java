package sensornet.internal.series;

import java.util.Map;

/**
 * When the readings of a file begin and end within a span of time. Times are milliseconds since 1970.
 *
 * @param began for each quantity that has values the time of its first, in the order of the columns
 */
public record Extent(long earliest, long latest, Map<String, Long> began) {
}
