package sensornet.store.log;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.Base;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.store.Disk;
import sensornet.store.DiskFile;
import sensornet.store.file.LineScanner;
import sensornet.store.log.Holes.Hole;

/**
 * Copies the sound lines of a damaged journal file, and fills its holes from the CSV files. Every reading keeps its number, and only
 * what was damaged is replaced. A subclass writes the new file.
 *
 * <p>See "Damage" in docs/protocol.md.
 */
abstract class Refill {
    /** The peer id of an origin or a leader that nobody knows any more. No id is lower. */
    static final String STAND_IN = "0";
    private static final Logger LOG = LoggerFactory.getLogger(Refill.class);
    private final CsvPayloads rows;
    private final Attribution attribution;
    private long last;
    private long hash;

    /** @param before what comes before the first entry to write; null if that is entry 1 */
    Refill(Disk disk, Base before) throws IOException {
        rows = new CsvPayloads(disk);
        attribution = new Attribution(before == null ? Map.of() : before.lastOf());
        last = before == null ? 0 : before.seq();
        hash = before == null ? RunningHash.START : before.hash();
        for (SealedFiles.Part part : SealedFiles.among(disk.list())) {
            if (part.first() <= last && last <= part.last()) {
                learnSensors(disk, part);
            }
        }
    }

    /** For a hole near the beginning, only the file before tells whose the sensors were. */
    private void learnSensors(Disk disk, SealedFiles.Part part) throws IOException {
        JournalLine line = new JournalLine();
        try (SealedFile file = Heads.open(disk, part)) {
            for (LineScanner lines = new LineScanner(file, file.begin()); lines.next(); ) {
                if (line.parse(lines.buf, lines.from, lines.to) && line.kind == JournalLine.ENTRIES && line.first <= last) {
                    attribution.learn(line.toEntries(line.toIdentity()).run());
                }
            }
        } catch (SealedFile.Damage e) {
            LOG.debug("the sensors of {} are not known", part.name(), e);
        }
    }

    /** Writes the next entries. {@link #last} and {@link #hash} do not count them yet. */
    abstract void write(Entries entries) throws IOException;

    /** Takes a sound line that is no run. */
    void onOther(JournalLine line, LineScanner text) throws IOException {
    }

    /** Called before a hole is filled. @param first the runs that it begins with */
    void onHole(Hole hole, List<Entries> first) throws IOException {
    }

    /** The first of these holes, up to one of which the CSV files lack a row. */
    static List<Hole> fillable(Disk disk, List<Hole> holes) throws IOException {
        CsvPayloads rows = new CsvPayloads(disk);
        int count = 0;
        while (count < holes.size() && rows.hasAll(holes.get(count).from(), holes.get(count).to())) {
            count++;
        }
        return holes.subList(0, count);
    }

    /** Writes what the text has from {@code begin} to {@code end}, and what the holes in it had, which are {@link #fillable}. */
    final void run(DiskFile text, long begin, long end, List<Hole> holes) throws IOException {
        long at = begin;
        for (Hole hole : holes) {
            copy(text, at, hole.start());
            fill(hole);
            at = hole.end();
        }
        copy(text, at, end);
    }

    private void copy(DiskFile text, long begin, long end) throws IOException {
        JournalLine line = new JournalLine();
        LineScanner lines = new LineScanner(text, begin);
        while (lines.nextOffset() < end) {
            JournalLines.read(lines, line);
            if (line.kind != JournalLine.ENTRIES) {
                onOther(line, lines);
            } else if (line.last() > last) {
                Entries entries = line.toEntries(line.toIdentity()).from(Math.max(line.first, last + 1));
                attribution.add(entries.run());
                add(entries);
            }
        }
    }

    private void fill(Hole hole) throws IOException {
        Identity unknown = new Identity(STAND_IN, hash); // another one for each hole, so that its counters begin with 1
        if (hole.to() < hole.from()) {
            onHole(hole, List.of());
        }
        while (last < hole.to()) {
            byte[][] payloads = rows.window(last + 1, hole.to());
            if (payloads == null) {
                throw new IOException("a CSV file has changed while the journal was repaired from it");
            }
            List<Entries> runs = attribution.runs(hole, last + 1, payloads, unknown);
            if (last < hole.from()) {
                onHole(hole, runs);
            }
            for (Entries entries : runs) {
                add(entries);
            }
        }
    }

    private void add(Entries entries) throws IOException {
        write(entries);
        last = entries.last();
        hash = RunningHash.add(hash, entries.run().payloads(), 0, entries.run().size());
    }

    /** The last entry that was written. */
    final long last() {
        return last;
    }

    /** The running hash up to there. */
    final long hash() {
        return hash;
    }
}
