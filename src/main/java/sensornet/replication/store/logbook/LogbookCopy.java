package sensornet.replication.store.logbook;

import java.io.IOException;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;

/** Builds a replacement logbook file from the intact lines, and saves the damaged lines in {@link LogbookFile#DAMAGED}. */
final class LogbookCopy implements AutoCloseable {
    private final Disk disk;
    private final SideFile copy;
    /** The file for damaged lines, or null until it is needed. */
    private DiskFile damagedFile;

    LogbookCopy(Disk disk) throws IOException {
        this.disk = disk;
        copy = new SideFile(disk, LogbookFile.NAME);
        keep(LogbookLines.line(LogbookLines.HEADER));
    }

    /** Returns the offset at which the next line will begin. */
    long size() throws IOException {
        return copy.size();
    }

    void keep(byte[] line) throws IOException {
        copy.buffer().put(line, 0, line.length);
    }

    /** Saves a damaged line. Skips empty lines, which an unreadable sector produces. */
    void setAside(byte[] line) throws IOException {
        if (line.length > 1) {
            damagedFile = damagedFile == null ? disk.open(LogbookFile.DAMAGED) : damagedFile;
            damagedFile.append(line, 0, line.length);
        }
    }

    /** Syncs both files, and renames the copy over the logbook. The caller must sync the directory. */
    void finish() throws IOException {
        if (damagedFile != null) {
            damagedFile.force();
        }
        copy.force();
        copy.finish(false);
    }

    @Override
    public void close() throws IOException {
        try (copy) {
            if (damagedFile != null) {
                damagedFile.close();
            }
        }
    }
}
