package sensornet.domain.series;

import java.util.Map;

/**
 * The times of a file's first and last reading within a time range, in milliseconds since 1970.
 *
 * @param began the time of each quantity's first value, in column order; quantities without values are omitted
 */
public record Extent(long earliest, long latest, Map<String, Long> began) {
}
