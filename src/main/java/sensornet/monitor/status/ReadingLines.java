package sensornet.monitor.status;

import java.io.IOException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Threads;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.feed.CommittedReading;
import sensornet.feed.RecordFeed;
import sensornet.feed.Replay;

/**
 * Logs each new row if the peer has {@code --show-readings}, or if a user's own logging configuration gives this logger the level TRACE. It
 * reads the journal on a thread of its own, because a follower of the feed would make the alarms wait for the terminal.
 */
public final class ReadingLines implements AutoCloseable {
    /** Users' logging configurations contain this name, so it does not follow the package. */
    public static final String LOGGER = "sensornet.status.ReadingLines";
    /** The option has an effect only if this logger has the level TRACE, as it does in the program's own logging configuration. */
    public static final String ON_REQUEST = LOGGER + ".onRequest";
    /** If more rows than this arrive between two checks, they count as a flood, and only their number is logged. */
    static final int MAX_AT_ONCE = 200;
    private static final long PAUSE_MS = 200;
    /** The number of pauses after which a continuing flood gets a log line, which gives one line every 10 seconds. */
    private static final int MAX_FLOOD_PAUSES = 50;
    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

    private final RecordFeed feed;
    private final long lastAtStartup;
    private final boolean isRequested;
    private boolean hasBegun;
    /** The sequence number of the first row that has not been shown or counted. */
    private long next;
    private volatile boolean closed;

    /**
     * @param lastAtStartup the last sequence number in this peer's journal at startup
     * @param isRequested the value of {@code --show-readings}
     */
    public ReadingLines(RecordFeed feed, long lastAtStartup, boolean isRequested) {
        this.feed = feed;
        this.lastAtStartup = lastAtStartup;
        this.isRequested = isRequested;
    }

    /**
     * Starts the thread at this peer's first view, which begins with sequence number {@code first}. Earlier rows are not shown. Call this
     * with the protocol's monitor held.
     */
    public void onView(long first) {
        if (!hasBegun && isEnabled()) {
            hasBegun = true;
            next = first;
            Threads.start("readings", this::run);
        }
    }

    private boolean isEnabled() {
        Logger deciding = isRequested ? LoggerFactory.getLogger(ON_REQUEST) : LOG;
        return deciding.isTraceEnabled();
    }

    private void run() {
        long fetched = next - 1 - lastAtStartup;
        if (fetched > 0) {
            LOG.info("Earlier rows fetched from the group: {}", fetched);
        }
        do {
            try {
                follow();
            } catch (IOException | RuntimeException e) {
                // The journal is temporarily unreadable, so retry. The feed logs a warning if the problem persists.
            }
        } while (!closed && Threads.sleep(PAUSE_MS));
    }

    private void follow() throws IOException {
        try (Replay replay = feed.replayFrom(next)) {
            while (!closed) {
                long seen = feed.changes();
                showNewRows(replay);
                next = replay.next();
                Thread.sleep(PAUSE_MS);
                feed.awaitChange(seen, next <= feed.delivered() ? 0 : Long.MAX_VALUE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void showNewRows(Replay replay) throws IOException, InterruptedException {
        long unchanged = replay.settle();
        if (unchanged >= 0) {
            LOG.info("Two groups have merged, so the rows from number {} on come again, in the order of the whole group", unchanged + 1);
        }
        long first = replay.next();
        long end = feed.delivered();
        if (end - first < MAX_AT_ONCE) {
            replay.read(end, MAX_AT_ONCE).forEach(reading -> LOG.info(line(reading)));
            return;
        }
        end = awaitEndOfFlood(end);
        if (replay.skipTo(end + 1)) {
            LOG.info("{} rows came too fast to show, numbers {} to {}", end - first + 1, first, end);
        }
    }

    private long awaitEndOfFlood(long seen) throws InterruptedException {
        long end = seen;
        long before = 0;
        for (int pauses = 0; end - before > MAX_AT_ONCE && pauses < MAX_FLOOD_PAUSES; pauses++) {
            Thread.sleep(PAUSE_MS);
            before = end;
            end = feed.delivered();
        }
        return end;
    }

    /** Formats a row identically on every peer. It ignores configured names and units, which reach peers at different times. */
    static String line(CommittedReading reading) {
        String values = reading.values().stream().map(ReadingLines::withUnit).collect(Collectors.joining(", "));
        return ("#" + reading.sequence() + " " + reading.sensor() + " " + values).strip();
    }

    private static String withUnit(CommittedReading.Value value) {
        ColumnMeaning meaning = ColumnMeaning.of(value.quantity());
        String label = value.isFurther() ? meaning.label() : "";
        return (label + " " + value.digits() + " " + meaning.symbol(TemperatureScale.C)).strip();
    }

    /** Asks the thread to stop, without waiting. Close the feed afterwards, which wakes the thread. */
    @Override
    public void close() {
        closed = true;
    }
}
