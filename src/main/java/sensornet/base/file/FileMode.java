package sensornet.base.file;

import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** Gives a new file its permissions as it is created, so that it is never open to others. */
public final class FileMode {
    private FileMode() {
    }

    /** Returns the attributes for a mode such as {@code rw-r-----}, or none if the file system has no modes, as on Windows. */
    public static FileAttribute<?>[] of(Path path, String mode) {
        if (!path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return new FileAttribute<?>[0];
        }
        return new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))};
    }
}
