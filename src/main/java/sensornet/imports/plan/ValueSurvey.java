package sensornet.imports.plan;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import sensornet.imports.cell.NumberText;
import sensornet.imports.cell.NumberText.Mark;
import sensornet.sensor.source.NoValueCodes;

/** The numbers of one quantity in a table: of a column, or of those of its rows that have one label and unit. */
final class ValueSurvey {
    /** Nines, full registers, the start value of a DS18B20, and its -127 in Fahrenheit. Each may be a measurement too. */
    private static final double[] SUSPECTS = {-9998, -9900, -8888, -7777, -3276.7, -999.25, -998,
        -327.68, -196.6, -99.99, -99.9, -99, 85, 99, 99.9, 99.99, 185, 327.67, 655.35, 888.8,
        888.88, 999, 999.9, 999.99, 3276.7, 6553.5, 6999, 7999, 9999, 9999.9, 9999.99, 32767, 65535, 99999, 99999.9, 999999};
    private static final double SMALLEST_SUSPECT = 85;
    private static final int MOST_SUSPECTS = 64;
    /** A DS18B20 beyond this may really measure 85 degrees. */
    private static final double WARM = 60;
    /** A kettle or a ray of sun is far from all other values. */
    private static final Pattern SPIKY = Pattern.compile("(?:.*_)?(?:w|watts?|power|lx|lux|illuminance)");
    private static final double NEAR = 3;
    private static final double FAR_DEGREES = 40;

    private final String label;
    private final String unit;
    private final Set<Mark> marks = EnumSet.noneOf(Mark.class);
    private final Map<Double, String> suspects = new HashMap<>();
    /** These leave out the suspects. */
    private double least = Double.POSITIVE_INFINITY;
    private double most = Double.NEGATIVE_INFINITY;
    private double sum;
    private double sumOfOpen;
    private long count;
    private String openExample = "";

    ValueSurvey(String label, String unit) {
        this.label = label;
        this.unit = unit;
    }

    void add(NumberText number, String cell) {
        double value = number.value();
        marks.add(number.mark());
        if (Math.abs(value) >= SMALLEST_SUSPECT && suspects.size() < MOST_SUSPECTS
                && (Arrays.binarySearch(SUSPECTS, value) >= 0 || value <= -127 && NoValueCodes.is(number.digits(), ""))) {
            suspects.putIfAbsent(value, number.digits());
            return;
        }
        least = Math.min(least, value);
        most = Math.max(most, value);
        sum += value;
        count++;
        if (number.isOpen()) {
            sumOfOpen += value;
            openExample = cell;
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

    String openExample() {
        return openExample;
    }

    /** Of the suspects if there are no other values. */
    double mean(boolean thousands) {
        return count > 0 ? (sum + (thousands ? 999 * sumOfOpen : 0)) / count
                : suspects.keySet().stream().mapToDouble(Double::doubleValue).filter(v -> v > -127 && v < 999).average().orElse(Double.NaN);
    }

    double most() {
        return most;
    }

    /**
     * The values that stand for "no value": those that are known as such unless the column passes through them, and suspects that are far
     * from all other values.
     *
     * @param name of the quantity
     * @param scale of a temperature; otherwise empty
     */
    Set<Double> codes(String name, String scale, boolean thousands) {
        Set<Double> codes = new HashSet<>();
        double size = count == 0 ? 0 : Math.max(Math.abs(least), Math.abs(most)) * (thousands ? 1000 : 1);
        suspects.forEach((value, digits) -> {
            boolean isAmongOthers = value >= least - NEAR && value <= most + NEAR;
            boolean isFar = !scale.isEmpty() ? value < least - FAR_DEGREES || value > most + FAR_DEGREES
                    : Math.abs(value) > NEAR * size || value < 0 && least >= 0;
            boolean isCode;
            if (value == 85 || value == 185) {
                isCode = count > 0 && (value == 85 ? scale.equals("c") && most < WARM : scale.equals("f") && most < WARM * 1.8 + 32);
            } else if (value > 0 && value <= 9999 && value == Math.rint(value) && SPIKY.matcher(name).matches()) {
                isCode = false;
            } else if (value > 0 && value < 999) {
                isCode = count > 0 && isFar
                        && (!scale.isEmpty() || value > 100 || digits.contains(".") && !name.matches(".*(?:pct|hum).*"));
            } else {
                isCode = NoValueCodes.is(digits, name) ? value <= -999.5 || !isAmongOthers
                        : isFar && (count > 0 || value < 0 || value >= 9999 || !scale.isEmpty());
            }
            if (isCode) {
                codes.add(value);
            }
        });
        return codes;
    }
}
