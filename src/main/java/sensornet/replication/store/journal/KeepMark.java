package sensornet.replication.store.journal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;

/**
 * The file that marks a directory as used with {@code --keep-data}: no start ever clears it. The command line looks for
 * it before logging is set up, so there must be no logger here.
 */
public final class KeepMark implements DirectoryMark {
    public static final KeepMark KEPT = new KeepMark();
    public static final String NAME = "keep-data";
    private static final byte[] TEXT = "Written with --keep-data: a start without it does not clear this directory.\n"
            .getBytes(StandardCharsets.US_ASCII);

    private KeepMark() {
    }

    /**
     * Refuses a marked directory. A start without {@code --keep-data} calls it before it touches anything, even its log.
     *
     * @throws IOException one line: the directory is marked
     */
    public static void refuse(Path directory) throws IOException {
        if (Files.exists(directory.resolve(NAME))) {
            Inspection.of(directory); // for the data of a later version there is another message
            throw refusal("data directory " + directory);
        }
    }

    /** The same for a directory that was marked after the first check. */
    public static void refuse(Disk disk) throws IOException {
        if (disk.exists(NAME)) {
            throw refusal(disk.toString());
        }
    }

    private static IOException refusal(String directory) {
        return new IOException(directory + " was used with --keep-data and will not be cleared: start with --keep-data, or delete the"
                + " directory or choose another --data-dir; nothing was changed");
    }

    @Override
    public String name() {
        return NAME;
    }

    /** The mark is that the file exists, so a crash cannot leave half of it. */
    @Override
    public void make(Disk disk) throws IOException {
        if (disk.exists(RunMark.NAME)) {
            disk.delete(RunMark.NAME); // It would be wrong about the data that follows.
        }
        if (!disk.exists(NAME)) {
            try (DiskFile file = disk.open(NAME)) {
                file.append(TEXT, 0, TEXT.length);
                file.force();
            }
            disk.forceDirectory();
        }
    }
}
