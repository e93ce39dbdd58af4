package sensornet.cli.command;

import static sensornet.cli.command.LogbookText.text;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sensornet.alarm.Notice;
import sensornet.imports.undo.CounterRange;
import sensornet.imports.undo.OldImports;
import sensornet.internal.health.HostReports;
import sensornet.logbook.Edit;

/** Leaves out the events that tell a person nothing new: the bookkeeping of alarms and of their delivery. */
final class LogbookNews implements LogbookText.Filter {
    private static final String SENDER = "sender";
    private static final Set<String> DELIVERY = Set.of(Notice.KIND, SENDER, "delivery");
    private static final int MAX_FAILURES = 1_000;

    /** The channel and the problem of each failure that was shown, until that channel works again. */
    private final Set<List<String>> failures = new HashSet<>();

    @Override
    public boolean shows(Map<?, ?> event, Map<?, ?> fields) {
        String kind = text(event, "kind");
        if (kind.equals(CounterRange.KIND) || kind.equals(HostReports.KIND) || OldImports.isBookkeeping(kind, fields)
                || kind.startsWith("summary.") || kind.startsWith("alarm.") && text(fields, Edit.SUMMARY).isEmpty()) {
            return false;
        }
        if (kind.startsWith("notify.")) { // of errands, only a new failure is news
            return isNew(text(event, "key"), text(fields, "problem")) && !text(fields, "problem").isEmpty();
        }
        if (text(event, "action").equals("remove")) {
            return !text(fields, Edit.SUMMARY).isEmpty() || !DELIVERY.contains(kind) && !kind.startsWith("alarm.");
        }
        if (kind.equals(Notice.KIND)) {
            return text(fields, "state").equals(Notice.State.TEST.word()); // the others have an alarm event with the same sentence
        }
        return !kind.equals(SENDER) || isNew(text(event, "key"), text(fields, "problem"));
    }

    private boolean isNew(String channel, String problem) {
        if (problem.isEmpty()) {
            failures.removeIf(failure -> failure.get(0).equals(channel));
            return true;
        }
        if (failures.size() == MAX_FAILURES) {
            failures.clear();
        }
        return failures.add(List.of(channel, problem));
    }
}
