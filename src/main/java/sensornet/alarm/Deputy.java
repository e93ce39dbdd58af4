package sensornet.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.internal.health.DegradedHosts;
import sensornet.internal.health.Overdue;
import sensornet.internal.health.Part;
import sensornet.logbook.Edit;
import sensornet.logbook.Roster;

/**
 * A member that is not the watcher decides as the watcher does, and writes only what stays unwritten. It waits anew for each message: two
 * members that disagree then cannot raise and end an alarm in turn without a pause.
 */
final class Deputy {
    private final DegradedHosts lapses;
    private final Overdue present = new Overdue();
    /** Only for series with spans to recheck. Weak, since a series that is no longer watched keeps them. */
    private final Map<WatchedSeries, Overdue> late = new WeakHashMap<>();
    private Roster roster;

    Deputy(DegradedHosts lapses) {
        this.lapses = lapses;
    }

    /** Call it first in each step. Returns whether this member decides at all, as the watcher or after it. */
    boolean takesPart(Roster next) {
        roster = next;
        late.keySet().removeIf(series -> series.spans.isEmpty());
        // Without readings every sensor looks silent. That is told only if nobody knows better and would stand in.
        boolean isBlind = lapses.isStalled(roster.self(), Part.FEED)
                && roster.deputies().stream().anyMatch(host -> !lapses.isStalled(host, Part.FEED) && !lapses.isStalled(host, Part.ALARM));
        // A watcher of release 0.3.0 reaches other findings, and would end what this member raises.
        boolean takesPart = !isBlind && !roster.keepers().isEmpty()
                && roster.older().contains(watcher()) == roster.older().contains(roster.self());
        if (!takesPart || roster.isWatcher()) {
            present.clear();
            late.keySet().forEach(series -> series.spans.postpone(Now.LONG_AGO)); // a new watcher tells them at once
            late.clear();
        }
        return takesPart;
    }

    /** A watcher of 0.4.0 takes a gateway's repeat for a sign of life, and a contact's device for none. It would undo each such word. */
    void yieldSilences(WatchList watched, Assessment result) {
        if (!roster.isWatcher() && !roster.deputies().contains(watcher())) {
            Predicate<Alarm> isDisputed = alarm -> Gathering.isSilence(alarm) && watched.series(alarm.source().sensor()).stream()
                    .anyMatch(WatchedSeries::isHeldOrRepeated);
            result.findings.values().removeIf(isDisputed);
            result.endings.values().removeIf(ending -> isDisputed.test(ending.alarm()));
        }
    }

    private String watcher() {
        return roster.keepers().get(0);
    }

    private long waitMs() {
        return Overdue.waitMs(roster.keepers().indexOf(roster.self()));
    }

    /** Whether it is a message, or one waits for it. The rest only tidies up, at times on which members need not agree. */
    static boolean matters(Edit edit) {
        return edit.kind().equals(AlarmBook.RULE)
                || edit.action() == Edit.Action.PUT && List.of(Notice.KIND, AlarmBook.RAISED, AlarmBook.GONE).contains(edit.kind());
    }

    /** Whether the watcher should long have made one of these edits. */
    boolean isOverdue(List<Edit> edits, Assessment result) {
        List<Object> owed = new ArrayList<>(edits.stream().filter(Deputy::matters).map(edit -> edit.kind() + " " + edit.key()).toList());
        if (!owed.isEmpty()) { // short alarms may follow each other, so that none gets old: then any next decision is owed
            owed.add(Stream.concat(result.book.raised.all().stream(), result.book.cleared.all().stream())
                    .mapToLong(alarm -> alarm.event().clock()).max().orElse(0));
        }
        return result.isDue(present.at(owed, waitMs(), result.now.steady()));
    }

    /** The same for what a pass of {@link LateCheck} has found in one series. The passes go on while they find anything. */
    boolean isOverdue(WatchedSeries series, List<Assessment.Late> untold, Now now) {
        List<String> owed = untold.stream().map(each -> each.raised().id()).toList();
        return late.computeIfAbsent(series, any -> new Overdue()).at(owed, waitMs(), now.steady()) <= now.steady();
    }

    /** Adds who wrote them in whose place. */
    List<Edit> signed(List<Edit> edits) {
        return edits.isEmpty() ? edits
                : Stream.concat(edits.stream(), Stream.of(DegradedHosts.relieved(watcher(), roster.self(), "an alarm"))).toList();
    }
}
