package sensornet.replication.store.journal;

import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.Base;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;

/** The file that says up to which entry the journal holds nothing any more, whatever is still in its other files. */
public final class BaseFile {
    public static final String NAME = "base";
    private static final Logger LOG = LoggerFactory.getLogger(BaseFile.class);
    private final Disk disk;

    BaseFile(Disk disk) {
        this.disk = disk;
    }

    boolean exists() throws IOException {
        return disk.exists(NAME);
    }

    /** Null if there is none, or if it is damaged. */
    Base read() throws IOException {
        if (!disk.exists(NAME)) {
            return null;
        }
        try (DiskFile file = disk.open(NAME).salvaged()) {
            Base base = read(file);
            if (base == null) {
                LOG.warn("{}: the file {} is damaged and is made anew", disk, NAME);
            }
            return base;
        }
    }

    /** Null if it is damaged. */
    public static Base read(DiskFile file) throws IOException {
        LineScanner scanner = new LineScanner(file, 0);
        JournalLine line = new JournalLine();
        JournalHead head = new JournalHead();
        boolean sound = true;
        while (sound && head.base() == null) {
            sound = scanner.next() && line.parse(scanner.buf, scanner.from, scanner.to) && head.take(line);
        }
        return sound ? head.base() : null;
    }

    /** Forced. */
    void write(Base base) throws IOException {
        try (SideFile file = new SideFile(disk, NAME)) {
            JournalHead.write(file.buffer(), base, List.of());
            file.finish();
        }
    }

    void delete() throws IOException {
        disk.delete(NAME);
    }
}
