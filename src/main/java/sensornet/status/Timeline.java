package sensornet.status;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import sensornet.group.Failure;
import sensornet.group.GroupView;
import sensornet.group.Phase;
import sensornet.group.PhaseReason;
import sensornet.group.ViewListener;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.View;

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
     */
    public record Event(Instant at, String kind, String text) {
    }

    private final GroupView group;
    private final InstantSource clock;
    private final Deque<Event> events = new ArrayDeque<>();
    private final SortedMap<String, Instant> missing = new TreeMap<>();
    private Predicate<String> isRetired = id -> false;
    private View last;
    private Phase phase = Phase.SEARCHING;
    /** Since when nothing new can be ordered; null while there is a view. */
    private Instant waitingSince;
    /** The leader has given a peer up: it knows how long readings had waited for that one, and this peer does not. */
    private boolean waitedElsewhere;
    private Event lastElection;
    private long elections;

    /** The caller adds it to the group's listeners. */
    public Timeline(GroupView group) {
        this(group, InstantSource.system());
    }

    Timeline(GroupView group, InstantSource clock) {
        this.group = group;
        this.clock = clock;
    }

    @Override
    public void onPhase(Phase next, String reason) {
        onPhase(next, PhaseReason.ofText(reason));
    }

    @Override
    public void onPhase(Phase next, PhaseReason reason) {
        Phase before = phase;
        phase = next;
        boolean hadView = before == Phase.MEMBER || before == Phase.LEADER;
        if (hadView) {
            waitSince(clock.instant());
        }
        switch (next) {
            case SEARCHING -> {
                if (hadView || reason.kind() == PhaseReason.Kind.START) {
                    add(hadView ? "search" : "start", hadView ? "This host has lost the others and looks for them." : "This host started.");
                }
            }
            case JOINING -> {
                if (hadView) {
                    add("merge", "Another part of the group was found, led by " + reason.leader() + ". The two records become one.");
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
        if (missing.size() < MAX_MISSING) {
            missing.putIfAbsent(peer.id(), now);
        }
        // A row needs every member, so the last one came when the silence began.
        waitedElsewhere |= reason.kind() == Failure.Kind.DROPPED;
        waitSince(now.minusMillis(reason.silentMs()));
        add("failed", peer.id() + " was lost: " + cause(reason) + ".");
    }

    @Override
    public void onFailed(Identity peer, String reason) {
        onFailed(peer, Failure.ofText(reason));
    }

    private static String cause(Failure failure) {
        return switch (failure.kind()) {
            case ENDED -> "its process ended";
            case RESTARTED -> "it was started again";
            case SILENT -> "it does not answer";
            case STUCK -> "it stores no readings any more";
            case DROPPED -> "the others do not reach it";
            case OTHER -> failure.text();
        };
    }

    @Override
    public void onLeft(Identity peer) {
        missing.remove(peer.id());
    }

    @Override
    public void onInstalled() {
        installed(group.view());
    }

    void installed(View view) {
        Instant now = clock.instant();
        List<String> told = new ArrayList<>();
        boolean newLeader = last == null || !last.leader().equals(view.leader());
        if (last == null) {
            List<String> others = view.members().stream().filter(m -> !m.identity().equals(view.leader())).map(Member::id).toList();
            told.add(view.leader().id() + " leads" + (others.isEmpty() ? ", and is alone." : " the group. Also there: " + names(others) + "."));
        } else {
            boolean lost = last.members().stream().anyMatch(m -> !view.contains(m.identity()) && missing.containsKey(m.id()));
            come(view, now, told);
            List<String> left = last.members().stream().filter(m -> !view.contains(m.identity())).map(Member::id)
                    .filter(id -> !missing.containsKey(id) && view.members().stream().noneMatch(m -> m.id().equals(id))).toList();
            if (!left.isEmpty()) {
                told.add(names(left) + " left.");
            }
            if (newLeader) {
                told.add(view.leader().id() + " leads now.");
            }
            if ((newLeader || lost) && waitingSince != null && !waitedElsewhere) {
                told.add("New readings waited " + length(Duration.between(waitingSince, now)) + ".");
            }
        }
        if (!view.quorate() || last != null && !last.quorate()) {
            told.add(view.quorate() ? "There are enough hosts again." : "Too few hosts are there: new readings wait until more come.");
        }
        view.members().forEach(m -> missing.remove(m.id()));
        if (!told.isEmpty()) {
            Event event = add(view.quorate() ? "view" : "quorum", String.join(" ", told));
            lastElection = newLeader ? event : lastElection;
        }
        last = view;
        waitingSince = null;
        waitedElsewhere = false;
    }

    private void come(View view, Instant now, List<String> told) {
        List<String> joined = new ArrayList<>();
        for (Member m : view.members()) {
            Instant since = missing.get(m.id());
            if (!last.contains(m.identity()) && since != null) {
                told.add(m.id() + " is back after " + length(Duration.between(since, now)) + ".");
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

    private Event add(String kind, String text) {
        Event event = new Event(clock.instant(), kind, text);
        events.addLast(event);
        if (events.size() > MAX_EVENTS) {
            events.removeFirst();
        }
        return event;
    }

    /** All events, the oldest first. */
    List<Event> events() {
        return new ArrayList<>(events);
    }

    /** The last view with a new leader, or null. */
    Event lastElection() {
        return lastElection;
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

    /** Peers for which this is true are not listed as missing. It is asked with the monitor held. */
    public void leaveOut(Predicate<String> retired) {
        isRetired = retired;
    }
}
