package sensornet.export.table;

import java.io.IOException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import sensornet.catalog.Derived;
import sensornet.internal.series.Totals;

/** A sensor's intervals from the sums in its time index, so that an export of days need not read every row. */
final class SummedIntervals {
    /** Intervals times quantities, of all sensors together. Each takes about 70 bytes. */
    private static final int MAX_TOTALS = 120_000;
    /** With fewer readings in an interval, most blocks of the index reach into two. */
    private static final int LEAST_READINGS = 100;

    private final long[] edges;
    private final List<List<Totals>> totals;
    /** The first interval with readings that was not taken yet. */
    private int next;

    private SummedIntervals(long[] edges, List<List<Totals>> totals) {
        this.edges = edges;
        this.totals = totals;
        skipEmpty();
    }

    /**
     * For those sensors whose cells the index can give.
     *
     * @param first where the table begins
     */
    static Map<NamedSensor, SummedIntervals> of(ExportRequest request, RecordView record, List<NamedSensor> sensors, Intervals intervals,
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
            if (from < to && count < IntervalRows.MAX_EMPTY && needed <= room && isAsRecorded(sensor, record)) {
                long[] edges = LongStream.concat(LongStream.iterate(from, edge -> edge < to, intervals::end), LongStream.of(to)).toArray();
                List<List<Totals>> totals =
                        record.history().totals(sensor.ids().get(0), sensor.quantities(), edges, record.lastSequence(), record.heartbeat());
                if (totals.stream().flatMap(List::stream).anyMatch(each -> each.count() >= LEAST_READINGS)) {
                    summed.put(sensor, new SummedIntervals(edges, totals));
                    room -= needed;
                }
            }
        }
        return summed;
    }

    private static boolean isAsRecorded(NamedSensor sensor, RecordView record) throws IOException {
        return sensor.stints().size() == 1 && !sensor.hasExclusions()
                && Collections.disjoint(sensor.quantities(), record.catalog().titles(sensor.ids()).keySet())
                && sensor.quantities().stream().allMatch(quantity -> Derived.named(quantity).isEmpty());
    }

    private void skipEmpty() {
        while (next < totals.size() && totals.get(next).stream().allMatch(each -> each.count() == 0)) {
            next++;
        }
    }

    /** A time in the next interval that has readings; {@link Long#MAX_VALUE} after the last. */
    long time() {
        return next < totals.size() ? edges[next] : Long.MAX_VALUE;
    }

    /** The totals of each quantity in the interval that ends then. Empty if only its rows can tell. */
    Optional<List<Totals>> take(long end) {
        if (time() >= end) {
            return Optional.of(Collections.nCopies(totals.get(0).size(), Totals.NONE));
        }
        List<Totals> taken = totals.get(next++);
        skipEmpty();
        return taken.stream().allMatch(SummedIntervals::roundsSurely) ? Optional.of(taken) : Optional.empty();
    }

    /** Halfway between two roundings, the order of adding decides. The last digit must not differ from that of a report. */
    private static boolean roundsSurely(Totals of) {
        double error = of.count() * Math.ulp(Math.max(-of.min(), of.max()));
        return of.count() == 0 || (Double.isFinite(of.mean())
                && CellText.mean(of.mean() - error, of.decimals()).equals(CellText.mean(of.mean() + error, of.decimals())));
    }
}
