package sensornet.replication.logbook;

import java.util.ArrayList;
import java.util.List;

/** Collects as many encoded events as fit into one message. The first event always fits. */
public final class EventBatch {
    private static final int MAX_BYTES = 48 * 1_024;
    private static final int MAX_EVENTS = 1_000;

    private final List<String> events = new ArrayList<>();
    private int bytes;

    /** Adds an encoded event, or returns false if it does not fit. */
    public boolean offer(String event) {
        if (events.size() == MAX_EVENTS || bytes + event.length() > MAX_BYTES) {
            return false;
        }
        events.add(event);
        bytes += event.length() + 1;
        return true;
    }

    public List<String> events() {
        return List.copyOf(events);
    }
}
