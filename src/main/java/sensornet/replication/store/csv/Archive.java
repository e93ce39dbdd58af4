package sensornet.replication.store.csv;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.base.file.FileChanges;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.replication.store.directory.RealDisk;
import sensornet.replication.store.disk.ChangedByOthers;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.FileView;

/**
 * Copies rows into {@code DIR/YYYY-MM/{sensor id}.csv.gz} before they leave the CSV files. That has a thread of its own, since the
 * directory may be on a slow or distant disk. While it fails, nothing leaves.
 */
public final class Archive {
    /** In the archive: whose it is. Two peers that write the same files would lose rows. */
    public static final String OWNER = "peer-id";
    /** In the data directory: the archive that was used last. */
    public static final String NOTE = "archive";
    private static final Logger LOG = LoggerFactory.getLogger(Archive.class);
    private static final RateLimitedLog DEFECTS = new RateLimitedLog(LOG, 1, Duration.ofMinutes(10));
    private static final long RETRY_NANOS = 60_000_000_000L;
    /** A share that does not answer at all is reported after this time without progress. */
    private static final long HANGS_NANOS = 600_000_000_000L;
    private final Path directory;
    private final Path data;
    private final String peerId;
    private final LongSupplier nanos;

    // Guarded by this.
    private boolean working;
    private long progressed;
    private long retryAt;
    private long done;
    private long job;
    private String trouble;
    /** Whether the last job ended well, so that no file of the archive is half replaced. */
    private volatile boolean isInOrder;

    /**
     * @param directory made if it is missing
     * @param data of the CSV files
     */
    public Archive(Path directory, Path data, String peerId) {
        this(directory, data, peerId, System::nanoTime);
    }

    /** @param nanos monotonic nanoseconds */
    public Archive(Path directory, Path data, String peerId, LongSupplier nanos) {
        this.nanos = nanos;
        this.retryAt = nanos.getAsLong();
        this.directory = directory.toAbsolutePath().normalize();
        this.data = data;
        this.peerId = peerId;
    }

    /** Makes a renamed peer the owner of the archive that it has written under a former id. */
    public static void takeOver(Path directory, List<String> formerIds, String peerId) throws IOException {
        Path owner = directory.resolve(OWNER);
        if (Files.exists(owner) && formerIds.contains(Files.readString(owner).strip())) {
            Files.writeString(owner, peerId + "\n");
        }
    }

    /** Starts to copy the rows up to {@code upTo}, and those that have left already. Does not wait. */
    public synchronized void begin(long upTo) {
        working = true;
        progressed = nanos.getAsLong();
        long number = ++job;
        Threads.start("archive", () -> work(upTo, number)).setPriority(Thread.MIN_PRIORITY);
    }

    /** Copies the rows up to {@code upTo}, and waits until that is done, has failed, or hangs. True if they are in the archive. */
    public synchronized boolean copy(long upTo) throws InterruptedIOException {
        begin(upTo);
        try {
            while (working && nanos.getAsLong() - progressed <= HANGS_NANOS) {
                wait(1_000);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped while rows were archived");
        }
        return !isBusy() && done == upTo;
    }

    /** Whether it makes no sense to ask further: it is working, or has failed a moment ago. */
    public synchronized boolean isBusy() {
        long now = nanos.getAsLong();
        if (working && now - progressed > HANGS_NANOS) {
            fail("it does not answer");
        }
        return working || now - retryAt < 0;
    }

    public synchronized boolean isWorking() {
        return working;
    }

    /** What was copied, or is being copied, does not count any more. */
    public synchronized void forget() {
        done = 0;
        job++;
    }

    /** The rows up to here were copied by the last {@link #begin}. */
    public synchronized long done() {
        return done;
    }

    /** Null, or why rows cannot be archived. Any thread. */
    public synchronized String trouble() {
        return trouble;
    }

    private synchronized void progress() {
        progressed = nanos.getAsLong();
    }

    private void work(long upTo, long number) {
        try {
            claim();
            recover();
            long added = 0;
            Disk from = csvFiles();
            for (String file : from.list()) {
                boolean hasLeft = file.matches(".+\\" + CsvFiles.LEAVING + "\\d+");
                if (hasLeft || upTo > 0 && CsvName.matches(file)) {
                    try {
                        added += new LeavingRows(from, archive(), hasLeft ? Long.MAX_VALUE : upTo).add(file);
                    } catch (ChangedByOthers e) {
                        if (!hasLeft) {
                            throw e;
                        }
                        LOG.warn("{}: {} is not archived, because another program has changed it: it is kept as {}{}", data, file, file,
                                FileWatch.REPLACED);
                        from.rename(file, file + FileWatch.REPLACED); // nobody makes it anew
                    }
                    progress();
                }
                if (hasLeft) {
                    from.delete(file);
                }
            }
            isInOrder = true;
            finish(upTo, number, added);
        } catch (IOException e) {
            LOG.debug("archive", e);
            fail(e instanceof FileSystemException f && f.getReason() == null ? DataDirectory.reason(e) : e.getMessage());
            end();
        } catch (RuntimeException | Error e) {
            DEFECTS.warn("copy", "Internal error while archiving: " + e, e);
            fail(e.toString());
            end();
        }
    }

    private synchronized void finish(long upTo, long number, long added) {
        if (added > 0 || trouble != null) {
            LOG.info("{}: {} rows up to sequence {} were written to the archive {}", data, added, upTo, directory);
        }
        trouble = null;
        done = number == job ? upTo : 0;
        working = false;
        notifyAll();
    }

    private synchronized void end() {
        working = false;
        retryAt = nanos.getAsLong() + RETRY_NANOS;
        notifyAll();
    }

    /** Says each reason once. */
    private synchronized void fail(String reason) {
        String text = "the archive " + directory + " cannot be written: " + reason + "; old readings stay until it can";
        if (!text.equals(trouble)) {
            trouble = text;
            LOG.warn("{}: {}", data, text);
        }
    }

    /** Makes sure that the directory is this peer's archive, and the one that it was. */
    private void claim() throws IOException {
        Path owner = directory.resolve(OWNER);
        Path note = data.resolve(NOTE);
        boolean used = Files.exists(note) && Files.readString(note).strip().equals(directory.toString());
        if (used && !Files.exists(owner)) {
            throw new IOException("it is empty, although this peer has used it before (is it mounted? To begin anew there, delete " + note
                    + ")");
        }
        if (Files.isRegularFile(directory)) {
            throw new IOException("it is a file and not a directory");
        }
        Files.createDirectories(directory);
        try {
            Files.writeString(owner, peerId + "\n", StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        } catch (FileAlreadyExistsException e) {
            String found = Files.readString(owner).strip();
            if (found.isEmpty()) { // there was no room for it, or the power failed
                Files.writeString(owner, peerId + "\n");
                found = peerId;
            }
            if (!found.equals(peerId)) {
                throw new IOException("it belongs to peer " + found + ": each peer needs an --archive of its own", e);
            }
        }
        if (!used) {
            Files.writeString(note, directory + "\n");
        }
    }

    /** Otherwise a month whose file has stepped aside would be begun anew. */
    private void recover() throws IOException {
        if (!isInOrder) {
            try (DirectoryStream<Path> months = Files.newDirectoryStream(directory, "[0-9]*-[0-9][0-9]")) {
                for (Path month : months) {
                    if (Files.isDirectory(month)) {
                        FileChanges.PATIENT.recoverAll(month);
                    }
                }
            }
        }
        isInOrder = false;
    }

    private Disk csvFiles() {
        return new RealDisk(data) {
            @Override
            public DiskFile open(String name) throws IOException {
                return FileView.open(file(name));
            }
        };
    }

    private Disk archive() {
        return new RealDisk(directory) {
            @Override
            public DiskFile open(String name) throws IOException {
                Files.createDirectories(month(name));
                return super.open(name);
            }

            @Override
            public void rename(String from, String to) throws IOException {
                super.rename(from, to);
                force(month(to));
            }

            private Path month(String name) {
                return directory.resolve(name.substring(0, name.lastIndexOf('/') + 1));
            }
        };
    }
}
