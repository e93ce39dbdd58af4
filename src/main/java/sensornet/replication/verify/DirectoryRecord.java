package sensornet.replication.verify;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import sensornet.base.file.LiveFiles;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.csvfile.CsvLine;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.store.JournalCheck;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.replication.store.journal.Inspection;
import sensornet.replication.store.journal.PromiseFile;
import sensornet.replication.store.logbook.LogbookScan;

/**
 * Reads the record in one data directory in sequence order, from all its files, and collects the problems: gaps,
 * duplicates, rows out of order, lines that are not rows. A peer may be running on the directory: rows that it is just
 * writing are waited for and are not problems. Not thread-safe.
 */
public final class DirectoryRecord {
    /** Problems that are kept as text; all are counted. */
    private static final int KEPT_PROBLEMS = 5;
    /** Total time for one directory to wait for half-written rows: a peer writes file by file. */
    private static final long PATIENCE_NANOS = 5_000_000_000L;
    private static final long LOOK_AGAIN_NANOS = 50_000_000L;

    private final Path path;
    private final OpenFiles files;
    private final int bufferBytes;
    private final boolean running;
    private final List<Cursor> all = new ArrayList<>();
    private final Set<Path> known = new HashSet<>();
    private final PriorityQueue<Cursor> heap = new PriorityQueue<>(Comparator.comparingLong(c -> c.seq));
    private final List<String> problems = new ArrayList<>();
    private long problemCount;
    private long waitedNanos;
    private final long lastAtStart;
    /** The commit mark of the journal: rows up to here belong in the files. */
    private final long committedAtStart;
    /** The readings up to here have left the record. Some of their rows may still be in the files. */
    private final long before;
    private long expected;
    private long rows;
    private String remark;

    /** The present row without the empty fields at its end, with its newline: {@code row[0..length)}. */
    byte[] row = new byte[256];
    int length;
    /** Its sequence number. */
    long seq;

    /**
     * @param files shared by all directories that are compared
     * @param bufferBytes for each file
     * @throws IOException one line: there is no such directory, or it is not the data directory of a peer
     */
    DirectoryRecord(Path path, OpenFiles files, int bufferBytes) throws IOException {
        this.path = path;
        this.files = files;
        this.bufferBytes = bufferBytes;
        this.running = isRunning(path);
        List<Path> csv = csvFiles(path);
        if (csv.isEmpty() && !LiveFiles.isFile(path.resolve("journal"))) {
            throw new IOException(path + " holds neither CSV files nor a journal: it is not the data directory of a peer"
                    + " (usually data/<peer id>)");
        }
        Map<String, Long> lastRows = new HashMap<>();
        List<Cursor> cursors = new ArrayList<>();
        for (Path file : csv) {
            Cursor cursor = new Cursor(file, files, bufferBytes);
            lastRows.put(new String(cursor.sensor, StandardCharsets.UTF_8), cursor.lastSequence());
            cursors.add(cursor);
        }
        Inspection journal = Inspection.of(path, running ? Map.of() : lastRows);
        committedAtStart = journal.committed();
        before = journal.before();
        expected = before + 1;
        long last = lastRows.values().stream().mapToLong(n -> n).reduce(before, Math::max);
        lastAtStart = running || committedAtStart == before ? last : Math.min(last, Math.max(before, journal.complete()));
        for (Cursor cursor : cursors) {
            add(cursor);
        }
    }

    /** @throws IOException one line, if it cannot be listed */
    static List<Path> csvFiles(Path path) throws IOException {
        if (Files.exists(path) && !Files.isDirectory(path)) {
            throw new IOException(path + " is a file and not a data directory");
        }
        try (Stream<Path> list = LiveFiles.list(path)) {
            return list.filter(f -> CsvName.matches(f.toFile().getName()) && LiveFiles.isFile(f)).sorted().toList();
        } catch (NoSuchFileException | NotDirectoryException e) {
            throw new IOException("there is no directory " + path, e);
        }
    }

    /** Whether the pid in its lock file runs, and has locked it: a copy of the directory has the same pid. */
    private static boolean isRunning(Path path) {
        try {
            String pid = Files.readString(path.resolve("lock"), StandardCharsets.ISO_8859_1).strip();
            return pid.matches("\\d{1,10}") && ProcessHandle.of(Long.parseLong(pid)).isPresent() && DataDirectory.isInUse(path);
        } catch (IOException e) {
            return false;
        }
    }

    private void add(Cursor cursor) throws IOException {
        all.add(cursor);
        known.add(cursor.file);
        advance(cursor);
        if (cursor.lineNumber == 0 && !running) {
            problem(cursor.file.getFileName() + " has no header line");
        }
    }

    /** Moves to the next row of this file. A file is in the heap exactly while it has a row. */
    private void advance(Cursor c) throws IOException {
        while (c.next()) {
            if (c.lineNumber == 1) {
                if (c.columns == null) {
                    problem(c.file.getFileName() + ": the first line should be the header, but is " + shown(c)
                            + "; its rows are not read");
                }
            } else if (c.seq < 0 && c.lineNumber == 2 && c.otherSensor() != null) {
                // One line and not one for each row: the other file is probably there, too.
                c.foreign = true;
                problem(c.file.getFileName() + " has the rows of sensor " + c.otherSensor() + ", so they are not read: is it a copy, or was "
                        + "it renamed?");
            } else if (c.seq < 0) {
                problem(c.file.getFileName() + " line " + c.lineNumber + " is not a row of this sensor: " + shown(c));
            } else if (c.seq <= c.highest) {
                problem(c.file.getFileName() + " line " + c.lineNumber + ": sequence " + c.seq
                        + (c.seq == c.highest ? " is there twice" : " comes after " + c.highest));
            } else {
                c.highest = c.seq;
                if (c.seq > before) {
                    c.queued = true;
                    heap.add(c);
                    return;
                }
            }
        }
    }

    private static String shown(Cursor c) {
        return new String(c.buf, c.from, Math.min(80, c.to - c.from), StandardCharsets.UTF_8)
                .replaceAll("\\p{Cntrl}", "?");
    }

    /** The first sequence number that is held. */
    public long first() {
        return before + 1;
    }

    /** The highest sequence number in any file when this was made; the one before the first if there is none. */
    public long last() {
        return lastAtStart;
    }

    /** Moves to the next row up to {@code upTo}, and notes the gap before it; false if there is no such row. */
    boolean next(long upTo) throws IOException {
        while (expected <= upTo) {
            Cursor c = heap.peek();
            if ((c == null || c.seq > expected) && running && moreHasCome()) {
                continue;
            }
            // Only at the first problem, because it reads the whole journal.
            if ((c == null || c.seq > expected) && running && problemCount == 0 && Inspection.of(path).before() >= expected) {
                throw new IOException("the oldest rows of " + path + " expired while it was being read (--keep-for): run verify again");
            }
            if (c == null || c.seq > upTo) {
                gap(upTo + 1);
                return false;
            }
            if (c.seq > expected) {
                gap(c.seq);
            }
            heap.poll().queued = false;
            if (c.seq < expected) {
                problem("sequence " + c.seq + " is in " + c.file.getFileName() + " and also in another file");
                advance(c);
            } else {
                take(c);
                advance(c);
                return true;
            }
        }
        return false;
    }

    private void gap(long to) {
        problem(to - expected == 1 ? "sequence " + expected + " is missing"
                : "sequences " + expected + " to " + (to - 1) + " are missing");
        expected = to;
    }

    private void take(Cursor c) {
        length = CsvLine.end(c.buf, c.from, c.to) - c.from + 1;
        if (row.length < length) {
            row = new byte[2 * length];
        }
        System.arraycopy(c.buf, c.from, row, 0, length - 1);
        row[length - 1] = '\n';
        if (c.columns != null && c.columns.size() > Math.max(c.used, CsvHeader.COMMON.size())) {
            c.used = Math.max(c.used, CsvLine.fields(row, length - 1));
        }
        seq = c.seq;
        expected = seq + 1;
        rows++;
    }

    /** Checks all files again after a moment, and looks for new ones; false if nothing more can be expected. */
    private boolean moreHasCome() throws IOException {
        if (waitedNanos > PATIENCE_NANOS) {
            return false;
        }
        if (waitedNanos > 0) {
            LockSupport.parkNanos(LOOK_AGAIN_NANOS);
        }
        waitedNanos += LOOK_AGAIN_NANOS;
        for (Cursor c : all) {
            if (c.look() && !c.queued) {
                advance(c);
            }
        }
        for (Path file : csvFiles(path)) {
            if (!known.contains(file)) {
                add(new Cursor(file, files, bufferBytes));
            }
        }
        return true;
    }

    /** Call at the end: a row that will never be completed is a problem too. The next start completes what the journal has. */
    void finish() {
        for (Cursor c : all) {
            if (!running && committedAtStart == before && c.lineNumber > 0 && c.tornBytes() > 0 && !c.queued && !c.foreign) {
                problem(c.file.getFileName() + " ends in the middle of a row");
            }
        }
    }

    /**
     * Call at the end, unless the user said how far to compare. Missing rows at the end are not a gap. A few are not a problem:
     * a peer that was killed leaves its last rows in the journal, and writes them at its next start.
     */
    void checkEnd() throws IOException {
        long last = running ? lastInFiles() : lastAtStart;
        while (last < committedAtStart && running && moreHasCome()) {
            last = lastInFiles();
        }
        if (last < committedAtStart) {
            if (last == before) {
                problem("the journal goes up to sequence " + committedAtStart
                        + ", but the CSV files have no rows; starting the peer with --keep-data writes them again");
            } else {
                remark = "the CSV files end at sequence " + last + " and the journal at " + committedAtStart
                        + "; starting the peer with --keep-data adds the missing rows";
            }
        }
        if (!running) {
            checkJournal();
        }
        long damaged = LogbookScan.of(path, event -> true).damagedLines();
        if (damaged > 0) {
            problem("the logbook has " + damaged + (damaged == 1 ? " damaged line" : " damaged lines")
                    + "; starting the peer with --keep-data sets damaged lines aside, and fetches the events from other peers");
        }
    }

    /** What counts at a start is the journal. So sound CSV files do not make a sound backup. */
    private void checkJournal() throws IOException {
        JournalCheck journal = JournalCheck.of(path);
        if (journal.isDamaged()) {
            problem("the journal is damaged after sequence " + journal.last()
                    + "; starting the peer with --keep-data repairs it from the CSV files, or fetches the rest from other peers");
        } else if (journal.last() == 0 && rows > 0) {
            remark = withoutJournal();
        }
    }

    /** Startup restores a journal only if the peer's promise file shows that it ran without a quorum. */
    private String withoutJournal() {
        if (Files.notExists(path.resolve(PromiseFile.NAME))) {
            return "there is no journal,"
                    + " so starting the peer with --keep-data moves the CSV rows to the file orphaned-rows-1 and begins a new history";
        }
        return "there is no journal; starting the peer with --keep-data usually restores it from the CSV files,"
                + " but with --quorum or a full disk it moves the rows to the file orphaned-rows-1 and begins a new history";
    }

    /** Call at the end: the same values under other names are not the same. */
    void compareColumns(DirectoryRecord other) {
        Map<Path, Cursor> theirs = new HashMap<>();
        other.all.forEach(c -> theirs.put(c.file.getFileName(), c));
        for (Cursor c : all) {
            Cursor their = theirs.get(c.file.getFileName());
            int both = their == null ? 0 : Math.min(c.used, their.used);
            for (int i = CsvHeader.COMMON.size(); i < both; i++) {
                if (!c.columns.get(i).equals(their.columns.get(i))) {
                    problem(c.file.getFileName() + ": column " + (i + 1) + " is " + c.columns.get(i) + ", but in " + other.path
                            + " it is " + their.columns.get(i));
                    break;
                }
            }
        }
    }

    /** A remark that is not a problem, or null. */
    String remark() {
        return remark;
    }

    private long lastInFiles() throws IOException {
        long last = before;
        for (Cursor c : all) {
            last = Math.max(last, c.lastSequence());
        }
        return last;
    }

    private void problem(String text) {
        problemCount++;
        if (problems.size() < KEPT_PROBLEMS) {
            problems.add(text);
        }
    }

    public Path path() {
        return path;
    }

    public boolean running() {
        return running;
    }

    public long rows() {
        return rows;
    }

    public int sensors() {
        return all.size();
    }

    /** The first few, in the order found. */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    public long problemCount() {
        return problemCount;
    }

    long bytes() {
        return all.stream().mapToLong(Cursor::size).sum();
    }

    String rowText() {
        return new String(row, 0, length - 1, StandardCharsets.US_ASCII);
    }

    boolean sameRow(DirectoryRecord other) {
        return Arrays.equals(row, 0, length, other.row, 0, other.length);
    }
}
