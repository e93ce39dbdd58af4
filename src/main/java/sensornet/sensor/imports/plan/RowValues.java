package sensornet.sensor.imports.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sensornet.model.payload.Payload;
import sensornet.sensor.imports.cell.NumberText;
import sensornet.sensor.imports.file.TextRecord;
import sensornet.sensor.imports.file.UnreadableFile;
import sensornet.sensor.source.Quantity;

/** Formats one sensor's cells in a row as the values of a payload, such as {@code 4.5|60||co2_ppm=410}. Not thread-safe. */
final class RowValues {
    private static final int MAIN = Quantity.values().length;

    /** A value column and the index of its quantity in {@link #names}. */
    private record Slot(ValueColumn column, int index) {
    }

    /** A table column with a slot for each quantity that it holds, keyed by {@link ColumnSurvey#key}. */
    private record Source(int index, Map<String, Slot> slots, ValueColumn first) {
    }

    private final LabelColumns naming;
    private final List<String> names;
    private final List<Source> sources = new ArrayList<>();
    private final String[] digits;
    private final StringBuilder text = new StringBuilder();

    /** @param columns the sensor's value columns, which must be in table order */
    RowValues(List<ValueColumn> columns, LabelColumns naming) {
        this.naming = naming;
        names = Stream.concat(Arrays.stream(Quantity.values()).map(quantity -> quantity.column),
                columns.stream().filter(column -> column.main() == null).map(ValueColumn::name).distinct().sorted()).toList();
        digits = new String[names.size()];
        for (ValueColumn column : columns) {
            if (sources.isEmpty() || sources.getLast().index() != column.column().index()) {
                sources.add(new Source(column.column().index(), new HashMap<>(), column));
            }
            sources.getLast().slots().put(ColumnSurvey.key(column.values().label(), column.values().unit()),
                    new Slot(column, names.indexOf(column.name())));
        }
    }

    /** Returns the row's values in payload format, or null if the row has no value for this sensor. */
    String of(TextRecord row) throws UnreadableFile {
        Arrays.fill(digits, null);
        boolean hasValue = false;
        for (Source source : sources) {
            String cell = row.cell(source.index());
            NumberText number = source.first().column().number(cell);
            if (number == null) {
                if (!cell.isEmpty()) {
                    source.first().skip(cell);
                }
                continue;
            }
            Slot slot = source.slots().get(ColumnSurvey.key(naming.label(source.index(), row), naming.unit(source.index(), row, number)));
            String value = slot == null ? null : slot.column().take(number, cell);
            // If a measurement appears in two units, prefer the value that needs no conversion.
            if (value != null && (digits[slot.index()] == null || !slot.column().isConverted())) {
                digits[slot.index()] = value;
                hasValue = true;
            }
        }
        return hasValue ? joined(row) : null;
    }

    private String joined(TextRecord row) throws UnreadableFile {
        text.setLength(0);
        int extraFields = 0;
        for (int i = 0; i < digits.length; i++) {
            if (i < MAIN) {
                text.append(i == 0 ? "" : "|").append(digits[i] == null ? "" : digits[i]);
            } else if (digits[i] != null) {
                text.append('|').append(names.get(i)).append('=').append(digits[i]);
                extraFields++;
            }
        }
        if (extraFields > Payload.MOST_FURTHER) {
            throw new UnreadableFile("line " + row.line() + " has " + extraFields + " extra fields, but a reading can have at most "
                    + Payload.MOST_FURTHER + ": leave some out with --map TITLE:-, or map the columns that you want and add --map '*:-'");
        }
        return text.toString();
    }
}
