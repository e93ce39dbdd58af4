package sensornet.sensor.imports.send;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import sensornet.feed.ImportedRows;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * Tracks which rows of the history were imported. Readings carry no such flag, so each import declares its sensors and time ranges in the
 * logbook before it submits any row. Thread-safe.
 */
public final class ImportedSpans implements ImportedRows {
    private static final String KIND = "import";
    private static final String SPANS = "spans";

    private final Logbook logbook;
    /** For each sensor, maps the start of each span to its end. A span that lies inside another is removed. */
    private volatile Map<String, NavigableMap<Long, Long>> bySensor = new ConcurrentHashMap<>();
    private final Object updateLock = new Object();
    private Set<String> undone = Set.of();

    private ImportedSpans(Logbook logbook) {
        this.logbook = logbook;
    }

    /** Returns an instance that loads the logbook's spans, and listens for new ones. */
    public static ImportedSpans following(Logbook logbook) {
        ImportedSpans spans = new ImportedSpans(logbook);
        logbook.addListener(new Logbook.Listener() {
            @Override
            public void onEvent(LogbookEvent event) {
                spans.learn(event);
            }
        });
        logbook.all(KIND).forEach(spans::learn);
        return spans;
    }

    @Override
    public boolean contains(String sensor, long millis) {
        NavigableMap<Long, Long> spans = bySensor.get(sensor);
        Map.Entry<Long, Long> span = spans == null ? null : spans.floorEntry(millis);
        return span != null && millis <= span.getValue();
    }

    /**
     * @param summary a sentence for {@code peer logbook} to show
     * @throws sensornet.replication.logbook.LogbookFullException if the logbook is full, in which case nothing is declared
     */
    void declare(String id, String author, String summary, List<ImportSpan> spans, Consumer<Logbook.Outcome> done) {
        logbook.append(author, edits(id, summary, spans), done).forEach(this::learn);
    }

    /** Returns the edits that declare the spans. Each edit holds many spans, because every logbook event takes memory. */
    public static List<Edit> edits(String id, String summary, List<ImportSpan> spans) {
        List<Edit> edits = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < spans.size(); i++) {
            text.append(spans.get(i).text()).append(' ');
            if (i + 1 == spans.size() || text.length() + spans.get(i + 1).text().length() >= Edit.MAX_TEXT) {
                // The key is derived from the id and the spans, so a retry replaces this event but a different import does not.
                String key = UUID.nameUUIDFromBytes((id + text).getBytes(StandardCharsets.UTF_8)).toString();
                edits.add(Edit.put(KIND, key, Map.of("id", id, SPANS, text.toString().strip(), Edit.SUMMARY, summary)));
                text.setLength(0);
            }
        }
        return edits;
    }

    /** Sets the ids of the undone imports. Their spans are ignored, except where another import covers the same times. */
    public void leaveOut(Set<String> ids) {
        synchronized (updateLock) {
            if (!ids.equals(undone)) {
                undone = Set.copyOf(ids);
                Map<String, NavigableMap<Long, Long>> rest = new ConcurrentHashMap<>();
                logbook.all(KIND).forEach(event -> learn(event, rest));
                bySensor = rest;
            }
        }
    }

    private void learn(LogbookEvent event) {
        synchronized (updateLock) {
            learn(event, bySensor);
        }
    }

    private void learn(LogbookEvent event, Map<String, NavigableMap<Long, Long>> all) {
        if (event.kind().equals(KIND) && event.action() == Edit.Action.PUT && !undone.contains(event.field("id"))) {
            Arrays.stream(event.field(SPANS).split(" ")).flatMap(text -> ImportSpan.parse(text).stream()).forEach(span -> add(span, all));
        }
    }

    /** Inserts the span before removing the spans that it covers, so a concurrent {@link #contains} never sees a gap. */
    private static void add(ImportSpan span, Map<String, NavigableMap<Long, Long>> all) {
        NavigableMap<Long, Long> spans = all.computeIfAbsent(span.sensor(), sensor -> new ConcurrentSkipListMap<>());
        Map.Entry<Long, Long> before = spans.floorEntry(span.from());
        if (before == null || before.getValue() < span.to()) {
            spans.put(span.from(), span.to());
            spans.subMap(span.from(), false, span.to(), true).values().removeIf(end -> end <= span.to());
        }
    }
}
