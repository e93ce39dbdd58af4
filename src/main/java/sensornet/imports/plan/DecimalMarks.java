package sensornet.imports.plan;

import java.util.List;
import java.util.Optional;
import sensornet.imports.cell.NumberText.Mark;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Texts;

/** Decides whether 1,013 is a thousand or one: by the other cells of the column, then by those of the table, then by the option. */
final class DecimalMarks {
    private DecimalMarks() {
    }

    static void settle(List<ValueColumn> columns, ImportOptions options, Findings findings) {
        for (ValueColumn column : columns) {
            boolean hasComma = column.values().has(Mark.COMMA_OR_THOUSANDS);
            if (!hasComma && !column.values().has(Mark.POINT_OR_THOUSANDS)) {
                continue;
            }
            Optional<Boolean> comma = usesComma(List.of(column)).or(options::decimalComma).or(() -> usesComma(columns));
            if (comma.isEmpty() && hasComma) {
                findings.ask(OpenQuestion.choice("the comma in " + Texts.shown(column.values().openExample())
                        + " may be a decimal comma or a thousands separator", "give --decimal comma or --decimal point",
                        List.of(new OpenQuestion.Choice("a decimal comma", ImportOptions.DECIMAL, "comma"),
                                new OpenQuestion.Choice("a thousands separator", ImportOptions.DECIMAL, "point"))));
            }
            if (comma.isPresent() && comma.get() != hasComma) {
                column.groupsThousands();
            }
        }
    }

    /** Empty if they show neither mark, or both. */
    private static Optional<Boolean> usesComma(List<ValueColumn> columns) {
        boolean comma = columns.stream().anyMatch(column -> shows(column, Mark.COMMA, Mark.COMMA_OR_THOUSANDS));
        boolean point = columns.stream().anyMatch(column -> shows(column, Mark.POINT, Mark.POINT_OR_THOUSANDS));
        return comma == point ? Optional.empty() : Optional.of(comma);
    }

    /** Whether the column shows a decimal mark: in a number that has no other reading, or in one that is too large as thousands. */
    private static boolean shows(ValueColumn column, Mark sure, Mark open) {
        return column.values().has(sure) || (column.values().has(open) && cannotBeThousands(column));
    }

    /** No humidity is in the thousands, and hardly a temperature. */
    private static boolean cannotBeThousands(ValueColumn column) {
        Quantity quantity = column.measure().quantity();
        return quantity == Quantity.HUMIDITY || (quantity == Quantity.TEMPERATURE && column.values().most() < 500);
    }
}
