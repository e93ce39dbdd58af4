package sensornet.monitor.alarm.judge;

import java.util.ArrayList;
import java.util.List;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Spans;

/** Estimates the recent rate of change of one series, for messages such as "rising 4 °C an hour". */
public final class Trend {
    private static final long STEP_MS = 2 * Spans.MINUTE;
    private static final long SPAN_MS = 20 * Spans.MINUTE;
    private static final long MAX_SPAN_MS = 4 * Spans.HOUR;
    /** A smaller change is treated as probe noise. */
    private static final double MIN_CHANGE = 0.25;
    private static final int MIN_POINTS = 3;

    private record Point(long time, double value) {
    }

    private final List<Point> points = new ArrayList<>(0);
    private long last = Now.LONG_AGO;

    public void take(Sample sample) {
        if (sample.time() < last) {
            points.clear();
        } else if (sample.time() - last < STEP_MS) {
            return;
        }
        last = sample.time();
        points.add(new Point(last, sample.value()));
        while (last - points.get(0).time() > (points.size() > MIN_POINTS ? SPAN_MS : MAX_SPAN_MS)) {
            points.remove(0);
        }
    }

    /** Returns the change per hour, or NaN if there are too few points, or the change is tiny or not gradual (such as a jump). */
    public double perHour(Sample newest) {
        if (points.size() < MIN_POINTS) {
            return Double.NaN;
        }
        Point first = points.get(0);
        double change = newest.value() - first.value();
        double byHalfTime = (points.get((points.size() - 1) / 2).value() - first.value()) / change;
        return Math.abs(change) >= MIN_CHANGE && byHalfTime > 0.1 && byHalfTime < 0.9
                ? change * Spans.HOUR / (newest.time() - first.time()) : Double.NaN;
    }
}
