package sensornet.status;

import java.util.ArrayList;
import java.util.List;
import sensornet.feed.CommittedReading;

/** @deprecated the class of release 0.2.0; use {@link sensornet.export.RowFormat} */
@Deprecated
public enum RowFormat {
    CSV, JSON, INFLUX;

    public static final List<String> COLUMNS = sensornet.export.RowFormat.COLUMNS;
    private static final int FIRST_VALUE = 3;

    /** @param row the six columns that every CSV file has, then {@code name=value} for each further quantity */
    public String line(String[] row) {
        return target().line(reading(row));
    }

    public static String name(String[] row, int i) {
        return i < COLUMNS.size() ? COLUMNS.get(i) : row[i].substring(0, row[i].indexOf('='));
    }

    public static String value(String[] row, int i) {
        return i < COLUMNS.size() ? row[i] : row[i].substring(row[i].indexOf('=') + 1);
    }

    public static RowFormat named(String name) {
        sensornet.export.RowFormat format = sensornet.export.RowFormat.named(name);
        return format == null ? null : valueOf(format.name());
    }

    sensornet.export.RowFormat target() {
        return sensornet.export.RowFormat.valueOf(name());
    }

    static CommittedReading reading(String[] row) {
        List<CommittedReading.Value> values = new ArrayList<>();
        for (int i = FIRST_VALUE; i < row.length; i++) {
            if (!value(row, i).isEmpty()) {
                values.add(new CommittedReading.Value(name(row, i), value(row, i)));
            }
        }
        return new CommittedReading(Long.parseLong(row[0]), row[2], row[1], values, "", 0);
    }

    static String[] row(CommittedReading reading) {
        List<String> row = new ArrayList<>(List.of(Long.toString(reading.sequence()), reading.timestamp(), reading.sensor()));
        CommittedReading.USUAL.forEach(quantity -> row.add(reading.digits(quantity)));
        reading.values().stream().filter(CommittedReading.Value::isFurther).forEach(v -> row.add(v.quantity() + "=" + v.digits()));
        return row.toArray(String[]::new);
    }
}
