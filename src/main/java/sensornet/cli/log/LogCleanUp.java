package sensornet.cli.log;

import ch.qos.logback.core.Context;
import ch.qos.logback.core.ContextBase;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Makes Logback remove old log files on one thread. Logback 1.6 starts a clean-up for each full file, and all clean-ups compute with one
 * mutable calendar. If two run at once, one can take today for an expired day and remove today's files.
 */
public final class LogCleanUp extends ContextBase {
    /** At most one clean-up waits, because the newest does all that an older one would have done. */
    private final ExecutorService oneAtATime = new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(1), work -> {
        Thread thread = new Thread(work, "log-clean-up");
        thread.setDaemon(true);
        return thread;
    }, new ThreadPoolExecutor.DiscardOldestPolicy());

    public LogCleanUp(Context logging) {
        setStatusManager(logging.getStatusManager());
    }

    @Override
    public ExecutorService getAlternateExecutorService() {
        return oneAtATime;
    }
}
