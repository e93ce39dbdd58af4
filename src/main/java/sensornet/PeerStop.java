package sensornet;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;

/**
 * Holds the shutdown steps of the components started so far. Shutdown is not simply startup in reverse: ports are bound first, because that
 * can fail, but they must also be closed before the files. Not thread-safe.
 */
final class PeerStop {
    /** The shutdown stages, in order. Within a stage, the step that was added last runs first. */
    enum Stage {
        /** Stops accepting requests, and prevents an address change from reopening a port. */
        REQUESTS,
        /** Stops the services built on the replicated log and the logbook. */
        SERVICES,
        /** Stops the sensors, the timer and the links. The links are flushed while the files are still open. */
        RECORDING,
        FILES
    }

    private final Map<Stage, Deque<Runnable>> steps = new EnumMap<>(Stage.class);

    void add(Stage stage, Runnable step) {
        steps.computeIfAbsent(stage, none -> new ArrayDeque<>()).push(step);
    }

    void run() {
        steps.values().forEach(stage -> stage.forEach(Runnable::run));
    }
}
