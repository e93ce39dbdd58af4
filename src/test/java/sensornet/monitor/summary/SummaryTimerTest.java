package sensornet.monitor.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.report.DailyCheck;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

/** Members with their logbooks and their own clocks, on virtual time. */
class SummaryTimerTest {
    private static final long TICK = 5 * 60_000;
    /** Each tick begins with a few close steps, in which the members hear of each other. */
    private static final int ROUNDS = 4;
    private static final long ROUND = 5_000;
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    private static final String DAILY = "daily 08:00 UTC";

    private long now = Instant.parse("2027-03-26T12:00:00Z").toEpochMilli();
    private final MemoryLogbooks logbooks = new MemoryLogbooks(() -> now);
    /** A member without one has stalled. */
    private final Map<String, SummaryTimer> timers = new TreeMap<>();
    private final Map<String, Long> ahead = new HashMap<>();
    /** The period and the true time of each summary that was written. */
    private final List<String> written = new ArrayList<>();

    private void start(String... hosts) {
        for (String host : hosts) {
            Logbook logbook = logbooks.restart(host, true);
            timers.put(host, new SummaryTimer(logbook, new DrillBook(logbook, List::of, () -> false), (schedule, day) -> {
                written.add(day.toString().substring(5) + " at " + Instant.ofEpochMilli(now).toString().substring(5, 16));
                return new SummaryText(day.toString(), "text");
            }));
        }
        view();
    }

    private void view() {
        logbooks.view(timers.keySet().toArray(String[]::new));
    }

    private SummaryBook book() {
        return new SummaryBook(logbooks.host("a"));
    }

    private void append(List<Edit> edits) {
        book().logbook().append("anna", edits, outcome -> { });
    }

    private void add(String schedule) {
        append(book().add(schedule, Set.of(), List.of(), now + ahead.getOrDefault("a", 0L)).edits());
    }

    private void step(String host) {
        timers.get(host).step(new Now(now, now + ahead.getOrDefault(host, 0L)));
    }

    private void run(long ms) {
        for (long end = now + ms; now < end; now += TICK - ROUNDS * ROUND) {
            for (int round = 0; round < ROUNDS; round++, now += ROUND) {
                logbooks.settle();
                timers.keySet().forEach(this::step);
            }
        }
    }

    private List<Memo> memos(String host) {
        List<Memo> memos = new ArrayList<>();
        logbooks.host(host).history(event -> !event.kind().equals(Memo.KIND) || memos.add(Memo.of(event).orElseThrow()));
        return memos;
    }

    @Test
    @Tag("long")
    void daylightSavingDaysGetOneSummaryAndOnlyTheLastMissedSummaryIsSentAfterDowntime() {
        start("a", "b");
        add("daily 02:30 Europe/Berlin");
        run(3 * DAY);
        now = Instant.parse("2027-10-30T12:00:00Z").toEpochMilli();
        start("a", "b");
        run(2 * DAY);
        assertEquals(List.of("03-27 at 03-27T01:30", "03-28 at 03-28T01:30", "03-29 at 03-29T00:30", "10-30 at 10-30T12:00",
                "10-31 at 10-31T00:30", "11-01 at 11-01T01:30"), written);
    }

    @Test
    @Tag("long")
    void summaryIsWrittenOnTimeIfOnlyTheLeadersClockIsWrong() {
        ahead.put("a", 22 * HOUR);
        start("a", "b", "c");
        add(DAILY);
        for (long error : List.of(22 * HOUR, -3 * HOUR, 400 * DAY, -now)) {
            ahead.put("a", error);
            run(DAY);
        }
        assertEquals(List.of("03-27 at 03-27T08:00", "03-28 at 03-28T08:00", "03-29 at 03-29T08:00", "03-30 at 03-30T08:00"), written);
    }

    @Test
    void summaryWithoutAlarmsIsStoredWithOneEmptyAlarmSubject() {
        start("a");
        add(DAILY);
        run(DAY);
        assertEquals(List.of(""), memos("a").get(0).alarmSubjects());
    }

    @Test
    void clockJumpsOnASingleHostNeitherRepeatNorBlockSummaries() {
        start("a");
        add(DAILY);
        run(DAY);
        for (long error : List.of(-5 * HOUR, -30 * DAY, -now, 0L, 100 * DAY, 0L)) {
            ahead.put("a", error);
            run(2 * HOUR);
        }
        run(DAY);
        assertEquals(List.of("03-27 at 03-27T08:00", "07-05 at 03-27T20:00", "03-28 at 03-28T08:00"), written);
    }

    @Test
    @Tag("long")
    void summaryIsWrittenOnceEvenIfAllOtherMembersHaveStalled() {
        start("a", "b", "c");
        logbooks.view("stalled", "b", "c", "a");
        add("monthly 08:00 UTC");
        run(HOUR);
        timers.keySet().retainAll(Set.of("a"));
        run(7 * DAY);
        assertEquals(List.of("04-01 at 04-01T08:00"), written);
        assertEquals("2027-03 UTC", memos("a").get(0).attachment());
    }

    /** Hosts die with what only they know, also in the moment after writing. Two memos with one key are one message. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    @Tag("long")
    void eachDayGetsOneDistinctSummaryDespiteCrashesAndClockErrors(int seed) {
        Random random = new Random(seed);
        start("a", "b", "c", "d");
        add(DAILY);
        run(20 * HOUR - 2 * TICK);
        List<String> hosts = new ArrayList<>(timers.keySet());
        List<String> days = new ArrayList<>();
        for (int day = 0; day < 15; day++, now += DAY - 9 * TICK) {
            days.add(LocalDate.of(2027, 3, 27).plusDays(day).toString());
            ahead.put("b", random.nextLong(-3 * DAY, 3 * DAY));
            for (int tick = 0; tick < 6; tick++, now += TICK) {
                Collections.shuffle(hosts, random);
                for (String host : hosts) {
                    step(host);
                    if (random.nextInt(6) == 0) {
                        logbooks.restart(host, random.nextBoolean());
                        start(host);
                        logbooks.settle();
                    } else if (random.nextBoolean()) {
                        logbooks.settle();
                    }
                }
            }
            run(3 * TICK);
        }
        assertEquals(days, memos("d").stream().distinct().map(Memo::title).toList());
    }

    @Test
    @Tag("long")
    void replacedScheduleSendsTheSummaryOnlyAtTheNewTime() {
        start("a");
        add(DAILY);
        run(HOUR);
        append(book().remove("1").edits());
        add("daily 09:00 UTC");
        run(DAY);
        assertEquals(List.of("03-27 at 03-27T09:00"), written);
    }

    @Test
    @Tag("long")
    void drillSetDuringATimerStepAndThenDisabledLeavesNothingScheduled() {
        start("a");
        logbooks.settle();
        Logbook logbook = book().logbook();
        DrillBook drills = new DrillBook(logbook, List::of, () -> false);
        List<Edit> arriving = new ArrayList<>(drills.set(DAILY, now).edits());
        Logbook changesAfterFirstRead = (Logbook) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Logbook.class},
                (proxy, method, args) -> {
                    Object result = method.invoke(logbook, args);
                    if (!arriving.isEmpty()) {
                        logbook.append("anna", arriving.remove(0));
                    }
                    return result;
                });
        SummaryTimer timer = new SummaryTimer(changesAfterFirstRead, new DrillBook(changesAfterFirstRead, List::of, () -> false),
                (schedule, day) -> new SummaryText("Summary", "text"));
        timer.step(new Now(now, now));
        append(drills.off().edits());
        assertEquals(Long.MAX_VALUE, timer.step(new Now(now, now)));
    }

    @Test
    void buttonTapsSecondsApartCountAsOneDailyCheckAndTapsOnUnknownSummariesAreIgnored() {
        start("a");
        add(DAILY);
        run(DAY);
        String key = memos("a").get(0).key();
        append(book().tap("0123456789abcdef", "nobody", now));
        for (long at : List.of(now, now, now + 2_000, now + 8 * HOUR, now)) {
            append(book().tap(key, "anna", at));
        }
        assertEquals(List.of(new DailyCheck(now, "anna"), new DailyCheck(now + 8 * HOUR, "anna")),
                DailyCheck.between(book().logbook(), 0, Long.MAX_VALUE));
        append(book().remove("1").edits());
        run(DAY);
        assertEquals(1, written.size());
    }
}
