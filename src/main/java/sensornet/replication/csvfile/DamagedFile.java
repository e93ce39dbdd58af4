package sensornet.replication.csvfile;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown if a file differs from what its peer wrote. The peer repairs the file on its own. The message is meant for the user. */
public final class DamagedFile extends IOException {
    private static final long serialVersionUID = 1;

    DamagedFile(Path file) {
        this("the file " + file.getFileName() + " differs from the record, and is being rebuilt from the journal");
    }

    public DamagedFile(String message) {
        super(message);
    }
}
