package sensornet.report;

import java.util.ArrayList;
import java.util.List;
import sensornet.alarm.Condition;
import sensornet.alarm.DailyWindow;
import sensornet.alarm.Rule;
import sensornet.export.table.CellText;
import sensornet.export.table.QuantityTitle;

/** The limits that alarm rules set for one quantity of a sensor. A value is out of range at once, whatever delay a rule has. */
final class AllowedRange {
    private static final long MINUTE = 60_000;
    /** Of a limit that was converted from °F. */
    private static final int DECIMALS = 3;

    /** @param during null: at all times */
    record Bound(double value, boolean isUpper, DailyWindow during) {
        double excess(double reading) {
            return isUpper ? reading - value : value - reading;
        }

        /** Such as "at most -15 °C". */
        String words(QuantityTitle title) {
            return (isUpper ? "at most " : "at least ") + title.amount(CellText.mean(value, DECIMALS))
                    + (during == null ? "" : " during " + during);
        }
    }

    private final List<Bound> bounds;

    AllowedRange(List<Rule> rules) {
        List<Bound> all = new ArrayList<>();
        for (Rule rule : rules) {
            if (rule.condition() instanceof Condition.Limits limits) {
                all.add(new Bound(limits.low(), false, rule.during()));
                all.add(new Bound(limits.high(), true, rule.during()));
            }
        }
        bounds = all.stream().filter(bound -> Double.isFinite(bound.value)).distinct().toList();
    }

    List<Bound> bounds() {
        return bounds;
    }

    /** How far the value is beyond the limits that apply at that time; 0 if it is within them. */
    double excess(double value, long time) {
        double excess = 0;
        for (Bound bound : bounds) {
            if (bound.excess(value) > excess && (bound.during == null || bound.during.contains(time))) {
                excess = bound.excess(value);
            }
        }
        return excess;
    }

    /** The first later time at which {@link #excess} of a value between these may be another. Windows begin and end on whole minutes. */
    long nextChange(double low, double high, long time) {
        for (Bound bound : bounds) {
            if (bound.during != null && (bound.excess(low) > 0 || bound.excess(high) > 0)) {
                return time - Math.floorMod(time, MINUTE) + MINUTE;
            }
        }
        return Long.MAX_VALUE;
    }

    /** Empty without limits. */
    String words(QuantityTitle title) {
        return String.join(", ", bounds.stream().map(bound -> bound.words(title)).toList());
    }
}
