package sensornet.sim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.replication.logbook.Roster;
import sensornet.sim.AlarmHosts.Host;

/** Checks guarantee A3: a channel gets a message twice only for a reason that docs/guarantees.md names. Times are in milliseconds. */
final class DuplicateJudge {
    /** After this time, the record of a delivery is on the other members' disks. */
    private static final long RECORDED_MS = 1_500;

    enum Cause { TIMEOUT, SENDER_FAILED, NO_COMMON_HOST, PARTITION, JOIN, NONE }

    private record Copy(Host sender, List<String> view, long at, boolean isAnswered) {
    }

    private final Map<String, List<Copy>> copies = new HashMap<>();
    /** When any host first wrote each message, by its key. */
    private final Map<String, Long> dueTimes = new HashMap<>();
    private final Map<Host, Long> failures = new HashMap<>();
    /** For each process, since when each host has been in its view. */
    private final Map<Host, Map<String, Long>> membersSince = new HashMap<>();
    private boolean isPartitioned;
    private long lastPartitionedAt = Long.MIN_VALUE;

    /** A partition lasts until the running hosts have merged their views and their logbooks. */
    void observe(List<Host> running, boolean isNetworkCut, long now) {
        boolean areMerged = !running.isEmpty();
        for (Host host : running) {
            Roster roster = host.member.logbook.roster();
            Map<String, Long> since = membersSince.computeIfAbsent(host, any -> new HashMap<>());
            since.keySet().retainAll(roster.members());
            roster.members().forEach(member -> since.putIfAbsent(member, now));
            areMerged &= roster.caughtUp() && running.stream().allMatch(other -> roster.members().contains(id(other)));
        }
        isPartitioned = isNetworkCut || (isPartitioned && !areMerged);
        if (isPartitioned) {
            lastPartitionedAt = now;
        }
    }

    void failed(Host host, long now) {
        failures.put(host, now);
    }

    void fellDue(Notice notice, long now) {
        dueTimes.putIfAbsent(notice.key(), now);
    }

    boolean fellDueAfterLastMerge(Notice notice) {
        return dueTimes.get(notice.key()) > lastPartitionedAt;
    }

    boolean fellDueAsAHostFailed(Notice notice) {
        return failures.containsValue(dueTimes.get(notice.key()));
    }

    /** Returns, for each earlier copy of this message, why it was not the last. */
    List<Cause> arrives(String channel, Notice notice, Host sender, boolean isAnswered, long now) {
        List<String> view = sender.member.logbook.roster().members();
        Copy copy = new Copy(sender, view, now, isAnswered);
        List<Copy> earlier = copies.computeIfAbsent(channel + " " + notice.key(), key -> new ArrayList<>());
        List<Cause> causes = earlier.stream().map(first -> cause(notice, first, copy)).toList();
        // A host that has lost power stays in the view until the heartbeat timeout, but cannot learn of this delivery.
        earlier.add(new Copy(sender, view.stream().filter(this::isRunning).toList(), now, isAnswered));
        return causes;
    }

    private Cause cause(Notice notice, Copy first, Copy second) {
        if (!first.isAnswered()) {
            return Cause.TIMEOUT;
        }
        if (hasFailedBeforeRecording(first, second)) {
            return Cause.SENDER_FAILED;
        }
        if (Collections.disjoint(first.view(), second.view())) {
            return Cause.NO_COMMON_HOST;
        }
        if (!fellDueAfterLastMerge(notice)) {
            return Cause.PARTITION;
        }
        return hasHostJoinedWhileSending(first, second) ? Cause.JOIN : Cause.NONE;
    }

    /** Another member that fails before it has stored the record causes a duplicate only in the first sender's absence. */
    private boolean hasFailedBeforeRecording(Copy first, Copy second) {
        boolean isFirstSenderAbsent = !second.view().contains(id(first.sender()));
        return failures.entrySet().stream().filter(failure -> Math.abs(failure.getValue() - first.at()) <= RECORDED_MS)
                .anyMatch(failure -> failure.getKey() == first.sender() || isFirstSenderAbsent);
    }

    private boolean hasHostJoinedWhileSending(Copy first, Copy second) {
        boolean isUnrecorded = second.at() - first.at() <= RECORDED_MS;
        long joinedAt = membersSince.get(second.sender()).values().stream().max(Long::compare).orElse(Long.MIN_VALUE);
        return first.sender() != second.sender() && isUnrecorded && joinedAt >= first.at() - RECORDED_MS;
    }

    private boolean isRunning(String id) {
        return membersSince.keySet().stream().anyMatch(host -> host.isAlive() && id(host).equals(id));
    }

    private static String id(Host host) {
        return host.peer.identity().id();
    }
}
