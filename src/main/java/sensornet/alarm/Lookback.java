package sensornet.alarm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import sensornet.feed.CommittedReading;
import sensornet.feed.ImportedRows;
import sensornet.feed.PastReadings;

/**
 * Finds in the record what a member would know had it watched all along. That is why timers need no place in the logbook. Each method
 * throws UncheckedIOException if the record cannot be read.
 */
public record Lookback(PastReadings past, ImportedRows imported, SensorNames names) {
    /** Enough for the cadence of quantities that come by turns. */
    private static final int RECENT = 32;
    /** The start of an excursion is looked for in ever longer spans, until one holds this many readings. */
    private static final int ENOUGH = 2_000;
    private static final int WIDENINGS = 5;
    private static final int WIDER = 8;
    private static final int MOST_REPLAYED = 500_000;
    private static final int SORTED = 10_000;

    List<String> sensors() {
        try {
            return past.sensors().stream().sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The newest readings of that id, the oldest first, imported ones too. */
    List<CommittedReading> recentRows(String id, Now now) {
        try {
            return past.recent(id, RECENT, now.wall());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The newest readings that were measured under that id, the oldest first. */
    List<CommittedReading> recent(String id, Now now) {
        return recentRows(id, now).stream().filter(r -> r.millis() != CommittedReading.NO_TIME && !imported.contains(id, r.millis()))
                .toList();
    }

    void between(String id, long from, long to, Consumer<CommittedReading> sink) {
        try {
            past.between(id, from, to, sink);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As {@link #between}, but by time, so that imported rows stand where they belong. It sorts spans that fit into memory. */
    void inTimeOrder(String id, long from, long to, Consumer<CommittedReading> sink) {
        long span = Math.min(to - from, Spans.DAY);
        for (long start = from; start < to; ) {
            long end = Math.min(to, start + span);
            List<CommittedReading> rows = new ArrayList<>();
            between(id, start, end, row -> {
                if (rows.size() < SORTED) {
                    rows.add(row);
                }
            });
            if (rows.size() == SORTED && span > Spans.MINUTE) {
                span /= WIDER;
                continue;
            }
            if (rows.size() == SORTED) {
                between(id, start, end, sink); // a flood, which no logger's file is
            } else {
                rows.stream().map(row -> Map.entry(row.millis(),
                        row)).sorted(Map.Entry.comparingByKey()).map(Map.Entry::getValue).forEach(sink);
            }
            span = rows.size() < SORTED / WIDER ? Math.min(2 * span, to - from) : span;
            start = end;
        }
    }

    /** NaN if the reading lacks the quantity. Every reading has {@link Rule#ANY}. */
    double value(CommittedReading reading, String quantity) {
        double value = quantity.isEmpty() ? 0 : names.value(reading, quantity);
        return Double.isFinite(value) ? value : Double.NaN;
    }

    /**
     * The streak that ends with {@code newest}.
     *
     * @param alarmFrom on the sensor's clock, when an alarm began that is still open; {@link Long#MAX_VALUE} if none is
     */
    Streak streak(String id, Rule rule, Sample newest, long alarmFrom) {
        long span = Math.max(rule.forMs() + Spans.MINUTE, alarmFrom < newest.time() ? newest.time() - alarmFrom : 0);
        boolean mayWiden = true;
        for (int i = 0; ; i++) {
            Replayed replayed = new Replayed(rule, newest, alarmFrom);
            try {
                between(id, newest.time() - span, newest.time() + 1, replayed);
            } catch (TooManyReadings e) {
                mayWiden = false;
                span /= WIDER * WIDER;
                if (span > 0) {
                    continue;
                }
                replayed = new Replayed(rule, newest, alarmFrom);
            }
            replayed.streak.hasAlarm(alarmFrom != Long.MAX_VALUE);
            replayed.streak.take(newest);
            Streak.Excursion present = replayed.streak.present();
            boolean mayBeLonger = replayed.count == 0 || present != null && present.first().time() == replayed.firstTime;
            if (!mayBeLonger || !mayWiden || replayed.count >= ENOUGH || i == WIDENINGS) {
                return replayed.streak;
            }
            span *= WIDER;
        }
    }

    /** Ends the reading of a span that would hold up all other alarms. */
    private static final class TooManyReadings extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final class Replayed implements Consumer<CommittedReading> {
        private final Streak streak;
        private final Sample newest;
        private final long alarmFrom;
        private int rows;
        private int count;
        private long firstTime;
        private long lastTime = Long.MIN_VALUE;

        Replayed(Rule rule, Sample newest, long alarmFrom) {
            this.streak = new Streak(rule);
            this.newest = newest;
            this.alarmFrom = alarmFrom;
        }

        @Override
        public void accept(CommittedReading reading) {
            if (++rows > MOST_REPLAYED) {
                throw new TooManyReadings();
            }
            long time = reading.millis();
            double value = value(reading, streak.rule.quantity());
            if (reading.sequence() >= newest.sequence() || time < lastTime || Double.isNaN(value)
                    || imported.contains(reading.sensor(), time)) {
                return;
            }
            firstTime = count++ == 0 ? time : firstTime;
            lastTime = time;
            streak.hasAlarm(time >= alarmFrom);
            streak.take(new Sample(reading.sequence(), time, value, newest.heard() - (newest.time() - time), newest.arrived(), false));
        }
    }
}
