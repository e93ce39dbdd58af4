package sensornet.sensor.imports.plan;

import java.math.BigDecimal;
import sensornet.sensor.imports.cell.NumberText;

/** A parsed {@code --factor TITLE:N} option, which multiplies a column's values by N. */
record FactorRule(String title, BigDecimal factor) {
    private static final double MAX_FACTOR = 1e9;

    /** @throws IllegalArgumentException with a one-line message for the user, if the text is not a valid rule */
    static FactorRule parse(String text) {
        int colon = text.lastIndexOf(':');
        NumberText number = NumberText.parse(text.substring(colon + 1).strip());
        if (colon < 1 || number == null || !isFactor(number)) {
            throw new IllegalArgumentException(ImportOptions.FACTOR + ' ' + text + " must be TITLE:NUMBER, such as TEMP:0.1");
        }
        return new FactorRule(text.substring(0, colon).strip(), new BigDecimal(number.digits()));
    }

    private static boolean isFactor(NumberText number) {
        double size = Math.abs(number.value());
        return number.unit().isEmpty() && size >= 1 / MAX_FACTOR && size <= MAX_FACTOR;
    }

    /** Whether this rule applies to the column. Titles match as for {@code --map}, except that {@code *} matches every column. */
    boolean matches(ValueColumn column, TableSurvey table) {
        ColumnRule same = new ColumnRule(title, "", "");
        return title.equals(ColumnRule.OTHERS)
                || same.matches(column.column().title().text(), column.column().index(), table.head().titles())
                || (!column.values().label().isEmpty() && same.matches(column.values().label(), -1, table.head().titles()));
    }

    /** Chooses between two rules that match a column. The later rule wins, except that {@code *} never overrides a named column. */
    static FactorRule preferred(FactorRule earlier, FactorRule later) {
        return later.title.equals(ColumnRule.OTHERS) && !earlier.title.equals(ColumnRule.OTHERS) ? earlier : later;
    }
}
