package sensornet.sensor.imports.plan;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import sensornet.domain.quantity.MissingValues;
import sensornet.domain.quantity.TitleWords;
import sensornet.sensor.imports.cell.NumberText;
import sensornet.sensor.imports.cell.NumberText.Mark;
import sensornet.sensor.source.FieldNames;
import sensornet.sensor.source.Quantity;

/** One quantity in a table column: how it is imported, and statistics on its cells. The planning steps fill it in one by one. */
final class ValueColumn {
    /** The valid ranges by {@link Quantity}. They are wide enough for kilns, and for wet humidity sensors that report over 100 %. */
    private static final double[] MIN_VALID = {-273.15, 0, 10};
    private static final double[] MAX_VALID = {2000, 105, 2000};
    private static final int MAX_SHOWN = 3;
    private static final int MAX_CACHED = 2_000;
    /** The minimum magnitude of a detected "no value" code in a scaled column. In tenths of a degree, 85 and -127 are real readings. */
    private static final double MIN_SCALED_CODE = 900;

    private final ColumnSurvey column;
    private final ValueSurvey values;
    private final String title;
    private final Optional<ColumnRule> rule;
    private final Set<String> leftOutCells = new TreeSet<>();
    private final Map<String, NumberText> converted = new HashMap<>();
    private Measure measure;
    private String channel = "";
    /** The ambiguous mark that groups thousands in this column, or null if none does. */
    private Mark thousands;
    private BigDecimal factor = BigDecimal.ONE;
    /** The description of the scale factor for the import plan. Empty if neither the file nor the user gave a factor. */
    private String scaling = "";
    /** The main quantity that the column is imported as, or null for an extra field. */
    private Quantity main;
    private String name = "";
    private String scale = "";
    private String conversion = "";
    /** Converts a number to the stored unit. Null if no unit conversion is needed. */
    private UnaryOperator<String> converter;
    private Set<Double> codes = Set.of();
    private boolean isChecked;
    private double min = Double.POSITIVE_INFINITY;
    private double max = Double.NEGATIVE_INFINITY;
    private String lowest = "";
    private String highest = "";
    private long leftOut;

    /**
     * @param unit the unit found in the cells or in a remark, or an empty string
     * @param prefix text to strip from the start of the title, such as the sensor's name in an exported table
     */
    ValueColumn(ColumnSurvey column, ValueSurvey values, String unit, Optional<ColumnRule> rule, String prefix) {
        this.column = column;
        this.values = values;
        this.rule = rule;
        String own = column.title().text().startsWith(prefix) ? column.title().text().substring(prefix.length()) : column.title().text();
        String bare = TitleWords.withoutSerials(values.label().isEmpty() ? own : values.label());
        boolean includesUnit = unit.isEmpty() || ('_' + FieldNames.of(bare)).endsWith('_' + FieldNames.of(unit));
        title = includesUnit ? bare : (bare + " (" + unit + ")").strip();
        measure = Measure.of(bare, unit);
    }

    ColumnSurvey column() {
        return column;
    }

    ValueSurvey values() {
        return values;
    }

    /** Returns the title or label, including any unit that was found in the cells or in a remark. */
    String title() {
        return title;
    }

    /** Returns the text that identifies this column in {@code --map}: its label if it has one, or else its 1-based number. */
    String handle() {
        return values.label().isEmpty() ? String.valueOf(column.index() + 1) : values.label();
    }

    Measure measure() {
        return measure;
    }

    void setMeasure(Measure other) {
        measure = other;
    }

    /** Returns the channel name that is appended to the row's sensor id. Empty unless {@link Channels} has assigned one. */
    String channel() {
        return channel;
    }

    void setChannel(String own) {
        channel = own;
    }

    Optional<ColumnRule> rule() {
        return rule;
    }

    /** Returns the id of the separate sensor that {@code --map} assigns to this column, or an empty string. */
    String sensor() {
        return rule.map(ColumnRule::sensor).orElse("");
    }

    double mean() {
        return values.mean(thousands) * factor.doubleValue();
    }

    double max() {
        return values.max() * factor.doubleValue();
    }

    void scale(BigDecimal by, String why) {
        factor = by;
        scaling = ", times " + by.toPlainString() + ' ' + why;
    }

    boolean isScaled() {
        return !scaling.isEmpty();
    }

    /** Scales a value from the file and converts it to the stored unit. Returns NaN if it cannot be converted. */
    double inMainUnit(double value) {
        NumberText result = Double.isFinite(value) ? converted(Double.toString(value)) : null;
        return result == null ? Double.NaN : result.value();
    }

    /** Whether a value in the stored unit is within the main quantity's valid range. Always true for an extra field. */
    boolean isPossible(double value) {
        return main == null || (value >= MIN_VALID[main.ordinal()] && value <= MAX_VALID[main.ordinal()]);
    }

    void groupsThousands(Mark mark) {
        thousands = mark;
    }

    /** Makes this column a main quantity. {@code how} describes the conversion for the import plan. */
    void becomeMain(Quantity quantity, String unit, UnaryOperator<String> convert, String how) {
        main = quantity;
        name = quantity.column;
        scale = quantity == Quantity.TEMPERATURE ? unit : "";
        converter = convert;
        conversion = how;
    }

    void becomeExtra(String quantity) {
        name = quantity;
        if (measure.quantity() == Quantity.TEMPERATURE) {
            scale = measure.unit().isEmpty() ? "c" : measure.unit();
        } else {
            scale = "";
        }
    }

    /** Returns the main quantity that the column is imported as, or null for an extra field. */
    Quantity main() {
        return main;
    }

    /** Returns the name under which the values are stored, such as {@code temperature_c}. Empty until planning assigns one. */
    String name() {
        return name;
    }

    boolean isConverted() {
        return converter != null;
    }

    /** Sets the "no value" codes to skip. If {@code check} is true, also detects such codes and skips impossible values. */
    void leaveOut(Iterable<Double> given, boolean check) {
        codes = check ? values.codes(name, scale, thousands != null) : new TreeSet<>();
        if (!factor.equals(BigDecimal.ONE)) {
            codes.removeIf(code -> Math.abs(code) < MIN_SCALED_CODE);
        }
        given.forEach(codes::add);
        isChecked = check;
    }

    /** Converts a cell and updates the statistics. Returns the number to store as text, or null if the cell is skipped. */
    String take(NumberText cell, String text) {
        NumberText result = toStored(cell);
        if (result == null || (isChecked && !isPossible(result.value()))) {
            skip(text);
            return null;
        }
        double value = result.value();
        if (value < min) {
            min = value;
            lowest = result.digits();
        }
        if (value > max) {
            max = value;
            highest = result.digits();
        }
        return result.digits();
    }

    /** Returns the number in the stored unit, or null if it is a "no value" code or cannot be converted. */
    private NumberText toStored(NumberText cell) {
        boolean isGrouped = cell.mark() == thousands;
        NumberText number = isGrouped ? cell.asThousands() : cell;
        if (!codes.isEmpty() && codes.contains(number.value())) {
            return null;
        }
        if (isChecked && isGrouped && MissingValues.isKnownCode(number.digits(), name)) {
            return null; // The first pass read -9,999 as -9.999, and so missed this code.
        }
        return isConverted() || isScaled() ? converted(number.digits()) : number;
    }

    /** Scales and converts a number. Results are cached, because a sensor has few distinct values and decimal arithmetic is slow. */
    private NumberText converted(String digits) {
        if (converted.size() > MAX_CACHED) {
            converted.clear();
        }
        return converted.computeIfAbsent(digits, number -> Optional.of(number).map(this::scaled)
                .map(converter == null ? UnaryOperator.identity() : converter).map(NumberText::parse).orElse(null));
    }

    /** Multiplies the number by the scale factor, if there is one. Returns null if its exponent is too extreme to scale. */
    private String scaled(String digits) {
        if (!isScaled()) {
            return digits;
        }
        return digits.matches(".*[eE].{4,}") ? null : new BigDecimal(digits).multiply(factor).toPlainString();
    }

    /** Counts a cell that is not recorded. */
    void skip(String text) {
        leftOut++;
        if (leftOutCells.size() < MAX_SHOWN) {
            leftOutCells.add(text.length() > 12 ? text.substring(0, 12) + "..." : text);
        }
    }

    TablePlan.Line line() {
        String target = (sensor().isEmpty() ? "" : sensor() + '/') + name + (channel.isEmpty() ? "" : " of channel " + channel);
        String howRead = scaling + (conversion.isEmpty() ? "" : ", " + conversion) + (thousands == null ? "" : ", marks group thousands");
        String omissions = leftOut == 0 ? "" : leftOut + leftOutCells.stream().collect(Collectors.joining(" ", " (", ")"));
        return new TablePlan.Line(column.index() + 1, title, target + howRead, lowest, highest, omissions);
    }
}
