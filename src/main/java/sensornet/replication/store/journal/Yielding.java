package sensornet.replication.store.journal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.model.Entries;
import sensornet.model.JournalRecord;
import sensornet.model.Run;
import sensornet.replication.journal.StoreEvents.ReadResult;
import sensornet.replication.journal.StoreOp;

/**
 * Prevents duplicate readings after a repair. A host that loses a merge keeps the readings that it truncates from its journal, and
 * resubmits them. The group normally recognizes a duplicate by its origin and counter. That fails if either copy was restored from a CSV
 * file and has a placeholder (stand-in) origin.
 *
 * <p>This class therefore compares payloads, and drops the kept readings that the journal already has. For example, a host restores rows 53
 * to 60 after corruption, and then joins a host that has 53 to 58. It resubmits only 59 and 60.
 *
 * <p>A stand-in reading is also dropped if its sequence number has expired, or if the journal has a verified reading with the same number,
 * sensor and time, since the CSV row's values may be corrupt. See "Corruption repair" in docs/internals/protocol.md.
 */
final class Yielding {
    /** How many entries to search on each side of the readings' old sequence numbers. The search blocks the store. */
    private static final int SEARCH_RANGE = 200_000;
    static final int READ_BYTES = 1 << 20;

    /** A reading that was kept for resubmission. */
    private static final class Kept {
        private final boolean isStandIn;
        private final String payload;
        private boolean isLeftOut;

        Kept(boolean isStandIn, String payload) {
            this.isStandIn = isStandIn;
            this.payload = payload;
        }

        /** Returns whether this is a stand-in with the same sensor and time as {@code proven}. Ignores values, which may be corrupt. */
        boolean isUnprovenCopyOf(String proven) {
            return isStandIn && sensorAndTime(payload).equals(sensorAndTime(proven));
        }
    }

    private final TreeMap<Long, Kept> byNumber = new TreeMap<>();
    private final Map<String, Deque<Kept>> byPayload = new HashMap<>();
    private int unmatched;

    private Yielding() {
    }

    /**
     * Returns the runs to resubmit: the given entries, without the duplicate and expired readings that the class comment describes.
     *
     * @param journal the journal to search for duplicates, or null to resubmit everything
     */
    static List<Run> rest(List<Entries> piece, Journal journal) throws IOException {
        if (journal == null || (!journal.hasStandIn() && piece.stream().noneMatch(each -> each.run().origin().isStandIn()))) {
            return piece.stream().map(Entries::run).toList();
        }
        Yielding search = new Yielding();
        List<List<Kept>> readings = piece.stream().map(each -> search.add(each, journal.before())).toList();
        if (search.unmatched > 0) { // Search forward first: most duplicates are at their old sequence numbers or a little later.
            search.scan(journal, search.byNumber.firstKey(), search.byNumber.lastKey() + SEARCH_RANGE);
            search.scan(journal, search.byNumber.firstKey() - SEARCH_RANGE, search.byNumber.firstKey() - 1);
        }
        List<Run> rest = new ArrayList<>();
        for (int i = 0; i < piece.size(); i++) {
            Run run = piece.get(i).run();
            for (int from = 0, to = 0; to <= run.count(); to++) {
                if (to == run.count() || readings.get(i).get(to).isLeftOut) {
                    if (to > from) {
                        rest.add(run.first(to).from(run.firstN() + from));
                    }
                    from = to + 1;
                }
            }
        }
        return rest;
    }

    /** @param expired the last expired sequence number; an unverified row must not bring back an expired entry */
    private List<Kept> add(Entries entries, long expired) {
        List<Kept> readings = payloads(entries).map(payload -> new Kept(entries.run().origin().isStandIn(), payload)).toList();
        for (int i = 0; entries.first() > 0 && i < readings.size(); i++) { // Readings from a saved outbox have no sequence number.
            Kept kept = readings.get(i);
            kept.isLeftOut = kept.isStandIn && entries.first() + i <= expired;
            if (!kept.isLeftOut) {
                byNumber.put(entries.first() + i, kept);
                byPayload.computeIfAbsent(kept.payload, payload -> new ArrayDeque<>()).add(kept);
                unmatched++;
            }
        }
        return readings;
    }

    private void scan(Journal journal, long from, long to) throws IOException {
        long next = Math.max(from, journal.before() + 1);
        while (unmatched > 0 && next <= Math.min(journal.last(), to)) {
            ReadResult read = journal.read(new StoreOp.Read(next, 0, READ_BYTES, null));
            for (JournalRecord record : read.records()) {
                if (record instanceof Entries entries) {
                    List<String> payloads = payloads(entries).toList();
                    for (int i = 0; i < payloads.size() && entries.first() + i <= to; i++) {
                        match(entries.first() + i, entries.run().origin().isStandIn(), payloads.get(i));
                    }
                }
            }
            next = read.next();
        }
    }

    /** Drops at most one kept reading per journal entry, because a sensor may send the same payload twice. */
    private void match(long seq, boolean isStandIn, String payload) {
        Deque<Kept> equal = byPayload.get(payload);
        Kept kept = equal == null ? null : equal.stream().filter(each -> isStandIn || each.isStandIn).findFirst().orElse(null);
        Kept inPlace = byNumber.get(seq);
        if (kept == null && !isStandIn && inPlace != null && inPlace.isUnprovenCopyOf(payload)) {
            kept = inPlace; // The CSV row was corrupt too, and the journal entry has the correct values.
        }
        if (kept != null && byPayload.get(kept.payload).remove(kept)) {
            kept.isLeftOut = true;
            unmatched--;
        }
    }

    private static String sensorAndTime(String payload) {
        return Stream.of(payload.split("\\|")).limit(3).collect(Collectors.joining("|"));
    }

    static Stream<String> payloads(Entries entries) {
        return Stream.of(new String(entries.run().payloads(), StandardCharsets.ISO_8859_1).split(";", -1));
    }
}
