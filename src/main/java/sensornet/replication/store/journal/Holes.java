package sensornet.replication.store.journal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sensornet.model.Base;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.replication.store.disk.DiskFile;

/**
 * Finds the holes in a journal file: ranges of damaged or missing lines. The intact lines around a hole show what it held. For example, a
 * hole between entries 40 and 46 held entries 41 to 45.
 */
final class Holes {
    /** The scan stops after this many holes, so later holes are not repaired. */
    private static final int MAX_HOLES = 1_000;

    /**
     * @param start the offset of the first damaged line
     * @param end the offset of the next intact run or view mark, or of the end of the lines
     * @param bytes the size of the damaged lines, excluding any intact commit marks between them
     * @param from the first lost sequence number
     * @param to the last lost sequence number, or {@code from - 1} if the hole held no entries
     * @param nextCounter each origin's first counter after the hole, where known
     * @param nextOrigin the origin of each sensor's first reading between this hole and the next
     */
    record Hole(long start, long end, long bytes, long from, long to, Map<Identity, Long> nextCounter, Map<String, Identity> nextOrigin) {
    }

    private final List<Hole> found = new ArrayList<>();
    private final long before;
    private long last;
    /** The offset of the first damaged line since the last intact run or view mark, or -1 if there is none. */
    private long damagedAt = -1;
    private long damagedBytes;
    private long end;

    private Holes(long before) {
        this.before = before;
        this.last = before;
    }

    /**
     * Scans a file for holes. Damage at the very end counts as a hole only if {@code after} gives the file's last entry.
     *
     * @param begin the offset of the first line after the header
     * @param before the last sequence number to skip
     * @param after the summary of all entries up to the end of the file, or null if it is unknown
     */
    static Holes in(DiskFile text, long begin, long before, Base after) throws IOException {
        Holes holes = new Holes(before);
        JournalLine line = new JournalLine();
        LineScanner lines = new LineScanner(text, begin);
        long committed = 0;
        long intactEnd = begin;
        while (holes.found.size() < MAX_HOLES && lines.next()) {
            if (!lines.complete || !line.parse(lines.buf, lines.from, lines.to)
                    || (line.kind == JournalLine.ENTRIES && !line.isCounted())) {
                holes.damagedAt = holes.damagedAt < 0 ? lines.offset : holes.damagedAt;
                holes.damagedBytes += lines.nextOffset() - lines.offset;
                continue;
            }
            intactEnd = lines.nextOffset();
            if (line.kind == JournalLine.COMMIT) {
                committed = line.first;
            } else if (line.kind == JournalLine.ENTRIES || (line.kind == JournalLine.VIEW && !isOfHead(line, before))) {
                holes.take(line, lines.offset);
            }
        }
        if (after != null) {
            holes.close(text.size(), after.seq());
        } else if (holes.damagedAt >= 0 && holes.damagedAt < intactEnd) {
            holes.close(intactEnd, committed);
        }
        holes.propagateCounters(after);
        holes.end = intactEnd;
        return holes;
    }

    /** Returns the holes in file order. */
    List<Hole> all() {
        return found;
    }

    /** Returns the offset up to which the file is intact once the first {@code filled} holes are filled. */
    long endWith(int filled) {
        return filled < found.size() ? found.get(filled).start : end;
    }

    /** Returns whether an intact line belongs to the header, which summarizes the entries up to {@code before}. */
    static boolean isOfHead(JournalLine line, long before) {
        return line.kind == JournalLine.ORIGIN || line.kind == JournalLine.BASE || (line.kind == JournalLine.VIEW && line.first <= before);
    }

    private void take(JournalLine line, long offset) {
        close(offset, line.first - 1);
        if (line.kind == JournalLine.ENTRIES && line.last() > last) {
            Entries entries = line.toEntries(line.toIdentity()).from(Math.max(line.first, last + 1));
            last = entries.last();
            if (!found.isEmpty()) {
                Hole hole = found.getLast();
                hole.nextCounter.putIfAbsent(entries.run().origin(), entries.run().firstN());
                OriginFinder.sensors(entries.run(), sensor -> hole.nextOrigin.putIfAbsent(sensor, entries.run().origin()));
            }
        }
    }

    private void close(long end, long to) {
        if (damagedAt >= 0 || to > last) {
            long start = damagedAt < 0 ? end : damagedAt;
            long bytes = to < before ? 0 : damagedBytes; // Damage among expired entries loses nothing.
            found.add(new Hole(start, end, bytes, last + 1, Math.max(last, to), new HashMap<>(), new HashMap<>()));
            last = Math.max(last, to);
            damagedAt = -1;
            damagedBytes = 0;
        }
    }

    /** Propagates counters backwards: an origin with no run between two holes gets the same next counter for both. */
    private void propagateCounters(Base after) {
        Map<Identity, Long> next = new HashMap<>();
        if (after != null) {
            after.lastOf().forEach((origin, n) -> next.put(origin, n + 1));
        }
        for (int i = found.size() - 1; i >= 0; i--) {
            next.putAll(found.get(i).nextCounter);
            found.get(i).nextCounter.putAll(next);
        }
    }
}
