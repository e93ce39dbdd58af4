package sensornet.domain.choice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

class GroupSettingTest {
    private final Logbook logbook = new MemoryLogbooks(() -> 0).host("a");

    /** Peers of other releases read these entries, so their words never change. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unit  | fahrenheit | F        | Temperatures are shown in °F
            unit  | °C         | C        | Temperatures are shown in °C
            title | Virology   | Virology | The title is Virology
            """)
    void enteredSettingIsNormalisedAndStoredInTheLogbook(String key, String typed, String stored, String summary) {
        GroupSetting setting = GroupSetting.withKey(key).orElseThrow();
        Edit edit = setting.edit(setting.parse(typed));
        assertEquals(Edit.put("setting", key, Map.of("value", stored, Edit.SUMMARY, summary)), edit);
        logbook.append("anna", edit);
        assertEquals(stored, setting.valueIn(logbook));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unit  | C  | Temperatures are shown in °C
            title | '' | There is no title
            """)
    void newGroupHasTheDefaultValueAndAResetWritesItExplicitly(String key, String value, String summary) {
        GroupSetting setting = GroupSetting.withKey(key).orElseThrow();
        assertEquals(value, setting.valueIn(logbook));
        assertEquals(Map.of("value", value, Edit.SUMMARY, summary), setting.edit(setting.defaultValue()).fields());
    }

    @Test
    void unknownStoredUnitFallsBackToCelsius() {
        logbook.append("anna", Edit.put("setting", "unit", Map.of("value", "K")));
        assertEquals(TemperatureScale.C, GroupSetting.scale(logbook));
    }
}
