package sensornet.bridge.mqtt;

import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import sensornet.base.BoundedMap;
import sensornet.bridge.common.TargetFailure;
import sensornet.feed.CommittedReading;
import sensornet.feed.Revision;

/**
 * Keeps every sensor's state and publishes the changes. Subscribers treat a state as current, so it is held back while the bridge works
 * through a backlog, or while old readings of its sensor keep arriving. Not thread-safe.
 */
final class StateTopics {
    static final int MOST_SENSORS = 50_000;
    /** The time without an old reading after which a sensor's import counts as finished. */
    private static final long IMPORT_PAUSE_MS = 1_000;

    private final Topics topics;
    private final HomeAssistant discovery;
    private final LongSupplier clock;
    private final Map<String, SensorState> sensors = BoundedMap.of(MOST_SENSORS);
    private final Map<String, SensorState> unpublished = BoundedMap.of(MOST_SENSORS);
    private boolean caughtUp;

    /** The destination of the messages to publish. */
    interface Outlet {
        void send(Publication publication) throws TargetFailure;
    }

    /**
     * @param discovery builds the messages for Home Assistant; null if discovery is off
     * @param retained the states that the broker has
     * @param clock supplies milliseconds since the epoch
     */
    StateTopics(Topics topics, HomeAssistant discovery, Collection<SensorState> retained, LongSupplier clock) {
        this.topics = topics;
        this.discovery = discovery;
        this.clock = clock;
        retained.forEach(state -> sensors.put(state.id(), state));
    }

    void caughtUp(boolean value) {
        caughtUp = value;
    }

    void offer(CommittedReading reading, Outlet outlet) throws TargetFailure {
        long now = clock.getAsLong();
        SensorState state = sensors.get(reading.sensor());
        if (state == null) {
            state = new SensorState(reading.sensor());
        } else if (caughtUp && state.isReplaying(now, Long.MAX_VALUE) && !state.isReplaying(now, IMPORT_PAUSE_MS)
                && unpublished.containsKey(state.id())) {
            unpublished.remove(state.id());
            publish(state, outlet); // The state was held back, and this reading could delay it again.
        }
        if (state.offer(reading, now, caughtUp)) {
            sensors.remove(state.id()); // Reinsert, so that a full map evicts the sensor that has been silent longest.
            sensors.put(state.id(), state);
            unpublished.put(state.id(), state);
        }
    }

    /** Withdraws the values of an undone import. If the sensor has no other values, clears its retained state immediately. */
    void revise(Revision revision, Outlet outlet) throws TargetFailure {
        SensorState state = sensors.get(revision.sensor());
        Set<String> dropped = state == null ? Set.of() : state.revise(revision, clock.getAsLong());
        if (dropped.isEmpty()) {
            return;
        }
        for (Publication message : discovery == null ? List.<Publication>of() : discovery.withdrawals(state, dropped)) {
            outlet.send(message);
        }
        unpublished.put(state.id(), state);
        if (state.quantities().isEmpty()) {
            sensors.remove(state.id());
            unpublished.remove(state.id());
            outlet.send(Publication.retained(topics.state(state.id()), ""));
        }
    }

    /** Publishes the changes that are due. If {@code all} is set, this includes sensors whose import may still be running. */
    void publish(boolean all, Outlet outlet) throws TargetFailure {
        if (caughtUp && discovery != null && discovery.refresh()) {
            for (SensorState state : sensors.values()) {
                for (Publication message : unpublished.containsKey(state.id()) ? List.<Publication>of()
                        : discovery.messages(state, sensors::get, clock.getAsLong())) {
                    outlet.send(message);
                }
            }
        }
        for (Iterator<SensorState> each = unpublished.values().iterator(); caughtUp && each.hasNext(); ) {
            SensorState state = each.next();
            if (all || !state.isReplaying(clock.getAsLong(), IMPORT_PAUSE_MS)) {
                publish(state, outlet);
                each.remove();
            }
        }
    }

    private void publish(SensorState state, Outlet outlet) throws TargetFailure {
        long now = clock.getAsLong();
        for (Publication message : discovery == null ? List.<Publication>of() : discovery.messages(state, sensors::get, now)) {
            outlet.send(message);
        }
        outlet.send(state.message(topics, now)); // Send the state last, since the next bridge treats its values as published.
    }

    /** Returns whether the bridge has caught up and has sent every changed state to the broker. */
    boolean isPublished() {
        return caughtUp && unpublished.isEmpty();
    }

    int size() {
        return sensors.size();
    }
}
