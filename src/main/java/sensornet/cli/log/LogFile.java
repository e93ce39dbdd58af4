package sensornet.cli.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.rolling.RollingFileAppender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.slf4j.LoggerFactory;

/**
 * The peer's log file. If somebody removes, renames or replaces it, or its directory, the next line
 * creates it again: otherwise all further lines would go to a deleted file. Any thread.
 */
public final class LogFile extends RollingFileAppender<ILoggingEvent> {
    /** The name of this appender. */
    public static final String NAME = "FILE";
    private static final long AGAIN_NANOS = 1_000_000_000L;

    /** The system's key of the open file; null if the system has none. Guarded by the lock of the stream. */
    private Object opened;
    private boolean failing;
    private long failedAt;

    @Override
    public void openFile(String name) throws IOException {
        super.openFile(name);
        opened = key(name);
    }

    private static Object key(String name) throws IOException {
        return Files.readAttributes(Path.of(name), BasicFileAttributes.class).fileKey();
    }

    @Override
    protected void subAppend(ILoggingEvent event) {
        String said = null;
        streamWriteLock.lock();
        try {
            if (isStarted() && isGone()) {
                said = openAnew();
            }
        } finally {
            streamWriteLock.unlock();
        }
        if (said != null) {
            LoggerFactory.getLogger(LogFile.class).warn(said); // logged by this method, before the present event
        }
        super.subAppend(event);
    }

    private boolean isGone() {
        try {
            Object now = key(getFile());
            return now != null && !now.equals(opened);
        } catch (IOException e) {
            return true;
        }
    }

    /** Returns the line to log, or null if there is nothing new to say. */
    private String openAnew() {
        if (failing && System.nanoTime() - failedAt < AGAIN_NANOS) {
            return null;
        }
        try {
            Logging.lock(Path.of(getFile()));
            openFile(getFile());
            failing = false;
            return "the log file " + getFile() + " was removed or replaced: continuing in a new one";
        } catch (IOException e) {
            boolean first = !failing;
            failing = true;
            failedAt = System.nanoTime();
            return first ? "the log file " + getFile() + " was removed, and cannot be created again (" + Logging.reason(e)
                    + "): trying again every second" : null;
        }
    }
}
