package sensornet.csvfile;

import java.io.IOException;
import java.nio.file.Path;
import sensornet.base.Internal;

/** A CSV file does not hold what its peer wrote. The peer knows, and rebuilds it. The message is for whoever asked. */
@Internal
public final class DamagedFile extends IOException {
    private static final long serialVersionUID = 1;

    DamagedFile(Path file) {
        super("the file " + file.getFileName() + " differs from the record, and is being rebuilt from the journal");
    }
}
