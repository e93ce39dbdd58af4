package sensornet.alarm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import sensornet.base.Internal;

/**
 * A time in which running hosts could not reach each other, as one of its alarms tells it. Three hosts leave up to six such alarms, and
 * people are to read of it once.
 *
 * @param since when that alarm began, in milliseconds since 1970, as {@code until} is
 * @param sentence empty for an alarm that has nothing to do with an outage
 */
@Internal
public record NetworkOutage(long since, long until, String sentence) {
    /** Each host notices by itself that the others are gone. */
    private static final long NOTICED_MS = Spans.MINUTE;

    /** Chooses one item for each outage. It takes the last to end, since a host that returns late gets a sentence with the true end. */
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
        return sentence.equals(other.sentence) || (overlaps && Math.abs(since - other.since) < NOTICED_MS);
    }
}
