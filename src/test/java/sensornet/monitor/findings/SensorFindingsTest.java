package sensornet.monitor.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.domain.health.Finding;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.query.Pace;
import sensornet.monitor.query.SensorTable;

class SensorFindingsTest {
    @Test
    void calibrationIsReportedWhenOverdueOrDueWithinThirtyDays() {
        List<Finding> found = SensorFindings.ofDueDays(Map.of("A", LocalDate.of(2027, 3, 1), "B", LocalDate.of(2027, 4, 1),
                "C", LocalDate.of(2027, 4, 2)), LocalDate.of(2027, 3, 2));
        assertEquals(List.of("TROUBLE Calibration overdue: A (2027-03-01)", "ADVICE Calibration due: B (2027-04-01)"),
                found.stream().map(each -> each.severity() + " " + each.text()).toList());
    }

    @ParameterizedTest
    @CsvSource({"battery_ok,0,true", "battery_ok,1,false", "battery_low,1,true", "battery_low,0,false", "battery_pct,3,true",
        "battery,12,true", "battery,90,false", "battery,12.6,false", "battery,3,false", "battery_v,12,false"})
    void weakBatteryIsDetectedFromAFlagOrPercentageButNotAVoltage(String column, double value, boolean isWeak) {
        assertEquals(isWeak, SensorFindings.isWeak(column, value));
    }

    @ParameterizedTest
    @CsvSource({"25,1", "49,0"})
    void weakBatteryFindingEndsAfterTheSensorIsSilentForTwoDays(int hours, int findings) {
        SensorTable.Last sensor = new SensorTable.Last("s", 1, "", List.of("sequence", "timestamp", "sensor_id", "battery_ok"), "1,,s,0",
                new Pace(0, 60_000));
        assertEquals(findings, SensorFindings.ofBatteries(List.of(sensor), Catalog.EMPTY, Instant.ofEpochSecond(hours * 3_600L)).size());
    }
}
