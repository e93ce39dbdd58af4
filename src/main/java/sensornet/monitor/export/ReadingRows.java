package sensornet.monitor.export;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import sensornet.domain.quantity.TemperatureScale;

/** Writes individual readings, one row per timestamp. A second value for the same sensor, quantity and time goes into an extra row. */
final class ReadingRows {
    /** @param column the index of the table cell for the sensor's first quantity */
    private record Source(SensorRows rows, int column) {
        boolean isAt(long time, int nanos) {
            return rows.time() == time && rows.nanos() == nanos;
        }
    }

    private ReadingRows() {
    }

    static List<String> titles(NamedSensor sensor, TemperatureScale scale) {
        return sensor.quantities().stream().map(quantity -> sensor.name() + " " + QuantityTitle.of(quantity, scale).with("")).toList();
    }

    static void write(List<SensorRows> sensors, TableSink sink) throws IOException {
        PriorityQueue<Source> waiting = new PriorityQueue<>(
                Comparator.<Source>comparingLong(source -> source.rows.time()).thenComparingInt(source -> source.rows.nanos()));
        List<Source> taken = new ArrayList<>();
        List<String> cells = new ArrayList<>();
        for (SensorRows rows : sensors) {
            taken.add(new Source(rows, cells.size()));
            cells.addAll(Collections.nCopies(rows.sensor().quantities().size(), ""));
        }
        for (requeue(taken, waiting); !waiting.isEmpty(); requeue(taken, waiting)) {
            long time = waiting.element().rows.time();
            int nanos = waiting.element().rows.nanos();
            Collections.fill(cells, "");
            while (!waiting.isEmpty() && waiting.element().isAt(time, nanos)) {
                Source source = waiting.remove();
                taken.add(source);
                while (source.isAt(time, nanos) && hasRoom(source, cells)) {
                    put(source, cells);
                    source.rows.advance();
                }
            }
            sink.row(Instant.ofEpochMilli(time).plusNanos(nanos), cells);
        }
    }

    private static void requeue(List<Source> taken, PriorityQueue<Source> waiting) {
        for (Source source : taken) {
            if (!source.rows.isDone()) {
                waiting.add(source);
            }
        }
        taken.clear();
    }

    /** Whether all cells that the reading needs are still empty. */
    private static boolean hasRoom(Source source, List<String> cells) {
        int quantities = source.rows.sensor().quantities().size();
        for (int q = 0; q < quantities; q++) {
            if (!cells.get(source.column + q).isEmpty() && !Double.isNaN(source.rows.value(q))) {
                return false;
            }
        }
        return true;
    }

    private static void put(Source source, List<String> cells) {
        int quantities = source.rows.sensor().quantities().size();
        for (int q = 0; q < quantities; q++) {
            if (!Double.isNaN(source.rows.value(q))) {
                cells.set(source.column + q, source.rows.digits(q));
            }
        }
    }
}
