package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.base.json.JsonReader;
import sensornet.domain.health.Finding;
import sensornet.domain.health.Part;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.DrillSent;
import sensornet.monitor.notify.delivery.Person;
import sensornet.monitor.notify.delivery.Phone;
import sensornet.monitor.notify.delivery.PhoneAnswer;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.summary.DrillBook;
import sensornet.monitor.summary.DrillStatus;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;

/** Drills on three hosts, on virtual time. It begins at 03:00 on 2 November, which is a first Monday. */
@FullTier
class DrillTest {
    private static final long DAY = 24 * HOUR;
    private static final String MONTHLY = "monthly Mon 04:00 UTC";
    private static final Person DEPUTY = new Person("Ben", 30 * MINUTE, "salt", "owner");

    private final AlarmGroup g = new AlarmGroup();
    /** Such as "02T04:00 Ben". */
    private final List<String> rung = new ArrayList<>();
    private String lastDrill;
    private String host = "a";

    @BeforeEach
    void start() {
        g.channels = List.of(ChannelSpec.of("owner", ChannelSpec.Kind.NTFY, 0), ChannelSpec.of("chat", ChannelSpec.Kind.TELEGRAM, 0),
                ChannelSpec.of("siren", ChannelSpec.Kind.WEBHOOK, 0));
        g.hasButtons = true;
        g.onArrival = send -> {
            if (send.errand() instanceof Errand.Tell tell && tell.memo().isDrill()) {
                rung.add(Instant.ofEpochMilli(now()).toString().substring(8, 16) + " " + send.channel().id());
                lastDrill = tell.memo().key();
            }
        };
        g.start("a", "b", "c");
        g.reports("f1", -20);
        append(List.of(DEPUTY.edit("Added")));
    }

    private long now() {
        return g.wall("");
    }

    private DrillBook book() {
        return g.member(host).drills;
    }

    private void append(List<Edit> edits) {
        book().logbook().append("maria", edits, outcome -> { });
        g.settle();
    }

    private void set(String schedule) {
        append(book().set(schedule, now()).edits());
    }

    /** Runs the hosts only around each full hour, which is when drills are due. Stepping through whole idle days would take minutes. */
    private void fastForward(long ms) {
        long end = now() + ms;
        while (now() < end) {
            long step = Math.min(end - now(), MINUTE - now() % MINUTE);
            long minuteOfHour = now() % HOUR / MINUTE;
            if (minuteOfHour == 59 || minuteOfHour <= 1) {
                g.run(step);
            } else {
                g.pause(step);
            }
        }
    }

    private void tap(String target) {
        Logbook logbook = book().logbook();
        append(List.of(PhoneAnswer.ofTap(logbook, target, lastDrill, now()).orElseThrow().edit()));
    }

    private Object shown(String member) {
        return ((Map<?, ?>) JsonReader.read(DrillStatus.json(book(), now()))).get(member);
    }

    private List<String> findings() {
        return book().findings(now()).stream().map(finding -> finding.severity().word() + " " + finding.subject()).toList();
    }

    private void assertBothRangOnlyAt(String time) {
        String minuteLater = time.replace(":00", ":01");
        assertEquals(List.of(time + " Ben", minuteLater + " owner"), rung, () -> shown("waits") + " " + g.news());
    }

    @Test
    void drillGoesOnlyToPhonesOnceEachAndIgnoresEscalationDelays() {
        set(MONTHLY);
        assertEquals("2026-11-02T04:00:00Z", shown("next"));
        g.run(HOUR - SECOND);
        g.kill("a");
        host = "b";
        fastForward(DAY + HOUR);
        assertBothRangOnlyAt("02T04:00");
        assertEquals("2026-12-07T04:00:00Z", shown("next"));
        assertEquals(null, shown("waits"));
    }

    @Test
    void rescheduledDrillIsSentOnlyAtTheNewTime() {
        set(MONTHLY);
        g.run(MINUTE);
        set("monthly Mon 05:00 UTC");
        fastForward(3 * HOUR);
        assertBothRangOnlyAt("02T05:00");
    }

    @Test
    void noPhoneRingsAfterTheDrillIsSwitchedOff() {
        set(MONTHLY);
        g.run(MINUTE);
        append(book().off().edits());
        fastForward(2 * HOUR);
        assertEquals(List.of(), rung);
    }

    @Test
    void drillTimeThatPassedBeforeTheScheduleWasSetIsSkipped() {
        set("monthly Mon 02:00 UTC");
        fastForward(DAY);
        assertEquals(List.of(), rung);
        assertEquals("2026-12-07T02:00:00Z", shown("next"));
    }

    @Test
    void phonesRingAMinuteApartDespiteAnUnreachablePhoneAndAFailover() {
        append(List.of(new Person("Cleo", 0, "3", "owner").edit("Added"), new Person("Dan", 0, "4", "owner").edit("Added")));
        set(MONTHLY);
        g.unreachable.add("Ben");
        g.run(HOUR + 30 * SECOND);
        g.kill("a");
        g.run(10 * MINUTE);
        assertEquals(List.of("02T04:00 Cleo", "02T04:01 Dan", "02T04:02 owner"), rung);
    }

    @Test
    void drillsDelayedByAnAlarmAreStillSentAMinuteApart() throws RuleException {
        append(List.of(new Person("Cleo", 0, "3", "owner").edit("Added")));
        set(MONTHLY);
        g.run(HOUR + 10 * SECOND);
        g.reports("f1", -4);
        g.add("f1 above -15");
        g.run(10 * MINUTE);
        g.ask((desk, now) -> desk.acknowledge("f1", "", Double.NaN, now));
        g.run(5 * MINUTE);
        assertEquals(List.of("02T04:00", "02T04:10", "02T04:11"), rung.stream().map(line -> line.split(" ")[0]).toList());
    }

    @Test
    void drillIsSentOnTimeAlthoughOneHostHasAWrongClock() {
        g.clockErrors.put("a", 30 * MINUTE);
        set(MONTHLY);
        g.run(2 * HOUR);
        assertBothRangOnlyAt("02T04:00");
    }

    @Test
    void unacknowledgedAlarmPostponesTheDrillToTheNextDay() throws RuleException {
        set(MONTHLY);
        g.reports("f1", -4);
        g.add("f1 above -15");
        g.run(HOUR + MINUTE);
        g.ask((desk, now) -> desk.acknowledge("f1", "", Double.NaN, now));
        assertEquals("The last drill was postponed because an alarm was not acknowledged.", shown("waits"));
        assertEquals("2026-11-03T04:00:00Z", shown("next"));
        fastForward(2 * DAY);
        assertBothRangOnlyAt("03T04:00");
    }

    @Test
    void drillDelayedByAnUnreachableServerIsNotSentDuringAnAlarm() throws RuleException {
        set(MONTHLY);
        g.offline.addAll(List.of("a", "b", "c"));
        g.run(HOUR + MINUTE);
        g.reports("f1", -4);
        g.add("f1 above -15");
        g.offline.clear();
        g.run(2 * HOUR);
        assertEquals(List.of(), rung);
    }

    @Test
    void drillMissedInAPowerFailureIsSentAtTheSameTimeNextDay() {
        set(MONTHLY);
        g.run(HOUR - MINUTE);
        g.freeze("a", "b", "c");
        g.pause(2 * MINUTE);
        g.start("a", "b", "c");
        g.run(HOUR);
        assertEquals("The last drill has not been sent: the hosts must be running at the scheduled time.", shown("waits"));
        fastForward(DAY);
        assertBothRangOnlyAt("03T04:00");
    }

    /** The boards have no battery, and come back at night with the time of the cut. */
    @Test
    void undeliveredDrillIsNotSentAfterAPowerFailureThatStoppedTheClocks() {
        set(MONTHLY);
        g.offline.addAll(List.of("a", "b", "c"));
        g.run(HOUR + MINUTE);
        g.freeze("a", "b", "c");
        g.pause(14 * HOUR);
        List.of("a", "b", "c").forEach(id -> g.clockErrors.put(id, -14 * HOUR));
        g.offline.clear();
        g.start("a", "b", "c");
        g.run(2 * HOUR);
        assertEquals(List.of(), rung);
    }

    @Test
    void clockJumpPastTheScheduledTimeSendsNoDrill() {
        set(MONTHLY);
        g.run(MINUTE);
        List.of("a", "b", "c").forEach(id -> g.clockErrors.put(id, 20 * HOUR));
        g.run(HOUR);
        assertEquals(List.of(), rung);
    }

    @Test
    void drillUndeliverableForAnHourMovesToTheNextDayAndMarksNoPhoneOverdue() {
        set(MONTHLY);
        g.offline.addAll(List.of("a", "b", "c"));
        g.run(2 * HOUR + MINUTE);
        g.offline.clear();
        g.run(HOUR);
        assertEquals(List.of(), rung);
        assertTrue(book().phones().get().stream().noneMatch(phone -> phone.isOverdue(now() + 30 * DAY)));
        assertThat((String) shown("waits")).startsWith("The last drill has not reached Ben, owner.");
        g.offline.addAll(List.of("a", "b", "c"));
        fastForward(21 * HOUR);
        g.run(HOUR + 20 * MINUTE);
        g.offline.clear();
        g.run(HOUR);
        assertEquals(2, rung.size());
        assertTrue(rung.stream().allMatch(line -> line.startsWith("03T04:")), rung::toString);
    }

    @Test
    void lowMessageQuotaPostponesTheDrillToTheNextDay() {
        set(MONTHLY);
        g.quotaLeft = 0.4;
        g.run(3 * HOUR);
        g.quotaLeft = 1;
        fastForward(DAY);
        assertBothRangOnlyAt("03T04:00");
    }

    @Test
    void anotherHostSendsTheDrillIfTheResponsibleHostHangs() {
        set(MONTHLY);
        g.member("a").hung.add(Part.NOTIFY);
        g.run(HOUR + 10 * MINUTE);
        assertEquals(new TreeSet<>(List.of("Ben", "owner")), new TreeSet<>(rung.stream().map(line -> line.split(" ")[1]).toList()));
    }

    @Test
    void drillUnansweredForThreeDaysIsAFindingUntilAnsweredOrThePersonGetsANewTopic() {
        set("daily 04:00 UTC");
        fastForward(3 * DAY);
        assertEquals(List.of(), findings());
        g.run(HOUR + 2 * MINUTE);
        assertEquals(List.of("trouble Ben", "trouble owner"), findings());
        assertEquals(List.of("peer person test Ben", "peer alarm test"), book().findings(now()).stream().map(Finding::command).toList());
        tap("owner");
        assertEquals(List.of("advice Ben"), findings());
        assertEquals(List.of("not confirmed yet; no answer to the drill of 2 Nov", "answered on 5 Nov"),
                book().phones().get().stream().map(phone -> phone.text(now(), book().zone())).toList());
        rung.clear();
        append(List.of(new Person("Ben", 0, "other", "owner").edit("New code"), DEPUTY.removal("Old code")));
        fastForward(DAY);
        assertEquals(List.of(), findings());
        assertBothRangOnlyAt("06T04:00");
        Phone owner = book().phones().get().get(1);
        assertTrue(owner.isConfirmed(now() + 2 * DAY), "her days count from the drill after her last answer");
        assertFalse(owner.isConfirmed(now() + 3 * DAY));
    }

    @Test
    void drillIsRetriedNextDayOnlyForThePhoneThatWasUnreachable() {
        set(MONTHLY);
        g.unreachable.add("Ben");
        g.run(HOUR + MINUTE);
        append(List.of(new Person("Cleo", 0, "third", "owner").edit("Added")));
        g.run(2 * HOUR);
        g.unreachable.clear();
        assertThat((String) shown("waits")).startsWith("The last drill has not reached Ben.");
        set(MONTHLY); // again, which must not forget him
        fastForward(2 * DAY);
        assertEquals(List.of("02T04:00 owner", "03T04:00 Ben"), rung);
    }

    @Test
    void sentDrillDatedInTheFutureDoesNotBlockTheNextDrill() {
        long nextYear = now() + 365 * DAY;
        append(List.of(new DrillSent("owner", "0".repeat(16), nextYear, nextYear, nextYear).edit()));
        set(MONTHLY);
        g.run(2 * HOUR);
        assertBothRangOnlyAt("02T04:00");
    }

    @Test
    void answeredPhoneStaysConfirmedIfTheSameDrillIsSentAgain() {
        set(MONTHLY);
        g.run(HOUR + MINUTE);
        tap("owner");
        append(List.of(new DrillSent("owner", lastDrill, now(), now() + MINUTE, now()).edit()));
        assertTrue(book().phones().get().get(1).isConfirmed(now() + 4 * DAY));
    }

    @Test
    void fourPhonesThatDoNotAnswerADrillShareOneFinding() {
        append(List.of(new Person("Cleo", 0, "3", "owner").edit("Added"), new Person("Dan", 0, "4", "owner").edit("Added")));
        set(MONTHLY);
        g.run(2 * HOUR);
        assertEquals(List.of("alarms may not reach Ben, Cleo, Dan, owner, whose phones have not answered a drill"),
                book().findings(now() + 3 * DAY).stream().map(Finding::text).toList());
        assertEquals("peer alarm test", book().findings(now() + 3 * DAY).get(0).command());
    }

    @Test
    void logbookKeepsOnly200DrillAnswersOfRemovedPhonesAndAnActivePhoneStaysConfirmed() {
        append(List.of(new PhoneAnswer("owner", 1, List.of("1")).edit()));
        append(IntStream.range(0, 300).mapToObj(i -> new PhoneAnswer("old" + i, 1, List.of("1")).edit()).toList());
        assertEquals(201, book().logbook().all(PhoneAnswer.KIND).size());
        assertTrue(book().phones().get().get(1).isConfirmed(now()));
    }

    @Test
    void switchingDrillsOffAlsoCancelsAnUndeliveredDrill() {
        set("daily 04:00 UTC");
        g.offline.addAll(List.of("a", "b", "c"));
        g.run(HOUR + MINUTE);
        append(book().off().edits());
        g.offline.clear();
        fastForward(DAY + HOUR);
        assertEquals(List.of(), rung);
        assertEquals(null, shown("schedule"));
    }
}
