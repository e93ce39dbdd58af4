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
 * Lets a member take over from a watcher that is running but raises no alarms. Every member computes which alarms are due. If a due alarm
 * is still missing from the logbook after a minute or more, another member writes it.
 *
 * <p>The wait restarts for each message. Otherwise two members that disagree could raise and end an alarm in a tight loop.
 */
final class StandbyWatcher {
    private final DegradedHosts degraded;
    private final StallDetector pendingEdits = new StallDetector();
    /** A takeover timer for each series with spans to recheck. Keys are weak, because a discarded series never empties its spans. */
    private final Map<WatchedSeries, StallDetector> late = new WeakHashMap<>();
    private Roster roster;

    StandbyWatcher(DegradedHosts degraded) {
        this.degraded = degraded;
    }

    /** Updates the roster. Must be called first in each step. */
    void updateRoster(Roster next) {
        roster = next;
        late.keySet().removeIf(series -> series.spans.isEmpty());
        if (!takesPart(roster) || roster.isWatcher()) {
            pendingEdits.clear();
            late.keySet().forEach(series -> series.spans.postpone(Now.LONG_AGO)); // A new watcher must recheck these spans at once.
            late.clear();
        }
    }

    /** Returns whether this member may decide alarms in the view, either as the watcher or as a standby. */
    boolean takesPart(Roster view) {
        // A stalled feed makes every sensor look silent, so this member stands back if a healthy member can take over.
        boolean isBlind = degraded.isStalled(view.self(), Part.FEED)
                && view.deputies().stream().anyMatch(host -> !degraded.isStalled(host, Part.FEED) && !degraded.isStalled(host, Part.ALARM));
        if (isBlind || view.keepers().isEmpty()) {
            return false;
        }
        // A watcher running release 0.3.0 evaluates rules differently, and would end the alarms that this member raises.
        return view.older().contains(view.keepers().get(0)) == view.older().contains(view.self());
    }

    /**
     * Drops the silence decisions that a watcher running release 0.4.0 would undo. That release counts a gateway's repeated row as a sign
     * of life, and does not count other readings from a contact sensor's device.
     */
    void yieldSilences(WatchList watched, Assessment result) {
        if (!roster.isWatcher() && !roster.deputies().contains(watcher())) {
            Predicate<Alarm> isDisputed = alarm -> alarm.source().isSilence() && watched.series(alarm.source().sensor()).stream()
                    .anyMatch(WatchedSeries::isHeldOrRepeated);
            result.alarms.values().removeIf(isDisputed);
            result.endings.values().removeIf(ending -> isDisputed.test(ending.alarm()));
        }
    }

    private String watcher() {
        return roster.keepers().get(0);
    }

    private long waitMs() {
        return StallDetector.waitMs(roster.keepers().indexOf(roster.self()));
    }

    /** Returns whether the edit is a message or a precondition for one. Other edits are cleanup, whose timing may differ by member. */
    static boolean affectsMessages(Edit edit) {
        List<String> messageKinds = List.of(Notice.KIND, Memo.KIND, AlarmBook.RAISED, AlarmBook.GONE, AlarmBook.HELD);
        return edit.kind().equals(AlarmBook.RULE) || Defrost.isEarlyEnd(edit)
                || (edit.action() == Edit.Action.PUT && messageKinds.contains(edit.kind()));
    }

    /** Notes that the watcher should make these edits. Returns the steady time from which this member makes them itself. */
    long noteOwed(List<Edit> edits, Assessment result) {
        List<Object> owed = new ArrayList<>(edits.stream().filter(StandbyWatcher::affectsMessages)
                .map(edit -> edit.kind() + " " + edit.key()).toList());
        // A run of short alarms could each end before its timeout, so also time how long no alarm has been raised or cleared.
        if (!owed.isEmpty()) {
            owed.add(Stream.concat(result.book.raised.all().stream(), result.book.cleared.all().stream())
                    .mapToLong(alarm -> alarm.event().clock()).max().orElse(0));
        }
        return pendingEdits.overdueAt(owed, waitMs(), result.now.steady());
    }

    /** Clears the list of excursions that {@link LateCheck} found in the series, if the watcher still has time to report them. */
    void leaveToWatcher(WatchedSeries series, List<Assessment.Late> unreported, Now now) {
        if (roster.isWatcher()) {
            return;
        }
        List<String> owed = unreported.stream().map(each -> each.raised().id()).toList();
        long takesOver = late.computeIfAbsent(series, any -> new StallDetector()).overdueAt(owed, waitMs(), now.steady());
        if (now.steady() < takesOver) {
            unreported.clear();
        }
    }

    /** Returns the edits, plus an entry that says this member wrote them in place of the stalled watcher. */
    List<Edit> withTakeoverNote(List<Edit> edits) {
        // Release 0.9.0 ends a defrost in fewer cases, which does not mean that its host has stalled.
        boolean isExcused = roster.withoutCoverage().contains(watcher()) && edits.stream().anyMatch(Defrost::isEarlyEnd);
        return edits.isEmpty() || isExcused ? edits
                : Stream.concat(edits.stream(), Stream.of(DegradedHosts.relieved(watcher(), roster.self(), "an alarm"))).toList();
    }
}
