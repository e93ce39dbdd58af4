package sensornet.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Internal;

/**
 * A file that says that no other host has ever shared this record. Only then may a start take rows beyond the end of its journal from the
 * CSV files: another journal may have those readings, and would not recognise them. The mark is void in a copy of the directory.
 */
@Internal
public final class LoneMark {
    static final String NAME = "alone";
    private static final Logger LOG = LoggerFactory.getLogger(LoneMark.class);
    private final Path file;
    private boolean isSet;

    public LoneMark(Path directory) {
        file = directory.resolve(NAME);
        try {
            isSet = Files.readString(file).equals(original());
        } catch (IOException e) {
            isSet = false;
        }
    }

    /** What tells the directory from a copy of it: the identity of a file that is written only once. */
    private String original() throws IOException {
        Path kept = file.resolveSibling(KeepMark.NAME);
        boolean hasInodes = kept.getFileSystem().supportedFileAttributeViews().contains("unix");
        long made = Files.getLastModifiedTime(kept).toMillis() / 1_000; // some file systems keep no more
        return (hasInodes ? Files.getAttribute(kept, "unix:ino") : Files.getAttribute(kept, "creationTime")) + " " + made + "\n";
    }

    public boolean isSet() {
        return isSet;
    }

    /** Call it when the record is empty, and is kept. */
    public void set() throws IOException {
        Files.writeString(file, original());
        isSet = true;
    }

    /** Deletes the mark. That happens once, and before a row is shared, so the caller may hold the protocol's monitor. */
    public void onSharedView() {
        if (isSet) {
            try {
                Files.deleteIfExists(file);
                isSet = false;
            } catch (IOException e) {
                LOG.warn("Cannot delete {} ({}): delete it, or a damaged journal may get readings twice", file, e.toString());
            }
        }
    }
}
