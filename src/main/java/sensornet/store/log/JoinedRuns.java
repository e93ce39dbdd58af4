package sensornet.store.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import sensornet.model.Entries;
import sensornet.model.JournalRecord;
import sensornet.model.Run;
import sensornet.payload.Payload;

/**
 * Joins consecutive runs of one origin into longer ones. Sending, checking and storing each cost something for every run, so a peer that
 * catches up is faster with few long runs than with many short ones.
 */
final class JoinedRuns {
    private JoinedRuns() {
    }

    /**
     * The same readings and marks in fewer records.
     *
     * @param records without a gap, and with a mark wherever a view begins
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
        return fits && continues(parts.get(parts.size() - 1).run(), next.run());
    }

    private static boolean continues(Run run, Run next) {
        return next.origin().equals(run.origin()) && next.firstN() == run.lastN() + 1;
    }

    /** @param bytes of the parts, each with a separator */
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
