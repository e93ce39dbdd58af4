package sensornet.monitor.timeline;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.query.SensorHistory;
import sensornet.replication.logbook.LogbookEvent;

/** Supplies a {@link SensorTimeline} per chart. The dashboard requests many, so the parsed logbook is cached. Thread-safe. */
public final class LiveTimeline implements Supplier<SensorTimeline> {
    /** The cache expires because some changes go undetected, such as a rule that was added and removed again, or a clock change. */
    private static final long CACHE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Supplier<Catalog> catalog;
    private final SensorHistory history;
    private SensorTimeline cached;
    private List<LogbookEvent> rules;
    private long readAt;

    /** @param catalog must return a new object whenever names, hidden sensors or notes change */
    public LiveTimeline(Supplier<Catalog> catalog, SensorHistory history) {
        this.catalog = catalog;
        this.history = history;
    }

    /** Returns a timeline for one query. Its calibrations may be up to a minute out of date. */
    @Override
    public synchronized SensorTimeline get() {
        Catalog now = catalog.get();
        List<LogbookEvent> inForce = now.logbook().map(logbook -> logbook.all(SensorTimeline.RULE)).orElse(List.of());
        if (cached == null || cached.catalog() != now || !inForce.equals(rules) || System.nanoTime() - readAt > CACHE_NANOS) {
            cached = SensorTimeline.of(now, history, () -> { });
            rules = inForce;
            readAt = System.nanoTime();
        }
        return cached.copy();
    }
}
