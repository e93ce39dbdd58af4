package sensornet.monitor.findings;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import sensornet.domain.calibration.Calibration;
import sensornet.domain.health.Finding;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.series.UsualInterval;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.query.SensorTable;
import sensornet.replication.logbook.Logbook;

/** Builds the findings about sensor maintenance: weak batteries and calibrations that are due. */
public final class SensorFindings {
    private static final double WEAK_PERCENT = 20;
    private static final int REMIND_DAYS = 30;
    private static final Duration GONE_AFTER = Duration.ofDays(2);

    private SensorFindings() {
    }

    /** Returns the ids of the sensors that report a temperature. */
    public static Set<String> thermometers(List<SensorTable.Last> sensors) {
        Set<String> ids = new HashSet<>();
        sensors.forEach(sensor -> sensor.forEach((column, value) -> {
            if (!value.isEmpty() && ColumnMeaning.of(column).isTemperature()) {
                ids.add(sensor.id());
            }
        }));
        return ids;
    }

    /**
     * Returns a finding for each sensor whose newest battery value is weak. Ignores sensors that have been silent for over two days, since
     * many radio sensors get a new id when their battery is changed.
     */
    public static List<Finding> ofBatteries(List<SensorTable.Last> sensors, Catalog names, Instant now) {
        List<Finding> found = new ArrayList<>();
        for (SensorTable.Last sensor : sensors) {
            if (sensor.pace().heard() < now.minus(GONE_AFTER).toEpochMilli()) {
                continue;
            }
            String name = names.name(sensor.id());
            sensor.forEach((column, value) -> {
                if (!value.isEmpty() && ColumnMeaning.of(column).isBattery() && isWeak(column, Double.parseDouble(value))) {
                    found.add(Finding.trouble("battery_weak", name, "Weak battery: " + name, "replace or charge it"));
                }
            });
        }
        return found;
    }

    /**
     * Returns whether a battery column's value means a weak battery. Voltages are ignored, since the cell type is unknown. A plain
     * "battery" column may hold volts or a flag, so only whole numbers above 4 are read as percentages.
     */
    static boolean isWeak(String column, double value) {
        if (column.endsWith("_ok")) {
            return value * 100 <= WEAK_PERCENT; // rtl_433 reports battery_ok as a level from 0 to 1.
        }
        if (column.contains("low")) {
            return value == 1;
        }
        boolean isPercent = column.matches(".*_(pct|percent)")
                || (column.matches("batt(ery)?(_level)?") && value % 1 == 0 && value > 4);
        return isPercent && value <= WEAK_PERCENT;
    }

    /** Returns findings for due calibrations, ignoring replaced probes. A sensor with two active probes uses the earlier due date. */
    public static List<Finding> ofCalibrations(Logbook logbook, List<SensorTable.Last> sensors, Catalog names, LocalDate today) {
        Map<String, Long> heard = new HashMap<>();
        Map<String, Long> expected = new HashMap<>();
        for (SensorTable.Last last : sensors) {
            heard.merge(names.name(last.id()), last.pace().heard(), Math::max);
            expected.put(last.id(), last.pace().heard() + UsualInterval.MISSED * Math.max(0, last.pace().usualMillis()));
        }
        Map<String, LocalDate> due = new TreeMap<>();
        Calibration.all(logbook).stream().filter(each -> !names.isHidden(each.id())
                && expected.getOrDefault(each.id(), 0L) >= heard.getOrDefault(names.name(each.id()), 0L))
                .forEach(each -> each.due().ifPresent(day -> due.merge(names.name(each.id()), day, (a, b) -> a.isBefore(b) ? a : b)));
        return ofDueDays(due, today);
    }

    static List<Finding> ofDueDays(Map<String, LocalDate> due, LocalDate today) {
        String remedy = "have it calibrated, and record that with peer calibrate";
        return due.entrySet().stream().filter(each -> !each.getValue().isAfter(today.plusDays(REMIND_DAYS)))
                .sorted(Map.Entry.comparingByValue()).map(each -> {
                    String which = each.getKey() + " (" + each.getValue() + ")";
                    return each.getValue().isBefore(today)
                            ? Finding.trouble("calibration_overdue", each.getKey(), "Calibration overdue: " + which, remedy)
                            : Finding.advice("calibration_due", each.getKey(), "Calibration due: " + which, remedy);
                }).toList();
    }
}
