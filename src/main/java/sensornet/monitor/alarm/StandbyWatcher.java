package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import sensornet.domain.health.DegradedHosts;
import sensornet.domain.health.Part;
import sensornet.domain.health.StallDetector;
import sensornet.monitor.alarm.book.AlarmBook;
import sensornet.monitor.alarm.book.Defrost;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Now;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Roster;

/**
 * Lets this member take over if the watcher, the member responsible for raising alarms, is running but raises none. Every member computes
 * which alarms are due. If a due alarm is still missing from the logbook after a minute or more, a standby member writes it.
 *
 * <p>The wait restarts for each message, so that two members that disagree cannot raise and end an alarm in a tight loop.
 */
final class StandbyWatcher {
    private final DegradedHosts degraded;
    private final StallDetector pendingEdits = new StallDetector();
    /**
     * For each series, times how long the watcher has left past excursions unreported. An entry is removed once its series has nothing left
     * to recheck. That never happens to a discarded series, so the keys are weak.
     */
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
            // Cancel any postponement, so that this member rechecks the spans at once if it has become the watcher.
            late.keySet().forEach(series -> series.spans.postpone(Now.LONG_AGO));
            late.clear();
        }
    }

    /** Returns whether this member may decide alarms in the view, either as the watcher or as a standby. */
    boolean takesPart(Roster view) {
        // If this member's feed of readings has stalled, every sensor looks silent. Leave alarms to a healthy member, if there is one.
        boolean isBlind = degraded.isStalled(view.self(), Part.FEED)
                && view.members().stream().anyMatch(host -> !degraded.isStalled(host, Part.FEED) && !degraded.isStalled(host, Part.ALARM));
        return !isBlind && !view.members().isEmpty();
    }

    private String watcher() {
        return roster.members().get(0);
    }

    private long waitMs() {
        return StallDetector.waitMs(roster.members().indexOf(roster.self()));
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
        // Short alarms may each end before the takeover wait is over, which would hide a stalled watcher. So also track the logical clock
        // of the last raised or cleared alarm as a pending item: it stays the same for as long as the watcher is stalled.
        if (!owed.isEmpty()) {
            owed.add(Stream.concat(result.book.raised.all().stream(), result.book.cleared.all().stream())
                    .mapToLong(alarm -> alarm.event().clock()).max().orElse(0));
        }
        return pendingEdits.overdueAt(owed, waitMs(), result.now.steady());
    }

    /**
     * Empties {@code unreported}, the past excursions that {@link LateCheck} found, while the watcher still has time to report them. A
     * standby member therefore reports them only after the takeover wait.
     */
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
        return edits.isEmpty() ? edits
                : Stream.concat(edits.stream(), Stream.of(DegradedHosts.relieved(watcher(), roster.self(), "an alarm"))).toList();
    }
}
