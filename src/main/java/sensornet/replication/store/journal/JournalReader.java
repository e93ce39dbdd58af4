package sensornet.replication.store.journal;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import sensornet.model.Entries;
import sensornet.model.JournalRecord;
import sensornet.model.Run;
import sensornet.model.ViewMark;
import sensornet.model.payload.Payload;
import sensornet.replication.journal.StoreEvents.ReadResult;
import sensornet.replication.journal.StoreOp;

/**
 * Reads a journal in its present state: the newest runs from memory, older ones from the file. An instance serves for one
 * read, and is made after everything was written to the file. Every line is checked again, so that a line which has
 * rotted while the peer runs is an error and not an answer.
 */
final class JournalReader {
    /** Finds the lines from the run with an entry on, or from one before it. */
    interface Source {
        JournalLines from(long seq) throws IOException;
    }

    /** Of one read. A run of one reading takes several times its bytes in memory, and as a message. */
    private static final int MOST_RECORDS = 8_192;
    /** Bytes. A shorter piece goes out in short lines, so its joined runs would only be split again. */
    private static final int LONG_READ = 8 * Run.MAX_BYTES;
    private final Source source;
    private final JournalNumbers numbers;
    private final RecentRuns recent;
    private final long last;

    JournalReader(Source source, JournalNumbers numbers, RecentRuns recent) {
        this.source = source;
        this.numbers = numbers;
        this.recent = recent;
        this.last = numbers.last();
    }

    /** See {@link StoreOp.Read}. */
    ReadResult read(StoreOp.Read op) throws IOException {
        long from = op.from();
        if (from < 1 || from > last + 1 || op.hash() != 0 && op.hash() != RunningHash.shown(hashAt(from - 1))) {
            return new ReadResult(op.tag(), from, List.of(), from, false);
        }
        List<JournalRecord> records = new ArrayList<>();
        long next = from;
        long bytes = 0;
        try (Runs runs = new Runs(from)) {
            while (next <= last) {
                Entries e = runs.next();
                bytes += e.run().size();
                if (next > from && (bytes > op.maxBytes() || records.size() >= MOST_RECORDS)) {
                    break;
                }
                next = e.last() + 1;
                addWithMarks(records, e);
            }
        }
        if (next == last + 1) {
            records.addAll(numbers.views().between(next, next));
        }
        boolean isLong = bytes > LONG_READ || records.size() >= MOST_RECORDS;
        return new ReadResult(op.tag(), from, isLong ? JoinedRuns.of(records) : records, next, true);
    }

    /** Splits the run where an item of the view list starts inside it. */
    private void addWithMarks(List<JournalRecord> records, Entries e) {
        Entries rest = e;
        for (ViewMark mark : numbers.views().between(e.first(), e.last())) {
            if (mark.first() > rest.first()) {
                records.add(rest.upTo(mark.first() - 1));
                rest = rest.from(mark.first());
            }
            records.add(mark);
        }
        records.add(rest);
    }

    /** The runs from a sequence number on: from memory if they are there, otherwise from the file. */
    private final class Runs implements Closeable {
        private long next;
        private int recentAt;
        private final JournalLines lines;

        /** @param from at most last + 1 */
        Runs(long from) throws IOException {
            next = from;
            recentAt = recent.indexOf(from);
            lines = recentAt < 0 && from <= last ? source.from(from) : null;
        }

        /** The next run, without its readings before the start. Call it only while there is one. */
        Entries next() throws IOException {
            Entries e;
            if (recentAt >= 0) {
                e = recent.get(recentAt++);
            } else {
                do {
                    lines.next();
                } while (lines.line.last() < next);
                e = lines.line.toEntries(numbers.origins().identity(lines.line));
            }
            e = e.from(Math.max(next, e.first()));
            next = e.last() + 1;
            return e;
        }

        @Override
        public void close() throws IOException {
            if (lines != null) {
                lines.close();
            }
        }
    }

    /** The running hash over 1..seq; {@code 0 <= seq <= last}. */
    long hashAt(long seq) throws IOException {
        if (seq == last) {
            return numbers.hash();
        }
        try (JournalLines lines = source.from(seq + 1)) {
            long h = lines.hash();
            JournalLine line = lines.line;
            lines.next();
            for (; line.last() < seq; lines.next()) {
                h = RunningHash.add(h, line.buf, line.payloadFrom, line.payloadTo);
            }
            return line.first > seq ? h : RunningHash.add(h, line.buf, line.payloadFrom,
                    Payload.end(line.buf, line.payloadFrom, line.payloadTo, (int) (seq - line.first + 1)));
        }
    }

    /**
     * Hands over the readings from {@code next[0]} up to {@code to} one by one; {@code to <= last}.
     *
     * @param next after a line that cannot be read, it says where to go on
     */
    void forEachReading(long[] next, long to, Journal.ReadingSink sink) throws IOException {
        long from = next[0];
        if (from > to) {
            return;
        }
        Payloads payloads = new Payloads();
        int at = recent.indexOf(from);
        if (at >= 0) {
            for (; at < recent.size() && recent.get(at).first() <= to; at++) {
                Entries e = recent.get(at);
                payloads.forEach(e.first(), e.run(), from, Math.min(to, e.last()), sink);
            }
            return;
        }
        try (JournalLines lines = source.from(from)) {
            JournalLine line = lines.line;
            for (long done = 0; done < to; done = line.last()) {
                lines.next();
                payloads.forEach(line.first, line.buf, line.payloadFrom, line.payloadTo, from, Math.min(to, line.last()), sink);
                next[0] = Math.max(from, line.last() + 1);
            }
        }
    }
}
