package sensornet.embed;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;
import sensornet.base.RateLimitedLog;

/** Calls one of the program's listeners on a thread of its own, so that the listener delays nobody else. */
abstract sealed class ListenerThread<T> implements EmbeddedPeer.Subscription permits ReadingSubscription, ViewSubscription {
    /** How long {@link #close} waits for the thread. If the thread is still running then, it is inside the listener. */
    private static final long CLOSE_MS = 200;

    final RateLimitedLog log = new RateLimitedLog(LoggerFactory.getLogger(EmbeddedPeer.class));
    private final Consumer<? super T> listener;
    private final Thread thread;
    private volatile boolean isClosed;
    private volatile boolean isInListener;

    ListenerThread(String threadName, Consumer<? super T> listener) {
        this.listener = listener;
        thread = new Thread(this::follow, threadName);
        thread.setDaemon(true);
    }

    /** Calls {@link #deliver} for each event until this is closed. */
    abstract void follow();

    /** Makes {@link #follow} check whether this is closed. */
    abstract void wake();

    /** Returns a condition that holds once the listener has handled all that has happened before this call. */
    abstract BooleanSupplier caughtUp();

    final void deliver(T event) {
        isInListener = true;
        try {
            if (!isClosed) {
                listener.accept(event);
            }
        } catch (Exception | Error e) {
            log.warn("listener", "The listener on the thread " + thread.getName() + " has failed, and gets the next event: " + e, e);
        } finally {
            isInListener = false;
            Thread.interrupted(); // A pending interrupt would close the journal's file at the next read.
        }
    }

    final Thread thread() {
        return thread;
    }

    final boolean isClosed() {
        return isClosed;
    }

    /** Prevents further calls of the listener, without waiting. */
    final void cancel() {
        isClosed = true;
        wake();
    }

    final void interruptListener() {
        if (isInListener) {
            thread.interrupt();
        }
    }

    @Override
    public final void close() {
        cancel();
        PeerThreads.joinUninterruptibly(thread, CLOSE_MS);
    }
}
