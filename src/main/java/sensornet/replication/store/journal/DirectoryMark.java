package sensornet.replication.store.journal;

import java.io.IOException;
import sensornet.replication.store.disk.Disk;

/** A file in a peer's directory that tells later startups what they may do with its data. */
public sealed interface DirectoryMark permits KeepMark, RunMark {
    String name();

    /** Writes and flushes the file, unless it is up to date. Call it before the first reading is written. */
    void make(Disk disk) throws IOException;
}
