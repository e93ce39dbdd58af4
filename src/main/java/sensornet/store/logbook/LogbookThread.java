package sensornet.store.logbook;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.logbook.EventLog;
import sensornet.logbook.LogbookEffects;

/**
 * The thread {@code logbook}: writes and reads the file, and calls listeners. It is not the thread {@code store}, so that readings
 * never wait for the logbook's fsync. Its queue is bounded by what the logbook lets wait for the disk.
 */
public final class LogbookThread implements LogbookEffects, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogbookThread.class);
    private static final long RETRY_MS = 1_000;
    private static final long CLOSE_MS = 1_000;
    private static final long CHECK_NANOS = Duration.ofDays(6).toNanos();
    /** The shortest time between two checks: a reader reports the same damage at each try. */
    private static final long SUSPECT_NANOS = Duration.ofSeconds(5).toNanos();

    private final LogbookFile file;
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final RateLimitedLog failures = new RateLimitedLog(LOG);
    private final Thread thread = new Thread(this::run, "logbook");
    private volatile LongConsumer onStored;
    private volatile BiConsumer<Consumer<List<String>>, List<String>> onRead;
    /** Why the file cannot be written; null while it can. */
    private volatile String trouble;
    private volatile Consumer<EventLog> onRepaired = left -> { };
    private final AtomicBoolean isSuspect = new AtomicBoolean();
    private final LongSupplier nanos;
    // Only the thread uses these.
    private long checkedAt;
    private final List<String> unwritten = new ArrayList<>();
    private boolean closing;

    /** @param file is open, and is closed with this */
    public LogbookThread(LogbookFile file) {
        this(file, System::nanoTime);
    }

    LogbookThread(LogbookFile file, LongSupplier nanos) {
        this.file = file;
        this.nanos = nanos;
        checkedAt = nanos.getAsLong() - SUSPECT_NANOS;
        thread.setDaemon(true);
    }

    /**
     * @param stored told how many events are on disk
     * @param read runs the callback of a {@link #read} under the monitor
     */
    public void start(LongConsumer stored, BiConsumer<Consumer<List<String>>, List<String>> read) {
        onStored = stored;
        onRead = read;
        thread.start();
    }

    /** @param listener gets the events that the file has left after a repair. Call it before {@link #start} */
    public void onRepaired(Consumer<EventLog> listener) {
        onRepaired = listener;
    }

    /** A reader has met a bad line: the next check comes soon. Any thread. */
    public void checkSoon() {
        if (isSuspect.compareAndSet(false, true)) {
            tasks.add(() -> { });
        }
    }

    @Override
    public void write(String event) {
        tasks.add(() -> unwritten.add(event));
    }

    @Override
    public void read(long position, Consumer<List<String>> done) {
        tasks.add(() -> {
            List<String> events = List.of();
            try {
                events = file.read(position);
            } catch (IOException e) {
                LOG.debug("the logbook cannot be read for another peer", e);
                checkSoon();
            }
            onRead.accept(done, events);
        });
    }

    @Override
    public void announce(Runnable call) {
        tasks.add(call);
    }

    /** One line for people while the file cannot be written, else null. Any thread. */
    public String trouble() {
        return trouble;
    }

    private void run() {
        try (file) {
            while (!closing) {
                Runnable first = unwritten.isEmpty() ? tasks.poll(nanosToCheck(), TimeUnit.NANOSECONDS)
                        : tasks.poll(RETRY_MS, TimeUnit.MILLISECONDS);
                List<Runnable> batch = new ArrayList<>(first == null ? List.of() : List.of(first));
                tasks.drainTo(batch);
                batch.forEach(this::runGuarded);
                flush();
                if (file.isCut()) {
                    isSuspect.set(true);
                }
                if (!closing && nanosToCheck() <= 0) {
                    runGuarded(this::check);
                }
            }
            file.keepInPlace();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.warn("The logbook may be incomplete on this host: {}", e.getMessage());
        }
    }

    private long nanosToCheck() {
        return checkedAt + (isSuspect.get() ? SUSPECT_NANOS : CHECK_NANOS) - nanos.getAsLong();
    }

    private void check() {
        isSuspect.set(false);
        checkedAt = nanos.getAsLong();
        EventLog left = new EventLog();
        try {
            if (file.repair(left::recover)) {
                onRepaired.accept(left);
            }
        } catch (IOException e) {
            failures.warn("repair",
                    "Cannot repair the damaged logbook (" + e.getMessage() + "): until then, other peers may not get all of it");
        }
    }

    /** A listener's fault must not end the writing. */
    private void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.debug("logbook task failed", e);
            failures.warn("task", "Internal error while handling a change of the logbook: " + e);
        }
    }

    private void flush() {
        if (unwritten.isEmpty()) {
            return;
        }
        try {
            file.append(unwritten);
        } catch (IOException e) {
            if (trouble == null) {
                LOG.warn("Cannot write the logbook ({}): changes are in force and not confirmed until it can be written", e.getMessage());
            }
            trouble = "the logbook cannot be written (" + e.getMessage() + ")";
            return;
        }
        if (trouble != null) {
            LOG.info("The logbook can be written again");
            trouble = null;
        }
        unwritten.clear();
        onStored.accept(file.count());
    }

    /** Writes what is queued, and waits for that for a second at most. */
    @Override
    public void close() {
        tasks.add(() -> closing = true);
        Threads.join(CLOSE_MS, thread);
    }
}
