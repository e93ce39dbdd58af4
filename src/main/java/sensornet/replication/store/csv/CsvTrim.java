package sensornet.replication.store.csv;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashSet;
import java.util.Set;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.store.disk.ChangedByOthers;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;

/**
 * Removes the oldest rows from all CSV files, one file after the other and a piece at a time, while new rows are added. The journal
 * must not have these rows any more: after a crash, the next start finishes what is left to do.
 */
public final class CsvTrim {
    private final Disk disk;
    private final CsvFiles csv;
    /** Files that may still have such rows. */
    private final Set<String> files = new LinkedHashSet<>();
    private long upTo;
    /** Of the first file. */
    private HeadCut cut;
    /** The last entry of the journal at the start. */
    private long last;

    public CsvTrim(Disk disk, CsvFiles csv) {
        this.disk = disk;
        this.csv = csv;
    }

    /** From now on, the rows up to {@code seq} leave all files. */
    public void begin(long seq) throws IOException {
        stop();
        upTo = seq;
        for (String name : disk.list()) {
            if (CsvName.matches(name) && !csv.isToBeMadeAnew(name)) {
                files.add(name);
            }
        }
    }

    /** The rows above {@code seq} were cut. */
    public void cut(long seq) throws IOException {
        stop();
        if (seq < upTo) { // all others have gone too, and the next rows begin with 1 again
            files.clear();
        }
    }

    /**
     * Finishes what was under way when the process ended.
     *
     * @param seq the last entry that has left
     * @param last the last entry of the journal
     */
    public void complete(long seq, long last) throws IOException {
        this.last = last;
        if (seq > 0) {
            begin(seq);
        }
        while (isUnderWay()) {
            run(CsvFiles.PIECE);
        }
        csv.columns().cut(0); // they are learned again from the journal
    }

    /** Whether {@link #run} has work. */
    public boolean isUnderWay() {
        return !files.isEmpty();
    }

    /** Whether the rest of the first file fits on the disk a second time. */
    private boolean hasRoom() throws IOException {
        return disk.free() - TrimGate.RESERVE > disk.length(files.iterator().next()) - cut.at();
    }

    /**
     * Continues, and copies about so many bytes. All rows that were added must have been written.
     *
     * @return true if a file has to be made anew from the journal now, see {@link CsvFiles#remake}
     */
    public boolean run(long bytes) throws IOException {
        String name = files.iterator().next();
        try {
            if (!disk.exists(name)) {
                leave(name);
                return false;
            }
            csv.checkAsLeft(name);
            if (cut == null) {
                cut = new HeadCut(disk, name, csv.columns(), upTo, !csv.isWatching());
            }
            // Without room for a copy, the file is deleted and rebuilt from the journal, which needs less than the file had.
            boolean remake = cut.lacksValues() || !cut.isNeedless() && !hasRoom();
            if (remake) {
                remake(name);
            } else if (!cut.isNeedless()) {
                if (!cut.run(bytes)) {
                    return false;
                }
                csv.finish(name, cut);
            }
            leave(name);
            return remake;
        } catch (ChangedByOthers | NoSuchFileException | AccessDeniedException e) {
            leave(name);
            if (csv.isWatching()) { // otherwise the check at the start comes next, and finds it too
                csv.leaveToWatch(name, e);
            }
            return false;
        } catch (IOException e) {
            if (csv.isWatching() && disk.free() >= TrimGate.RESERVE) {
                csv.leaveToWatch(name, e);
                leave(name);
                return false;
            }
            stop(); // there is no room after all
            remake(name);
            leave(name);
            return true;
        }
    }

    /** At a start, rows are saved first that the journal does not have: after a power cut the file may be ahead of it. */
    private void remake(String name) throws IOException {
        if (!csv.isWatching()) {
            Orphans orphans = new Orphans(disk, last);
            try (DiskFile file = disk.open(name).salvaged()) {
                orphans.takeFrom(name, file);
            }
            orphans.finish();
        }
        csv.remake(name);
    }

    /** The file is replaced or changed otherwise than by adding rows: begin again with it. */
    public void restart(String name) throws IOException {
        if (!files.isEmpty() && name.equals(files.iterator().next())) {
            stop();
        }
    }

    /** The file has no such rows, or it will be made anew. */
    public void leave(String name) throws IOException {
        restart(name);
        files.remove(name);
    }

    /** Begins again with the file that is being copied. */
    public void stop() throws IOException {
        if (cut != null) {
            cut.close();
            cut = null;
        }
    }
}
