package sensornet.replication.store.journal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sensornet.base.file.LiveFiles;
import sensornet.base.file.ReadErrors;
import sensornet.replication.store.disk.FileView;
import sensornet.replication.store.disk.SideFile;

/**
 * Reads a data directory without changing anything in it, whether a peer runs there or not. Nothing that it uses has a
 * logger, because {@link KeepMark} needs it before there is a log.
 *
 * @param before the journal begins after this sequence number; 0 if it has all readings, and without one
 * @param last the last reading's sequence number in the journal; 0 without one
 * @param committed the journal's commit mark: the CSV files should have the rows up to here; 0 without a journal
 * @param complete no CSV file ends before a row up to here; at most {@code committed}. Only {@link #of(Path, Map)} looks at the files
 */
public record Inspection(long before, long last, long committed, long complete) {
    /** The line with the version is shorter. */
    private static final int FIRST_LINE = 512;
    /** Bytes. */
    private static final long LONG_JOURNAL = 1 << 20;

    /**
     * Reads the journal and the kept files beside it. Torn or damaged lines are skipped. But a line that has the right
     * checksum and cannot be read was written by a later version, and this version must not take it for damage.
     *
     * @throws IOException one line: a later version wrote there, or the directory cannot be read
     */
    public static Inspection of(Path directory) throws IOException {
        return of(directory, Map.of());
    }

    /**
     * Also finds out whether CSV files end too early. They do when the peer was killed, or when they were copied while it was running:
     * one file after the other.
     *
     * @param lastRows for each sensor that has a file the sequence number of its last row
     */
    public static Inspection of(Path directory, Map<String, Long> lastRows) throws IOException {
        Inspection journal = new Inspection(0, 0, 0, 0);
        long before = 0;
        for (Path file : recordsIn(directory)) {
            Inspection found = look(file, SealedFiles.isName(file.toFile().getName()), new MissingRows(lastRows));
            if (file.endsWith(Journal.NAME)) {
                journal = found;
            } else if (file.endsWith(BaseFile.NAME)) {
                before = found.before;
            }
        }
        return new Inspection(before <= journal.last ? before : 0, journal.last, journal.committed, journal.complete);
    }

    /**
     * Throws as {@link #of(Path)} does, but passes over what the disk cannot read: the start repairs that. It leaves a long
     * journal to {@link Journal#open}, which reads each line anyway and refuses in the same way.
     */
    public static void refuseLater(Path directory) throws IOException {
        for (Path file : recordsIn(directory)) {
            try {
                boolean isLongJournal = file.endsWith(Journal.NAME) && file.toFile().length() > LONG_JOURNAL;
                look(file, isLongJournal || SealedFiles.isName(file.toFile().getName()), new MissingRows(Map.of()));
            } catch (IOException e) {
                if (!ReadErrors.isDamage(e)) {
                    throw e;
                }
            }
        }
    }

    /** Unlike an error of the disk, it has a class of its own. */
    private static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        Refusal(String line, Throwable cause) {
            super(line, cause);
        }
    }

    private static List<Path> recordsIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = LiveFiles.list(directory)) {
            return files.filter(f -> holdsRecords(f.toFile().getName())).sorted().toList();
        } catch (AccessDeniedException e) {
            throw new IOException("cannot read data directory " + directory + " (permission denied)", e);
        }
    }

    private static boolean holdsRecords(String name) {
        return name.equals(Journal.NAME) || name.equals(PromiseFile.NAME) || name.equals(JournalCut.NOTE)
                || name.equals(BaseFile.NAME) || SealedFiles.isName(name)
                || SideFile.number(name, KeptFiles.KEPT) + SideFile.number(name, KeptFiles.PARKED) > 0;
    }

    /** The error for a line that has the right checksum and cannot be read. */
    public static IOException laterVersion(String file, long offset) {
        return new Refusal(file + " was written by a later version of this program (byte " + offset + "; this one reads format "
                + JournalLine.VERSION + "): use that version; nothing was changed", null);
    }

    /** @param firstLineOnly of a sealed file, no more is text */
    private static Inspection look(Path path, boolean firstLineOnly, MissingRows missing) throws IOException {
        try (FileChannel channel = LiveFiles.open(path)) {
            LineScanner scanner = new LineScanner(new FileView(channel), 0, firstLineOnly ? FIRST_LINE : LineScanner.MAX_LINE);
            JournalLine line = new JournalLine();
            long before = 0;
            long last = 0;
            long committed = 0;
            for (boolean more = scanner.next(); more; more = !firstLineOnly && scanner.next()) {
                boolean sound = line.parse(scanner.buf, scanner.from, scanner.to);
                if (!sound && line.sealed) {
                    throw laterVersion(path.toString(), scanner.offset);
                }
                if (sound && line.kind == JournalLine.BASE) {
                    before = line.first;
                    last = before;
                    committed = before;
                } else if (sound && line.kind == JournalLine.ENTRIES) {
                    last = line.last();
                    missing.look(line);
                } else if (sound && line.kind == JournalLine.COMMIT) {
                    committed = line.first;
                }
            }
            long mark = Math.min(committed, last);
            return new Inspection(before, last, mark, Math.min(mark, missing.first() - 1));
        } catch (NoSuchFileException e) {
            return new Inspection(0, 0, 0, 0); // a peer runs there, and has deleted the file
        } catch (AccessDeniedException e) {
            throw new Refusal("cannot read " + path + " (permission denied)", e);
        }
    }
}
