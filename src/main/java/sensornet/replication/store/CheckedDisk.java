package sensornet.replication.store;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import sensornet.base.Threads;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.csvfile.DamagedFile;
import sensornet.replication.csvfile.PageSums;
import sensornet.replication.csvfile.WrittenFiles;
import sensornet.replication.store.csv.CsvCheck;
import sensornet.replication.store.disk.ChangedByOthers;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SalvagedFile;
import sensornet.replication.store.disk.SideFile;

/**
 * The store's disk, which keeps the checksums of the CSV files ({@link WrittenFiles}) up to date. Every change that the store makes
 * passes here, so a new column, an expiry or a merge is not mistaken for damage. What the store reads is checked too: otherwise it could
 * copy damaged rows into a new file, and give them valid checksums.
 */
public final class CheckedDisk implements Disk, AutoCloseable {
    private static final int PIECE = 256 * 1024;
    /** The memory limit for checksums, in bytes. At the smallest page size, it covers 16 GB of rows. */
    private static final long MAX_MEMORY = 8 << 20;
    private static final int SHARE_OF_HEAP = 32;

    private final Disk disk;
    private final Path directory;
    private final WrittenFiles written;
    /** False while startup compares the CSV files with the journal. Reads then compute checksums instead of verifying them. */
    private boolean started;
    private Thread walker;

    public CheckedDisk(Disk disk, Path directory, LongSupplier nanos) {
        this.disk = disk;
        this.directory = directory;
        this.written = new WrittenFiles(directory, nanos, Math.min(MAX_MEMORY, Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP));
    }

    /** Enables verification and starts the background check. Call this after the store is opened, but before its thread starts. */
    public void start() throws IOException {
        start(Store.START_REST);
    }

    void start(Duration beforeWalk) throws IOException {
        byte[] piece = new byte[PIECE];
        for (String name : disk.list()) {
            if (CsvName.matches(name) && written.findOrCreate(name).length() < disk.length(name)) {
                readRest(name, piece);
            }
        }
        started = true;
        written.publish();
        walker = Threads.start("csv-check", () -> new CsvWalk(directory, written, Threads::sleep).run(beforeWalk));
    }

    /** Reads the rest of a file to complete its checksums. Normally, startup has already loaded or computed all of them. */
    private void readRest(String name, byte[] piece) throws IOException {
        try (DiskFile file = open(name)) {
            for (int n = 0; n >= 0; ) {
                n = file.read(written.find(name).length(), piece, 0, piece.length);
            }
        }
    }

    @Override
    public void close() {
        written.withdraw();
        if (walker != null) {
            walker.interrupt();
        }
    }

    @Override
    public PageSums sums(String name) {
        return written.find(name);
    }

    @Override
    public List<String> damaged() {
        return written.toBeRebuilt().stream().filter(CsvName::matches).toList();
    }

    /** Returns whether the name belongs to a CSV file, or to a temporary file that will replace one. */
    private static boolean hasRows(String name) {
        return CsvName.matches(without(CsvCheck.REBUILT, without(SideFile.TEMP, name)));
    }

    private static String without(String ending, String name) {
        return name.endsWith(ending) ? name.substring(0, name.length() - ending.length()) : name;
    }

    @Override
    public DiskFile open(String name) throws IOException {
        DiskFile file = disk.open(name);
        if (!hasRows(name)) {
            return file;
        }
        PageSums sums = started && file.size() > 0 ? written.find(name) : written.findOrCreate(name);
        // A file that another program has created or resized is returned unchecked, because the store detects that itself.
        return sums == null || (started && sums.length() != file.size()) ? file : new SummedFile(name, file, sums);
    }

    @Override
    public void delete(String name) throws IOException {
        if (hasRows(name)) {
            written.move(name, null, () -> disk.delete(name));
        } else {
            disk.delete(name);
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        if (hasRows(from) || hasRows(to)) {
            written.move(from, hasRows(to) ? to : null, () -> disk.rename(from, to));
        } else {
            disk.rename(from, to);
        }
    }

    /** Keeps the checksums until a new file has this name, so that readers meanwhile get an error instead of an empty history. */
    @Override
    public boolean vacate(String name, String aside) throws IOException {
        return disk.vacate(name, aside);
    }

    @Override
    public boolean exists(String name) throws IOException {
        return disk.exists(name);
    }

    @Override
    public long length(String name) throws IOException {
        return disk.length(name);
    }

    @Override
    public long free() throws IOException {
        return disk.free();
    }

    @Override
    public long openFileLimit() {
        return disk.openFileLimit();
    }

    @Override
    public List<String> list() throws IOException {
        return disk.list();
    }

    @Override
    public long count(String suffix) throws IOException {
        return disk.count(suffix);
    }

    @Override
    public boolean isUsable(String name) throws IOException {
        return disk.isUsable(name);
    }

    @Override
    public List<String> unusable(String suffix) throws IOException {
        return disk.unusable(suffix);
    }

    @Override
    public List<String> taken(String suffix) {
        return disk.taken(suffix);
    }

    @Override
    public void forceDirectory() throws IOException {
        disk.forceDirectory();
    }

    @Override
    public void restore() throws IOException {
        disk.restore();
    }

    @Override
    public String toString() {
        return disk.toString();
    }

    private final class SummedFile implements DiskFile {
        private final String name;
        private final DiskFile file;
        private final PageSums sums;

        SummedFile(String name, DiskFile file, PageSums sums) {
            this.name = name;
            this.file = file;
            this.sums = sums;
        }

        @Override
        public int read(long pos, byte[] buf, int off, int len) throws IOException {
            if (started) {
                return readChecked(pos, buf, off, len);
            }
            int n = file.read(pos, buf, off, len);
            long known = sums.length() - pos;
            if (known >= 0 && known < n) {
                sums.add(buf, off + (int) known, n - (int) known);
            }
            return n;
        }

        /**
         * Reads and verifies bytes. Damage is thrown as {@link ChangedByOthers}, which makes the store rebuild the file. Pages are not
         * cached, because hundreds of files may be open.
         */
        private int readChecked(long pos, byte[] buf, int off, int len) throws IOException {
            try {
                return written.checked(name, sums, file::read).read(pos, buf, off, len);
            } catch (DamagedFile e) {
                written.skipRebuildDelay(name);
                throw (IOException) new ChangedByOthers(name).initCause(e);
            }
        }

        /** Falls back to unverified reads, because a journal repair needs the intact rows of a damaged page. */
        @Override
        public DiskFile salvaged() {
            return new SalvagedFile(this, started ? file : this);
        }

        @Override
        public void append(byte[] buf, int off, int len) throws IOException {
            boolean sumsAreComplete = sums.length() == file.size(); // False if startup appends to a file that it has not read.
            file.append(buf, off, len);
            if (sumsAreComplete) {
                sums.add(buf, off, len);
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            sums.truncate(size, this::readChecked);
            file.truncate(size);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void force() throws IOException {
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
