package sensornet.sensor.imports.undo;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.base.BoundedMap;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Past;
import sensornet.sensor.imports.send.ImportSpan;
import sensornet.sensor.imports.send.ImportedSpans;

/**
 * Limits the logbook memory that old imports use, by <i>folding</i> them: their events are removed, and one combined declaration takes over
 * their spans. Their rows thus still count as imported. The removed events remain in the logbook's
 * file.
 *
 * <p>An undone import needs its events in memory, so it is never folded, and is <i>restored</i> from the file if it already was.
 * Thread-safe, and several hosts may fold or restore concurrently.
 */
public final class OldImports {
    /** The id of the declaration that stands for all folded imports. */
    static final String FOLDED = "earlier";
    /** How many recent declarations a fold keeps. An import has about one declaration per 50 sensors, and usually one counter range. */
    private static final int RECENT = 200;
    private static final int FOLD_AT_EVENTS = 4 * RECENT;
    private static final int OPEN_GAPS = 1_000;
    /** The maximum number of events kept from one read of the file. It exceeds what release 0.4.0 had room for. */
    private static final int MAX_READ = 8_000;
    /** The field in which a restored event keeps the original event's logical clock, time and author. */
    private static final String ORIGINAL = "original";
    private static final Pattern ORIGINAL_FORM = Pattern.compile("(?s)(\\d{1,18}) (\\d{1,18}) (.*)");

    /** An import to undo, and the logbook edits that undo it. There are no edits if it is already undone. */
    record Undo(PastImport past, List<Edit> edits) {
    }

    private final Logbook logbook;

    OldImports(Logbook logbook) {
        this.logbook = logbook;
    }

    /** Whether an event only folds or restores imports, and so is of no interest to users. */
    public static boolean isBookkeeping(String kind, Map<?, ?> fields) {
        return kind.equals(PastImport.KIND) && (fields.isEmpty() || FOLDED.equals(fields.get("id")) || fields.containsKey(ORIGINAL));
    }

    /** Returns the edits that fold old imports, if due. The new declaration comes first, since a crash may lose the later edits. */
    List<Edit> fold(long now) {
        List<LogbookEvent> inUse = eventsInUse();
        if (inUse.size() < FOLD_AT_EVENTS) {
            return List.of();
        }
        Set<String> recent = recentIds(inUse);
        List<LogbookEvent> old = Stream.concat(inUse.stream().filter(event -> !recent.contains(PastImport.idOf(event))), folded()).toList();
        return replace(old, JoinedSpans.of(PastImport.spansOf(old), OPEN_GAPS, now));
    }

    /** Returns the edits that remove an undone import's times from the folded spans, except where another import covers them. */
    private List<Edit> unfold(PastImport past) {
        Set<String> excluded = undoneIds();
        excluded.addAll(List.of(FOLDED, past.id()));
        List<LogbookEvent> old = folded().toList();
        List<ImportSpan> rest = PastImport.spansOf(old);
        for (ImportSpan gone : past.spans()) {
            rest = rest.stream().flatMap(span -> JoinedSpans.without(span, gone)).toList();
        }
        Predicate<ImportSpan> overlaps = span -> past.spans().stream().anyMatch(gone -> JoinedSpans.overlap(span, gone));
        List<LogbookEvent> sharing = readEvents(event -> !excluded.contains(PastImport.idOf(event))
                && logbook.get(event.kind(), event.key()).isEmpty() // An event still in force declares its own spans.
                && PastImport.spansOf(List.of(event)).stream().anyMatch(overlaps));
        Stream<ImportSpan> shared = PastImport.spansOf(sharing).stream().filter(overlaps);
        return replace(old, JoinedSpans.of(Stream.concat(rest.stream(), shared).toList(), Integer.MAX_VALUE, Long.MAX_VALUE));
    }

    private static List<Edit> replace(List<LogbookEvent> old, List<ImportSpan> spans) {
        List<Edit> puts = ImportedSpans.edits(FOLDED, "import of earlier files", spans);
        Set<String> rewritten = puts.stream().map(Edit::key).collect(Collectors.toSet());
        return Stream.concat(puts.stream(), old.stream().filter(event -> !rewritten.contains(event.key()))
                .map(event -> Edit.remove(event.kind(), event.key()))).toList();
    }

    private Stream<LogbookEvent> folded() {
        return logbook.all(PastImport.KIND).stream().filter(event -> PastImport.idOf(event).equals(FOLDED));
    }

    /** Returns the events of the imports that are neither folded nor undone. */
    private List<LogbookEvent> eventsInUse() {
        Set<String> excluded = undoneIds();
        excluded.add(FOLDED);
        return PastImport.eventsInForce(logbook).stream().filter(event -> !excluded.contains(PastImport.idOf(event))).toList();
    }

    private Set<String> undoneIds() {
        return logbook.all(PastImport.UNDO).stream().map(LogbookEvent::key).collect(Collectors.toCollection(HashSet::new));
    }

    private static Set<String> recentIds(List<LogbookEvent> inUse) {
        return inUse.stream().filter(event -> event.kind().equals(PastImport.KIND)).sorted(LogbookEvent.ORDER.reversed()).limit(RECENT)
                .map(PastImport::idOf).collect(Collectors.toSet());
    }

    /**
     * Prepares to undo the import that {@link PastImport#toUndo} selects. An old import is read from the logbook's file, because an
     * interrupted fold may have left only some of its events in memory.
     */
    Undo undo(String id) {
        boolean isInForce = id.equals("last") || recentIds(eventsInUse()).contains(id) || folded().findAny().isEmpty();
        List<LogbookEvent> events = isInForce ? PastImport.eventsInForce(logbook) : read(id::equalsIgnoreCase);
        PastImport past = PastImport.toUndo(PastImport.of(events, logbook), id);
        if (past.undone().isPresent()) {
            return new Undo(past, List.of());
        }
        if (isInForce) {
            return new Undo(past, List.of(past.undoEdit()));
        }
        List<Edit> edits = new ArrayList<>(events.stream().map(OldImports::restoreEdit).toList());
        edits.add(past.undoEdit());
        edits.addAll(unfold(past));
        return new Undo(past, List.copyOf(edits));
    }

    /** Returns edits that restore imports which one host undid while another folded them. Reads the file only if there are any. */
    List<Edit> restoreUndone() {
        Set<String> lost = undoneIds();
        if (!lost.isEmpty()) {
            PastImport.all(logbook).stream().filter(past -> !past.ranges().isEmpty()).forEach(past -> lost.remove(past.id()));
        }
        List<LogbookEvent> events = lost.isEmpty() ? List.of() : read(lost::contains);
        // A damaged file may yield only events that are already in force. Restoring those would trigger another restore, endlessly.
        return events.stream().allMatch(event -> logbook.get(event.kind(), event.key()).isPresent()) ? List.of()
                : events.stream().map(OldImports::restoreEdit).toList();
    }

    /** Returns the imports that are not folded and the most recent folded imports, oldest first. */
    List<PastImport> listed() {
        return folded().findAny().isEmpty() ? PastImport.all(logbook) : PastImport.of(read(id -> !id.equals(FOLDED)), logbook);
    }

    /** Reads the declarations and counter ranges whose import id matches, including those that a fold has removed. */
    private List<LogbookEvent> read(Predicate<String> isWanted) {
        return readEvents(event -> isWanted.test(PastImport.idOf(event)));
    }

    /** Reads matching import events from the logbook's file. Synchronized because each call may use several megabytes. */
    private synchronized List<LogbookEvent> readEvents(Predicate<LogbookEvent> isWanted) {
        Map<String, LogbookEvent> byKey = Past.ask(logbook, past -> {
            Map<String, LogbookEvent> found = BoundedMap.of(MAX_READ);
            past.each(Past.Index.of(Set.of(PastImport.KIND, CounterRange.KIND)), entry -> {
                LogbookEvent event = entry.event();
                if (event.action() == Edit.Action.PUT && isWanted.test(event)) {
                    found.merge(event.key(), event, BinaryOperator.maxBy(LogbookEvent.ORDER));
                }
            });
            return found;
        });
        PastImport.eventsInForce(logbook).stream().filter(isWanted).forEach(event -> byKey.put(event.key(), event));
        return List.copyOf(byKey.values());
    }

    private static Edit restoreEdit(LogbookEvent event) {
        Map<String, String> fields = new HashMap<>(event.fields());
        fields.putIfAbsent(ORIGINAL, event.clock() + " " + event.timeMs() + " " + event.author());
        return Edit.put(event.kind(), event.key(), fields);
    }

    /** Returns a restored event with its original time, author and sort order. Other events are returned unchanged. */
    static LogbookEvent original(LogbookEvent event) {
        Matcher first = ORIGINAL_FORM.matcher(event.field(ORIGINAL));
        return !first.matches() || first.group(3).length() > LogbookEvent.MAX_AUTHOR ? event
                : new LogbookEvent(event.id(), Long.parseLong(first.group(1)), Long.parseLong(first.group(2)), event.host(), first.group(3),
                        event.replaces(), event.edit());
    }
}
