package sensornet.bridge.mqtt;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import sensornet.bridge.ProgressLine;
import sensornet.bridge.TargetFailure;
import sensornet.client.ReadingFeed;
import sensornet.client.ReadingProgress;
import sensornet.export.RowFormat;

/**
 * Turns readings into publications. When no more are there at the moment, it also publishes the last reading of each sensor and,
 * once the broker has acknowledged all before, how far it has come. A bridge that continues from there may repeat a few readings
 * and leaves none out. The thread that ends the process may call {@link #close}.
 */
public final class MqttOutput implements ReadingFeed.Sink {
    private static final int MOST_UNSAVED = 1_000;

    private final Publisher publisher;
    private final Topics topics;
    private final HomeAssistant discovery;
    private final ProgressLine line;
    /** What was sent. The feed's own progress is one reading further while that is on its way here. */
    private final ReadingProgress sent;
    /** The last reading of each sensor since the last save. */
    private final Map<String, String[]> last = new LinkedHashMap<>();
    private int unsaved;
    private final AtomicLong readings = new AtomicLong();
    /** Published, and perhaps not yet acknowledged. */
    private String unsettled;
    private volatile String settled;
    private boolean closed;
    private volatile long heardAt = System.nanoTime();

    /**
     * @param progress where the readings begin
     * @param discovery null for none
     */
    public MqttOutput(Publisher publisher, Topics topics, HomeAssistant discovery, ReadingProgress progress, ProgressLine line) {
        this.publisher = publisher;
        this.topics = topics;
        this.discovery = discovery;
        this.unsettled = progress.text();
        this.settled = unsettled;
        this.sent = ReadingProgress.parse(settled);
        this.line = line;
    }

    @Override
    public synchronized void row(String[] row, String origin, long n, String position) throws TargetFailure {
        if (closed) {
            return;
        }
        heardAt = System.nanoTime();
        Map<String, String> identity = new LinkedHashMap<>();
        identity.put("origin", origin);
        identity.put("n", Long.toString(n));
        publisher.send(new Publication(topics.readings(row[2]), RowFormat.JSON.line(row), false, identity));
        sent.note(origin, n);
        sent.reached(position);
        last.put(row[2], row);
        if (discovery != null) {
            discovery.see(row);
        }
        readings.incrementAndGet();
        line.sent(1, row);
        if (++unsaved >= MOST_UNSAVED) {
            save();
        }
    }

    /** More readings arrive while this waits for the broker, so a fast stream is saved less often. */
    @Override
    public synchronized void pause() throws TargetFailure {
        heardAt = System.nanoTime();
        if (unsaved > 0) {
            save();
        } else if (!closed) {
            settle(); // notices also without readings that the broker has gone
        }
    }

    private void save() throws TargetFailure {
        for (String[] row : last.values()) {
            for (Publication entity : discovery == null ? List.<Publication>of() : discovery.due(row[2])) {
                publisher.send(entity);
            }
            publisher.send(Publication.retained(topics.state(row[2]), RowFormat.JSON.line(row)));
        }
        settle();
        unsettled = sent.text();
        publisher.send(Publication.retained(topics.progress(), unsettled));
        last.clear();
        unsaved = 0;
    }

    private void settle() throws TargetFailure {
        publisher.settle();
        settled = unsettled;
    }

    @Override
    public void changed(long sequence) {
        line.changed(sequence);
    }

    @Override
    public void missed(long first) {
        line.missed(first);
    }

    /** Whether a peer has given a sign of life since then. Any thread. */
    boolean hasHeardWithin(long millis) {
        return System.nanoTime() - heardAt <= millis * 1_000_000;
    }

    /** How many were sent. Any thread. */
    long readings() {
        return readings.get();
    }

    /** The last progress that the broker has for certain. */
    String settled() {
        return settled;
    }

    /** Saves; nothing is sent after this. */
    synchronized void close() throws TargetFailure {
        if (!closed) {
            closed = true;
            if (unsaved > 0) {
                save();
            }
            settle();
        }
    }
}
