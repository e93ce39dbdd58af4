package sensornet;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;

/**
 * How to stop the parts that have been started so far. It is not simply the start backwards: a start takes its ports first, since that can
 * fail, while a stop has to close them before the files. Not thread-safe.
 */
final class PeerStop {
    /** In the order in which they are stopped. Within a stage, the part that was added last comes first. */
    enum Stage {
        /** Nobody gets in any more, and no move to another address opens a port again. */
        REQUESTS,
        /** What is derived from the record and the logbook. */
        SERVICES,
        /** Sensors, timer and links. The links are flushed while the files are still open. */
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
