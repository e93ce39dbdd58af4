package sensornet.replication.store.directory;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import sensornet.base.file.FileChanges;
import sensornet.base.file.FileHeld;
import sensornet.base.file.LiveFiles;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.store.disk.ChangedByOthers;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;

/** A directory of the file system. */
public class RealDisk implements Disk {
    private final Path directory;
    private final Places places;
    /** Null until it is needed. To find it, Java reads the list of all mounts. */
    private volatile FileStore fileStore;

    /** @param directory exists */
    public RealDisk(Path directory) {
        this.directory = directory;
        this.places = new Places(directory);
    }

    /** Where the file of that name is. */
    public final Path file(String name) {
        return places.of(name);
    }

    @Override
    public DiskFile open(String name) throws IOException {
        return around(List.of(name), changes -> new RealFile(file(name), changes.open(file(name), StandardOpenOption.CREATE,
                StandardOpenOption.READ, StandardOpenOption.WRITE)));
    }

    private interface Change<T> {
        T make(FileChanges changes) throws IOException;
    }

    /** A spreadsheet may hold a CSV file for days. Then a copy beside it is the file, until the place is free again. */
    private <T> T around(List<String> names, Change<T> change) throws IOException {
        String csv = names.stream().filter(CsvName::matches).findFirst().orElse(null);
        if (csv != null) {
            try {
                return change.make(FileChanges.BRIEF);
            } catch (FileHeld e) {
                Path place = directory.resolve(csv);
                if (place.toString().equals(e.getFile())) {
                    copyBeside(place, e);
                }
            }
        }
        return change.make(FileChanges.PATIENT);
    }

    private void copyBeside(Path place, FileHeld held) throws IOException {
        Path copy = Path.of(place + LiveFiles.BESIDE + SideFile.TEMP);
        try (InputStream rows = Files.newInputStream(place)) {
            Files.copy(rows, copy, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            FileChanges.PATIENT.delete(copy);
            held.addSuppressed(e);
            throw held; // its holder does not even let it be read, or there is no room: the rows come from the journal
        }
        FileChanges.PATIENT.replace(copy, Path.of(place + LiveFiles.BESIDE));
        places.list(); // finds the name taken
    }

    @Override
    public long length(String name) throws IOException {
        try {
            return Files.size(file(name));
        } catch (NoSuchFileException e) {
            return -1;
        }
    }

    @Override
    public long free() throws IOException {
        if (fileStore == null) {
            fileStore = Files.getFileStore(directory);
        }
        return fileStore.getUsableSpace();
    }

    @Override
    public long openFileLimit() {
        return OpenFileLimit.OF_THIS_PROCESS;
    }

    @Override
    public void restore() throws IOException {
        NewDirectories.create(directory);
    }

    @Override
    public boolean exists(String name) {
        return Files.exists(file(name));
    }

    @Override
    public List<String> list() throws IOException {
        return places.list();
    }

    @Override
    public long count(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix)).count();
        }
    }

    @Override
    public boolean isUsable(String name) {
        return places.isUsable(name);
    }

    @Override
    public List<String> unusable(String suffix) throws IOException {
        return places.unusable(suffix);
    }

    @Override
    public boolean vacate(String name, String aside) throws IOException {
        return places.vacate(name, aside);
    }

    @Override
    public List<String> taken(String suffix) {
        return places.taken(suffix);
    }

    @Override
    public void delete(String name) throws IOException {
        around(List.of(name), changes -> {
            changes.delete(file(name));
            return name;
        });
    }

    @Override
    public void rename(String from, String to) throws IOException {
        around(List.of(from, to), changes -> {
            changes.replace(file(from), file(to));
            return to;
        });
    }

    @Override
    public void forceDirectory() throws IOException {
        force(directory);
    }

    /** Does nothing on Windows, which cannot open a directory for this and writes its entries through by itself. */
    public static void force(Path directory) throws IOException {
        if (!FileChanges.WINDOWS) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    /** Adds the file's name: a channel says "No space left on device", but not where. */
    static IOException named(Path file, IOException e) {
        return e.getClass() == IOException.class ? (IOException) new FileSystemException(file.toString(), null, e.getMessage())
                .initCause(e) : e;
    }

    @Override
    public String toString() {
        return directory.toString();
    }

    private static final class RealFile implements DiskFile {
        /** Limits the size of one write: the JDK copies a heap buffer into a direct one of the same size, and keeps that. */
        private static final int CHUNK = 256 * 1024;
        private final Path file;
        private final FileChannel channel;
        private long size;

        RealFile(Path file, FileChannel channel) throws IOException {
            this.file = file;
            this.channel = channel;
            this.size = channel.size();
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public int read(long pos, byte[] buf, int off, int len) throws IOException {
            return channel.read(ByteBuffer.wrap(buf, off, Math.min(len, CHUNK)), pos);
        }

        @Override
        public void append(byte[] buf, int off, int len) throws IOException {
            if (channel.size() != size) {
                throw new ChangedByOthers(file.toFile().getName());
            }
            int end = off + len;
            for (int at = off; at < end; ) {
                int n = write(ByteBuffer.wrap(buf, at, Math.min(end - at, CHUNK)));
                at += n;
                size += n;
            }
        }

        private int write(ByteBuffer bytes) throws IOException {
            try {
                return channel.write(bytes, size);
            } catch (IOException e) {
                throw named(file, e);
            }
        }

        @Override
        public void truncate(long newSize) throws IOException {
            channel.truncate(newSize);
            size = Math.min(size, newSize);
        }

        @Override
        public void force() throws IOException {
            channel.force(false);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
