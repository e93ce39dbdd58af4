package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.monitor.alarm.book.LogbookEntry;
import sensornet.monitor.alarm.judge.Sample;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** An alarm reaches a new watcher before its rows do. Older rows may end it only if the sensor's clock was set back (A8). */
@Tag("long")
class SlowMergeTest {
    private final AlarmGroup group = new AlarmGroup();

    private void monitorOnB() throws RuleException {
        group.reports("b", "freezer", Rule.TEMPERATURE, -20);
        group.add("freezer above -15 for 10m");
        group.run(5 * MINUTE);
    }

    private void switchOffAForAnHour() throws RuleException {
        group.start("a", "b").recordsWhileOff = false;
        monitorOnB();
        group.kill("a");
        group.run(HOUR);
    }

    /** Host a has no clock battery and boots before its network. It becomes the watcher, and gets the first half of the missed rows. */
    private void beginMerge(int lagSeconds) {
        reconnect();
        deliverOldRowsAfter(lagSeconds);
    }

    private void reconnect() {
        group.run(15 * MINUTE);
        group.clockErrors.put("a", -HOUR);
        group.offline.add("a");
        group.restartAlone("a");
        group.run(MINUTE);
        group.offline.clear();
        group.stops("freezer"); // New readings wait behind the old ones.
        group.view("a", "b");
    }

    private void deliverOldRowsAfter(int lagSeconds) {
        group.run(lagSeconds * SECOND);
        group.deliverHalfOfTheMissedRows();
        group.run(SECOND);
    }

    private List<String> allClears(String ruleWord) {
        return group.received.stream().filter(notice -> notice.rule().contains(ruleWord))
                .filter(notice -> notice.state() == Notice.State.CLEARED && !notice.unresolved()).map(Notice::text).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 70, 300})
    void coldRowsFromBeforeAThawSendNoAllClear(int lagSeconds) throws RuleException {
        switchOffAForAnHour();
        group.reports("b", "freezer", Rule.TEMPERATURE, -2);
        beginMerge(lagSeconds);
        group.merge("a", "b");
        group.reports("b", "freezer", Rule.TEMPERATURE, -2);
        group.run(30 * MINUTE);
        assertThat(allClears("above")).isEmpty();
        group.reports("b", "freezer", Rule.TEMPERATURE, -20);
        group.run(15 * MINUTE);
        assertThat(allClears("above")).hasSize(1);
    }

    @Test
    void coldRowsSendNoAllClearIfTheMergeIsInterruptedForOverTenMinutes() throws RuleException {
        switchOffAForAnHour();
        group.reports("b", "freezer", Rule.TEMPERATURE, -2);
        reconnect();
        group.run(3 * SECOND);
        group.cut(List.of("a"), List.of("b"));
        group.run(15 * MINUTE);
        group.view("a", "b");
        deliverOldRowsAfter(3);
        group.merge("a", "b");
        assertThat(allClears("above")).isEmpty();
    }

    @Test
    void coldRowsFromBeforeAThawAreNotShownAsItsCurrentValue() throws RuleException {
        switchOffAForAnHour();
        group.reports("b", "freezer", Rule.TEMPERATURE, -2);
        beginMerge(3);
        assertThat(group.board("a").toString()).contains("above -15").doesNotContain("now it is");
    }

    @Test
    void coldRowsSendNoAllClearIfTheirHostFailsDuringTheMerge() throws RuleException {
        switchOffAForAnHour();
        group.reports("b", "freezer", Rule.TEMPERATURE, -2);
        beginMerge(3);
        group.kill("b");
        group.run(30 * MINUTE);
        assertThat(allClears("above")).isEmpty();
    }

    @Test
    void currentRowsOfASecondProbeSendNoAllClearWhileTheWarmProbesRowsAreMissing() throws RuleException {
        GivenNames names = new GivenNames();
        List.of("freezer", "spare").forEach(id -> names.give(id, "freezer"));
        group.names = names;
        group.reports("b", "spare", Rule.TEMPERATURE, -21);
        switchOffAForAnHour();
        group.reports("b", "freezer", Rule.TEMPERATURE, -2);
        beginMerge(3);
        group.run(8 * MINUTE);
        assertThat(allClears("above")).isEmpty();
    }

    @Test
    void changeFromBeforeAProbeGotStuckSendsNoAllClearWhileASecondProbeChanges() throws RuleException {
        GivenNames names = new GivenNames();
        List.of("freezer", "spare").forEach(id -> names.give(id, "freezer"));
        group.names = names;
        group.start("a", "b").recordsWhileOff = false;
        List.of("freezer", "spare").forEach(id -> group.reports("b", id, Rule.TEMPERATURE, -20));
        group.add("freezer unchanged for 30m");
        group.kill("a");
        varyProbes(20, "freezer", "spare");
        varyProbes(40, "spare");
        reconnect();
        group.run(3 * SECOND);
        group.merge("a", "b");
        group.reports("b", "freezer", Rule.TEMPERATURE, -21);
        varyProbes(8, "spare");
        assertThat(group.received).anyMatch(notice -> notice.rule().contains("unchanged"));
        assertThat(allClears("unchanged")).isEmpty();
    }

    /** The probes alternate between -20 and -21 °C, and end at -21 °C after an even number of minutes. */
    private void varyProbes(int minutes, String... probes) {
        for (int minute = 0; minute < minutes; minute++) {
            for (String probe : probes) {
                group.reports("b", probe, Rule.TEMPERATURE, -20 - minute % 2);
            }
            group.run(MINUTE);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 70, 300})
    void rowsFromBeforeASilenceSendNoAllClear(int lagSeconds) throws RuleException {
        switchOffAForAnHour();
        group.stops("freezer");
        beginMerge(lagSeconds);
        group.merge("a", "b");
        group.run(30 * MINUTE);
        assertThat(allClears("silent")).isEmpty();
    }

    private void thawOnASingleHost() throws RuleException {
        group.start("b");
        monitorOnB();
        group.reports("b", "freezer", Rule.TEMPERATURE, -2);
        group.run(12 * MINUTE);
    }

    private void reportColdWithClockSetBack(long ms) {
        group.stops("freezer");
        for (long elapsed = 0; elapsed < ms; elapsed += 10 * SECOND) {
            group.run(10 * SECOND);
            group.record("b", "freezer", group.wall("b") - 3 * HOUR, Rule.TEMPERATURE, -20);
            group.settle();
        }
    }

    /** Compares the open alarm with a live, cold row that has an older timestamp, and is so many rows after the alarm's row in the log. */
    private int compareOlderRow(int rowsAfter) {
        AlarmWatcher watcher = group.member("b").watcher;
        LogbookEntry<Alarm> open = watcher.book.raised.all().iterator().next();
        Alarm.Mark own = open.value().evidence().newest();
        long arrived = open.seen() + MINUTE;
        Sample older = new Sample(own.sequence() + rowsAfter, own.time() - HOUR, -20, arrived, arrived, true);
        return watcher.watched.reader.compare(open, older, group.member("b").now());
    }

    /** The log can be ahead of the rows that the watcher has evaluated. */
    @Test
    void olderRowIsNewerThanTheAlarmOnlyIfItFollowsTheAlarmsRowInTheLog() throws RuleException {
        thawOnASingleHost();
        assertThat(compareOlderRow(-1)).isNegative();
        assertThat(compareOlderRow(1)).isPositive();
    }

    @Test
    void olderRowIsNotNewerThanTheAlarmIfTheLogCannotBeRead() throws RuleException {
        thawOnASingleHost();
        ((MemoryReadings) group.lookback("b").past()).hasDamagedSpans = true;
        assertThat(compareOlderRow(1)).isNegative();
    }

    @Test
    void allClearAfterASensorsClockIsSetBackDoesNotWaitForTheFallback() throws RuleException {
        thawOnASingleHost();
        reportColdWithClockSetBack(5 * MINUTE + 20 * SECOND); // The rule's all-clear needs five minutes in range.
        assertThat(allClears("above")).hasSize(1);
    }

    @Test
    void allClearComesAfterTenMinutesIfTheAlarmsRowWasLostAndTheClockIsSetBack() throws RuleException {
        thawOnASingleHost();
        group.freeze("b");
        MemoryReadings rows = (MemoryReadings) group.lookback("b").past();
        rows.cutTo(rows.after("freezer", 0, 1).get(0).sequence() - 18);
        group.start("b");
        reportColdWithClockSetBack(9 * MINUTE);
        assertThat(allClears("above")).isEmpty();
        reportColdWithClockSetBack(2 * MINUTE);
        assertThat(allClears("above")).hasSize(1);
    }
}
