package sensornet.store.logbook;

import java.io.IOException;
import sensornet.store.Disk;
import sensornet.store.DiskFile;
import sensornet.store.file.SideFile;

/** The next logbook file, which has only sound lines. The others go to {@link LogbookFile#DAMAGED}. */
final class LogbookCopy implements AutoCloseable {
    private final Disk disk;
    private final SideFile copy;
    /** Null until there is a line for it. */
    private DiskFile aside;

    LogbookCopy(Disk disk) throws IOException {
        this.disk = disk;
        copy = new SideFile(disk, LogbookFile.NAME);
        keep(LogbookLines.line(LogbookLines.HEADER));
    }

    /** Where the next line will begin. */
    long size() throws IOException {
        return copy.size();
    }

    void keep(byte[] line) throws IOException {
        copy.buffer().put(line, 0, line.length);
    }

    /** A sector that cannot be read comes as empty lines, which are not worth keeping. */
    void setAside(byte[] line) throws IOException {
        if (line.length > 1) {
            aside = aside == null ? disk.open(LogbookFile.DAMAGED) : aside;
            aside.append(line, 0, line.length);
        }
    }

    /** Forces both files, and gives the copy the logbook's name. The caller forces the directory. */
    void finish() throws IOException {
        if (aside != null) {
            aside.force();
        }
        copy.force();
        copy.finish(false);
    }

    @Override
    public void close() throws IOException {
        try (copy) {
            if (aside != null) {
                aside.close();
            }
        }
    }
}
