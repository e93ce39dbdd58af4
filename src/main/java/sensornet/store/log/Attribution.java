package sensornet.store.log;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.payload.Payload;
import sensornet.store.csv.Row;
import sensornet.store.file.Bytes;
import sensornet.store.log.Holes.Hole;

/**
 * Gives readings that come back from the CSV files their origin and counter, which a row does not have. Duplicates are recognised by the
 * counters alone. So what matters is that each origin gets as many readings as its counters leave out; which ones, the sensors tell.
 */
final class Attribution {
    private final Map<Identity, Long> lastOf;
    /** Which origin took the newest reading of each sensor. */
    private final Map<String, Identity> lastOrigin = new HashMap<>();
    /** Which other one had it before. Two hosts may read one sensor in turn. */
    private final Map<String, Identity> formerOrigin = new HashMap<>();

    /** @param lastOf the counters before the first run */
    Attribution(Map<Identity, Long> lastOf) {
        this.lastOf = new HashMap<>(lastOf);
    }

    static void sensors(Run run, Consumer<String> each) {
        Row row = new Row();
        for (int at = 0; at < run.size(); at++) {
            at = row.read(run.payloads(), at, run.size());
            if (row.isReading()) {
                each.accept(row.sensor());
            }
        }
    }

    /** Takes the next sound run. */
    void add(Run run) {
        lastOf.put(run.origin(), run.lastN());
        learn(run);
    }

    /** Takes a run that the counters count already. */
    void learn(Run run) {
        sensors(run, sensor -> {
            Identity former = lastOrigin.put(sensor, run.origin());
            if (former != null && !former.equals(run.origin())) {
                formerOrigin.put(sensor, former);
            }
        });
    }

    /**
     * The next readings of a hole as runs.
     *
     * @param unknown the origin of those that fit no other
     */
    List<Entries> runs(Hole hole, long first, byte[][] payloads, Identity unknown) {
        List<Entries> runs = new ArrayList<>();
        Bytes run = new Bytes(1_024);
        List<String> sensors = new ArrayList<>();
        Map<String, Identity> behind = new HashMap<>();
        Map<Identity, Long> toCome = new HashMap<>();
        Row row = new Row();
        for (byte[] payload : payloads) {
            row.read(payload, 0, payload.length);
            sensors.add(row.sensor());
            toCome.merge(behind.computeIfAbsent(row.sensor(), sensor -> behind(sensor, hole, unknown)), 1L, Long::sum);
        }
        Identity current = null;
        int count = 0;
        for (int i = 0; i < payloads.length; i++) {
            Identity next = behind.get(sensors.get(i));
            toCome.merge(next, -1L, Long::sum);
            Identity origin = originOf(sensors.get(i), hole, next, toCome, unknown);
            if (count > 0 && (!origin.equals(current) || run.size + payloads[i].length > Run.MAX_BYTES)) {
                runs.add(finish(first + i, current, count, run));
                count = 0;
            }
            run.put(payloads[i], 0, payloads[i].length).put(Payload.SEPARATOR);
            count++;
            current = origin;
            lastOf.merge(origin, 1L, Long::sum);
        }
        runs.add(finish(first + payloads.length, current, count, run));
        return runs;
    }

    private Entries finish(long next, Identity origin, int count, Bytes run) {
        byte[] payloads = Arrays.copyOf(run.buf, run.size - 1);
        run.clear();
        return new Entries(next - count, new Run(origin, lastOf.get(origin) - count + 1, count, payloads));
    }

    /** Who has the sensor behind the hole. If it gives no more readings, that is taken to be the same host as before. */
    private Identity behind(String sensor, Hole hole, Identity unknown) {
        String host = lastOrigin.getOrDefault(sensor, unknown).id();
        return hole.nextOrigin().getOrDefault(sensor, hole.nextCounter().keySet().stream()
                .filter(origin -> origin.id().equals(host) && lacking(origin, hole) > 0).min(Identity::compareTo).orElse(unknown));
    }

    /** @param toCome for each origin, how many more readings follow whose sensors it has behind the hole */
    private Identity originOf(String sensor, Hole hole, Identity behind, Map<Identity, Long> toCome, Identity unknown) {
        Identity before = lastOrigin.get(sensor);
        if (lacking(before, hole) > 0) {
            return before;
        }
        boolean endsHere = before != null && !hole.nextCounter().containsKey(before);
        if (lacking(behind, hole) > (endsHere ? toCome.get(behind) : 0)) { // after a restart, the last readings are those of the new origin
            return behind;
        }
        if (endsHere) {
            return before;
        }
        Identity former = formerOrigin.getOrDefault(sensor, unknown);
        Identity other = hole.nextCounter().keySet().stream().filter(origin -> lacking(origin, hole) > 0).sorted()
                .max(Comparator.comparingLong(origin -> lacking(origin, hole) - toCome.getOrDefault(origin, 0L)))
                .orElse(hole.nextCounter().containsKey(former) ? unknown : former);
        lastOrigin.put(sensor, other);
        return other;
    }

    /** How many further readings the counters of that origin leave out. */
    private long lacking(Identity origin, Hole hole) {
        return hole.nextCounter().getOrDefault(origin, 0L) - lastOf.getOrDefault(origin, 0L) - 1;
    }
}
