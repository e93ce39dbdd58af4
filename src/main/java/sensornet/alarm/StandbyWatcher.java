package sensornet.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.internal.health.DegradedHosts;
import sensornet.internal.health.Part;
import sensornet.internal.health.StallDetector;
import sensornet.internal.message.Memo;
import sensornet.logbook.Edit;
import sensornet.logbook.Roster;

/**
 * Lets a member take over from a watcher that is alive, but raises no alarms. Every member works out which alarms are due. If the logbook
 * still lacks one after a minute or more, a member that is not the watcher writes it.
 *
 * <p>The wait begins again for each message. Otherwise two members that disagree could raise and end an alarm in turn, without a pause.
 */
final class StandbyWatcher {
    private final DegradedHosts degraded;
    private final StallDetector present = new StallDetector();
    /** Only for series with spans to recheck. Weak, since a series that is no longer watched keeps them. */
    private final Map<WatchedSeries, StallDetector> late = new WeakHashMap<>();
    private Roster roster;

    StandbyWatcher(DegradedHosts degraded) {
        this.degraded = degraded;
    }

    /** Call it first in each step. */
    void see(Roster next) {
        roster = next;
        late.keySet().removeIf(series -> series.spans.isEmpty());
        if (!takesPart(roster) || roster.isWatcher()) {
            present.clear();
            late.keySet().forEach(series -> series.spans.postpone(Now.LONG_AGO)); // a new watcher tells them at once
            late.clear();
        }
    }

    /** Whether this member decides at all in that view, as the watcher or after it. */
    boolean takesPart(Roster view) {
        // Without readings every sensor looks silent. That is told only if nobody knows better and would take over.
        boolean isBlind = degraded.isStalled(view.self(), Part.FEED)
                && view.deputies().stream().anyMatch(host -> !degraded.isStalled(host, Part.FEED) && !degraded.isStalled(host, Part.ALARM));
        if (isBlind || view.keepers().isEmpty()) {
            return false;
        }
        // A watcher of release 0.3.0 reaches other findings, and would end what this member raises.
        return view.older().contains(view.keepers().get(0)) == view.older().contains(view.self());
    }

    /** A watcher of 0.4.0 takes a gateway's repeat for a sign of life, and a contact's device for none. It would undo each such word. */
    void yieldSilences(WatchList watched, Assessment result) {
        if (!roster.isWatcher() && !roster.deputies().contains(watcher())) {
            Predicate<Alarm> isDisputed = alarm -> alarm.source().isSilence() && watched.series(alarm.source().sensor()).stream()
                    .anyMatch(WatchedSeries::isHeldOrRepeated);
            result.findings.values().removeIf(isDisputed);
            result.endings.values().removeIf(ending -> isDisputed.test(ending.alarm()));
        }
    }

    private String watcher() {
        return roster.keepers().get(0);
    }

    private long waitMs() {
        return StallDetector.waitMs(roster.keepers().indexOf(roster.self()));
    }

    /** Whether it is a message, or one waits for it. The rest only tidies up, at times on which members need not agree. */
    static boolean matters(Edit edit) {
        List<String> told = List.of(Notice.KIND, Memo.KIND, AlarmBook.RAISED, AlarmBook.GONE, AlarmBook.HELD);
        return edit.kind().equals(AlarmBook.RULE) || Defrost.isEarlyEnd(edit)
                || (edit.action() == Edit.Action.PUT && told.contains(edit.kind()));
    }

    /** Notes that the watcher should make these edits. Returns the steady time from which this member makes them itself. */
    long noteOwed(List<Edit> edits, Assessment result) {
        List<Object> owed = new ArrayList<>(edits.stream().filter(StandbyWatcher::matters)
                .map(edit -> edit.kind() + " " + edit.key()).toList());
        if (!owed.isEmpty()) { // short alarms may follow each other, so that none gets old: then any next decision is owed
            owed.add(Stream.concat(result.book.raised.all().stream(), result.book.cleared.all().stream())
                    .mapToLong(alarm -> alarm.event().clock()).max().orElse(0));
        }
        return present.at(owed, waitMs(), result.now.steady());
    }

    /** Empties the list of what {@link LateCheck} has found in one series, while the watcher still has time to tell it. */
    void leaveToWatcher(WatchedSeries series, List<Assessment.Late> untold, Now now) {
        if (roster.isWatcher()) {
            return;
        }
        List<String> owed = untold.stream().map(each -> each.raised().id()).toList();
        long takesOver = late.computeIfAbsent(series, any -> new StallDetector()).at(owed, waitMs(), now.steady());
        if (now.steady() < takesOver) {
            untold.clear();
        }
    }

    /** Adds who wrote them in whose place. */
    List<Edit> signed(List<Edit> edits) {
        // Release 0.9.0 ends a defrost in fewer cases, which does not mean that its host has stalled.
        boolean isExcused = roster.withoutCoverage().contains(watcher()) && edits.stream().anyMatch(Defrost::isEarlyEnd);
        return edits.isEmpty() || isExcused ? edits
                : Stream.concat(edits.stream(), Stream.of(DegradedHosts.relieved(watcher(), roster.self(), "an alarm"))).toList();
    }
}
