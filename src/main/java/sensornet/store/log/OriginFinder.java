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
 * Works out which origin took each reading that a {@link ProvenRepair} gets from the CSV files, since a row does not say so.
 *
 * <p>Each origin counts its readings. If its counter is 7 before a hole and goes on with 11 behind it, three readings in the hole are its
 * own. Which three is decided by the sensors that this origin had before and behind the hole. So no counter is ever made up.
 */
final class OriginFinder {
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

    /** Takes the runs of a sealed file. If a hole is at the beginning of a file, only the file before shows who had which sensor. */
    void learn(Disk disk, SealedFiles.Part part, long upTo) throws IOException {
        JournalLine line = new JournalLine();
        try (SealedFile file = Heads.open(disk, part)) {
            for (LineScanner lines = new LineScanner(file, file.begin()); lines.next(); ) {
                if (line.parse(lines.buf, lines.from, lines.to) && line.kind == JournalLine.ENTRIES && line.first <= upTo) {
                    learn(line.toEntries(line.toIdentity()).run());
                }
            }
        } catch (SealedFile.Damage e) {
            lastOrigin.clear(); // then the counters alone decide
        }
    }

    /**
     * Returns a function that gives the origin of each of these readings, and must be called in their order. Only an origin that still
     * lacks a reading is chosen. The first choice is the one that had the sensor before the hole, and the second the one that has it behind
     * the hole. Otherwise it is the one that would lack most readings in the end.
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
