package sensornet.replication.store.directory;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayList;
import java.util.List;
import sensornet.base.file.FileMode;

/** Remembers which directories a start has to make for one path, so that it can remove them if it fails. */
public final class NewDirectories {
    /** From the path up. */
    private final List<Path> missing = new ArrayList<>();

    /** Create this object before the directories. */
    public NewDirectories(Path path) {
        for (Path each = path.toAbsolutePath(); each != null && !Files.exists(each); each = each.getParent()) {
            missing.add(each);
        }
    }

    /** Creates a directory and its missing parents, so that they survive a power failure. */
    public static void create(Path path, FileAttribute<?>... attributes) throws IOException {
        List<Path> made = new NewDirectories(path).missing;
        Files.createDirectories(path, attributes);
        made.forEach(NewDirectories::forceName);
    }

    /** Creates the missing directories with mode 750, if the file system has modes. Existing ones keep their mode. */
    public static void createPrivate(Path path) {
        try {
            create(path, FileMode.of(path, "rwxr-x---"));
        } catch (IOException e) {
            // The code that uses the directory creates it too, and reports a failure with the right advice.
        }
    }

    /** Flushes the directory's entry in its parent, if the system allows that. */
    public static void forceName(Path directory) {
        try {
            RealDisk.force(directory.toAbsolutePath().resolveSibling(""));
        } catch (IOException e) {
            // A parent may be writable but not readable. That must not stop a startup, which may have no log yet.
        }
    }

    /** Removes the directories, except those that another process uses by now. */
    public void remove() throws IOException {
        try {
            for (Path made : missing) {
                Files.deleteIfExists(made);
            }
        } catch (DirectoryNotEmptyException e) {
            // Another peer has put something there.
        }
    }
}
