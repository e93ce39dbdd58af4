package sensornet.monitor.status;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import sensornet.domain.health.SilentSensor;
import sensornet.model.Member;
import sensornet.model.View;
import sensornet.replication.PeerProtocol;
import sensornet.replication.group.Phase;

/**
 * The state of a peer at one moment. Numbers are sequence numbers, unless the name says something else.
 *
 * @param view null if there is none
 * @param active whether the view is still in force
 * @param first the first reading that is held, or will be
 * @param delivered rows in the CSV files
 * @param linkBytes waiting for each other member, in the order of the view
 * @param rate10 readings delivered per second, over the last ten seconds
 * @param missing the peers that failed and have not come back, and since when
 * @param counters how often something was dropped or failed, by reason
 * @param unreachable null, or why others cannot reach this peer: its address is gone
 * @param silent this peer's sensors that have never given a value
 * @param room on the disk; null while it is not known
 * @param warnings what will be a trouble if nobody does something, one line each
 * @param mock this peer's sensors whose readings are made up
 * @param fetching null, or how far a long fetch of the record has come
 */
public record Snapshot(Instant at, Member self, String group, Instant started, Phase phase, View view, boolean active,
                       boolean leading, int quorum, long first, long last, long durable, long committed, long delivered,
                       PeerProtocol.Load load, int diskQueue, List<Long> linkBytes, double rate10, double rate60,
                       List<Timeline.Event> timeline, Timeline.Event lastElection, long elections,
                       SortedMap<String, Instant> missing, SortedMap<String, Long> counters, String unreachable,
                       List<SilentSensor> silent, DiskSpace.Room room, List<String> warnings, List<String> mock,
                       String fetching) {
    /** The counter of this process's own pauses, which count no loss. */
    public static final String PAUSES = "process_pauses";

    /** Whether it has caught up with its group. */
    public boolean isInView() {
        return view != null && active;
    }

    /** Null if it accepts readings, otherwise one line that says why not. */
    public String notReady() {
        if (unreachable != null) {
            return unreachable;
        }
        if (!isInView()) {
            return "in no view: " + phase.name().toLowerCase(java.util.Locale.ROOT) + (fetching == null ? "" : ", and fetching the record " + fetching);
        }
        return view.quorate() ? null : "below --quorum " + quorum + ": " + view.members().size() + " peers";
    }
}
