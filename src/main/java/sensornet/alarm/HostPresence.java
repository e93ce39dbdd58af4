package sensornet.alarm;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import sensornet.logbook.Roster;

/**
 * Which hosts are there and since when, as this member has seen it and as the logbook remembers it. Times are on this host's steady clock:
 * see {@link Now}.
 */
final class HostPresence {
    /** Hosts without a fixed id come back under a new one each time. */
    private static final int MAX_HOSTS = 1_024;
    /** After a start, the others get this long to come, however long they have been gone. */
    private static final long START_GRACE_MS = 30_000;
    private static final long MEETING_MS = 10_000;
    /** Readings only wait during an election or a merge, so a shorter time without recording is no break. */
    private static final long BREAK_MS = Spans.MINUTE;

    private final AlarmBook book;
    private final Predicate<String> hasChannel;
    /** When each host last came or went. */
    private final Map<String, Long> changed = new LinkedHashMap<>();
    /** For how long each member had been away when it came. */
    private final Map<String, Long> away = new HashMap<>();
    /** Those that this process has seen leave its view. */
    private final Set<String> seenLeaving = new HashSet<>();
    private Set<String> members = Set.of();
    private long started = Now.LONG_AGO;
    private boolean isRecording;
    private long recordingChanged;
    private long unrecordedMs;
    private long lastBreakEnded;
    private long viewChanged;
    /** When this member last ceased to be {@linkplain #isAway away}. The other hosts and their rows may take a moment more. */
    private long returned = Now.LONG_AGO;

    HostPresence(AlarmBook book, Predicate<String> hasChannel) {
        this.book = book;
        this.hasChannel = hasChannel;
    }

    void see(Roster roster, Now now) {
        if (started == Now.LONG_AGO) {
            restart(now);
        }
        if (isRecording != roster.recording()) {
            isRecording = roster.recording();
            unrecordedMs = isRecording ? now.steady() - recordingChanged : 0;
            recordingChanged = now.steady();
            lastBreakEnded = unrecordedMs > BREAK_MS ? now.steady() : lastBreakEnded;
        }
        if (roster.members().isEmpty()) {
            viewChanged = now.steady();
            return; // without a view it knows nothing of the others
        }
        Set<String> next = new HashSet<>(roster.members());
        for (String host : new TreeSet<>(members)) {
            if (!next.contains(host)) {
                changed.put(host, now.steady());
                seenLeaving.add(host);
            }
        }
        for (String host : roster.members()) {
            if (!members.contains(host)) {
                away.put(host, now.steady() - went(host, now) + (hasSeen(host) ? 0 : unrecordedMs));
                changed.put(host, now.steady());
                viewChanged = now.steady();
            }
            LogbookEntry<Long> gone = book.gone.get(host);
            if (gone != null) { // this member may itself be the one that was away
                away.merge(host, came(host) - gone.at(now) + gone.value(), Math::max);
            }
        }
        away.keySet().retainAll(next);
        boolean wasAway = isAway();
        members = next;
        returned = wasAway && !isAway() ? now.steady() : returned;
        changed.keySet().removeAll(changed.keySet().stream().filter(host -> !next.contains(host))
                .limit(Math.max(0, changed.size() - MAX_HOSTS)).toList());
        seenLeaving.retainAll(changed.keySet());
    }

    /** This member has just started, or has been paused: that it heard nothing meanwhile proves nothing. */
    void restart(Now now) {
        started = now.steady();
        lastBreakEnded = now.steady();
        recordingChanged = now.steady();
        viewChanged = now.steady();
        unrecordedMs = 0;
    }

    /** When a host last came. */
    long viewChanged() {
        return viewChanged;
    }

    long started() {
        return started;
    }

    /** From when a member that was away may judge the others again. */
    long settledFrom() {
        return returned + START_GRACE_MS;
    }

    /** No host ran for that long before the start. */
    void hadOutage(long ms) {
        unrecordedMs += ms;
    }

    /** For how long the group had not recorded when it began to. */
    long unrecordedMs() {
        return unrecordedMs;
    }

    long awayMs(String member) {
        return away.getOrDefault(member, 0L);
    }

    /** Whether readings may still come that other hosts had recorded before this view. */
    boolean isCatchingUp(Now now) {
        return members.isEmpty() || (members.size() > 1 && now.steady() - viewChanged < MEETING_MS);
    }

    boolean isRecording() {
        return isRecording;
    }

    /** Since when the group records, or does not. */
    long recordingChanged() {
        return recordingChanged;
    }

    /** A start, a pause and a time below the quorum are breaks. */
    long recordingWithoutBreakSince(Now now) {
        return isRecording ? lastBreakEnded : now.steady();
    }

    boolean hasSeenLeave(String host) {
        return seenLeaving.contains(host);
    }

    boolean isAlone() {
        return members.size() == 1;
    }

    boolean isMember(String host) {
        return members.contains(host);
    }

    /** Whether that host may come and go, and can tell nobody: a laptop that keeps a copy of the record. */
    boolean isOnlooker(String host) {
        return book.retired.has(host) && !hasChannel.test(host);
    }

    /**
     * Whether this view has only onlookers. Most likely it is they that have left. What they say of the others could be sent only after
     * their return, by the very hosts that they missed, and those know better.
     */
    boolean isAway() {
        return members.stream().allMatch(this::isOnlooker) && !absent().stream().allMatch(this::isOnlooker);
    }

    /** The members, if all of them may come and go; otherwise none. They cannot tell their own trip from the death of the others. */
    List<String> travellers() {
        return members.stream().allMatch(book.retired::has) ? members.stream().sorted().toList() : List.of();
    }

    /** Whether it has been in a view with this member since that started. */
    boolean hasSeen(String host) {
        return changed.containsKey(host);
    }

    /**
     * The time from which this member may act on its logbook. When power returns, each host is a group of its own for a moment, and one
     * that had died earlier would ring for an alarm that the others have long sent and acknowledged. So it waits a little for the hosts
     * that were there when it last ran, and while it has met nobody, for any.
     */
    long informedFrom() {
        boolean awaitsOthers = book.permanent.keys().stream().anyMatch(host -> !hasSeen(host)
                && (changed.size() <= 1 || !book.gone.has(host))
                && !book.retired.has(host));
        return awaitsOthers ? started + MEETING_MS : Now.LONG_AGO;
    }

    /** When a member came. */
    long came(String host) {
        return changed.getOrDefault(host, started);
    }

    /** When a host that is no member went. */
    long went(String host, Now now) {
        LogbookEntry<Long> gone = book.gone.get(host);
        if (changed.containsKey(host) || gone == null) {
            return changed.getOrDefault(host, started);
        }
        return gone.at(now) - gone.value();
    }

    /** When a host that is no member has been missing for that long. */
    long missingFor(String host, long ms, Now now) {
        return Math.max(went(host, now) + ms, started + Math.min(ms, START_GRACE_MS));
    }

    /** Every host that is known to have been in the group, or that a rule names. */
    Set<String> known() {
        Set<String> known = new TreeSet<>(changed.keySet());
        known.addAll(book.permanent.keys());
        known.addAll(book.gone.keys());
        known.addAll(book.retired.keys());
        book.ruleList().stream().filter(rule -> rule.isAboutHosts() && !rule.subject().isPattern())
                .forEach(rule -> known.add(rule.subject().text()));
        return known;
    }

    List<String> absent() {
        return members.isEmpty() ? List.of() : known().stream().filter(host -> !members.contains(host)).toList();
    }
}
