package sensornet.monitor.query;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sensornet.base.BoundedMap;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.feed.Arrival;
import sensornet.feed.CommittedReading;
import sensornet.feed.Follower;
import sensornet.feed.ImportedRows;
import sensornet.feed.RecordFeed;
import sensornet.model.payload.QuantityNames;

/** The current values of every sensor, kept in memory by following the feed. Memory: about 500 bytes a sensor. Any thread. */
public final class SensorTable implements Follower {
    private static final int SHARED_HEADERS = 1_000;
    private static final int FIXED = QuantityNames.COLUMNS.size();
    private static final int FIRST_QUANTITY = 3;
    /** What the names of a radio protocol's own fields begin with. */
    private static final List<String> PROTOCOL = List.of("message_type", "sequence_num", "connected", "pairing", "boost", "ad_raw");

    /** Takes the quantities of a sensor one by one. */
    @FunctionalInterface
    public interface Quantities {
        /** @param value with its digits as in the file; empty if the newest readings do not have that quantity */
        void quantity(String name, String value);
    }

    /**
     * A sensor's present value.
     *
     * @param columns of its file
     * @param line the row, where each quantity has its newest value, unless that is too old
     * @param pace how often it speaks
     */
    public record Last(String id, long sequence, String timestamp, List<String> columns, String line, Pace pace) {
        /**
         * Calls the sink for temperature, humidity and pressure, and then for each further quantity of its file. The state of the
         * device comes last: the first quantity with a value is the one that people see.
         */
        public void forEach(Quantities sink) {
            String[] values = line.split(",", -1);
            for (boolean ofDevice : new boolean[] {false, true}) {
                for (int i = FIRST_QUANTITY; i < values.length; i++) {
                    if ((i >= FIXED && isOfDevice(columns.get(i))) == ofDevice) {
                        sink.quantity(columns.get(i), values[i]);
                    }
                }
            }
        }

        /** The names of the quantities that only some sensors have. */
        public List<String> further() {
            return columns.subList(FIXED, columns.size());
        }

        /** Null, or the time of its newest reading if nothing has come for more than three of its usual intervals. */
        public Instant quietSince(Instant now) {
            return pace.isQuiet(now.toEpochMilli()) ? Instant.ofEpochMilli(pace.heard()) : null;
        }
    }

    private static boolean isOfDevice(String column) {
        return ColumnMeaning.of(column).isHousekeeping() || PROTOCOL.stream().anyMatch(column::startsWith);
    }

    private final CsvReadings files;
    private final Runnable catchUp;
    private final Map<String, CurrentValue> byId = new HashMap<>();
    /** In the order of their ids, unless {@link #added}. */
    private final List<CurrentValue> ordered = new ArrayList<>();
    private boolean added;
    private volatile ImportedRows imported = ImportedRows.NONE;
    /** Most sensors have the same columns. */
    private final Map<List<String>, List<String>> headers = BoundedMap.of(SHARED_HEADERS);
    /** Null if something has changed since it was made. */
    private List<Last> answer;

    /**
     * @param files gives the columns of each sensor
     * @param catchUp waits a moment for the feed, so that who has seen a reading in a file finds it here too
     */
    public SensorTable(CsvReadings files, Runnable catchUp) {
        this.files = files;
        this.catchUp = catchUp;
    }

    /** @param imported as the feed knows them */
    public static SensorTable following(RecordFeed feed, SensorHistory history, ImportedRows imported) {
        SensorTable table = new SensorTable(new CsvReadings(history), feed::catchUp);
        table.imported = imported;
        feed.add(table);
        return table;
    }

    /** In the order of their ids. */
    public List<Last> sensors() {
        catchUp.run();
        synchronized (this) {
            if (added) {
                ordered.sort(Comparator.comparing(CurrentValue::id, NaturalOrder::compare));
                added = false;
            }
            if (answer == null) {
                answer = ordered.stream().filter(CurrentValue::isKnown).map(CurrentValue::last).toList();
            }
            return answer;
        }
    }

    /** Returns the current values that were measured live, and not imported. */
    public synchronized List<Last> measuredLive() {
        return ordered.stream().filter(CurrentValue::isMeasuredLive).map(CurrentValue::last).toList();
    }

    /** Returns whether the id has readings. Unlike {@link #sensors}, it does not wait for the feed. */
    public synchronized boolean contains(String id) {
        return byId.containsKey(id);
    }

    /** Whether the sensor's newest reading itself has a value in that column, and does not only carry an older one. */
    public synchronized boolean isInNewest(String id, String column) {
        return byId.containsKey(id) && byId.get(id).isInNewest(column);
    }

    /** Whether the reading is newer than its sensor's present value, and does not replace it because it was imported. */
    public boolean passesOver(CommittedReading reading) {
        if (!imported.contains(reading.sensor(), reading.millis())) {
            return false;
        }
        synchronized (this) {
            return byId.containsKey(reading.sensor()) && byId.get(reading.sensor()).isMeasuredBefore(reading);
        }
    }

    @Override
    public synchronized void reading(CommittedReading reading, Arrival arrival) {
        CurrentValue sensor = byId.get(reading.sensor());
        boolean isNew = sensor == null;
        if (isNew) {
            sensor = new CurrentValue(reading.sensor());
            byId.put(sensor.id(), sensor);
            ordered.add(sensor);
            added = true;
        }
        if (isNew || sensor.lacksColumnFor(reading)) {
            sensor.widen(columns(sensor.columns(), reading));
        }
        sensor.take(reading, arrival);
        answer = null;
    }

    /** Those of the file: it also has columns for rows that the feed has skipped. */
    private List<String> columns(List<String> known, CommittedReading reading) {
        Set<String> names = new LinkedHashSet<>(known);
        names.addAll(files.quantities(reading.sensor()));
        reading.values().forEach(value -> names.add(value.quantity()));
        return headers.computeIfAbsent(names.stream().limit(QuantityNames.MOST_COLUMNS).toList(), same -> same);
    }

    @Override
    public void rewoundTo(long sequence) {
        // The values stay: they were measured, and come again with other numbers.
    }

    @Override
    public synchronized void undone(String sensor, boolean withValue) {
        if (withValue) {
            ordered.remove(byId.remove(sensor));
            answer = null;
        }
    }

    @Override
    public synchronized void expiredUpTo(long sequence) {
        ordered.removeIf(sensor -> !sensor.hasRowsAfter(sequence));
        byId.values().removeIf(sensor -> !sensor.hasRowsAfter(sequence));
        answer = null;
    }
}
