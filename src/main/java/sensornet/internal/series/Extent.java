package sensornet.internal.series;

import java.util.Map;

/**
 * What a file holds in a span of time. Times are milliseconds since 1970.
 *
 * @param began for each quantity that has values the time of its first, in the order of the columns
 */
public record Extent(long earliest, long latest, Map<String, Long> began) {
}
