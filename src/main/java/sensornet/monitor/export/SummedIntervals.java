package sensornet.monitor.export;

import java.io.IOException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import sensornet.domain.series.Totals;
import sensornet.monitor.catalog.Derived;

/** Computes a sensor's interval statistics from the sums in its time index, so that an export by whole days need not read every row. */
final class SummedIntervals {
    /** The maximum number of totals in memory, for all sensors together. Each interval and quantity needs one, of about 70 bytes. */
    private static final int MAX_TOTALS = 120_000;
    /** The sums are used only if some interval has this many readings. With fewer, most index blocks straddle two intervals. */
    private static final int MIN_READINGS = 100;

    private final long[] edges;
    private final List<List<Totals>> totals;
    /** The index of the first interval that has readings and that {@link #take} has not consumed yet. */
    private int next;

    private SummedIntervals(long[] edges, List<List<Totals>> totals) {
        this.edges = edges;
        this.totals = totals;
        skipEmpty();
    }

    /**
     * Returns an instance for each sensor whose statistics can be computed from the index. Other sensors are omitted.
     *
     * @param first the table's start time, in milliseconds since 1970
     */
    static Map<NamedSensor, SummedIntervals> of(ExportRequest request, RecordView view, List<NamedSensor> sensors, Intervals intervals,
            long first) throws IOException {
        Map<NamedSensor, SummedIntervals> summed = new IdentityHashMap<>();
        if (request.everyMs() < Intervals.DAY || request.fahrenheit() || request.statistics().contains(Statistic.TIME_MEAN)) {
            return summed;
        }
        long room = MAX_TOTALS;
        for (NamedSensor sensor : sensors) {
            long from = Math.max(first, sensor.earliest());
            long to = Math.min(request.end(), sensor.latest() + 1);
            long count = (to - from) / request.everyMs() + 1;
            long needed = count * sensor.quantities().size();
            if (from < to && count < IntervalRows.MAX_EMPTY && needed <= room && isAsRecorded(sensor, view)) {
                long[] edges = LongStream.concat(LongStream.iterate(from, edge -> edge < to, intervals::end), LongStream.of(to)).toArray();
                List<List<Totals>> totals =
                        view.history().totals(sensor.ids().get(0), sensor.quantities(), edges, view.lastSequence(), view.heartbeat());
                if (totals.stream().flatMap(List::stream).anyMatch(each -> each.count() >= MIN_READINGS)) {
                    summed.put(sensor, new SummedIntervals(edges, totals));
                    room -= needed;
                }
            }
        }
        return summed;
    }

    private static boolean isAsRecorded(NamedSensor sensor, RecordView view) throws IOException {
        return sensor.stints().size() == 1 && !sensor.hasExclusions()
                && Collections.disjoint(sensor.quantities(), view.catalog().titles(sensor.ids()).keySet())
                && sensor.quantities().stream().allMatch(quantity -> Derived.named(quantity).isEmpty());
    }

    private void skipEmpty() {
        while (next < totals.size() && totals.get(next).stream().allMatch(each -> each.count() == 0)) {
            next++;
        }
    }

    /** Returns a time within the next interval that has readings, or {@link Long#MAX_VALUE} if none is left. */
    long time() {
        return next < totals.size() ? edges[next] : Long.MAX_VALUE;
    }

    /** Returns each quantity's totals for the interval ending at {@code end}, or empty if the caller must compute them from the rows. */
    Optional<List<Totals>> take(long end) {
        if (time() >= end) {
            return Optional.of(Collections.nCopies(totals.get(0).size(), Totals.NONE));
        }
        List<Totals> taken = totals.get(next++);
        skipEmpty();
        return taken.stream().allMatch(SummedIntervals::hasStableRounding) ? Optional.of(taken) : Optional.empty();
    }

    /** Returns whether the rounded mean is independent of the summation order. If not, its last digit could differ from a report's. */
    private static boolean hasStableRounding(Totals totals) {
        double error = totals.count() * Math.ulp(Math.max(-totals.min(), totals.max()));
        return totals.count() == 0 || (Double.isFinite(totals.mean())
                && CellText.mean(totals.mean() - error, totals.decimals()).equals(CellText.mean(totals.mean() + error, totals.decimals())));
    }
}
