package sensornet.cli.command;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlarmTablesTest {
    private static final String TIME = "2026-01-01T00:00:00Z";

    private static void assertHas(String text, String part) {
        assertTrue(text.contains(part), part + " in\n" + text);
    }

    @ParameterizedTest
    @CsvSource({"true, (snoozed until 20", "false, (flapping: no message before 20"})
    void statusShowsWhetherASuppressedAlarmIsSnoozedOrFlapping(boolean isSnoozed, String why) {
        Map<String, Object> alarm = Map.of("text", "f is at 2", "held_until", TIME, "snoozed", isSnoozed);
        assertHas(AlarmTables.status(Map.of("alarms", List.of(alarm))), "f is at 2 " + why);
    }

    @ParameterizedTest
    @CsvSource({"true, ' (in maintenance)'", "false, ''"})
    void statusMarksOnlyAlarmsThatAreInMaintenance(boolean isMaintenance, String remark) {
        Map<String, Object> raised = Map.of("text", "f is at 2", "maintenance", isMaintenance);
        Map<String, Object> acknowledged = Map.of("text", "g is at 3", "maintenance", isMaintenance,
                "acknowledgement", Map.of("by", "anna", "comment", ""));
        String status = AlarmTables.status(Map.of("alarms", List.of(raised, acknowledged)));
        assertHas(status, "ALARM: f is at 2" + remark + "\n");
        assertHas(status, "alarm: g is at 3 (acknowledged by anna)" + remark + "\n");
    }

    @ParameterizedTest
    @CsvSource({"0, not have raised an alarm", "1, have raised an alarm 1 time", "2, have raised an alarm 2 times"})
    void alarmTryOutputPhrasesZeroOneAndTwoAlarmsAsNegativeSingularAndPlural(int count, String outcome) {
        assertHas(AlarmTables.trial(Map.of("text", "", "count", count, "readings", 9, "from", TIME)), "It would " + outcome + " in 9");
    }

    @Test
    void listOfUnmonitoredSensorsIsTruncatedAfterTwenty() {
        List<String> ids = IntStream.rangeClosed(1, 21).mapToObj(i -> "s" + i).toList();
        assertHas(AlarmTables.list(Map.of("coverage", "21 are unwatched", "unwatched", ids)), "s19, s20 and more");
    }
}
