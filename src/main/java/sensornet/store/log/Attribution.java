package sensornet.store.log;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.store.Disk;
import sensornet.store.csv.Row;
import sensornet.store.file.LineScanner;
import sensornet.store.log.Holes.Hole;

/**
 * Deals out the readings of a {@link ProvenRefill} to their origins, which a row does not name. How many each origin gets is known, since
 * its counters leave them out; the sensors only tell which ones. So no counter is ever made up.
 */
final class Attribution {
    /** Which origin took the newest reading of each sensor. */
    private final Map<String, Identity> lastOrigin = new HashMap<>();
    private final Row row = new Row();

    static void sensors(Run run, Consumer<String> each) {
        Row row = new Row();
        for (int at = 0; at < run.size(); at++) {
            at = row.read(run.payloads(), at, run.size());
            if (row.isReading()) {
                each.accept(row.sensor());
            }
        }
    }

    /** Takes a sound run. */
    void learn(Run run) {
        sensors(run, sensor -> lastOrigin.put(sensor, run.origin()));
    }

    /** For a hole near the beginning, only the file before tells whose the sensors were. */
    void learn(Disk disk, SealedFiles.Part part, long upTo) throws IOException {
        JournalLine line = new JournalLine();
        try (SealedFile file = Heads.open(disk, part)) {
            for (LineScanner lines = new LineScanner(file, file.begin()); lines.next(); ) {
                if (line.parse(lines.buf, lines.from, lines.to) && line.kind == JournalLine.ENTRIES && line.first <= upTo) {
                    learn(line.toEntries(line.toIdentity()).run());
                }
            }
        } catch (SealedFile.Damage e) {
            lastOrigin.clear(); // the counters will do
        }
    }

    /**
     * The origin of each of these readings, asked in their order. Of those that lack a reading, it is the one that had the sensor before
     * the hole, or the one that has it behind, or the one that would be left with most.
     *
     * @param counters counts the readings as they are dealt out
     * @param standIn gets those that no origin lacks
     */
    Function<byte[], Identity> dealing(Hole hole, byte[][] payloads, Map<Identity, Long> counters, Identity standIn) {
        ToLongFunction<Identity> lacking = origin -> hole.nextCounter().getOrDefault(origin, 0L) - counters.getOrDefault(origin, 0L) - 1;
        Predicate<Identity> lacks = origin -> lacking.applyAsLong(origin) > 0;
        Map<String, Identity> behind = new HashMap<>(hole.nextOrigin());
        Map<Identity, Long> toCome = new HashMap<>();
        for (byte[] payload : payloads) {
            toCome.merge(behind.computeIfAbsent(sensor(payload), sensor -> hole.nextCounter().keySet().stream().filter(lacks).sorted()
                    .filter(origin -> origin.id().equals(lastOrigin.getOrDefault(sensor, standIn).id())) // another start of that host
                    .findFirst().orElse(standIn)), 1L, Long::sum);
        }
        return payload -> {
            String sensor = sensor(payload);
            toCome.merge(behind.get(sensor), -1L, Long::sum);
            return Stream.of(lastOrigin.get(sensor), behind.get(sensor)).filter(lacks).findFirst().orElseGet(() -> {
                lastOrigin.put(sensor, hole.nextCounter().keySet().stream().filter(lacks).sorted()
                        .max(Comparator.comparingLong(origin -> lacking.applyAsLong(origin) - toCome.getOrDefault(origin, 0L)))
                        .orElse(standIn));
                return lastOrigin.get(sensor);
            });
        };
    }

    private String sensor(byte[] payload) {
        row.read(payload, 0, payload.length);
        return row.sensor();
    }
}
