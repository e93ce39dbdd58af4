package sensornet.sensor.text;

import java.util.List;
import java.util.Map;

/**
 * A measurement and its tags, which together name a sensor in InfluxDB and Telegraf.
 *
 * @param tags in the order in which they were written
 */
record Series(String measurement, List<Map.Entry<String, String>> tags) {
    /** Returns the series with its tags sorted by key, so that their original order does not matter. */
    Series sorted() {
        return tags.size() < 2 ? this : new Series(measurement, tags.stream().sorted(Map.Entry.comparingByKey()).toList());
    }

    String name() {
        StringBuilder name = new StringBuilder(measurement);
        tags.forEach(tag -> name.append('-').append(tag.getValue()));
        return name.toString();
    }

    /** Returns the field that names the sensor. */
    Field field() {
        return new Field("name", "name", sorted().name(), false, this, null);
    }
}
