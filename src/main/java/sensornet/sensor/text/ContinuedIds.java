package sensornet.sensor.text;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.base.BoundedMap;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.SensorIds;

/**
 * Lets a sensor keep the id that an earlier release gave it, so that its readings continue in the same CSV file after an upgrade. An id is
 * built from the fields of an input line, and releases differ in which fields they use. If the history has a sensor under the old id, this
 * class can return the old id in place of the new one. Each method handles one kind of id. Not thread-safe.
 */
final class ContinuedIds {
    private static final int MAX_CACHED = 2000;

    private final FormerIds former;
    /** Caches the chosen ids, so that the disk is checked only once for each sensor. */
    private final Map<String, String> decided = BoundedMap.of(MAX_CACHED);
    /** Maps each file's id to the current id of the sensor that claimed the file, so that no other sensor can claim it. */
    private final Map<String, String> writers = BoundedMap.of(MAX_CACHED);

    ContinuedIds(FormerIds former) {
        this.former = former;
    }

    /**
     * Returns the id under which to record a radio sensor: {@code id}, or its id from release 0.1.0 if the sensor continues that CSV file.
     * That release joined the fields {@code model}, {@code id} and {@code channel}, and never appended a checksum.
     *
     * @param name the text from which {@code id} was built
     */
    String ofRadio(String id, String name, Map<String, String> parts) {
        return decided.computeIfAbsent(id, key -> {
            String old = Stream.of("model", "id", "channel").map(parts::get).filter(Objects::nonNull).collect(Collectors.joining("-"));
            // Without an "id" field, several devices of one model may have shared the old file. Such a device continues the file only if no
            // other field has become part of its name.
            String chosen = old.equals(name) || parts.containsKey("id") ? former.continued(id, SensorIds.safe(old)) : id;
            return claim(chosen, id);
        });
    }

    /**
     * Returns the id under which to record an InfluxDB series: {@code id}, or {@code asWritten} to continue an existing CSV file.
     *
     * @param id the id built from the sorted tags
     * @param asWritten the id that release 0.2.0 built, from the tags in the order in which they were sent
     */
    String ofSeries(String id, String asWritten) {
        if (!asWritten.equals(id) && !decided.containsKey(asWritten + ' ' + id)) {
            String chosen = former.recorded().test(asWritten) ? claim(asWritten, id) : id;
            decided.put(asWritten + ' ' + id, chosen);
            decided.putIfAbsent(id, chosen.equals(id) || former.recorded().test(id) ? id : chosen);
        }
        return asWritten.equals(decided.get(asWritten + ' ' + id)) ? asWritten : decided.computeIfAbsent(id, key -> claim(id, id));
    }

    /**
     * Returns the id to use for a device with a serial number, which release 0.3.0 left out of some ids. If only the id without the serial
     * number has a file, the first device seen continues that file.
     */
    String ofDevice(String id, String withoutSerial) {
        return decided.computeIfAbsent(id, key -> !former.continued(id, withoutSerial).equals(id)
                && id.equals(writers.computeIfAbsent(withoutSerial + " by serial", file -> id)) ? withoutSerial : id);
    }

    /**
     * Chooses between an id that ends with a place, such as {@code esp-kitchen}, and the same id without it, {@code esp}. Returns
     * {@code withoutPlace} if it has a CSV file and {@code id} has none. The result depends only on the files, so it is the same on every
     * host and after a restart.
     */
    String ofPlace(String id, String withoutPlace) {
        return decided.computeIfAbsent("at " + id, key -> former.continued(id, withoutPlace));
    }

    boolean hasFile(String id) {
        return former.recorded().test(id);
    }

    private String claim(String file, String id) {
        return id.equals(writers.computeIfAbsent(file, key -> id)) ? file : id;
    }
}
