package sensornet.internal.timeline;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sensornet.catalog.Catalog;
import sensornet.logbook.LogbookEvent;
import sensornet.query.SensorHistory;

/** A timeline for each chart. A page asks for many, so the logbook's file is read only after a change. Any thread. */
public final class LiveTimeline implements Supplier<SensorTimeline> {
    /** What is in force does not show every change: a rule may have come and gone, or the clock was set. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Supplier<Catalog> catalog;
    private final SensorHistory history;
    private SensorTimeline known;
    private List<LogbookEvent> rules;
    private long readAt;

    /** @param catalog gives another object after each change of names, hidings and notes */
    public LiveTimeline(Supplier<Catalog> catalog, SensorHistory history) {
        this.catalog = catalog;
        this.history = history;
    }

    /** Its calibrations may be a minute old. */
    @Override
    public synchronized SensorTimeline get() {
        Catalog now = catalog.get();
        List<LogbookEvent> inForce = now.logbook().map(logbook -> logbook.all(SensorTimeline.RULE)).orElse(List.of());
        if (known == null || known.catalog() != now || !inForce.equals(rules) || System.nanoTime() - readAt > KEPT_NANOS) {
            known = SensorTimeline.of(now, history, () -> { });
            rules = inForce;
            readAt = System.nanoTime();
        }
        return known.again();
    }
}
