package sensornet.sensor.guard;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Runs the reads of one device on their own daemon thread. A read that is stuck in the kernel cannot be interrupted, but
 * here nothing else waits for it. No second read begins before it has returned. Not thread-safe.
 */
final class Deadline {
    private final Duration limit;
    private final Supplier<Duration> queueTime;
    private final ExecutorService worker;
    private Future<?> last;
    private long lastBegan;

    /** @param queueTime how much longer a read may take, because it waits for other devices. It is asked once the limit has passed */
    Deadline(String threadName, Duration limit, Supplier<Duration> queueTime) {
        this.limit = limit;
        this.queueTime = queueTime;
        worker = Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, threadName);
            thread.setDaemon(true);
            return thread;
        });
    }

    /**
     * Returns the result of {@code read}.
     *
     * @throws IOException it failed, has not ended in time, or an earlier one has still not ended
     */
    <T> T call(Callable<T> read) throws IOException, InterruptedException {
        if (last != null && !last.isDone()) {
            throw new IOException("a read that began " + (System.nanoTime() - lastBegan) / 1_000_000_000 + " s ago still hangs");
        }
        lastBegan = System.nanoTime();
        Duration extension = Duration.ZERO;
        try {
            Future<T> future = worker.submit(read);
            last = future;
            try {
                return future.get(limit.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                extension = queueTime.get();
                return future.get(extension.toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (RejectedExecutionException e) {
            throw new InterruptedException("the peer stops");
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + limit.plus(extension).toMillis() + " ms");
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            if (cause instanceof IOException io) {
                throw io;
            }
            if (cause instanceof InterruptedException interrupted) {
                throw interrupted;
            }
            if (cause instanceof RuntimeException runtime) {
                throw runtime;
            }
            throw new IOException(cause.toString(), cause);
        }
    }

    /** Lets the thread end as soon as its read returns. */
    void end() {
        worker.shutdownNow();
    }
}
