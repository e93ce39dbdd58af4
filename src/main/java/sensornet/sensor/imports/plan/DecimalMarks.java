package sensornet.sensor.imports.plan;

import java.util.List;
import java.util.Optional;
import sensornet.sensor.imports.cell.NumberText.Mark;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Texts;

/** Decides whether "1,013" means 1013 or 1.013: by the column's own cells, then by {@code --decimal}, then by other columns. */
final class DecimalMarks {
    private DecimalMarks() {
    }

    static void resolve(List<ValueColumn> columns, ImportOptions options, Findings findings) {
        for (ValueColumn column : columns) {
            boolean hasComma = column.values().has(Mark.COMMA_OR_THOUSANDS);
            if (!hasComma && !column.values().has(Mark.POINT_OR_THOUSANDS)) {
                continue;
            }
            Optional<Boolean> comma = usesComma(List.of(column)).or(options::decimalComma).or(() -> usesComma(columns));
            if (comma.isEmpty() && hasComma) {
                findings.ask(OpenQuestion.choice("the comma in " + Texts.shown(column.values().ambiguousExample())
                        + " may be a decimal comma or a thousands separator", "give --decimal comma or --decimal point",
                        List.of(new OpenQuestion.Choice("a decimal comma", ImportOptions.DECIMAL, "comma"),
                                new OpenQuestion.Choice("a thousands separator", ImportOptions.DECIMAL, "point"))));
            }
            comma.map(isDecimal -> isDecimal ? Mark.POINT_OR_THOUSANDS : Mark.COMMA_OR_THOUSANDS).filter(column.values()::has)
                    .ifPresent(column::groupsThousands);
        }
    }

    /** Returns true if the columns use a decimal comma, false for a decimal point, or empty if they show neither or both. */
    private static Optional<Boolean> usesComma(List<ValueColumn> columns) {
        boolean comma = columns.stream().anyMatch(column -> shows(column, Mark.COMMA, Mark.COMMA_OR_THOUSANDS));
        boolean point = columns.stream().anyMatch(column -> shows(column, Mark.POINT, Mark.POINT_OR_THOUSANDS));
        return comma == point ? Optional.empty() : Optional.of(comma);
    }

    /** Whether the column evidently uses this decimal mark: a number is unambiguous, or would be too large if read as thousands. */
    private static boolean shows(ValueColumn column, Mark sure, Mark ambiguous) {
        return column.values().has(sure) || (column.values().has(ambiguous) && cannotBeThousands(column));
    }

    /** Whether values in the thousands are implausible for the column, as for any humidity and most temperatures. */
    private static boolean cannotBeThousands(ValueColumn column) {
        Quantity quantity = column.measure().quantity();
        return quantity == Quantity.HUMIDITY || (quantity == Quantity.TEMPERATURE && column.values().max() < 500);
    }
}
