package sensornet.base;

import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Closes a socket at a deadline, whatever a thread waits for on it. With a timeout for each read only, a stranger who sends a
 * byte a second could spend hours on one TLS handshake, or on one answer. Any thread.
 */
public final class Fuse implements AutoCloseable {
    /** Does nothing: for reads that keep the deadline themselves. */
    public static final Fuse NONE = new Fuse();
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private final ScheduledFuture<?> task;
    private volatile boolean burnt;

    private Fuse() {
        task = null;
    }

    private Fuse(Runnable close, long nanos) {
        task = TIMER.schedule(() -> {
            burnt = true;
            close.run();
        }, Math.max(0, nanos - System.nanoTime()), TimeUnit.NANOSECONDS);
    }

    /** @param deadline in {@link System#nanoTime} */
    public static Fuse lit(Socket socket, long deadline) {
        return lit(() -> {
            try {
                socket.close();
            } catch (IOException e) {
                // nothing to do: it is closed as far as possible
            }
        }, deadline);
    }

    /** @param close must not block */
    public static Fuse lit(Runnable close, long deadline) {
        return new Fuse(close, deadline);
    }

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, r -> {
            Thread thread = new Thread(r, "handshake-deadlines");
            thread.setDaemon(true);
            return thread;
        });
        timer.setRemoveOnCancelPolicy(true);
        // A thread that never ends would keep the class loader of a closed embedded peer.
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    /** Whether the deadline has passed and closed the socket. */
    public boolean isBurnt() {
        return burnt;
    }

    @Override
    public void close() {
        if (task != null) {
            task.cancel(false);
        }
    }
}
