package sensornet.monitor.alarm.book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.monitor.alarm.book.AlarmRecords.PastAlarm;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.store.logbook.MadeUpPast;

/** The index gives the alarms that a reading of every event gives. */
@Tag("long")
class PastAlarmsTest {
    @Test
    void indexedAlarmHistoryMatchesAFullScanOfTheLogbook(@TempDir Path dir) throws IOException {
        int compared = 0;
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            MadeUpPast past = new MadeUpPast(dir, random);
            for (int round = 0; round < 6; round++) {
                past.goOn();
                long from = past.someTime();
                long to = from + 700 * MadeUpPast.HOUR;
                int most = List.of(1, 10, 4_000).get(random.nextInt(3));
                Predicate<Alarm> wanted = alarm -> !alarm.source().sensor().equals("s0") && alarm.evidence().from() < to;
                Predicate<PastAlarm> needed = each -> each.ending() == null ? each.acknowledgements().size() != 1
                        : each.alarm().since() + each.ending().lastedMs() > from;
                List<PastAlarm> expected = scan(past, wanted, most);
                for (Logbook logbook : List.of(past, past.indexed)) {
                    List<PastAlarm> outlines = AlarmRecords.outlines(logbook, wanted, most, needed);
                    assertEquals(expected, AlarmRecords.outlines(logbook, wanted, most, any -> true), "seed " + seed);
                    assertEquals(expected.stream().filter(needed).toList(), outlines.stream().filter(needed).toList(), "seed " + seed);
                    assertEquals(times(expected), times(outlines), "seed " + seed);
                    assertTrue(outlines.stream().filter(needed.negate()).allMatch(each -> each.alarm().text().isEmpty()), "not read");
                }
                compared += expected.size();
            }
        }
        assertTrue(compared > 1_000, "only " + compared);
    }

    private static List<List<Object>> times(List<PastAlarm> alarms) {
        return alarms.stream().map(past -> List.<Object>of(past.alarm().id(), past.alarm().source(), past.alarm().since(),
                past.alarm().evidence().from(), past.alarm().evidence().newest().time(), past.raised())).toList();
    }

    /** As release 0.4.0 does it. */
    private static List<PastAlarm> scan(Logbook logbook, Predicate<Alarm> wanted, int most) {
        Map<String, PastAlarm> all = new LinkedHashMap<>();
        logbook.history(event -> {
            if (event.action() == Edit.Action.PUT && List.of(AlarmBook.RAISED, AlarmBook.ACK, AlarmBook.CLEARED).contains(event.kind())) {
                Alarm.of(event).filter(wanted).ifPresent(alarm -> all.compute(alarm.id(),
                        (id, known) -> with(known != null ? known : new PastAlarm(alarm, 0, List.of(), null), alarm, event)));
                if (all.size() > most) {
                    all.remove(all.keySet().iterator().next());
                }
            }
            return true;
        });
        return all.values().stream().sorted(Comparator.comparingLong(past -> past.alarm().since())).toList();
    }

    private static PastAlarm with(PastAlarm known, Alarm alarm, LogbookEvent event) {
        String zone = known.ending() == null ? event.field("zone") : known.zone();
        if (event.kind().equals(AlarmBook.RAISED)) {
            return known.raised() != 0 ? known : new PastAlarm(alarm, event.timeMs(), known.acknowledgements(), known.ending(), "",
                    known.hasRecovered(), zone);
        }
        if (event.kind().equals(AlarmBook.CLEARED)) {
            return known.ending() != null ? known : new PastAlarm(known.alarm(), known.raised(), known.acknowledgements(), alarm, "",
                    event.field("recovered").equals("true"), zone);
        }
        List<AlarmBoard.Acknowledgement> acks = new ArrayList<>(known.acknowledgements());
        acks.add(new AlarmBoard.Acknowledgement(event.author(), event.timeMs(), event.field("comment")));
        return new PastAlarm(known.alarm(), known.raised(), List.copyOf(acks), known.ending(), "", known.hasRecovered(), zone);
    }
}
