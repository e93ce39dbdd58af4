package sensornet.sensor.text;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.base.BoundedMap;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.SensorIds;

/**
 * Lets a sensor keep the sensor id that an earlier release gave it, so that its readings go on in the same CSV file after an upgrade. A
 * sensor id is made from the fields of an input line, and releases differ in which fields they use. For example, release 0.3.0 left some
 * serial numbers out of the id. If the record has a sensor under the old id, this class can return the old id in place of the new one. Each
 * method gives the conditions for one kind of id. Not thread-safe.
 */
final class ContinuedIds {
    private static final int MOST = 2000;

    private final FormerIds former;
    /** What was decided, so that the disk is asked once for each sensor. */
    private final Map<String, String> decided = BoundedMap.of(MOST);
    /** The present id of the sensor that writes to a file. A second one must not share it. */
    private final Map<String, String> writers = BoundedMap.of(MOST);

    ContinuedIds(FormerIds former) {
        this.former = former;
    }

    /**
     * Release 0.1.0 joined {@code model}, {@code id} and {@code channel}, and added no checksum.
     *
     * @param name what the present id was made of
     */
    String ofRadio(String id, String name, Map<String, String> parts) {
        return decided.computeIfAbsent(id, key -> {
            String old = Stream.of("model", "id", "channel").map(parts::get).filter(Objects::nonNull).collect(Collectors.joining("-"));
            // A model alone was the file of all its devices.
            String chosen = old.equals(name) || parts.containsKey("id") ? former.continued(id, SensorIds.safe(old)) : id;
            return claim(chosen, id);
        });
    }

    /**
     * Release 0.2.0 took the tags of a series in the order in which they were written.
     *
     * @param asWritten the id that this gives
     */
    String ofSeries(String id, String asWritten) {
        if (!asWritten.equals(id) && !decided.containsKey(asWritten + ' ' + id)) {
            String chosen = former.recorded().test(asWritten) ? claim(asWritten, id) : id;
            decided.put(asWritten + ' ' + id, chosen);
            decided.putIfAbsent(id, chosen.equals(id) || former.recorded().test(id) ? id : chosen);
        }
        return asWritten.equals(decided.get(asWritten + ' ' + id)) ? asWritten : decided.computeIfAbsent(id, key -> claim(id, id));
    }

    /** Release 0.3.0 overlooked some names of serial numbers. The first device goes on in the file that it had. */
    String ofDevice(String id, String without) {
        return decided.computeIfAbsent(id, key -> !former.continued(id, without).equals(id)
                && id.equals(writers.computeIfAbsent(without + " by serial", file -> id)) ? without : id);
    }

    /** The files alone decide, so each host and each start gives the same answer. */
    String ofPlace(String id, String without) {
        return decided.computeIfAbsent("at " + id, key -> former.continued(id, without));
    }

    boolean hasFile(String id) {
        return former.recorded().test(id);
    }

    private String claim(String file, String id) {
        return id.equals(writers.computeIfAbsent(file, key -> id)) ? file : id;
    }
}
