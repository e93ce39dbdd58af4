package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.domain.health.Finding;
import sensornet.monitor.alarm.book.AlarmBook;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.replication.logbook.Edit;

/** Tests rare situations in which an alarm could be missed without anybody noticing. */
@FullTier
class AlarmErrorPathsTest extends FreezerScenario {
    @Test
    void ruleFromALaterReleaseIsKeptAndDoesNotBlockOtherRules() throws RuleException {
        String unknownRule = "freezer wobbles twice";
        watch("freezer above -15");
        g.member("b").logbook.append("", Edit.put(AlarmBook.RULE, unknownRule, Map.of()));
        g.run(HOUR);
        assertNothingSent();
        g.reports("freezer", -10);
        assertSentStates("raised");
        assertThat(g.member("a").logbook.get(AlarmBook.RULE, unknownRule)).isPresent();
    }

    @Test
    void twoMinutesWithoutAnyReadingRaiseAnAlarmEvenIfTheHistoryIsUnreadable() {
        for (String host : List.of("a", "b", "c")) {
            ((MemoryReadings) g.lookback(host).past()).unreadable = "freezer";
        }
        g.reports("freezer", -20);
        g.run(MINUTE);
        g.stops("freezer");
        assertSentOnlyAfter(2 * MINUTE, "raised");
        assertThat(last().text()).isEqualTo("The group has recorded nothing since 03:01: no sensor reports");
    }

    @Test
    void ruleWhoseChannelWasRemovedCausesAFindingAndAlertsTheRemainingChannel() throws RuleException {
        watch("freezer above -15 to ops");
        assertEquals(List.of(), findingKinds());
        g.channels = List.of(ChannelSpec.of("lab", ChannelSpec.Kind.WEBHOOK, 0));
        restartAll();
        assertNothingSentFor(MINUTE);
        assertEquals(List.of("rule_without_channel"), findingKinds());
        g.reports("freezer", -10);
        assertSentStates("raised");
    }

    @Test
    void patternThatNoLongerMatchesAnySensorCausesAFindingUntilItMatchesAgain() throws RuleException {
        names.give("freezer", "cold-1");
        watch("cold-* above -15");
        names.give("freezer", "samples");
        g.run(MINUTE);
        assertThat(findingKinds()).contains("rule_without_sensor");
        names.give("freezer", "cold-2");
        g.run(MINUTE);
        assertEquals(List.of(), findingKinds());
    }

    private List<String> findingKinds() {
        AlarmMember member = g.member("a");
        return member.watcher.groupFindings(id -> true, member.now()).stream().map(Finding::kind).toList();
    }
}
