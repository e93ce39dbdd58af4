package sensornet.csvfile;

import java.io.IOException;
import java.nio.file.Path;
import sensornet.base.Internal;

/** Thrown if a CSV file differs from what its peer wrote. The peer rebuilds the file on its own. The message is meant for the user. */
@Internal
public final class DamagedFile extends IOException {
    private static final long serialVersionUID = 1;

    DamagedFile(Path file) {
        super("the file " + file.getFileName() + " differs from the record, and is being rebuilt from the journal");
    }
}
