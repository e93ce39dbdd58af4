package sensornet.sensor.listen;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Recognises the retries of a device that gives up before a slow group has confirmed its upload. Each retry would be as slow as the
 * first attempt, and would add a row if it has no timestamp.
 *
 * <p>An upload is a retry if it equals the sensor's previous one, whose device waited for the response and then hung up. A device that
 * hangs up at once never reads a response, so its equal uploads are new readings. Thread-safe.
 */
final class Retries {
    /** Records one upload, and blocks until it is confirmed. */
    interface Recording {
        /** @param ifSlow must be run once if the confirmation takes noticeably long */
        void run(Runnable ifSlow);
    }

    /** How long after the confirmation a retry is still expected. A later upload is probably the device's next reading. */
    private static final long MAX_PAUSE = TimeUnit.SECONDS.toNanos(5);

    /** One request. Its monitor keeps other threads from reading the connection once the request has ended. */
    private final class Attempt {
        private final long content;
        private final BooleanSupplier hasHungUp;
        /** Completes with the failure, or with null once the readings are confirmed. */
        private final CompletableFuture<RuntimeException> outcome = new CompletableFuture<>();
        private boolean hasWaited;
        private boolean isMissed;
        private long endedAt;

        Attempt(long content, BooleanSupplier hasHungUp) {
            this.content = content;
            this.hasHungUp = hasHungUp;
        }

        synchronized void noteWhetherDeviceWaits() {
            hasWaited = !hasHungUp.getAsBoolean();
        }

        synchronized boolean expectsRetry() {
            if (outcome.isDone()) {
                return isMissed && clock.getAsLong() - endedAt < MAX_PAUSE;
            }
            return hasWaited && hasHungUp.getAsBoolean();
        }

        /** Returns whether the device has missed a confirmation. */
        synchronized boolean end(RuntimeException failure) {
            isMissed = failure == null && expectsRetry();
            endedAt = clock.getAsLong();
            outcome.complete(failure);
            return isMissed;
        }
    }

    /** Each sensor's latest attempt, while it lasts or expects a retry. */
    private final Map<String, Attempt> latest = new ConcurrentHashMap<>();
    private final LongSupplier clock;

    /** @param clock a monotonic clock, in nanoseconds */
    Retries(LongSupplier clock) {
        this.clock = clock;
    }

    /**
     * Runs the recording, unless the upload is a retry. A retry waits for the first attempt instead, and succeeds or fails with it.
     *
     * @param hasHungUp whether the device has closed its connection; is called by one thread at a time, and only before this method returns
     */
    void recordOnce(Upload upload, BooleanSupplier hasHungUp, Recording recording) {
        if (upload.size() == 0) {
            recording.run(() -> { });
            return;
        }
        String sensor = upload.sensor(0);
        Attempt attempt = new Attempt(upload.contentHash(), hasHungUp);
        Attempt previous = latest.put(sensor, attempt);
        RuntimeException failure = new Rejection(503, "this host cannot record the readings now: send them again");
        try {
            if (previous != null && previous.content == attempt.content && previous.expectsRetry()) {
                attempt.noteWhetherDeviceWaits();
                failure = previous.outcome.join();
            } else {
                recording.run(attempt::noteWhetherDeviceWaits);
                failure = null;
            }
        } catch (RuntimeException e) {
            failure = e;
        } finally {
            end(sensor, attempt, failure);
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void end(String sensor, Attempt attempt, RuntimeException failure) {
        if (attempt.end(failure)) {
            latest.values().removeIf(each -> each.outcome.isDone() && !each.expectsRetry());
        } else {
            latest.remove(sensor, attempt);
        }
    }
}
