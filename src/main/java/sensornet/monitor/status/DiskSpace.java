package sensornet.monitor.status;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Threads;

/**
 * Finds out once a minute how long the disk will have room for the record, and warns before it is full. The thread
 * {@code disk-space} does it; any thread may ask for the result.
 */
public final class DiskSpace implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);
    private static final long EVERY_MS = 60_000;
    private static final long DAY_NANOS = 86_400_000_000_000L;
    private static final int FEW_DAYS = 14;
    private static final int FEW_PERCENT = 10;
    /** Below this, few percent are little on any disk; above, only if the record will need them within a year. */
    private static final long LITTLE = 1L << 30;
    private static final int YEAR = 365;
    /** Readings expire in batches, so up to a ninth more is held than {@code --keep-for} says. */
    private static final double LINGER = 10.0 / 9;

    /**
     * What the peer holds.
     *
     * @param current false while it catches up or rows are imported: that rate says nothing about the readings to come
     * @param before the first reading that is held has the next number
     * @param last the highest number
     */
    public record Held(boolean current, long before, long last) {
    }

    /**
     * @param free bytes that fit on the disk
     * @param size bytes of the whole disk
     * @param perDay bytes by which the record grows in a day; -1 if that is not known yet
     * @param daysLeft not a number if that is not known, infinite if it will always fit
     * @param warning null if there is enough room
     */
    public record Room(long free, long size, long perDay, double daysLeft, String warning) {
        public static Room of(long free, long size, long perDay, double daysLeft) {
            String warning = null;
            if (daysLeft < FEW_DAYS) {
                warning = String.format(Locale.ROOT, "the disk will be full in %.1f days: %s are free, and %s come each day", daysLeft,
                        amount(free), amount(perDay));
            } else if (free < size / 100 * FEW_PERCENT && (free < LITTLE || daysLeft < YEAR)) {
                warning = String.format(Locale.ROOT, "only %s of the disk are free (%d %%)", amount(free), 100 * free / size);
            }
            return new Room(free, size, perDay, daysLeft, warning);
        }

        private static String amount(long bytes) {
            return bytes >= 10L << 30 ? (bytes >> 30) + " GB" : bytes >= 10L << 20 ? (bytes >> 20) + " MB" : (bytes >> 10) + " KB";
        }
    }

    private final Path directory;
    private final Supplier<Held> held;
    private final Duration keepFor;
    private final LongSupplier nanos;
    private final RecordGrowth growth = new RecordGrowth();
    /** The next warning; they come once a day. */
    private long warnAt;
    private volatile Room room;
    private volatile Thread thread;

    /**
     * @param directory of the peer's data
     * @param keepFor null: for ever
     */
    public DiskSpace(Path directory, Supplier<Held> held, Duration keepFor) {
        this(directory, held, keepFor, System::nanoTime);
    }

    DiskSpace(Path directory, Supplier<Held> held, Duration keepFor, LongSupplier nanos) {
        this.directory = directory;
        this.held = held;
        this.keepFor = keepFor;
        this.nanos = nanos;
        this.warnAt = nanos.getAsLong();
    }

    public void start() {
        thread = Threads.start("disk-space", () -> {
            do {
                look();
            } while (Threads.sleep(EVERY_MS));
        });
    }

    @Override
    public void close() {
        if (thread != null) {
            thread.interrupt();
        }
    }

    /** At most a minute old; null before the first look, or if the system does not tell. */
    public Room room() {
        return room;
    }

    void look() {
        try {
            FileStore store = Files.getFileStore(directory);
            Room now = look(store.getUsableSpace(), store.getTotalSpace(), bytesIn(directory));
            if (now.warning() != null && nanos.getAsLong() - warnAt >= 0) {
                LOG.warn("{}: {}; see --keep-for, or move the data to a larger disk", directory, now.warning());
                warnAt = nanos.getAsLong() + DAY_NANOS;
            }
            room = now;
        } catch (IOException | java.io.UncheckedIOException e) {
            LOG.debug("the room for {} is not known: {}", directory, e.toString());
        }
    }

    /** @param bytes size of the record */
    Room look(long free, long size, long bytes) {
        Held now = held.get();
        growth.add(now, nanos.getAsLong());
        double readings = growth.perDay();
        long perDay = now.last() == now.before() || readings < 0 ? -1 : Math.round(readings * bytes / (now.last() - now.before()));
        if (perDay <= 0) {
            return Room.of(free, size, perDay, perDay < 0 ? Double.NaN : Double.POSITIVE_INFINITY);
        }
        boolean fits = keepFor != null
                && (double) perDay * keepFor.toMillis() / Duration.ofDays(1).toMillis() * LINGER < free + bytes;
        return Room.of(free, size, perDay, fits ? Double.POSITIVE_INFINITY : (double) free / perDay);
    }

    private static long bytesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum(); // 0 for one that has gone
        }
    }
}
