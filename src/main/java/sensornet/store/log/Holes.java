package sensornet.store.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sensornet.model.Base;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.store.DiskFile;
import sensornet.store.file.LineScanner;

/**
 * Finds the holes of a journal file, which are its stretches of damaged or missing lines. The sound lines around a hole show what it
 * held: if entry 40 stands before it and entry 46 behind it, it held 41 to 45.
 */
final class Holes {
    /** A file with more is past repair. */
    private static final int MOST = 1_000;

    /**
     * @param start where the first damaged line begins in the text
     * @param end where the next sound run or view begins, or where the lines end
     * @param bytes of its damaged lines; sound commit marks may stand between them
     * @param from its first entry
     * @param to its last entry; {@code from - 1} if it held none
     * @param nextCounter with which counter each origin goes on behind it, as far as that is known
     * @param nextOrigin which origin takes the next reading of each sensor, before the next hole
     */
    record Hole(long start, long end, long bytes, long from, long to, Map<Identity, Long> nextCounter, Map<String, Identity> nextOrigin) {
    }

    private final List<Hole> found = new ArrayList<>();
    private final long before;
    private long last;
    /** Where the damage begins that no sound run or view has followed yet; else -1. */
    private long damagedAt = -1;
    private long damagedBytes;
    private long end;

    private Holes(long before) {
        this.before = before;
        this.last = before;
    }

    /**
     * Damage that no sound line follows is no hole, unless {@code after} says how far it goes.
     *
     * @param begin where the lines behind the head begin
     * @param before the last entry that is not wanted
     * @param after what comes before the next file; null for the growing one
     */
    static Holes in(DiskFile text, long begin, long before, Base after) throws IOException {
        Holes holes = new Holes(before);
        JournalLine line = new JournalLine();
        LineScanner lines = new LineScanner(text, begin);
        long committed = 0;
        long soundEnd = begin;
        while (holes.found.size() < MOST && lines.next()) {
            if (!lines.complete || !line.parse(lines.buf, lines.from, lines.to)
                    || (line.kind == JournalLine.ENTRIES && !line.isCounted())) {
                holes.damagedAt = holes.damagedAt < 0 ? lines.offset : holes.damagedAt;
                holes.damagedBytes += lines.nextOffset() - lines.offset;
                continue;
            }
            soundEnd = lines.nextOffset();
            if (line.kind == JournalLine.COMMIT) {
                committed = line.first;
            } else if (line.kind == JournalLine.ENTRIES || (line.kind == JournalLine.VIEW && !isOfHead(line, before))) {
                holes.take(line, lines.offset);
            }
        }
        if (after != null) {
            holes.close(text.size(), after.seq());
        } else if (holes.damagedAt >= 0 && holes.damagedAt < soundEnd) {
            holes.close(soundEnd, committed);
        }
        holes.passBack(after);
        holes.end = soundEnd;
        return holes;
    }

    /** In the order of the text. */
    List<Hole> all() {
        return found;
    }

    /** Up to where the text is whole once so many of the first holes are filled. */
    long endWith(int filled) {
        return filled < found.size() ? found.get(filled).start : end;
    }

    /** Whether a sound line only says what comes before the entries behind {@code before}. */
    static boolean isOfHead(JournalLine line, long before) {
        return line.kind == JournalLine.ORIGIN || line.kind == JournalLine.BASE || (line.kind == JournalLine.VIEW && line.first <= before);
    }

    private void take(JournalLine line, long offset) {
        close(offset, line.first - 1);
        if (line.kind == JournalLine.ENTRIES && line.last() > last) {
            Entries entries = line.toEntries(line.toIdentity()).from(Math.max(line.first, last + 1));
            last = entries.last();
            if (!found.isEmpty()) {
                Hole hole = found.get(found.size() - 1);
                hole.nextCounter.putIfAbsent(entries.run().origin(), entries.run().firstN());
                OriginFinder.sensors(entries.run(), sensor -> hole.nextOrigin.putIfAbsent(sensor, entries.run().origin()));
            }
        }
    }

    private void close(long end, long to) {
        if (damagedAt >= 0 || to > last) {
            long start = damagedAt < 0 ? end : damagedAt;
            long bytes = to < before ? 0 : damagedBytes; // nothing is lost among expired entries
            found.add(new Hole(start, end, bytes, last + 1, Math.max(last, to), new HashMap<>(), new HashMap<>()));
            last = Math.max(last, to);
            damagedAt = -1;
            damagedBytes = 0;
        }
    }

    /** An origin that has no run between two holes goes on behind the first one as behind the second. */
    private void passBack(Base after) {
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
