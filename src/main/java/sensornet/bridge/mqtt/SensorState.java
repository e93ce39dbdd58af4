package sensornet.bridge.mqtt;

import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import sensornet.base.json.JsonReader;
import sensornet.feed.CommittedReading;
import sensornet.feed.CommittedReading.Value;
import sensornet.feed.Revision;
import sensornet.feed.format.RowFormat;

/**
 * The newest value of each of a sensor's quantities, as published on its state topic. The message's MQTT user properties hold the times of
 * the values, so that the next bridge can restore the state. Not thread-safe.
 */
final class SensorState {
    private static final int MAX_QUANTITIES = 256;

    private final String id;
    private final Map<String, LatestValue> quantities = new LinkedHashMap<>();
    /** The sequence number of the newest reading. */
    private long sequence;
    private String timestamp;
    private long time = Long.MIN_VALUE;
    private long changedAt;
    private boolean late;

    SensorState(String id) {
        this.id = id;
    }

    /** Parses the output of {@link #message}. Returns null for any other message. */
    static SensorState parse(Publication message) {
        try {
            if (message.properties().isEmpty() || !(JsonReader.read(message.payload(), digits -> digits) instanceof Map<?, ?> json)) {
                return null;
            }
            if (!(json.get("sensor_id") instanceof String id) || !(json.get("timestamp") instanceof String timestamp)) {
                return null;
            }
            if (!(json.get("sequence") instanceof String sequence) || !sequence.matches("\\d{1,18}")) {
                return null;
            }
            SensorState state = new SensorState(id);
            state.sequence = Long.parseLong(sequence);
            state.timestamp = timestamp;
            state.time = millis(timestamp);
            message.properties().forEach((name, memo) ->
                    state.quantities.put(name, new LatestValue(json.get(name) instanceof String value ? value : null, memo)));
            return state;
        } catch (IllegalArgumentException | DateTimeException e) {
            return null;
        }
    }

    private static long millis(String timestamp) {
        return OffsetDateTime.parse(timestamp).toInstant().toEpochMilli();
    }

    /**
     * Updates the state from a reading, ignoring values that are older than the stored ones.
     *
     * @param live whether the reading has just been recorded, and is not part of a backlog
     * @return whether the state has changed
     */
    boolean offer(CommittedReading reading, long now, boolean live) {
        long at = reading.millis();
        if (at == CommittedReading.NO_TIME) {
            return false; // The date is invalid, so the reading's age is unknown.
        }
        LatestValue taken = null;
        for (Value value : reading.values()) {
            String name = value.quantity();
            if (quantities.size() < MAX_QUANTITIES || quantities.containsKey(name)) {
                LatestValue latest = quantities.computeIfAbsent(name, key -> new LatestValue(at));
                taken = latest.offer(value.digits(), at, now, live) ? latest : taken;
            }
        }
        if (taken == null) {
            return false;
        }
        // Also replace a stored timestamp that came from a wrong clock: it lies in the future, or no quantity has it any longer.
        if (at >= time || time > now + LatestValue.SKEW || quantities.values().stream().noneMatch(each -> each.time() == time)) {
            sequence = reading.sequence();
            timestamp = reading.timestamp();
            time = at;
        }
        changedAt = now;
        late = taken.isLate(now);
        return true;
    }

    /** Replaces values from an undone import with the peer's current reading, if any. Returns the affected quantities. */
    Set<String> revise(Revision revision, long now) {
        Set<String> dropped = new TreeSet<>(quantities.keySet());
        dropped.removeIf(name -> revision.allows(name, quantities.get(name).value(), quantities.get(name).time()));
        if (quantities.keySet().removeAll(dropped)) {
            revision.present().ifPresent(current -> {
                sequence = current.sequence();
                timestamp = current.timestamp();
                time = current.millis();
                offer(current, now, false);
            });
        }
        return dropped;
    }

    String id() {
        return id;
    }

    Map<String, LatestValue> quantities() {
        return Collections.unmodifiableMap(quantities);
    }

    /** Returns whether the last change came from an old reading, as in an import, less than {@code withinMillis} ago. */
    boolean isReplaying(long now, long withinMillis) {
        return late && Math.abs(now - changedAt) < withinMillis;
    }

    /** Returns the state message, formatted like a reading. Omits values that had expired by the time of the newest reading. */
    Publication message(Topics topics, long now) {
        Map<String, String> values = new LinkedHashMap<>();
        Map<String, String> memos = new LinkedHashMap<>();
        quantities.forEach((name, latest) -> {
            memos.put(name, latest.memo());
            if (latest.value() != null && Math.min(time, now) - latest.time() <= latest.lifetime()) {
                values.put(name, latest.value());
            }
        });
        return new Publication(topics.state(id), json(values), true, memos);
    }

    /** Returns the state as JSON, with only the given quantity. */
    String json(String quantity) {
        return json(Map.of(quantity, quantities.get(quantity).value()));
    }

    private String json(Map<String, String> values) {
        List<Value> all = new ArrayList<>();
        values.forEach((name, digits) -> all.add(new Value(name, digits)));
        return RowFormat.JSON.line(new CommittedReading(sequence, id, timestamp, all, "", 0));
    }
}
