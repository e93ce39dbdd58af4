package sensornet.sensor.imports.undo;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.sensor.imports.send.ImportSpan;
import sensornet.sensor.source.Texts;

/**
 * An import as recorded in the logbook.
 *
 * @param at when it was declared, in epoch milliseconds
 * @param ranges empty if the import was made by release 0.3.0, or stopped before its first row
 * @param undone the event that undid the import, if any
 */
public record PastImport(String id, long at, String by, String summary, List<ImportSpan> spans, List<CounterRange> ranges,
        Optional<LogbookEvent> undone) {
    static final String KIND = "import";
    static final String UNDO = "import.undo";
    static final int ID_LENGTH = 8;

    /** Returns the recent imports and all undone imports, oldest first. {@link OldImports} reads the rest. */
    public static List<PastImport> all(Logbook logbook) {
        return of(eventsInForce(logbook), logbook);
    }

    /** Returns the import declarations and counter ranges in the logbook's current state. */
    static List<LogbookEvent> eventsInForce(Logbook logbook) {
        return Stream.concat(logbook.all(KIND).stream(), logbook.all(CounterRange.KIND).stream()).toList();
    }

    /** Returns the imports that these events declare, oldest first. */
    static List<PastImport> of(Collection<LogbookEvent> events, Logbook logbook) {
        Map<String, List<CounterRange>> ranges = events.stream().filter(event -> event.kind().equals(CounterRange.KIND))
                .flatMap(event -> CounterRange.of(event).stream()).collect(Collectors.groupingBy(CounterRange::importId));
        Map<String, List<LogbookEvent>> declared = events.stream()
                .filter(event -> event.kind().equals(KIND) && !idOf(event).equals(OldImports.FOLDED))
                .map(OldImports::original).sorted(LogbookEvent.ORDER)
                .collect(Collectors.groupingBy(PastImport::idOf, LinkedHashMap::new, Collectors.toList()));
        return declared.entrySet().stream().map(each -> {
            LogbookEvent first = each.getValue().get(0);
            return new PastImport(each.getKey(), first.timeMs(), first.author(), first.field(Edit.SUMMARY), spansOf(each.getValue()),
                    ranges.getOrDefault(each.getKey(), List.of()), logbook.get(UNDO, each.getKey()));
        }).toList();
    }

    static List<ImportSpan> spansOf(List<LogbookEvent> events) {
        return events.stream().flatMap(event -> Arrays.stream(event.field("spans").split(" ")))
                .flatMap(text -> ImportSpan.parse(text).stream()).toList();
    }

    static String idOf(LogbookEvent event) {
        return event.field("id").isEmpty() ? event.key().substring(0, Math.min(ID_LENGTH, event.key().length())) : event.field("id");
    }

    /**
     * @param id an import's id, or {@code last} for the newest even if it is undone, so that a repeated command cannot undo two imports
     * @throws IllegalArgumentException with a one-line message, if there is no such import or its rows are not known
     */
    static PastImport toUndo(List<PastImport> all, String id) {
        PastImport found = all.stream().filter(each -> id.equals("last") || each.id.equalsIgnoreCase(id))
                .reduce((earlier, later) -> later).orElseThrow(() -> new IllegalArgumentException(id.equals("last")
                        ? "nothing has been imported" : "there is no import " + Texts.shown(id) + ": import --list shows the ids"));
        if (found.ranges.isEmpty()) {
            throw new IllegalArgumentException("import " + found.id + " sent no rows, or was made by release 0.3.0, which did not track"
                    + " imported rows: to exclude a period, use peer note --exclude");
        }
        return found;
    }

    Edit undoEdit() {
        return Edit.put(UNDO, id, Map.of(Edit.SUMMARY, "undid the " + summary + " (" + id + ")"));
    }
}
