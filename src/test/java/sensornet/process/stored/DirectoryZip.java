package sensornet.process.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Stores a data directory as a zip file, which is small, and which neither git nor an editor changes. */
final class DirectoryZip {
    private DirectoryZip() {
    }

    /** Packs the directory of {@link StoredHost#ID} and the files beside it, but not the directories of other hosts. */
    static void pack(Path data, Path zip) throws IOException {
        Files.createDirectories(zip.getParent());
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            out.setLevel(Deflater.BEST_COMPRESSION);
            for (Path file : files(data)) {
                Path name = data.relativize(file);
                if (name.startsWith(StoredHost.ID) || name.getNameCount() == 1) {
                    ZipEntry entry = new ZipEntry(name.toString());
                    entry.setTimeLocal(LocalDateTime.ofInstant(Recording.START, ZoneOffset.UTC));
                    out.putNextEntry(entry);
                    Files.copy(file, out);
                }
            }
        }
    }

    static void unpack(Path zip, Path data) throws IOException {
        try (ZipInputStream in = new ZipInputStream(Files.newInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                Path file = data.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(in, file);
            }
        }
        Path key = data.resolve(StoredHost.KEY_FILE);
        if (Files.exists(key)) {
            // A zip file has no permissions, and a peer refuses a key that everybody may read.
            key.toFile().setReadable(false, false);
            key.toFile().setReadable(true, true);
        }
    }

    static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
