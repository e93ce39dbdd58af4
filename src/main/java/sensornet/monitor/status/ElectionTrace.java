package sensornet.monitor.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import sensornet.model.View;
import sensornet.replication.group.ElectionStep;

/**
 * Keeps the messages of the last election that this peer took part in, for the dashboard's diagram. Only the next view shows whether
 * messages belonged to an election or to a join, so they are collected until then. Guarded by the GroupView monitor.
 */
final class ElectionTrace {
    /** The winner exchanges up to seven messages with each member, so this is enough for 70 hosts. */
    static final int MAX_STEPS = 500;
    /** A member can exchange these messages while it is still checking whether its leader has failed. */
    private static final Set<String> OPENING_WORDS = Set.of("ELECTION", "OK", "COORDINATOR");
    /** How long opening messages are kept. Checking a leader takes only seconds, so older messages did not lead to an election. */
    private static final long MAX_OPENING_MS = 30_000;

    /** A message, and the milliseconds since this peer first noticed the election. */
    record TimedStep(long ms, ElectionStep step) {
    }

    /**
     * A completed election.
     *
     * @param cause why the former leader is gone, or null if it is still a member
     * @param omitted the number of messages beyond {@link #MAX_STEPS}
     */
    record Election(Instant at, View view, String formerLeader, String cause, List<TimedStep> steps, long omitted) {
    }

    private final LongSupplier steadyMs;
    private final List<TimedStep> steps = new ArrayList<>();
    private long omitted;
    private long startMs;
    private boolean isViewChanging;
    private String cause;
    private Election last;

    ElectionTrace(LongSupplier steadyMs) {
        this.steadyMs = steadyMs;
    }

    void onStep(ElectionStep step) {
        if (!isViewChanging && !OPENING_WORDS.contains(step.word())) {
            reset(); // This message repeats the last view change, or refutes a suspicion.
            return;
        }
        startUnlessRunning();
        if (steps.size() < MAX_STEPS) {
            steps.add(new TimedStep(steadyMs.getAsLong() - startMs, step));
        } else {
            omitted++;
        }
    }

    void onViewChanging() {
        startUnlessRunning();
        isViewChanging = true;
    }

    void onLeaderLost(String why) {
        onViewChanging();
        cause = why;
    }

    private void startUnlessRunning() {
        long now = steadyMs.getAsLong();
        boolean isOpening = !steps.isEmpty() && now - startMs <= MAX_OPENING_MS;
        if (!isViewChanging && !isOpening) {
            reset();
            startMs = now;
        }
    }

    void onElected(Instant at, View view, String formerLeader) {
        last = new Election(at, view, formerLeader, cause, List.copyOf(steps), omitted);
    }

    /** Discards the collected messages. The last election stays. */
    void reset() {
        steps.clear();
        omitted = 0;
        isViewChanging = false;
        cause = null;
    }

    /** Returns the last election, or null if this peer has seen none. */
    Election last() {
        return last;
    }
}
