package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.monitor.alarm.rule.RuleException;

class AlarmFindingsTest extends FreezerScenario {
    private void assertFindingsOnEveryHost(String expected) {
        g.run(45 * SECOND);
        for (String host : List.of("a", "b", "c")) {
            assertEquals(expected, g.member(host).watcher.groupFindings(id -> true, g.member(host).now()).stream()
                    .map(each -> each.severity().word() + " " + each.kind()).collect(Collectors.joining("; ")), host);
        }
    }

    @ParameterizedTest
    @CsvSource({"-20,freezer above -15,''", "-20,freezer above 15,trouble limit_far", "-12,freezer above 15,trouble limit_far",
        "-2,freezer above 35,advice limit_far", "28,freezer below 3,advice limit_far", "18,freezer silent for 1h,trouble no_limit",
        "-20,host * missing for 1h,advice no_rule"})
    void limitThatIsMissingOrFarFromTheCurrentValueCausesAFindingOnEveryHost(double celsius, String rule, String expected)
            throws RuleException {
        g.reports("freezer", celsius);
        g.add(rule);
        assertFindingsOnEveryHost(expected);
    }

    @Test
    void silentSensorHasExactlyOneFindingUntilItReportsAgain() throws RuleException {
        watch("freezer above -15");
        g.run(10 * MINUTE);
        assertFindingsOnEveryHost("");
        g.stops("freezer");
        assertFindingsOnEveryHost("trouble sensor_quiet");
        g.run(60 * MINUTE);
        acknowledge();
        assertFindingsOnEveryHost("alarm alarm_quiet");
        g.reports("freezer", -20);
        assertFindingsOnEveryHost("");
    }
}
