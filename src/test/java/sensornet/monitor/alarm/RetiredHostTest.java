package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.FullTier;
import sensornet.domain.health.Finding;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** Tests the advice about a host that is running although it is retired. As after setup, each host's first probe has the host's id. */
@FullTier
class RetiredHostTest {
    private static final String ADVICE = "host lab2 is running but retired, so you get no alarm if it fails: run peer retire lab2 --undo,"
            + " unless you are about to switch it off;"
            + " a host that is often switched off should have no channel and no monitored sensor";

    private final AlarmGroup group = new AlarmGroup();

    private void startWithRetiredHost(boolean hasChannel, String rule) throws RuleException {
        group.start("lab1");
        if (!hasChannel) {
            group.channels = List.of();
        }
        group.start("lab2");
        List.of("lab1", "lab2").forEach(id -> group.reports(id, id, Rule.TEMPERATURE, -20));
        group.add(rule);
        group.run(MINUTE);
        group.kill("lab2");
        group.run(5 * MINUTE);
        group.ask((desk, now) -> desk.retire("lab2", false, now));
        group.run(HOUR);
        group.news();
    }

    private List<String> adviceOn(String host) {
        AlarmMember member = group.member(host);
        return member.watcher.groupFindings(id -> true, member.now()).stream()
                .filter(finding -> finding.kind().equals("host_retired") && finding.severity() == Finding.Severity.ADVICE)
                .map(Finding::line).toList();
    }

    @ParameterizedTest
    @CsvSource({"true, lab1 above -15", "false, lab* above -15", "false, lab2 silent for 1d"})
    void runningRetiredHostWithAChannelOrMonitoredSensorCausesAFindingUntilUnretired(boolean hasChannel, String rule) throws RuleException {
        startWithRetiredHost(hasChannel, rule);
        assertEquals(List.of(), adviceOn("lab1"));
        group.start("lab2");
        group.run(MINUTE);
        assertEquals(List.of(ADVICE), adviceOn("lab1"));
        assertEquals(List.of(ADVICE), adviceOn("lab2"));
        assertEquals(List.of(), group.news());
        group.ask((desk, now) -> desk.retire("lab2", true, now));
        assertEquals(List.of(), adviceOn("lab1"));
    }

    @Test
    void retiredHostWithNoChannelOrMonitoredSensorStartsAndStopsWithoutAdviceOrAlarm() throws RuleException {
        startWithRetiredHost(false, "lab1 above -15");
        for (int trip = 0; trip < 2; trip++) {
            group.start("lab2");
            group.run(HOUR);
            assertEquals(List.of(), adviceOn("lab1"));
            group.kill("lab2");
            group.run(HOUR);
        }
        assertEquals(List.of(), group.news());
    }
}
