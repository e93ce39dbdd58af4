package sensornet.alarm;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.internal.message.Memo;
import sensornet.logbook.Edit;

/** Notes what each {@link Defrost} holds back, ends it when its sensor has recovered, and tells people that it is watched again. */
final class DefrostEnds {
    private final AllClear allClear;
    private final Assessment result;
    private final AlarmBook book;
    private final List<Edit> edits = new ArrayList<>();
    /** The keys of the snoozes that this step ends. */
    private final Set<String> ended = new HashSet<>();

    DefrostEnds(AllClear allClear) {
        this.allClear = allClear;
        this.result = allClear.result();
        this.book = result.book;
    }

    List<Edit> edits() {
        List<Defrost> all = Defrost.all(book);
        for (Defrost defrost : all) {
            if (defrost.isRunning(result.now)) {
                follow(defrost);
            } else if (isWell(defrost)) { // Decisions removes it. If it is not well, the alarm is the message.
                tell(defrost, "the time of its snooze is over");
            }
        }
        Set<String> present = all.stream().map(Defrost::identity).collect(Collectors.toSet());
        book.held.all().stream().filter(held -> !present.contains(held.event().field(Defrost.IDENTITY)))
                .forEach(held -> edits.add(book.held.forget(held.event().key())));
        return edits;
    }

    private void follow(Defrost defrost) {
        List<Edit> newlyHeld = alarmsOf(defrost).filter(alarm -> alarm.source().kind() == Alarm.Kind.LIMIT && !result.isEnding(alarm))
                .map(alarm -> defrost.hold(alarm, book)).filter(edit -> !book.held.has(edit.key())).toList();
        if (!newlyHeld.isEmpty() && book.held.keys().size() < Assessment.MAX_OPEN) {
            edits.addAll(newlyHeld);
        } else if (!defrost.held().isEmpty() && result.heldBy(defrost).allMatch(held -> result.isEnding(held.value()))) {
            if (isWell(defrost)) {
                end(defrost);
            } else {
                series(defrost).forEach(WatchedSeries::awaitNextValue);
            }
        }
    }

    /** The open ones, and those that would be raised without it. */
    private Stream<Alarm> alarmsOf(Defrost defrost) {
        Stream<Alarm> unraised = result.findings.values().stream().filter(alarm -> result.open(result.key(alarm)).isEmpty());
        return Stream.concat(book.raised.all().stream().map(LogbookEntry::value), unraised)
                .filter(alarm -> defrost.concerns(alarm.source(), result.names));
    }

    /** An all-clear that is still held back has to come first. Otherwise the end of the snooze would wake a deputy for its alarm. */
    private boolean isWell(Defrost defrost) {
        return living(defrost).findAny().isPresent() && allClear.measuresWell(source(defrost))
                && alarmsOf(defrost).noneMatch(alarm -> alarm.source().kind() == Alarm.Kind.LIMIT || result.isEnding(alarm));
    }

    private void end(Defrost defrost) {
        tell(defrost, "it is back within its limits, so its snooze has ended");
        long newest = living(defrost).mapToLong(series -> series.newest().time()).min().orElseThrow();
        edits.add(Edit.remove(AlarmBook.SNOOZE, defrost.sensor(), Map.of(Defrost.RECOVERED_AT, Long.toString(newest),
                Edit.SUMMARY, "The snooze for " + result.names.name(defrost.sensor()) + " has ended, since it has recovered")));
    }

    /** It is written before the removal. If the host dies between the two, the next watcher writes the same key, which is sent once. */
    private void tell(Defrost defrost, String why) {
        ended.add(defrost.sensor());
        boolean isStillSnoozed = book.snoozes.all().stream().filter(other -> !ended.contains(other.event().key()))
                .filter(other -> AlarmBook.concerns(new Selector(other.event().key()), source(defrost), result.names))
                .anyMatch(other -> !result.isDue(other.at(result.now) + other.value()));
        if (!isStillSnoozed && !result.owedSnoozes.contains(defrost.sensor())) {
            String name = result.names.name(defrost.sensor());
            edits.add(Memo.brief(Notice.digest("watched " + defrost.identity()), "watched " + defrost.sensor(), "Watched again: " + name,
                    name + " is watched again: " + why + ".", "").edit());
        }
    }

    private List<WatchedSeries> series(Defrost defrost) {
        return allClear.watched().series(defrost.sensor());
    }

    private Stream<WatchedSeries> living(Defrost defrost) {
        return series(defrost).stream().filter(series -> series.isAlive(result.now) && !series.isQuiet(result.now));
    }

    /** Stands for any alarm of its sensor for a limit. */
    private static Alarm.Source source(Defrost defrost) {
        return new Alarm.Source(Alarm.Kind.LIMIT, "", defrost.sensor(), "", "", "");
    }
}
