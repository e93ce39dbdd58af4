package sensornet.replication.store.journal;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.model.ViewMark;
import sensornet.replication.journal.ViewList;
import sensornet.replication.store.disk.Bytes;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;

/**
 * A cut of the journal file: truncate at {@link #offset}, then append {@link #lines}. The file is cut between records. If
 * the cut goes through a run, the first part of that run has to be written again, and a crash between truncating and
 * writing would lose acknowledged entries. Therefore the whole cut is first noted in a file of its own. After a crash,
 * the next start repeats the cut from there.
 */
public final class JournalCut {
    public static final String NOTE = "cut";
    private static final Logger LOG = LoggerFactory.getLogger(JournalCut.class);
    private final long to;
    private final Kept kept;
    private long offset;
    private long hash;
    private long entries;
    private long lastLeaving;
    private ViewMark next;
    private final Bytes lines = new Bytes(256);
    /** The lowest counter that is cut, for each origin. */
    private final Map<Identity, Long> firstCut = new HashMap<>();

    /**
     * Where the cut entries go.
     *
     * @param writer null if they are kept already
     * @param before entries up to this one are not kept
     * @param counted readings that are not kept: for each origin those up to this counter
     */
    record Kept(KeptFiles.Writer writer, long before, Map<Identity, Long> counted) {
    }

    private JournalCut(long to, SparseIndex index, Kept kept) {
        this.kept = kept;
        this.to = to;
        this.offset = to == 0 ? 0 : index.offset(index.floor(to));
        this.hash = index.hash(index.floor(to));
    }

    /**
     * Finds out what a cut would do, and keeps all entries above {@code to}. Changes nothing yet.
     *
     * @param to 0, or at least the last entry that is not held any more. The growing file is cut there, or to nothing if it
     *        begins later
     */
    static JournalCut plan(long to, SealedPart past, DiskFile growing, JournalNumbers numbers, Kept kept) throws IOException {
        JournalCut plan = new JournalCut(to == 0 ? 0 : Math.max(to, numbers.start()), numbers.index(), kept);
        long first = Math.max(to, kept.before) + 1;
        if (first <= numbers.start()) {
            try (JournalLines lines = past.lines(growing, first)) {
                do {
                    lines.next();
                    if (lines.line.last() >= first) {
                        Entries e = lines.line.toEntries(numbers.origins().identity(lines.line));
                        plan.cut(e.from(Math.max(first, e.first())));
                    }
                } while (lines.line.last() < numbers.start());
            }
        }
        LineScanner scanner = new LineScanner(growing, plan.offset);
        JournalLine line = new JournalLine();
        while (scanner.nextOffset() < growing.size()) {
            JournalLines.read(scanner, line);
            plan.take(line, scanner, numbers.origins(), numbers.views());
        }
        return plan;
    }

    /** Looks at the next line of the growing file, in order. */
    private void take(JournalLine line, LineScanner scanner, Origins origins, ViewList views) throws IOException {
        if (line.kind == JournalLine.FORMAT && (to > 0 || line.first < JournalLine.WITH_BASE)) {
            lines.put(line.buf, scanner.from, scanner.to).put('\n');
        } else if (line.kind == JournalLine.VIEW && line.first <= to) {
            ViewMark mark = line.toMark(origins.identity(line));
            if (views.contains(mark)) {
                JournalLine.mark(lines, mark);
            }
        } else if (line.kind == JournalLine.ENTRIES && line.last() <= to) {
            offset = scanner.nextOffset();
            hash = RunningHash.add(hash, line.buf, line.payloadFrom, line.payloadTo);
            lines.clear();
        } else if (line.kind == JournalLine.ENTRIES) {
            Entries cut = line.toEntries(origins.identity(line));
            if (line.first <= to) {
                offset = scanner.offset;
                Entries remains = cut.upTo(to);
                hash = RunningHash.add(hash, remains.run().payloads(), 0, remains.run().size());
                lines.clear();
                JournalLine.entries(lines, remains);
                cut = cut.from(to + 1);
            }
            cut(cut);
        }
    }

    /** These entries will be cut. */
    private void cut(Entries cut) throws IOException {
        Run run = cut.run();
        firstCut.merge(run.origin(), run.firstN(), Math::min);
        long held = Math.max(cut.first(), kept.before + 1);
        long first = Math.max(cut.first() + kept.counted.getOrDefault(run.origin(), 0L) + 1 - run.firstN(), held);
        if (first > held) {
            lastLeaving = Math.min(first - 1, cut.last());
        }
        if (kept.writer != null && first <= cut.last()) {
            kept.writer.add(cut.from(first));
            entries += cut.last() - first + 1;
        }
    }

    void finish(long committed) {
        JournalLine.commit(lines, committed);
    }

    /**
     * Ends the journal with this view mark, unless it is null. A cut into a sealed file keeps no mark: it takes shown rows, which the
     * conditions of G7 rule out.
     */
    public void endWith(ViewMark mark) {
        if (mark != null && mark.first() == to + 1) {
            next = mark;
            JournalLine.mark(lines, mark);
        }
    }

    /** The view mark after the last entry that stays, or null. */
    ViewMark next() {
        return next;
    }

    long to() {
        return to;
    }

    long offset() {
        return offset;
    }

    long hash() {
        return hash;
    }

    public long entries() {
        return entries;
    }

    /** The last entry that is not kept and so leaves for good, 0 if all are kept. Some before it may be kept: they get other numbers. */
    public long lastLeaving() {
        return lastLeaving;
    }

    Bytes lines() {
        return lines;
    }

    Map<Identity, Long> firstCut() {
        return firstCut;
    }

    /** Writes the note. From now on the cut will be completed, even after a crash. */
    public void note(Disk disk) throws IOException {
        try (SideFile note = new SideFile(disk, NOTE)) {
            JournalLine.format(note.buffer(), JournalLine.THREE_QUANTITIES);
            JournalLine.cut(note.buffer(), to, offset);
            note.buffer().put(lines.buf, 0, lines.size);
            note.finish();
        }
    }

    /**
     * Deletes the note of a completed cut. This is forced before anything is appended, because a note that reappeared
     * would cut the new entries too.
     */
    public static void clearNote(Disk disk) throws IOException {
        disk.delete(NOTE);
        disk.forceDirectory();
    }

    static void redo(DiskFile journal, long offset, Bytes lines) throws IOException {
        journal.truncate(offset);
        journal.append(lines.buf, 0, lines.size);
        journal.force();
    }

    /**
     * Completes a cut that was under way when the process died.
     *
     * @return the last entry that is left, -1 if no cut was under way. The caller has to cut the CSV files too, and then
     *        to clear the note
     */
    public static long redoNoted(Disk disk) throws IOException {
        if (!disk.exists(NOTE)) {
            return -1;
        }
        JournalLine line = new JournalLine();
        Bytes lines = new Bytes(256);
        try (DiskFile note = disk.open(NOTE); DiskFile journal = disk.open(Journal.NAME)) {
            LineScanner scanner = new LineScanner(note, 0);
            boolean sound = scanner.nextRecord(line) && line.kind == JournalLine.CUT && line.second <= journal.size();
            long cutTo = line.first;
            long offset = line.second;
            JournalLine following = new JournalLine();
            while (sound && scanner.next()) {
                sound = scanner.complete && following.parse(scanner.buf, scanner.from, scanner.to);
                lines.put(scanner.buf, scanner.from, scanner.to).put('\n');
            }
            if (!sound) {
                LOG.warn("{}: the note of an unfinished cut is damaged and was ignored", disk);
                clearNote(disk);
                return -1;
            }
            redo(journal, offset, lines);
            LOG.info("{}: completed a cut to sequence {} that was under way", disk, cutTo);
            return cutTo;
        }
    }
}
