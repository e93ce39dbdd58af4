package sensornet.domain.health;

import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import sensornet.base.Threads;

/** Runs the {@link SelfCheck} on the thread {@code self-check}, which waits for none of the parts that it checks. */
public final class SelfCheckThread implements AutoCloseable {
    private static final long LATE_NANOS = 3 * SelfCheck.INTERVAL_MS * 1_000_000;

    private final SelfCheck check;
    private volatile long checkedAt = System.nanoTime();
    private final CountDownLatch closed = new CountDownLatch(1);

    public SelfCheckThread(SelfCheck check) {
        this.check = check;
    }

    public void start() {
        Threads.start("self-check", () -> {
            while (Threads.sleepUnless(closed, SelfCheck.INTERVAL_MS)) {
                check.run();
                checkedAt = System.nanoTime();
            }
        });
    }

    /** Returns the name of a stalled part that restarting this peer might fix, if any. The watchdog uses it. */
    public Optional<String> stalledPart() {
        if (System.nanoTime() - checkedAt > LATE_NANOS) {
            return Optional.of("The self-check");
        }
        return check.stalled().stream().filter(part -> part != Part.CATCH_UP).findFirst()
                .map(part -> "The " + part.name().toLowerCase(Locale.ROOT) + " thread");
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
