package sensornet.feed;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.internal.series.UndoneImports;
import sensornet.journal.Positions;

/**
 * Tells followers what is committed. Its thread sleeps until the store {@linkplain #wake wakes} it, and then reads the journal through a
 * channel of its own, so no reading waits for a follower.
 *
 * <p>A peer records readings much faster than followers can use them. So the feed reads at most {@link #PER_SECOND} one by one. If more
 * come, it skips ahead, and takes only the newest of each sensor from the ends of the CSV files. A start does the same. Slow sensors thus
 * lose nothing beside a fast one, and the cost follows the number of sensors, not of readings.
 */
public final class RecordFeed implements AutoCloseable {
    static final int PER_SECOND = 25_000;
    /** What may come at once after a calm time, beside two readings of every sensor. A flood is read this far before it is noticed. */
    static final int BURST = 10_000;
    private static final Logger LOG = LoggerFactory.getLogger(RecordFeed.class);
    private static final int BATCH = 1_024;
    /** Between two passes, so that a steady stream wakes the thread for many readings at a time. */
    private static final long REST_MS = 10;
    /** After a skip: so many times as long as it took, within these limits. The longer one is below what makes a sensor quiet. */
    private static final int SKIP_REST = 50;
    private static final long LEAST_SKIP_REST_MS = 1_000;
    private static final long MOST_SKIP_REST_MS = 3_000;
    /** Work that can wait gets a slice of this length after each pause. */
    private static final long SLICE_MS = 20;
    private static final long PAUSE_MS = 250;
    private static final long START_WAIT_MS = 10_000;
    private static final long PASS_WAIT_MS = 200;

    private final Path directory;
    private final Supplier<JournalViews> views;
    private final LongSupplier delivered;
    private final PastReadings past;
    private final Dispatcher dispatcher;
    private final RateLimitedLog trouble = new RateLimitedLog(LOG);
    private final Signal commits = new Signal();
    private final Signal passes = new Signal();
    private final Signal closing = new Signal();
    /** Held during a pass; guards the dispatcher and the fields below. */
    private final Object passing = new Object();
    private Replay replay;
    /** Where to go on after a failure; null before the start. */
    private String position;
    private long expired;
    private long allowance = BURST;
    private long allowedAt = System.nanoTime();
    private long slicedAt = System.nanoTime();

    private volatile Thread thread;
    /** The followers have been told the record up to this number; -1 before the start. */
    private volatile long told = -1;
    private volatile boolean skipping;

    /**
     * @param directory of the peer's data
     * @param delivered up to which number the readings are committed and in the CSV files
     */
    public RecordFeed(Path directory, Supplier<JournalViews> views, LongSupplier delivered, PastReadings past) {
        this(directory, views, delivered, past, System::currentTimeMillis);
    }

    /** @param wallClock milliseconds since 1970 */
    public RecordFeed(Path directory, Supplier<JournalViews> views, LongSupplier delivered, PastReadings past,
                      LongSupplier wallClock) {
        this.directory = directory;
        this.views = views;
        this.delivered = delivered;
        this.past = past;
        this.dispatcher = new Dispatcher(past, wallClock);
    }

    /** Call it before {@link #start}. Followers are told in the order in which they were added. */
    public void add(Follower follower) {
        dispatcher.add(follower);
    }

    /** From now on, these rows arrive as {@link Arrival.Kind#IMPORTED}. Any thread. */
    public void imported(ImportedRows rows) {
        dispatcher.imported(rows);
    }

    /** Call it before {@link #start}, and {@link #wake} after each undo. */
    public void undone(UndoneImports.Source source) {
        dispatcher.undone(source);
    }

    /** What the followers know to be undone. {@link #changes} grows when it becomes another object. */
    public UndoneImports undone() {
        return dispatcher.undone();
    }

    public PastReadings past() {
        return past;
    }

    public void start() {
        if (dispatcher.hasFollowers()) {
            thread = Threads.start("feed", this::run);
        }
    }

    /** Says that the record may have changed. Takes nanoseconds unless a thread has to be woken. Any thread. */
    public void wake() {
        commits.raise();
    }

    /** Up to which number the record can be read. */
    public long delivered() {
        return delivered.getAsLong();
    }

    /** Up to which number the followers have been told the record; -1 before the start. */
    public long told() {
        return told;
    }

    /** For a reader that needs every reading and sets its own pace: from that number of the present history on. */
    public Replay replayFrom(long first) throws IOException {
        return Replay.from(directory, views, delivered(), first);
    }

    /** The same, after a {@linkplain Positions position}. */
    public Replay replayAfter(String after) throws IOException {
        return new Replay(directory, views, after);
    }

    /** Grows whenever the record may have changed. */
    public long changes() {
        return commits.count();
    }

    /** Waits until {@link #changes} is no longer {@code seen}, for {@code millis} at most. */
    public void awaitChange(long seen, long millis) throws InterruptedException {
        commits.await(seen, millis);
    }

    /**
     * Waits until the followers know what is committed and undone now: for a moment at most, longer during the start, and not in a
     * flood. If the feed has no thread, the caller's thread tells them. Not for a follower.
     */
    public void catchUp() {
        if (thread == null) {
            pass();
            return;
        }
        long wanted = delivered();
        long began = System.nanoTime();
        try {
            for (long seen = passes.count(); (told < wanted || dispatcher.needsRevision()) && !skipping; seen = passes.count()) {
                long left = (told < 0 ? START_WAIT_MS : PASS_WAIT_MS) - millisSince(began);
                if (left <= 0 || !passes.await(seen, left)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (closing.count() == 0) {
                long seen = commits.count();
                if (!closing.await(0, pass())) {
                    commits.await(seen, idleMillis());
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("the feed was interrupted");
        } finally {
            release();
        }
    }

    private long idleMillis() {
        synchronized (passing) {
            if (replay == null || told < delivered() || skipping) {
                return 0;
            }
            return dispatcher.isUnsure() ? PAUSE_MS : Long.MAX_VALUE;
        }
    }

    /** Tells the followers what is new. Returns how many milliseconds to rest. */
    private long pass() {
        synchronized (passing) {
            long began = System.nanoTime();
            try {
                boolean moved = advance();
                if (skipping) {
                    return Math.max(LEAST_SKIP_REST_MS, Math.min(MOST_SKIP_REST_MS, SKIP_REST * millisSince(began)));
                }
                return moved ? REST_MS : PAUSE_MS;
            } catch (NoSuchFileException e) {
                LOG.debug("the feed waits for the journal: {}", e.toString());
                release();
                return PAUSE_MS;
            } catch (IOException | RuntimeException e) {
                trouble.warn("feed", "Cannot follow the record in " + directory + " (" + e + "): current values and alarms lag behind");
                release();
                return MOST_SKIP_REST_MS;
            } finally {
                passes.raise();
            }
        }
    }

    /** False if readings are due that could not be read. */
    private boolean advance() throws IOException {
        open();
        long cuts = replay.cuts();
        long common = replay.settle();
        if (common >= 0) {
            dispatcher.rewoundTo(common);
        } else if (replay.cuts() != cuts && dispatcher.isAhead(replay.next() - 1)) {
            dispatcher.rewoundTo(replay.next() - 1); // rows that were taken from the CSV files may be among those that were cut off
        }
        if (replay.first() - 1 > expired) {
            expired = replay.first() - 1;
            dispatcher.expiredUpTo(expired);
            replay.skipTo(replay.next()); // lets go of a deleted file, whose space is wanted
        }
        long end = delivered();
        // Between a cut and the end of its batch, the store still names the old end. A skip may have gone there.
        if (end < replay.next() - 1 && end >= replay.first() - 1 && replay.skipTo(end + 1)) {
            dispatcher.rewoundTo(end);
        }
        long next = replay.next();
        if (dispatcher.needsRevision()) {
            dispatcher.revise(new Positions(views.get().marks()), next - 1);
            commits.raise();
        }
        skipping = !allows(end - next + 1);
        if (skipping) {
            dispatcher.skip(next - 1);
            replay.skipTo(end + 1);
        } else {
            readUpTo(end);
        }
        position = replay.position();
        dispatcher.caughtUp();
        told = replay.next() - 1;
        return next > end || replay.next() > next;
    }

    private void open() throws IOException {
        if (replay == null && position != null) {
            replay = replayAfter(position);
        } else if (replay == null) {
            long end = delivered(); // first: the views must reach up to it
            replay = replayAfter(new Positions(views.get().marks()).of(end));
            dispatcher.start();
            position = replay.position();
        }
    }

    private void readUpTo(long end) throws IOException {
        for (int empty = 0; replay.next() <= end && empty < 2;) { // one batch is empty where the journal goes on in another file
            List<CommittedReading> batch = replay.read(end, BATCH);
            dispatcher.readings(batch);
            empty = batch.isEmpty() ? empty + 1 : 0;
        }
        if (dispatcher.isUnsure() && (thread == null || millisSince(slicedAt) >= PAUSE_MS)) {
            dispatcher.makeSure(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SLICE_MS));
            slicedAt = System.nanoTime();
        }
    }

    /** A token bucket. */
    private boolean allows(long readings) {
        long millis = millisSince(allowedAt);
        allowedAt += TimeUnit.MILLISECONDS.toNanos(millis);
        allowance = Math.min(BURST + 2L * dispatcher.sensors(), allowance + millis * PER_SECOND / 1_000);
        if (readings > allowance) {
            return false;
        }
        allowance -= Math.max(0, readings);
        return true;
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    private void release() {
        synchronized (passing) {
            try {
                if (replay != null) {
                    replay.close();
                }
            } catch (IOException e) {
                LOG.debug("closing the feed's journal", e);
            }
            replay = null;
        }
    }

    /** Does not wait: a pass that is under way ends by itself. */
    @Override
    public void close() {
        closing.raise();
        commits.raise();
        if (thread == null) {
            release();
        }
    }
}
