package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import sensornet.base.Threads;

/**
 * Ends answers that get no further because the client does not read. The JDK's server would wait for it for ever, and a few such
 * clients would hold all its threads. Any thread.
 */
final class StalledAnswers implements AutoCloseable {
    /** So that a slow client makes progress that can be seen. */
    private static final int PIECE = 8 * 1024;

    private final long limitNanos;
    /** The threads that answer now, and when each last got on. At most as many as the server has. */
    private final Map<Thread, Long> progress = new ConcurrentHashMap<>();
    private final Thread watch;

    /** @param limitMs for each piece of an answer, and for what a handler does before the first one */
    StalledAnswers(long limitMs) {
        limitNanos = limitMs * 1_000_000;
        watch = Threads.start("http-stalled", () -> {
            while (Threads.sleep(Math.max(10, limitMs / 20))) {
                progress.keySet().forEach(this::endIfStalled);
                if (progress.isEmpty()) {
                    LockSupport.park(); // most peers are not looked at most of the time
                }
            }
        });
    }

    /** Call it before anything is written to the exchange, and {@link #end} after all, by the same thread. */
    void begin(HttpExchange exchange) {
        progress.put(Thread.currentThread(), System.nanoTime());
        LockSupport.unpark(watch);
        exchange.setStreams(null, new Pieces(exchange.getResponseBody()));
    }

    void end() {
        if (progress.remove(Thread.currentThread()) == null) {
            Thread.interrupted(); // meant for the answer that is over now
        }
    }

    /** An interrupt closes the channel in which the thread waits. Atomic, so that it never meets the thread's next answer. */
    private void endIfStalled(Thread thread) {
        progress.computeIfPresent(thread, (t, since) -> {
            if (System.nanoTime() - since < limitNanos) {
                return since;
            }
            t.interrupt();
            return null;
        });
    }

    @Override
    public void close() {
        watch.interrupt();
    }

    private final class Pieces extends FilterOutputStream {
        Pieces(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            if (length == 0) { // a handler that reads for long before it has something to say shows so that it works
                progress.computeIfPresent(Thread.currentThread(), (t, since) -> System.nanoTime());
            }
            for (int done = 0; done < length; done += PIECE) {
                out.write(bytes, from + done, Math.min(PIECE, length - done));
                progress.computeIfPresent(Thread.currentThread(), (t, since) -> System.nanoTime());
            }
        }
    }
}
