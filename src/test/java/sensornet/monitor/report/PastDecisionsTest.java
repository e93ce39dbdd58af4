package sensornet.monitor.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.domain.calibration.Calibration;
import sensornet.domain.series.ValidityPeriod;
import sensornet.monitor.export.Intervals;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.store.logbook.MadeUpPast;

/** The index gives a report the rules, checks and calibrations that a reading of every event gives. */
@Tag("long")
class PastDecisionsTest {
    private static final Set<String> KINDS = Set.of("rule", "name");

    @Test
    void indexGivesTheSameRulesChecksAndCalibrationsAsAFullScan(@TempDir Path dir) throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            MadeUpPast past = new MadeUpPast(dir, new Random(seed));
            for (int round = 0; round < 6; round++) {
                past.goOn();
                long now = round % 3 == 0 ? past.someTime() : past.now(); // the clock of the asked host may be wrong too
                Map<LogbookEvent, Long> times = believedTimes(past, now);
                List<ValidityPeriod> validities = ValidityPeriod.all(past.indexed, KINDS, now);
                assertEquals(ValidityPeriod.all(past, KINDS, now), validities, "seed " + seed);
                for (ValidityPeriod validity : validities) {
                    assertEquals(times.get(validity.put()), validity.from(), "seed " + seed);
                }
                long from = past.someTime();
                long to = from + 300 * MadeUpPast.HOUR;
                List<LogbookEvent> all = new ArrayList<>();
                past.history(all::add);
                assertEquals(all.stream().flatMap(event -> DailyCheck.of(event).stream()).filter(one -> one.at() >= from && one.at() < to)
                        .distinct().sorted(Comparator.comparingLong(DailyCheck::at)).toList(), DailyCheck.between(past.indexed, from, to));
                assertEquals(all.stream().filter(event -> event.kind().equals(Calibration.KIND)).sorted(LogbookEvent.ORDER)
                        .map(Calibration::of).toList(), Calibration.history(past.indexed), "seed " + seed);
            }
        }
    }

    /** As release 0.4.0 does it. */
    private static Map<LogbookEvent, Long> believedTimes(Logbook logbook, long now) {
        long first = Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();
        Map<LogbookEvent, Long> times = new TreeMap<>(LogbookEvent.ORDER);
        long[] believed = {0};
        Predicate<LogbookEvent> reader = event -> {
            believed[0] = event.timeMs() >= first && event.timeMs() <= now + Intervals.DAY ? event.timeMs() : believed[0];
            if (KINDS.contains(event.kind())) {
                times.putIfAbsent(event, Math.min(now, believed[0]));
            }
            return true;
        };
        logbook.history(reader);
        KINDS.stream().flatMap(kind -> logbook.all(kind).stream()).forEach(reader::test);
        return times;
    }
}
