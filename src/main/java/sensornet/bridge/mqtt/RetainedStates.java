package sensornet.bridge.mqtt;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sensornet.base.BoundedMap;
import sensornet.bridge.Pause;
import sensornet.client.ReadingProgress;

/** Collects the states that earlier bridges have left on the broker. They arrive on the client's thread. */
final class RetainedStates {
    /** MQTT does not mark the last retained message. */
    private static final long QUIET_MS = 200;

    private final Map<String, SensorState> states = BoundedMap.of(StateTopics.MOST_SENSORS);
    private StateCheckpoint checkpoint = StateCheckpoint.NONE;

    /** Subscribes, and returns when they have come, or nothing more has come for that long. */
    void load(MqttSession listener, Topics topics, long patienceMs) throws IOException {
        listener.subscribe(topics.stateProgress(), text -> setCheckpoint(StateCheckpoint.parse(text)));
        listener.subscribeUnacknowledged(topics.state("+"), this::add);
        long quiet = 0;
        do {
            int before = count();
            Pause.ofMillis(QUIET_MS);
            quiet = count() == before ? quiet + QUIET_MS : 0;
        } while (quiet < (isComplete() ? QUIET_MS : patienceMs) && count() < StateTopics.MOST_SENSORS);
    }

    private synchronized void setCheckpoint(StateCheckpoint heard) {
        checkpoint = heard;
    }

    private synchronized void add(Publication message) {
        SensorState state = SensorState.parse(message);
        if (state != null) {
            states.put(state.id(), state);
        }
    }

    private synchronized int count() {
        return states.size();
    }

    private synchronized boolean isComplete() {
        return states.size() >= checkpoint.sensors();
    }

    synchronized List<SensorState> states() {
        return new ArrayList<>(states.values());
    }

    /** Where to read from: the beginning if states are missing, or if somebody has cleared the progress to get all readings again. */
    synchronized ReadingProgress start(ReadingProgress sent) {
        return (isComplete() && checkpoint.start().sequence() <= sent.sequence() ? checkpoint : StateCheckpoint.NONE).start();
    }
}
