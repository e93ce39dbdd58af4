package sensornet.sensor.imports.plan;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import sensornet.domain.quantity.MissingValues;
import sensornet.sensor.imports.cell.NumberText;
import sensornet.sensor.imports.cell.NumberText.Mark;

/** Statistics on one quantity's numbers in a table. They cover a whole column, or its rows that share a label and unit. */
final class ValueSurvey {
    private static final int MAX_SUSPECTS = 64;

    private final String label;
    private final String unit;
    private final Set<Mark> marks = EnumSet.noneOf(Mark.class);
    /** Maps each value that may be a code for "no value", such as -9999 or 85, to its text form. */
    private final Map<Double, String> suspects = new HashMap<>();
    /** The smallest value. Like the statistics below, it excludes the {@link #suspects}. */
    private double min = Double.POSITIVE_INFINITY;
    private double max = Double.NEGATIVE_INFINITY;
    private double sum;
    private final Map<Mark, Double> ambiguousSums = new EnumMap<>(Mark.class);
    private long count;
    private boolean hasFractions;
    private String ambiguousExample = "";

    ValueSurvey(String label, String unit) {
        this.label = label;
        this.unit = unit;
    }

    void add(NumberText number, String cell) {
        double value = number.value();
        marks.add(number.mark());
        if (suspects.size() < MAX_SUSPECTS
                && (MissingValues.isSuspect(value) || (value <= -127 && MissingValues.isKnownCode(number.digits(), "")))) {
            suspects.putIfAbsent(value, number.digits());
            return;
        }
        min = Math.min(min, value);
        max = Math.max(max, value);
        hasFractions |= value % 1 != 0;
        sum += value;
        count++;
        if (number.isOpen()) {
            ambiguousSums.merge(number.mark(), value, Double::sum);
        }
        if (number.mark() == Mark.COMMA_OR_THOUSANDS) {
            ambiguousExample = cell;
        }
    }

    String label() {
        return label;
    }

    String unit() {
        return unit;
    }

    boolean has(Mark mark) {
        return marks.contains(mark);
    }

    String ambiguousExample() {
        return ambiguousExample;
    }

    /**
     * Returns the mean without the {@link #suspects}. If there are no other values, averages the plausible suspects instead.
     *
     * @param thousands the mark that groups thousands, or null. A number such as 1,013 was summed as 1.013
     */
    double mean(Mark thousands) {
        if (count == 0) {
            return suspects.keySet().stream().mapToDouble(Double::doubleValue).filter(value -> value > -127 && value < 999).average()
                    .orElse(Double.NaN);
        }
        return (sum + 999 * ambiguousSums.getOrDefault(thousands, 0.0)) / count;
    }

    /** Whether all values are whole numbers, even if they are written as 23.0. */
    boolean isWhole() {
        return !hasFractions;
    }

    double min() {
        return min;
    }

    double max() {
        return max;
    }

    /**
     * Returns the values that stand for "no value": known codes, unless real readings could reach them, and suspects that are far from all
     * other values.
     *
     * @param name the quantity's name
     * @param scale the temperature scale, or empty for other quantities
     */
    Set<Double> codes(String name, String scale, boolean thousands) {
        Set<Double> codes = new HashSet<>();
        suspects.forEach((value, digits) -> {
            if (MissingValues.isCode(digits, name, scale, new MissingValues.Others(min, max), thousands ? 1000 : 1)) {
                codes.add(value);
            }
        });
        return codes;
    }
}
