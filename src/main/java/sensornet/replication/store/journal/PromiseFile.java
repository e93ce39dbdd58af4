package sensornet.replication.store.journal;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.History;
import sensornet.model.ViewId;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;

/**
 * The highest view id ever promised, what the journal is worth, and under which quorum. They are in one file, which is
 * always replaced as a whole.
 */
public final class PromiseFile {
    private static final Logger LOG = LoggerFactory.getLogger(PromiseFile.class);
    public static final String NAME = "promised";
    private final Disk disk;
    private ViewId promised = ViewId.NONE;
    private History history = History.NONE;
    private int quorum;

    public PromiseFile(Disk disk) {
        this.disk = disk;
    }

    public void open() throws IOException {
        if (!disk.exists(NAME)) {
            return;
        }
        JournalLine line = new JournalLine();
        try (DiskFile file = disk.open(NAME).salvaged()) {
            LineScanner scanner = new LineScanner(file, 0);
            if (scanner.nextRecord(line) && line.kind == JournalLine.PROMISE) {
                promised = new ViewId(line.first, line.toIdentity());
                history = History.values()[Math.min(line.count, History.FULL.ordinal())];
                quorum = (int) line.second;
            } else {
                LOG.warn("{}: the file {} is damaged; the last view of the journal is taken for the highest promise",
                        disk, NAME);
            }
        }
    }

    /**
     * Writes the file with as few flushes as are safe, because each view change waits for them. Without a quorum nothing relies on the
     * promise itself, so the directory is not flushed, and a power failure may bring back the promise before.
     */
    public void update(StoreOp.Promised next) throws IOException {
        boolean changesOnlyPromise = next.history() == history && next.quorum() == quorum;
        boolean mustLast = next.quorum() > 1 || !changesOnlyPromise;
        write(next.promised(), next.history(), next.quorum(), mustLast);
    }

    public void write(ViewId id, History theHistory, int theQuorum) throws IOException {
        write(id, theHistory, theQuorum, true);
    }

    private void write(ViewId id, History theHistory, int theQuorum, boolean forceName) throws IOException {
        try (SideFile file = new SideFile(disk, NAME)) {
            JournalLine.format(file.buffer(), JournalLine.THREE_QUANTITIES);
            JournalLine.promise(file.buffer(), id, theHistory, theQuorum);
            file.force();
            file.finish(false);
        }
        if (forceName) {
            disk.forceDirectory();
        }
        promised = id;
        history = theHistory;
        quorum = theQuorum;
    }

    public ViewId promised() {
        return promised;
    }

    public History history() {
        return history;
    }

    /** The {@code --quorum} under which the history is worth that; 0 if the file does not say. */
    public int quorum() {
        return quorum;
    }
}
