package sensornet.internal.calibration;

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
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.quantity.Conversion;
import sensornet.internal.quantity.UnitOfMeasure;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;
import sensornet.logbook.Roster;

/** The offsets in force, for the threads that take readings. It has none until it follows a logbook. Any thread. */
public final class TemperatureOffsets {
    /** For sensors without a group. */
    public static final TemperatureOffsets NONE = new TemperatureOffsets();
    /** A host that finds no group must still measure. */
    private static final long CATCH_UP_SECONDS = 5;

    /** What is added to the values of one column, in its unit. */
    public record Offset(String column, BigDecimal amount) {
        static Optional<Offset> of(Calibration one) {
            boolean isFahrenheit = ColumnMeaning.of(one.column()).unit() == UnitOfMeasure.FAHRENHEIT;
            return one.offset().map(celsius -> new Offset(one.column(),
                    isFahrenheit ? celsius.multiply(Calibration.FAHRENHEIT_PER_DEGREE).stripTrailingZeros() : celsius));
        }

        /** Null for another column. */
        public BigDecimal of(String wanted) {
            return column.equals(wanted) ? amount : null;
        }
    }

    private volatile CountDownLatch caughtUp = new CountDownLatch(0);
    private volatile Map<String, Offset> byId = Map.of();
    /** As many as the logbook has, which is bounded. */
    private final Map<String, Set<Offset>> ever = new ConcurrentHashMap<>();
    /** The logbook until its past is needed, which most peers never do. */
    private volatile Logbook unread;

    /** Call it once, before the protocol starts. */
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
        Offset.of(one).ifPresent(offset -> ever.computeIfAbsent(one.id(), id -> ConcurrentHashMap.newKeySet()).add(offset));
    }

    /** Every offset that the sensor has had. The first call reads the logbook's file. */
    public Set<Offset> everOf(String id) {
        Logbook logbook = unread;
        if (logbook != null) {
            Calibration.history(logbook).forEach(this::remember);
            unread = null;
        }
        return Set.copyOf(ever.getOrDefault(id, Set.of()));
    }

    /**
     * By sensor id. After a start it waits for the group's logbook, or the first readings would go uncorrected. That comes with the
     * first view, before which nothing can be recorded anyway.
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

    /** The value with the offset that is known now; as it is if it is empty, or its sensor has none for that column. */
    public String corrected(String id, String column, String value) {
        Offset offset = byId.get(id);
        String sum = offset == null || offset.of(column) == null || value.isEmpty() ? null
                : new Conversion(offset.amount, BigDecimal.ONE, BigDecimal.ONE).apply(value);
        return sum == null ? value : sum;
    }

    /** The same for the further values of a reading. */
    public SortedMap<String, String> corrected(String id, SortedMap<String, String> further) {
        Offset offset = byId.get(id);
        if (offset == null || !further.containsKey(offset.column)) {
            return further;
        }
        SortedMap<String, String> all = new TreeMap<>(further);
        all.compute(offset.column, (column, value) -> corrected(id, column, value));
        return all;
    }
}
