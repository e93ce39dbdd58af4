package sensornet.monitor.alarm.notice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import sensornet.monitor.alarm.rule.Spans;

/**
 * A network partition between running hosts, as described by one of its alarms. Three hosts that each report the other two as missing raise
 * six alarms, but users should read about the partition only once.
 *
 * @param since when the alarm began; like {@code until}, in milliseconds since 1970
 * @param sentence the description of the partition, or empty if the alarm was not caused by one
 */
public record NetworkOutage(long since, long until, String sentence) {
    /** How far apart the alarms of one partition may begin, because each host detects the partition independently. */
    private static final long MAX_SKEW_MS = Spans.MINUTE;

    /**
     * Returns one item per network partition, and drops items that describe none. Of several items about the same partition, it keeps the
     * one that ends last, because the partition lasts until the last host returns.
     */
    public static <T> List<T> oneOfEach(List<T> all, Function<T, NetworkOutage> outageOf) {
        List<T> chosen = new ArrayList<>();
        for (T item : all.stream().sorted(Comparator.comparingLong(each -> outageOf.apply(each).until)).toList()) {
            NetworkOutage outage = outageOf.apply(item);
            if (!outage.sentence.isEmpty()) {
                chosen.removeIf(earlier -> outage.isSameAs(outageOf.apply(earlier)));
                chosen.add(item);
            }
        }
        return chosen;
    }

    private boolean isSameAs(NetworkOutage other) {
        boolean overlaps = since < other.until && other.since < until;
        return sentence.equals(other.sentence) || (overlaps && Math.abs(since - other.since) < MAX_SKEW_MS);
    }
}
