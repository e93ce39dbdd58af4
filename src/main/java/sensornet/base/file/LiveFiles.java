package sensornet.base.file;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.stream.Stream;
import sensornet.base.Internal;

/**
 * Finds the files of a peer for those who read them while it runs, in its process or another. A file is not always under its name: it
 * may be {@link #BESIDE} it, or have {@linkplain WindowsFiles stepped aside} for a moment.
 */
@Internal
public final class LiveFiles {
    /** The ending of a file whose own name is taken by something that cannot be moved. */
    public static final String BESIDE = ".beside";
    /** A file can move on between two looks. To be missed, it has to be replaced again and again in step with them. */
    private static final int LOOKS = FileChanges.WINDOWS ? 4 : 1;

    private interface Access<T> {
        T to(Path file) throws IOException;
    }

    private LiveFiles() {
    }

    public static FileChannel open(Path file) throws IOException {
        return find(file, FileChanges.BRIEF::open);
    }

    public static BasicFileAttributes attributes(Path file) throws IOException {
        return find(file, found -> Files.readAttributes(found, BasicFileAttributes.class));
    }

    public static boolean isFile(Path file) {
        try {
            return attributes(file).isRegularFile();
        } catch (IOException e) {
            return false;
        }
    }

    /** As {@link Files#list}, with a file that has stepped aside under its own name, and without deleted ones. */
    public static Stream<Path> list(Path directory) throws IOException {
        return Files.list(directory).filter(file -> !WindowsFiles.isDeleted(file.toString()))
                .map(file -> WindowsFiles.isLeftover(file.toString()) ? Path.of(WindowsFiles.ownName(file.toString())) : file).distinct();
    }

    private static <T> T find(Path file, Access<T> access) throws IOException {
        for (int look = 0; look < LOOKS; look++) {
            Path place = place(file);
            try {
                return access.to(!Files.exists(place) && new File(place + WindowsFiles.ASIDE).exists()
                        ? Path.of(place + WindowsFiles.ASIDE) : place);
            } catch (NoSuchFileException e) {
                // It is missing, or it has just moved.
            }
        }
        return access.to(file);
    }

    private static Path place(Path file) throws IOException {
        File beside = new File(file + BESIDE);
        if (!beside.exists()) {
            return file;
        }
        // Where case is ignored, that may be the file of another sensor. Only the directory has the true spelling.
        try (Stream<Path> files = Files.list(file.toAbsolutePath().resolveSibling(""))) {
            return files.anyMatch(each -> each.toFile().getName().equals(beside.getName())) ? beside.toPath() : file;
        }
    }
}
