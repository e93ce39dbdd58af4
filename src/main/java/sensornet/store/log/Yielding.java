package sensornet.store.log;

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
import sensornet.journal.StoreEvents.ReadResult;
import sensornet.journal.StoreOp;
import sensornet.model.Entries;
import sensornet.model.JournalRecord;
import sensornet.model.Run;

/**
 * Keeps a reading from being recorded twice after a repair. A host that loses a merge keeps the readings that it had to cut off, and
 * submits them again. The group normally recognizes a duplicate by its origin and counter. That fails if one of the two copies was taken
 * from a CSV file, because it then has a made-up (stand-in) origin.
 *
 * <p>So this class compares the text of the kept readings with the journal, and leaves out those that the journal has. For example, a
 * host takes rows 53 to 60 back after a power cut, and then joins a host that has 53 to 58. Only 59 and 60 are submitted again.
 *
 * <p>A reading with a stand-in origin is also left out if its number has expired, or if the journal has a proven one with the same
 * number, sensor and time, since the values of its row may be damaged. See "Corruption repair" in docs/protocol.md.
 */
final class Yielding {
    /** A reading is looked for up to so many entries away from the number that it had. The store does nothing else meanwhile. */
    private static final int REACH = 200_000;
    private static final int PIECE = 1 << 20;

    /** One kept reading. */
    private static final class Kept {
        private final boolean isStandIn;
        private final String payload;
        private boolean isLeftOut;

        Kept(boolean isStandIn, String payload) {
            this.isStandIn = isStandIn;
            this.payload = payload;
        }

        /** Whether this was taken from a CSV row with the same sensor and time. Its values may differ, since the row may be damaged. */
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
     * The runs that have to be submitted again: these entries, without the readings that the journal has already or that have expired.
     *
     * @param journal null if no reading is to be left out
     */
    static List<Run> rest(List<Entries> piece, Journal journal) throws IOException {
        if (journal == null || (!journal.hasStandIn() && piece.stream().noneMatch(each -> each.run().origin().isStandIn()))) {
            return piece.stream().map(Entries::run).toList();
        }
        Yielding search = new Yielding();
        List<List<Kept>> readings = piece.stream().map(each -> search.add(each, journal.before())).toList();
        if (search.unmatched > 0) { // mostly they are at their old numbers, or a little later
            search.lookInto(journal, search.byNumber.firstKey(), search.byNumber.lastKey() + REACH);
            search.lookInto(journal, search.byNumber.firstKey() - REACH, search.byNumber.firstKey() - 1);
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

    /** @param expired the group has dropped the entries up to there, so a row without proof must not bring one back */
    private List<Kept> add(Entries entries, long expired) {
        List<Kept> readings = payloads(entries).map(payload -> new Kept(entries.run().origin().isStandIn(), payload)).toList();
        for (int i = 0; entries.first() > 0 && i < readings.size(); i++) { // parked readings never had a number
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

    private void lookInto(Journal journal, long from, long to) throws IOException {
        long next = Math.max(from, journal.before() + 1);
        while (unmatched > 0 && next <= Math.min(journal.last(), to)) {
            ReadResult read = journal.read(new StoreOp.Read(next, 0, PIECE, null));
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

    /** One entry stands for one kept reading at most: a sensor may give the same twice. */
    private void match(long seq, boolean isStandIn, String payload) {
        Deque<Kept> equal = byPayload.get(payload);
        Kept kept = equal == null ? null : equal.stream().filter(each -> isStandIn || each.isStandIn).findFirst().orElse(null);
        Kept inPlace = byNumber.get(seq);
        if (kept == null && !isStandIn && inPlace != null && inPlace.isUnprovenCopyOf(payload)) {
            kept = inPlace; // its row was damaged too, and this entry has the true value
        }
        if (kept != null && byPayload.get(kept.payload).remove(kept)) {
            kept.isLeftOut = true;
            unmatched--;
        }
    }

    private static String sensorAndTime(String payload) {
        return Stream.of(payload.split("\\|")).limit(3).collect(Collectors.joining("|"));
    }

    private static Stream<String> payloads(Entries entries) {
        return Stream.of(new String(entries.run().payloads(), StandardCharsets.ISO_8859_1).split(";", -1));
    }
}
