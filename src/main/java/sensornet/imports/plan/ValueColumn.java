package sensornet.imports.plan;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import sensornet.imports.cell.NumberText;
import sensornet.imports.cell.Title;
import sensornet.sensor.source.FieldNames;
import sensornet.sensor.source.NoValueCodes;
import sensornet.sensor.source.Quantity;

/** One quantity of a table: what it becomes, and what became of its cells. The plan fills it in step by step. */
final class ValueColumn {
    /** Wider than for live readings: a kiln is hotter, and a wet sensor shows a little more than 100 %. */
    private static final double[] LEAST = {-273.15, 0, 10};
    private static final double[] MOST = {2000, 105, 2000};
    private static final int MOST_SHOWN = 3;
    private static final int MOST_CONVERTED = 2_000;
    /** In tenths, 85 and -127 are ordinary temperatures. */
    private static final double LEAST_SCALED_CODE = 900;

    private final ColumnSurvey column;
    private final ValueSurvey values;
    private final String title;
    private final Optional<ColumnRule> rule;
    private final Set<String> leftOutCells = new TreeSet<>();
    private final Map<String, NumberText> converted = new HashMap<>();
    private Measure measure;
    private String channel = "";
    private boolean thousands;
    private BigDecimal factor = BigDecimal.ONE;
    /** For the plan; empty if neither the file nor the user gave a factor. */
    private String scaling = "";
    /** Null for a further quantity. */
    private Quantity main;
    private String name = "";
    private String scale = "";
    private String conversion = "";
    /** Null if values keep their digits. */
    private UnaryOperator<String> converter;
    private Set<Double> codes = Set.of();
    private boolean isChecked;
    private double least = Double.POSITIVE_INFINITY;
    private double most = Double.NEGATIVE_INFINITY;
    private String lowest = "";
    private String highest = "";
    private long leftOut;

    /**
     * @param unit that the cells or a remark have; empty if none does
     * @param prefix of the title, which says nothing about the quantity
     */
    ValueColumn(ColumnSurvey column, ValueSurvey values, String unit, Optional<ColumnRule> rule, String prefix) {
        this.column = column;
        this.values = values;
        this.rule = rule;
        String own = column.title().text().startsWith(prefix) ? column.title().text().substring(prefix.length()) : column.title().text();
        String bare = Title.withoutSerials(values.label().isEmpty() ? own : values.label());
        boolean hasIt = unit.isEmpty() || ('_' + FieldNames.of(bare)).endsWith('_' + FieldNames.of(unit));
        title = hasIt ? bare : (bare + " (" + unit + ")").strip();
        measure = Measure.of(bare, unit);
    }

    ColumnSurvey column() {
        return column;
    }

    ValueSurvey values() {
        return values;
    }

    /** With the unit of its cells. */
    String title() {
        return title;
    }

    /** What {@code --map} calls it. */
    String handle() {
        return values.label().isEmpty() ? String.valueOf(column.index() + 1) : values.label();
    }

    Measure measure() {
        return measure;
    }

    void measures(Measure other) {
        measure = other;
    }

    /** What follows the id of the row's sensor; empty unless {@link Channels} has separated it. */
    String channel() {
        return channel;
    }

    void belongsTo(String own) {
        channel = own;
    }

    Optional<ColumnRule> rule() {
        return rule;
    }

    /** Empty unless it is a sensor of its own. */
    String sensor() {
        return rule.map(ColumnRule::sensor).orElse("");
    }

    double mean() {
        return values.mean(thousands) * factor.doubleValue();
    }

    double most() {
        return values.most() * factor.doubleValue();
    }

    void scale(BigDecimal by, String why) {
        factor = by;
        scaling = ", times " + by.toPlainString() + ' ' + why;
    }

    boolean isScaled() {
        return !scaling.isEmpty();
    }

    /** What a number of the file becomes; NaN if it cannot be converted. */
    double inMainUnit(double value) {
        NumberText result = Double.isFinite(value) ? converted(Double.toString(value)) : null;
        return result == null ? Double.NaN : result.value();
    }

    /** For a value in the unit of the record. */
    boolean isPossible(double value) {
        return main == null || (value >= LEAST[main.ordinal()] && value <= MOST[main.ordinal()]);
    }

    void groupsThousands() {
        thousands = true;
    }

    /** @param how for the plan */
    void becomeMain(Quantity quantity, String unit, UnaryOperator<String> convert, String how) {
        main = quantity;
        name = quantity.column;
        scale = quantity == Quantity.TEMPERATURE ? unit : "";
        converter = convert;
        conversion = how;
    }

    void becomeFurther(String quantity) {
        name = quantity;
        if (measure.quantity() == Quantity.TEMPERATURE) {
            scale = measure.unit().isEmpty() ? "c" : measure.unit();
        } else {
            scale = "";
        }
    }

    /** Null for a further quantity. */
    Quantity main() {
        return main;
    }

    /** Empty until it has become something. */
    String name() {
        return name;
    }

    boolean isConverted() {
        return converter != null;
    }

    /** @param check whether to find codes for "no value", and to leave out what cannot be */
    void leaveOut(Iterable<Double> given, boolean check) {
        codes = check ? values.codes(name, scale, thousands) : new TreeSet<>();
        if (!factor.equals(BigDecimal.ONE)) {
            codes.removeIf(code -> Math.abs(code) < LEAST_SCALED_CODE);
        }
        given.forEach(codes::add);
        isChecked = check;
    }

    /** The digits to record; null if the cell is left out. */
    String take(NumberText cell, String text) {
        NumberText result = toRecord(cell);
        if (result == null || (isChecked && !isPossible(result.value()))) {
            skip(text);
            return null;
        }
        double value = result.value();
        if (value < least) {
            least = value;
            lowest = result.digits();
        }
        if (value > most) {
            most = value;
            highest = result.digits();
        }
        return result.digits();
    }

    /** The number in the unit of the record; null if it is a code for "no value", or cannot be converted. */
    private NumberText toRecord(NumberText cell) {
        boolean isGrouped = thousands && cell.isOpen();
        NumberText number = isGrouped ? cell.asThousands() : cell;
        if (!codes.isEmpty() && codes.contains(number.value())) {
            return null;
        }
        if (isChecked && isGrouped && NoValueCodes.is(number.digits(), name)) {
            return null; // the survey took -9,999 for -9.999, and so did not find this code
        }
        return isConverted() || isScaled() ? converted(number.digits()) : number;
    }

    /** Remembers the results, since a sensor has few different values and decimal arithmetic is slow. */
    private NumberText converted(String digits) {
        if (converted.size() > MOST_CONVERTED) {
            converted.clear();
        }
        return converted.computeIfAbsent(digits, number -> Optional.of(number).map(this::scaled)
                .map(converter == null ? UnaryOperator.identity() : converter).map(NumberText::parse).orElse(null));
    }

    /** Null for an exponent that no measurement has. */
    private String scaled(String digits) {
        if (!isScaled()) {
            return digits;
        }
        return digits.matches(".*[eE].{4,}") ? null : new BigDecimal(digits).multiply(factor).toPlainString();
    }

    /** Counts a cell that is not recorded. */
    void skip(String text) {
        leftOut++;
        if (leftOutCells.size() < MOST_SHOWN) {
            leftOutCells.add(text.length() > 12 ? text.substring(0, 12) + "..." : text);
        }
    }

    TablePlan.Line line() {
        String target = (sensor().isEmpty() ? "" : sensor() + '/') + name + (channel.isEmpty() ? "" : " of channel " + channel);
        String howRead = scaling + (conversion.isEmpty() ? "" : ", " + conversion) + (thousands ? ", marks group thousands" : "");
        String omissions = leftOut == 0 ? "" : leftOut + leftOutCells.stream().collect(Collectors.joining(" ", " (", ")"));
        return new TablePlan.Line(column.index() + 1, title, target + howRead, lowest, highest, omissions);
    }
}
