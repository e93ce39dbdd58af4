package sensornet.sim;

import java.util.List;
import java.util.Map;
import sensornet.model.GroupOptions;
import sensornet.replication.group.Priority;
import sensornet.replication.group.Settings;

/**
 * The size and options of a {@link SteppedGroup}. All its peers run with {@code --keep-data}.
 *
 * @param hasQuorum whether the quorum is a majority, or else 1
 */
public record GroupMode(int peers, boolean hasQuorum, boolean retention) {
    private static final long MS = SimClock.MS;

    /** The seed decides the delays and timeouts. The plan has no faults. */
    Plan plan(long seed) {
        Rng rng = new Rng(seed).fork("mode");
        int quorum = hasQuorum ? peers / 2 + 1 : 1;
        long electionTimeoutMs = rng.between(300, 500);
        long joinTimeoutMs = rng.between(300, 600);
        long networkDelay = rng.spread(200, 5 * MS);
        long diskDelay = rng.spread(200, 10 * MS);
        GroupOptions options = new GroupOptions(quorum, "id", 250, 750);
        Settings settings = new Settings("sim", options, Priority.ID, electionTimeoutMs, joinTimeoutMs, List.of());
        Plan plan = new Plan(peers, quorum, true, true, settings, 50 * MS, false, true, networkDelay, 0, diskDelay, 5_000, 1_000 * MS, 1,
                1_000, 0, MS, Map.of(), List.of(), 120_000 * MS, false);
        return retention ? plan.keepingFor(rng.between(2_000, 6_000)) : plan;
    }

    /** Returns a name such as {@code 3+quorum+retention}. */
    @Override
    public String toString() {
        return peers + (hasQuorum ? "+quorum" : "+default") + (retention ? "+retention" : "");
    }
}
