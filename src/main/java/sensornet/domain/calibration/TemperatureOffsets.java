package sensornet.domain.calibration;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.Conversion;
import sensornet.domain.quantity.UnitOfMeasure;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Roster;

/** Provides the current calibration offsets to the threads that take readings. Empty until {@link #follow} is called. Thread-safe. */
public final class TemperatureOffsets {
    /** An instance without offsets, for sensors that are read outside a group. */
    public static final TemperatureOffsets NONE = new TemperatureOffsets();
    /** The maximum wait for the group's logbook at startup, because a host that finds no group must still take readings. */
    private static final long CATCH_UP_SECONDS = 5;

    /** The amount to add to one column's values, in that column's unit. */
    public record Offset(String column, BigDecimal amount) {
        static Optional<Offset> of(Calibration one) {
            boolean isFahrenheit = ColumnMeaning.of(one.column()).unit() == UnitOfMeasure.FAHRENHEIT;
            return one.offset().map(celsius -> new Offset(one.column(),
                    isFahrenheit ? celsius.multiply(Calibration.FAHRENHEIT_PER_DEGREE).stripTrailingZeros() : celsius));
        }

        public BigDecimal of(String wanted) {
            return column.equals(wanted) ? amount : null;
        }
    }

    private volatile CountDownLatch caughtUp = new CountDownLatch(0);
    private volatile Map<String, Offset> byId = Map.of();
    /** All current and past offsets by sensor id. It grows only when a user enters a new offset. */
    private final Map<String, Set<Offset>> historyById = new ConcurrentHashMap<>();
    /** The logbook, or null once its past offsets are loaded. They are loaded lazily, because most peers never need them. */
    private volatile Logbook unread;

    /** Loads the offsets from the logbook, and keeps them up to date. Call it once, before the protocol starts. */
    public void follow(Logbook logbook) {
        caughtUp = new CountDownLatch(1);
        unread = logbook;
        logbook.addListener(new Logbook.Listener() {
            @Override
            public void onEvent(LogbookEvent event) {
                if (event.kind().equals(Calibration.KIND)) {
                    remember(Calibration.of(event));
                    read(logbook);
                }
            }

            @Override
            public void onRoster(Roster roster) {
                if (roster.caughtUp()) {
                    read(logbook);
                    caughtUp.countDown();
                }
            }
        });
        read(logbook);
    }

    private synchronized void read(Logbook logbook) {
        Map<String, Offset> offsets = new HashMap<>();
        Calibration.all(logbook).forEach(each -> Offset.of(each).ifPresent(offset -> offsets.put(each.id(), offset)));
        byId = Map.copyOf(offsets);
    }

    private void remember(Calibration one) {
        Offset.of(one).ifPresent(offset -> historyById.computeIfAbsent(one.id(), id -> ConcurrentHashMap.newKeySet()).add(offset));
    }

    /** Every offset that the sensor has had. The first call reads the logbook's file. */
    public Set<Offset> everOf(String id) {
        Logbook logbook = unread;
        if (logbook != null) {
            Calibration.history(logbook).forEach(this::remember);
            unread = null;
        }
        return Set.copyOf(historyById.getOrDefault(id, Set.of()));
    }

    /**
     * Returns the current offsets by sensor id. At startup, waits briefly for the group's logbook so that the first readings are corrected
     * too. The logbook arrives with the first view, before which nothing can be recorded anyway.
     */
    public Map<String, Offset> await() {
        try {
            if (caughtUp.getCount() > 0 && !caughtUp.await(CATCH_UP_SECONDS, TimeUnit.SECONDS)) {
                caughtUp.countDown();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return byId;
    }

    /** Adds the current offset to the value. Returns the value unchanged if it is empty or the column has no offset. */
    public String corrected(String id, String column, String value) {
        Offset offset = byId.get(id);
        String sum = offset == null || offset.of(column) == null || value.isEmpty() ? null
                : new Conversion(offset.amount, BigDecimal.ONE, BigDecimal.ONE).apply(value);
        return sum == null ? value : sum;
    }

    /** Returns a reading's extra fields with the sensor's current offset applied. */
    public SortedMap<String, String> corrected(String id, SortedMap<String, String> extraFields) {
        Offset offset = byId.get(id);
        if (offset == null || !extraFields.containsKey(offset.column)) {
            return extraFields;
        }
        SortedMap<String, String> all = new TreeMap<>(extraFields);
        all.compute(offset.column, (column, value) -> corrected(id, column, value));
        return all;
    }
}
