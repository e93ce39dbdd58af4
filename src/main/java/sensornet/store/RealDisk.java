package sensornet.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import sensornet.store.csv.Places;
import sensornet.store.file.ChangedByOthers;

/** A directory of the file system. */
public class RealDisk implements Disk {
    private static final boolean WINDOWS = System.getProperty("os.name").toLowerCase(Locale.ROOT).contains("windows");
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
    final Path file(String name) {
        return places.of(name);
    }

    @Override
    public DiskFile open(String name) throws IOException {
        Path file = file(name);
        return new RealFile(file, FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ,
                StandardOpenOption.WRITE));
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
        Files.createDirectories(directory);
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
        Files.deleteIfExists(file(name));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Places.move(file(from), file(to));
    }

    @Override
    public void forceDirectory() throws IOException {
        force(directory);
    }

    /** Does nothing on Windows, which cannot open a directory for this and writes its entries through by itself. */
    static void force(Path directory) throws IOException {
        if (!WINDOWS) {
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
