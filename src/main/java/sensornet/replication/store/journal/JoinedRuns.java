package sensornet.replication.store.journal;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import sensornet.model.Entries;
import sensornet.model.JournalRecord;
import sensornet.model.Run;
import sensornet.model.payload.Payload;

/**
 * Joins consecutive runs (batches of readings) of one origin into longer runs. Sending, checking and storing have an overhead per run, so a
 * peer catches up faster with a few long runs.
 */
final class JoinedRuns {
    private JoinedRuns() {
    }

    /**
     * Returns the same readings and view marks, with adjacent runs joined where possible.
     *
     * @param records consecutive records, with a mark at the start of each view
     */
    static List<JournalRecord> of(List<JournalRecord> records) {
        List<JournalRecord> joined = new ArrayList<>();
        List<Entries> parts = new ArrayList<>();
        int bytes = 0;
        for (JournalRecord record : records) {
            if (!parts.isEmpty() && !canJoin(parts, bytes, record)) {
                joined.add(join(parts, bytes));
                parts.clear();
                bytes = 0;
            }
            if (record instanceof Entries entries) {
                parts.add(entries);
                bytes += entries.run().size() + 1;
            } else {
                joined.add(record);
            }
        }
        if (!parts.isEmpty()) {
            joined.add(join(parts, bytes));
        }
        return joined;
    }

    private static boolean canJoin(List<Entries> parts, int bytes, JournalRecord record) {
        if (!(record instanceof Entries next)) {
            return false;
        }
        boolean fits = bytes + next.run().size() <= Run.MAX_BYTES;
        return fits && continues(parts.getLast().run(), next.run());
    }

    private static boolean continues(Run run, Run next) {
        return next.origin().equals(run.origin()) && next.firstN() == run.lastN() + 1;
    }

    /** @param bytes the total size of the parts, including one separator for each */
    private static Entries join(List<Entries> parts, int bytes) {
        Entries first = parts.get(0);
        if (parts.size() == 1) {
            return first;
        }
        ByteBuffer payloads = ByteBuffer.allocate(bytes - 1).put(first.run().payloads());
        int count = first.run().count();
        for (Entries part : parts.subList(1, parts.size())) {
            payloads.put(Payload.SEPARATOR).put(part.run().payloads());
            count += part.run().count();
        }
        return new Entries(first.first(), new Run(first.run().origin(), first.run().firstN(), count, payloads.array()));
    }
}
