package sensornet.monitor.status;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.View;
import sensornet.replication.group.ElectionStep;
import sensornet.replication.group.Failure;
import sensornet.replication.group.GroupView;
import sensornet.replication.group.HeartbeatMonitor.Silence;
import sensornet.replication.group.Phase;
import sensornet.replication.group.PhaseReason;
import sensornet.replication.group.ViewListener;

/**
 * Tells the story of a peer's group in the words of its operator: who came, who was lost and why, who leads, and for how long new
 * readings had to wait. Bounded. Call every method with the GroupView monitor held.
 */
public final class Timeline implements ViewListener {
    private static final int MAX_EVENTS = 200;
    private static final int MAX_MISSING = 256;

    /**
     * One thing that happened.
     *
     * @param kind one of start, view, failed, quorum, merge, search, left
     * @param view the number of the view that begins with this event, or 0
     * @param election whether this peer took part in electing a new leader for that view
     * @param left the hosts that were stopped cleanly since the previous view
     * @param formerLeader the leader that the election has replaced, or empty if there was no election
     */
    public record Event(Instant at, String kind, String text, long view, boolean election,
                        List<String> left, String formerLeader) {
        /** Creates an event that begins no view. */
        public Event(Instant at, String kind, String text) {
            this(at, kind, text, 0, false, List.of(), "");
        }

        Event withText(String other) {
            return new Event(at, kind, other, view, election, left, formerLeader);
        }
    }

    private final GroupView group;
    private final InstantSource clock;
    private final Deque<Event> events = new ArrayDeque<>();
    private final SortedMap<String, Instant> missing = new TreeMap<>();
    /** When each missing peer stopped working, if this peer knows. A hang begins well before it is detected. */
    private final Map<String, Instant> downSince = new TreeMap<>();
    private Supplier<Map<Identity, Silence>> silences = Map::of;
    private Predicate<String> isRetired = id -> false;
    private View last;
    private Phase phase = Phase.SEARCHING;
    /** Since when nothing new can be ordered; null while there is a view. */
    private Instant waitingSince;
    /** Whether this peer missed the start of a failure, for example because only the leader monitored the failed member. */
    private boolean isWaitUnknown;
    private Event lastElection;
    private long elections;
    private final ElectionTrace trace = new ElectionTrace(() -> System.nanoTime() / 1_000_000);
    /** A peer that has been without a view gets its next leader by joining, and not by an election. */
    private boolean isNewcomer = true;

    /** The caller adds it to the group's listeners. */
    public Timeline(GroupView group) {
        this(group, InstantSource.system());
    }

    Timeline(GroupView group, InstantSource clock) {
        this.group = group;
        this.clock = clock;
    }

    @Override
    public void onPhase(Phase next, PhaseReason reason) {
        Phase before = phase;
        phase = next;
        boolean hadView = before == Phase.MEMBER || before == Phase.LEADER;
        if (hadView) {
            waitSince(clock.instant());
            trace.onViewChanging();
        }
        isNewcomer |= next == Phase.SEARCHING || next == Phase.JOINING;
        switch (next) {
            case SEARCHING -> {
                if (hadView || reason.kind() == PhaseReason.Kind.START) {
                    add(hadView ? "search" : "start", hadView ? "This host lost contact with the group and is searching for it." : "This host started.");
                }
            }
            case JOINING -> {
                if (hadView) {
                    add("merge", "Found another part of the group, led by " + reason.leader() + ". This host is joining it.");
                }
            }
            case ELECTING, COORDINATING -> {
                boolean admits = next == Phase.COORDINATING && before == Phase.LEADER && reason.kind() == PhaseReason.Kind.ADMISSION;
                elections += admits || before == Phase.ELECTING ? 0 : 1; // to admit a newcomer, nobody is elected
            }
            case LEFT -> add("left", "This host left the group.");
            default -> { } // the result follows in a moment: a view
        }
    }

    private void waitSince(Instant time) {
        if (waitingSince == null || time.isBefore(waitingSince)) {
            waitingSince = time;
        }
    }

    @Override
    public void onFailed(Identity peer, Failure reason) {
        Instant now = clock.instant();
        Silence silence = silences.get().get(peer);
        long silentMs = silence != null && silence.isOverdue() ? silence.ms() : reason.silentMs();
        boolean isStartKnown = silentMs > 0 || reason.kind() == Failure.Kind.ENDED;
        Instant start = now.minusMillis(silentMs);
        if (missing.size() < MAX_MISSING && !missing.containsKey(peer.id())) {
            missing.put(peer.id(), now);
            if (isStartKnown) {
                downSince.put(peer.id(), start);
            }
        }
        isWaitUnknown |= !isStartKnown;
        // A row needs every member, so the last one came when the silence began.
        waitSince(start);
        add("failed", peer.id() + " was lost: " + cause(reason) + ".");
        traceIfLeader(peer, cause(reason));
    }

    private void traceIfLeader(Identity lost, String cause) {
        if (last != null && last.leader().equals(lost)) {
            trace.onLeaderLost(cause);
        }
    }

    @Override
    public void onElectionStep(ElectionStep step) {
        trace.onStep(step);
    }

    @Override
    public void onMerge(String sentence) {
        add("merge", sentence + ".");
    }

    private static String cause(Failure failure) {
        return switch (failure.kind()) {
            case ENDED -> "its process ended";
            case RESTARTED -> "it was restarted";
            case SILENT -> "it stopped responding";
            case STUCK -> "it stopped storing readings";
            case DROPPED -> "the group lost contact with it";
            case OTHER -> failure.text();
        };
    }

    @Override
    public void onLeft(Identity peer) {
        missing.remove(peer.id());
        traceIfLeader(peer, "it left the group");
    }

    @Override
    public void onInstalled() {
        installed(group.view());
    }

    void installed(View view) {
        Instant now = clock.instant();
        List<String> told = new ArrayList<>();
        List<String> left = List.of();
        boolean newLeader = last == null || !last.leader().equals(view.leader());
        if (last == null) {
            List<String> others = view.members().stream().filter(m -> !m.identity().equals(view.leader())).map(Member::id).toList();
            told.add(view.leader().id() + " leads" + (others.isEmpty() ? ", and is the only host." : " the group, with " + names(others) + "."));
        } else {
            boolean lost = last.members().stream().anyMatch(m -> !view.contains(m.identity()) && missing.containsKey(m.id()));
            come(view, now, told);
            left = last.members().stream().filter(m -> !view.contains(m.identity())).map(Member::id)
                    .filter(id -> !missing.containsKey(id) && view.members().stream().noneMatch(m -> m.id().equals(id))).toList();
            if (!left.isEmpty()) {
                told.add(names(left) + " left.");
            }
            if (newLeader) {
                told.add(view.leader().id() + " leads now.");
            }
            // Without a quorum, the wait spans several views. A peer that rejoins may itself have hung for any length of time.
            boolean isWholeWait = view.quorate() && last.quorate() && !isNewcomer && !isWaitUnknown;
            if ((newLeader || lost) && waitingSince != null && isWholeWait) {
                told.add("New readings waited " + length(Duration.between(waitingSince, now)) + ".");
            }
        }
        String change = String.join(" ", told); // The last election is shown for long, so it omits the state of the quorum.
        if (!view.quorate() || last != null && !last.quorate()) {
            told.add(view.quorate() ? "The group has its quorum again." : "The group has no quorum: new readings wait until more hosts join.");
        }
        view.members().forEach(m -> missing.remove(m.id()));
        downSince.keySet().retainAll(missing.keySet());
        if (told.isEmpty()) {
            told.add("The group continues with " + view.members().size() + (view.members().size() == 1 ? " host." : " hosts."));
        }
        boolean isElection = newLeader && !isNewcomer;
        Event event = new Event(now, view.quorate() ? "view" : "quorum", String.join(" ", told), view.id().epoch(), isElection, left,
                isElection ? last.leader().id() : "");
        add(event);
        lastElection = newLeader ? event.withText(change) : lastElection;
        if (isElection) {
            trace.onElected(now, view, last.leader().id());
        }
        trace.reset();
        isNewcomer = false;
        last = view;
        waitingSince = null;
        isWaitUnknown = false;
    }

    private void come(View view, Instant now, List<String> told) {
        List<String> joined = new ArrayList<>();
        for (Member m : view.members()) {
            if (!last.contains(m.identity()) && missing.containsKey(m.id())) {
                Instant since = downSince.get(m.id());
                told.add(m.id() + (since == null ? " is back." : " is back after " + length(Duration.between(since, now)) + "."));
            } else if (!last.contains(m.identity())) {
                joined.add(m.id());
            }
        }
        if (!joined.isEmpty()) {
            told.add(names(joined) + " joined.");
        }
    }

    private static String names(List<String> ids) {
        int n = ids.size() - 1;
        return n < 1 ? String.join("", ids) : String.join(", ", ids.subList(0, n)) + " and " + ids.get(n);
    }

    private static String length(Duration d) {
        return d.toMillis() < 10_000 ? Math.max(1, (d.toMillis() + 50) / 100) / 10.0 + " s" : d.toSeconds() < 100 ? d.toSeconds() + " s"
                : d.toMinutes() < 100 ? d.toMinutes() + " min" : d.toHours() < 48 ? d.toHours() + " h" : d.toDays() + " days";
    }

    private void add(String kind, String text) {
        add(new Event(clock.instant(), kind, text));
    }

    private void add(Event event) {
        events.addLast(event);
        if (events.size() > MAX_EVENTS) {
            events.removeFirst();
        }
    }

    /** All events, the oldest first. */
    List<Event> events() {
        return new ArrayList<>(events);
    }

    /** The last view with a new leader, or null. */
    Event lastElection() {
        return lastElection;
    }

    /** The last election that this peer took part in, with its messages, or null. */
    ElectionTrace.Election election() {
        return trace.last();
    }

    /** How many elections this peer took an active part in. */
    long elections() {
        return elections;
    }

    /** The ids of peers that failed and have not come back, and since when. */
    SortedMap<String, Instant> missing() {
        SortedMap<String, Instant> shown = new TreeMap<>(missing);
        shown.keySet().removeIf(isRetired);
        return Collections.unmodifiableSortedMap(shown);
    }

    /** Sets the source that dates the start of a hang. It is called with the monitor held. */
    public void silencesFrom(Supplier<Map<Identity, Silence>> source) {
        silences = source;
    }

    /** Peers for which this is true are not listed as missing. It is asked with the monitor held. */
    public void leaveOut(Predicate<String> retired) {
        isRetired = retired;
    }
}
