package sensornet.replication.logbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LogbookStateTest {
    private final LogbookState a = new LogbookState();
    private final LogbookState b = new LogbookState();
    private long origins;

    private LogbookEvent edit(LogbookState at, long timeMs, Edit edit) {
        LogbookEvent event = at.next(new EventId(--origins, 1), timeMs, "p", "", edit);
        at.add(event);
        return event;
    }

    private static Edit put(String value) {
        return Edit.put("name", "s1", Map.of("text", value));
    }

    @Test
    void causallyLaterEditWinsDespiteAnOlderTimestamp() {
        b.add(edit(a, 4_000_000_000_000L, put("from the future")));
        LogbookEvent later = edit(b, 0, put("from 1970"));
        a.add(later);
        assertEquals(List.of(later), a.all("name"));
        assertEquals(List.of(later), b.all("name"));
    }

    @Test
    void aPutSurvivesAConcurrentRemoval() {
        b.add(edit(a, 1, put("old")));
        LogbookEvent renamed = edit(a, 2, put("new"));
        a.add(edit(b, 3, Edit.remove("name", "s1")));
        b.add(renamed);
        assertEquals(Optional.of(renamed), a.get("name", "s1"));
        assertEquals(Optional.of(renamed), b.get("name", "s1"));
    }

    @Test
    void removalDeletesBothOfTwoConcurrentPuts() {
        LogbookEvent one = edit(a, 1, put("one"));
        a.add(edit(b, 1, put("other")));
        edit(a, 2, Edit.remove("name", "s1"));
        assertFalse(a.add(one));
        assertEquals(Optional.empty(), a.get("name", "s1"));
    }

    @Test
    void sameEventsInAnyOrderGiveTheSameState() {
        Random random = new Random(1);
        for (int round = 0; round < 100; round++) {
            List<LogbookState> hosts = List.of(new LogbookState(), new LogbookState(), new LogbookState());
            List<LogbookEvent> events = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                LogbookState host = hosts.get(random.nextInt(3));
                events.subList(0, random.nextInt(i + 1)).forEach(host::add);
                events.add(edit(host, 0, new Edit(Edit.Action.values()[random.nextInt(3)], "name", "s" + random.nextInt(3), Map.of())));
            }
            for (LogbookState host : hosts) {
                Collections.shuffle(events, random);
                events.forEach(host::add);
                assertEquals(hosts.get(0).all("name"), host.all("name"));
                assertEquals(hosts.get(0).bytes(LogbookShare.OTHER), host.bytes(LogbookShare.OTHER));
            }
        }
    }

    @Test
    void cachedListOfAKindIsUpToDateAfterEveryEvent() {
        Random random = new Random(1);
        List<String> kinds = List.of("name", "place");
        List<String> keys = List.of("s0", "s1", "s2");
        for (int i = 0; i < 500; i++) {
            Edit change = new Edit(Edit.Action.values()[random.nextInt(3)], kinds.get(i % 2), keys.get(random.nextInt(3)), Map.of());
            a.add(edit(random.nextBoolean() ? a : b, 0, change));
            for (String kind : kinds) {
                assertEquals(keys.stream().flatMap(key -> a.get(kind, key).stream()).sorted(LogbookEvent.ORDER).toList(), a.all(kind));
            }
        }
    }

    @Test
    void removedKeysTakeNoMemory() {
        a.add(Events.churn(1, 1));
        a.add(Events.churn(1, 2));
        long afterOne = a.bytes(LogbookShare.OTHER);
        for (int n = 3; n <= 10_000; n++) {
            a.add(Events.churn(1, n));
        }
        assertEquals(afterOne, a.bytes(LogbookShare.OTHER));
        assertEquals(1, a.ids().rangeCount());
        assertEquals(List.of(), a.all("example"));
    }

    @Test
    void fullStateAcceptsOnlyEventsThatShrinkIt() {
        a.add(Events.churn(1, 1));
        assertFalse(a.fits(Events.churn(1, 3), a.bytes(LogbookShare.OTHER)));
        assertFalse(a.fits(Events.churn(1, 4), a.bytes(LogbookShare.OTHER)));
        assertTrue(a.fits(Events.churn(1, 2), a.bytes(LogbookShare.OTHER)));
    }
}
