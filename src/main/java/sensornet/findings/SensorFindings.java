package sensornet.findings;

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
import sensornet.base.Internal;
import sensornet.catalog.Catalog;
import sensornet.internal.calibration.Calibration;
import sensornet.internal.health.Finding;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.series.UsualInterval;
import sensornet.logbook.Logbook;
import sensornet.query.SensorTable;

/** Sensors that need a person soon: weak batteries, and calibrations that are due. */
@Internal
public final class SensorFindings {
    private static final double WEAK_PERCENT = 20;
    private static final int REMIND_DAYS = 30;
    private static final Duration GONE = Duration.ofDays(2);

    private SensorFindings() {
    }

    /** The ids of those that give a temperature. */
    public static Set<String> thermometers(List<SensorTable.Last> sensors) {
        Set<String> ids = new HashSet<>();
        sensors.forEach(sensor -> sensor.forEach((column, value) -> {
            if (!value.isEmpty() && ColumnMeaning.of(column).isTemperature()) {
                ids.add(sensor.id());
            }
        }));
        return ids;
    }

    /** By the newest value, since the battery may have been changed. Many radio sensors then get a new id, and the old one falls quiet. */
    public static List<Finding> ofBatteries(List<SensorTable.Last> sensors, Catalog names, Instant now) {
        List<Finding> found = new ArrayList<>();
        for (SensorTable.Last sensor : sensors) {
            if (sensor.pace().heard() < now.minus(GONE).toEpochMilli()) {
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

    /** A voltage says nothing without the kind of cell. A bare "battery" is mostly percent, but may be volts or a flag. */
    static boolean isWeak(String column, double value) {
        if (column.endsWith("_ok")) {
            return value * 100 <= WEAK_PERCENT; // rtl_433 gives a level from 0 to 1
        }
        if (column.contains("low")) {
            return value == 1;
        }
        boolean isPercent = column.matches(".*_(pct|percent)")
                || (column.matches("batt(ery)?(_level)?") && value % 1 == 0 && value > 4);
        return isPercent && value <= WEAK_PERCENT;
    }

    /** A probe that was replaced is not due any more. Of two that report under one name, the earlier day counts. */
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
