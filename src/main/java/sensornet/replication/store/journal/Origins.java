package sensornet.replication.store.journal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.replication.store.disk.BytesKey;

/**
 * The highest counter in the journal for each origin. It depends on the journal only. It grows with every start of a peer
 * that has sent something, and nothing is ever dropped: a host may come back after a year with kept readings, and only
 * this class can tell which of them are duplicates.
 */
final class Origins {
    private static final class Origin {
        final Identity identity;
        long last;
        /** Null if its counters ascend without a gap, as they nearly always do. */
        Deque<Gap> gaps;

        Origin(Identity identity) {
            this.identity = identity;
        }
    }

    /** Retention has taken the readings between these two before they were put in again. */
    private record Gap(long before, long after) {
    }

    private static final int TEXTS = 1024;
    private final Map<Identity, Origin> byIdentity = new HashMap<>();
    /** Some of the same objects by their text, so that an identity need not be parsed for each line of a journal. */
    private final Map<BytesKey, Origin> byText = new HashMap<>();
    private final BytesKey probe = new BytesKey();

    /** @param lastOf what is known of entries that the journal does not hold any more */
    Origins(Map<Identity, Long> lastOf) {
        lastOf.forEach((identity, n) -> of(identity).last = n);
    }

    private Origin of(Identity identity) {
        Origin known = byIdentity.get(identity); // Java compiles this much faster than computeIfAbsent, which is then rarely called
        return known != null ? known : byIdentity.computeIfAbsent(identity, Origin::new);
    }

    private Origin of(JournalLine line) {
        Origin known = byText.get(probe.set(line.buf, line.identityFrom, line.identityTo));
        if (known == null) {
            if (byText.size() == TEXTS) {
                byText.clear();
            }
            known = of(line.toIdentity());
            byText.put(probe.copy(), known);
        }
        return known;
    }

    void add(Run run) {
        add(of(run.origin()), run.firstN(), run.lastN());
    }

    void add(JournalLine line) {
        add(line, line.count);
    }

    /** Only the first {@code count} readings of the line. */
    void add(JournalLine line, int count) {
        add(of(line), line.second, line.second + count - 1);
    }

    private static void add(Origin o, long first, long last) {
        if (first > o.last + 1) {
            o.gaps = o.gaps == null ? new ArrayDeque<>() : o.gaps;
            o.gaps.add(new Gap(o.last, first));
        }
        o.last = last;
    }

    /** The origin of a run or the leader of a view: one object for each, however often it is named. */
    Identity identity(JournalLine line) {
        return of(line).identity;
    }

    /** Entries of this origin from counter {@code n} on are cut. */
    void cut(Identity identity, long n) {
        Origin o = of(identity);
        o.last = Math.min(o.last, n - 1);
        while (o.gaps != null && !o.gaps.isEmpty() && o.gaps.peekLast().after > o.last) {
            o.last = Math.min(o.last, o.gaps.pollLast().before);
        }
    }

    boolean hasStandIn() {
        return byIdentity.values().stream().anyMatch(o -> o.last > 0 && o.identity.isStandIn());
    }

    Map<Identity, Long> toMap() {
        Map<Identity, Long> map = new TreeMap<>();
        for (Origin o : byIdentity.values()) {
            if (o.last > 0) {
                map.put(o.identity, o.last);
            }
        }
        return map;
    }
}
