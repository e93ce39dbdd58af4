package sensornet.replication.store.journal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import sensornet.model.Base;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.model.payload.Payload;
import sensornet.replication.store.disk.Bytes;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.journal.Holes.Hole;

/**
 * Repairs a journal file that has damaged lines between intact ones. It copies the intact lines, and fills each damaged range (a hole) with
 * the readings from the CSV files. Every reading keeps its sequence number. A subclass writes the new file.
 *
 * <p>See "Corruption repair" in docs/internals/protocol.md.
 */
abstract class HoleRepair {
    /** The highest counter written so far for each origin. */
    final Map<Identity, Long> lastOf;

    private final CsvPayloads rows;
    private long last;
    private long hash;

    /** @param before the summary of the entries before the first one to write, or null to start at entry 1 */
    HoleRepair(Disk disk, Base before) {
        rows = new CsvPayloads(disk);
        lastOf = new HashMap<>(before == null ? Map.of() : before.lastOf());
        last = before == null ? 0 : before.seq();
        hash = before == null ? RunningHash.START : before.hash();
    }

    /** Assigns origins to a hole's next readings, and returns them as runs. The list is empty if the hole held no readings. */
    abstract List<Entries> runs(Hole hole, byte[][] payloads) throws IOException;

    /** Writes the next entries. {@link #last} and {@link #hash} do not include them yet. */
    abstract void write(Entries entries) throws IOException;

    /** Called for each intact line that holds no readings, such as a view mark. */
    void onOther(JournalLine line, LineScanner text) throws IOException {
    }

    /** Called for each intact run of readings before it is written. */
    void onRun(Run run) {
    }

    /** Returns a placeholder origin unique to these readings and their position, so that they are not mistaken for duplicates. */
    static Identity standIn(long first, long hashBefore, byte[][] payloads) {
        long all = hashBefore;
        for (byte[] payload : payloads) {
            all = RunningHash.add(all, payload, 0, payload.length);
        }
        return Identity.standIn(all + first);
    }

    /**
     * Groups consecutive readings of the same origin into runs, with sequence numbers starting at {@code first}.
     *
     * @param counters each origin's highest counter; updated for each reading before the next call of {@code originOf}
     */
    static List<Entries> pack(long first, byte[][] payloads, Function<byte[], Identity> originOf, Map<Identity, Long> counters) {
        List<Entries> runs = new ArrayList<>();
        Bytes run = new Bytes(1_024);
        Identity current = null;
        int count = 0;
        for (int i = 0; i <= payloads.length; i++) {
            Identity origin = i < payloads.length ? originOf.apply(payloads[i]) : null;
            if (count > 0 && (!current.equals(origin) || run.size + payloads[i].length > Run.MAX_BYTES)) {
                byte[] joined = Arrays.copyOf(run.buf, run.size - 1);
                runs.add(new Entries(first + i - count, new Run(current, counters.get(current) - count + 1, count, joined)));
                run.clear();
                count = 0;
            }
            if (origin != null) {
                run.put(payloads[i], 0, payloads[i].length).put(Payload.SEPARATOR);
                counters.merge(origin, 1L, Long::sum);
                current = origin;
                count++;
            }
        }
        return runs;
    }

    /** Returns the longest prefix of {@code holes} that can be filled from the CSV files. */
    static List<Hole> fillable(Disk disk, List<Hole> holes) throws IOException {
        CsvPayloads rows = new CsvPayloads(disk);
        int count = 0;
        while (count < holes.size() && rows.hasAll(holes.get(count).from(), holes.get(count).to())) {
            count++;
        }
        return holes.subList(0, count);
    }

    /** Copies the lines between the offsets {@code begin} and {@code end}, and fills the holes, which must be {@link #fillable}. */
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
                onRun(entries.run());
                add(entries);
            }
        }
    }

    private void fill(Hole hole) throws IOException {
        do {
            byte[][] payloads = hole.to() < hole.from() ? new byte[0][] : rows.window(last + 1, hole.to());
            if (payloads == null) {
                throw new IOException("a CSV file has changed while the journal was repaired from it");
            }
            for (Entries entries : runs(hole, payloads)) {
                add(entries);
            }
        } while (last < hole.to());
    }

    private void add(Entries entries) throws IOException {
        write(entries);
        last = entries.last();
        lastOf.put(entries.run().origin(), entries.run().lastN());
        hash = RunningHash.add(hash, entries.run().payloads(), 0, entries.run().size());
    }

    /** Returns the sequence number of the last entry written. */
    final long last() {
        return last;
    }

    /** Returns the running hash of all entries up to {@link #last}. */
    final long hash() {
        return hash;
    }
}
