package sensornet.monitor.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.BiFunction;
import sensornet.domain.choice.ChosenTitle;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.domain.series.Stint;
import sensornet.domain.series.Totals;
import sensornet.monitor.catalog.Derived;
import sensornet.monitor.query.TimeOrderedRows;
import sensornet.monitor.query.TimedRow;

/** A cursor over the readings of all ids of one sensor, in time order. It skips readings that have none of the selected quantities. */
public final class SensorRows {
    /** The largest error, in °F, from storing a Fahrenheit value as °C with two decimals (0.005 °C). */
    private static final double ROUNDING_F = 0.009;

    private record Head(TimedRow row, Stint stint, TimeOrderedRows rest) {
    }

    private final NamedSensor sensor;
    private final PriorityQueue<Head> heads = new PriorityQueue<>((a, b) -> TimedRow.compare(a.row, b.row));
    /** The formula for each derived quantity, such as the dew point, by quantity index. Other entries are null. */
    private final Derived[] formulas;
    /** For each quantity index, the main column (such as temperature_c) in which that field is stored instead, or null if none. */
    private final ChosenTitle[] titles;
    private final List<ColumnMeaning> meanings;
    private final TemperatureScale scale;
    private TimedRow row;
    private Stint rowStint;

    /** @param openReader opens a reader for the given stint and quantities */
    SensorRows(NamedSensor sensor, Map<String, ChosenTitle> chosen, TemperatureScale scale,
               BiFunction<Stint, List<String>, TimeOrderedRows> openReader) throws IOException {
        this.sensor = sensor;
        this.scale = scale;
        meanings = sensor.quantities().stream().map(ColumnMeaning::of).toList();
        formulas = sensor.quantities().stream().map(quantity -> Derived.named(quantity).orElse(null)).toArray(Derived[]::new);
        titles = sensor.quantities().stream().map(chosen::get).toArray(ChosenTitle[]::new);
        List<String> read = new ArrayList<>(sensor.quantities());
        if (Arrays.stream(formulas).anyMatch(Objects::nonNull) || Arrays.stream(titles).anyMatch(Objects::nonNull)) {
            read.addAll(ChosenTitle.COLUMNS);
        }
        for (Stint stint : sensor.stints()) {
            queueNext(stint, openReader.apply(stint, read));
        }
        advance();
    }

    private void queueNext(Stint stint, TimeOrderedRows rows) throws IOException {
        TimedRow next = rows.next();
        if (next != null) {
            heads.add(new Head(next, stint, rows));
        }
    }

    public void advance() throws IOException {
        do {
            Head head = heads.poll();
            row = head == null ? null : head.row;
            if (head != null) {
                rowStint = head.stint;
                queueNext(head.stint, head.rest);
            }
        } while (row != null && !hasValue());
    }

    /** Advances to the first reading at or after {@code time}. */
    void skipTo(long time) throws IOException {
        heads.forEach(head -> head.rest.skipTo(time));
        while (time() < time) {
            advance();
        }
    }

    private boolean hasValue() {
        for (int q = 0; q < sensor.quantities().size(); q++) {
            if (!Double.isNaN(recorded(q))) {
                return true;
            }
        }
        return false;
    }

    public NamedSensor sensor() {
        return sensor;
    }

    /** Returns the current reading's stint: its sensor id, and the period in which that id belongs to the sensor. */
    public Stint stint() {
        return rowStint;
    }

    public boolean isDone() {
        return row == null;
    }

    /** Returns the current reading's time in milliseconds since 1970, or {@link Long#MAX_VALUE} after the last reading. */
    public long time() {
        return row == null ? Long.MAX_VALUE : row.time();
    }

    /** Returns the sub-millisecond part of the current reading's time, in nanoseconds. */
    int nanos() {
        return row.nanos();
    }

    /** Returns the current value of the quantity with this index, in the requested temperature scale, or NaN if the reading lacks it. */
    public double value(int quantity) {
        double recorded = recorded(quantity);
        if (!isConverted(quantity) || !Double.isFinite(recorded)) {
            return recorded;
        }
        double exact = meanings.get(quantity).shown(recorded, scale);
        double tenths = Math.rint(exact * 10) / 10;
        int decimals = Totals.decimalsOf(recorded, 2);
        double shift = Math.pow(10, decimals);
        // 33 °F is recorded as 0.56 °C, and should not come back as 33.01.
        return decimals == 2 && Math.abs(exact - tenths) < ROUNDING_F ? tenths : Math.rint(exact * shift) / shift;
    }

    private boolean isConverted(int quantity) {
        return scale != TemperatureScale.C && meanings.get(quantity).isCelsius();
    }

    private double recorded(int quantity) {
        double measured = row.value(quantity);
        if (titles[quantity] != null && Double.isNaN(measured)) {
            return titles[quantity].asSent(row.value(formulas.length + ChosenTitle.COLUMNS.indexOf(titles[quantity].column())));
        }
        return formulas[quantity] == null || !Double.isNaN(measured) ? measured
                : formulas[quantity].of(row.value(formulas.length), row.value(formulas.length + 1));
    }

    /** Returns {@link #value} as text, or "" if the current reading lacks the quantity. */
    String digits(int quantity) {
        return Double.isNaN(row.value(quantity)) || isConverted(quantity) ? CellText.number(value(quantity)) : row.digits(quantity);
    }
}
