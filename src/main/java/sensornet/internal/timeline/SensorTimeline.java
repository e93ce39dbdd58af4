package sensornet.internal.timeline;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import sensornet.alarm.AlarmRecords;
import sensornet.alarm.Rule;
import sensornet.catalog.Catalog;
import sensornet.catalog.Note;
import sensornet.internal.calibration.Calibration;
import sensornet.internal.past.Stint;
import sensornet.internal.past.ValidityPeriod;
import sensornet.internal.series.Extent;
import sensornet.internal.timeline.NamingHistory.Naming;
import sensornet.logbook.Logbook;
import sensornet.query.CsvReadings;
import sensornet.query.Heartbeat;
import sensornet.query.SensorHistory;

/**
 * What the logbook has said about sensors in the course of time. Whoever reads past rows asks it, and not the names of today. It serves
 * one question, and reads files. Times are milliseconds since 1970. Not thread-safe.
 */
public final class SensorTimeline {
    /** A moment after all that the logbook has. */
    public static final long TODAY = Long.MAX_VALUE - 1;
    /** What is typed within this time belongs together: the second half of a rule, or the correction of a slip. */
    public static final long AT_ONCE_MS = 10 * 60_000;

    private static final String NAME = "name";
    private static final String HIDE = "hide";
    private static final String NOTE = "note";
    static final String RULE = "rule";

    /** A name of an id, or a pattern that hides, and when it was in force. */
    record Said(String key, String name, long from, long to) {
        boolean contains(long time) {
            return time >= from && time < to;
        }
    }

    record PastRule(Rule rule, ValidityPeriod validity) {
    }

    /** @param removed {@link Long#MAX_VALUE} if it was not */
    public record PastNote(Note note, boolean byName, long written, long removed, String removedBy) {
    }

    private final Catalog catalog;
    private final SensorHistory history;
    private final Heartbeat heartbeat;
    // These six do not change once the logbook is read, so that further questions can share them.
    private List<Said> names = new ArrayList<>();
    private List<Said> hidings = new ArrayList<>();
    private List<PastRule> rules = new ArrayList<>();
    private List<PastNote> notes = new ArrayList<>();
    private List<ValidityPeriod> calibrations = new ArrayList<>();
    /** By id, and by the name that they give. */
    private Map<String, List<Naming>> namings = new HashMap<>();
    /** By id, all sensors that share a name or an id with it at any time. */
    private final Map<String, Collection<SensorLife>> families = new HashMap<>();
    private final Map<Stint, Optional<Extent>> extents = new HashMap<>();
    private Set<String> recorded;

    private SensorTimeline(Catalog catalog, SensorHistory history, Heartbeat heartbeat) {
        this.catalog = catalog;
        this.history = history;
        this.heartbeat = heartbeat;
    }

    /** From the catalog's logbook. If it has none, all that it says has always held. */
    public static SensorTimeline of(Catalog catalog, SensorHistory history, Heartbeat heartbeat) {
        SensorTimeline timeline = new SensorTimeline(catalog, history, heartbeat);
        catalog.logbook().ifPresentOrElse(logbook -> timeline.read(logbook, System.currentTimeMillis()), () -> {
            catalog.names().forEach((id, name) -> timeline.names.add(new Said(id, name, 0, Long.MAX_VALUE)));
            catalog.hidings().forEach(each -> timeline.hidings.add(new Said(each.pattern().text(), "", 0, Long.MAX_VALUE)));
            catalog.notes().forEach(note -> timeline.notes.add(new PastNote(note, false, note.written(), Long.MAX_VALUE, "")));
        });
        return timeline.indexNamings();
    }

    /** @param now no event counts as later */
    public static SensorTimeline of(Logbook logbook, long now, Catalog catalog, SensorHistory history, Heartbeat heartbeat) {
        SensorTimeline timeline = new SensorTimeline(catalog, history, heartbeat);
        timeline.read(logbook, now);
        return timeline.indexNamings();
    }

    /** For another question, which reads the record anew and the logbook not. Any thread. */
    SensorTimeline again() {
        SensorTimeline next = new SensorTimeline(catalog, history, heartbeat);
        next.names = names;
        next.hidings = hidings;
        next.rules = rules;
        next.notes = notes;
        next.calibrations = calibrations;
        next.namings = namings;
        return next;
    }

    private void read(Logbook logbook, long now) {
        for (ValidityPeriod each : ValidityPeriod.all(logbook, Set.of(NAME, HIDE, NOTE, RULE, Calibration.KIND), now)) {
            switch (each.put().kind()) {
                case NAME -> names.add(new Said(each.put().key(), each.put().field(NAME), each.from(), each.to()));
                case HIDE -> hidings.add(new Said(each.put().key(), "", each.from(), each.to()));
                case NOTE -> Note.of(each.put()).ifPresent(note -> notes.add(
                        new PastNote(note, each.put().field(Note.BY_NAME).equals("true"), each.from(), each.to(), each.endedBy())));
                case RULE -> AlarmRecords.rule(each.put()).filter(rule -> !rule.isAboutHosts())
                        .ifPresent(rule -> rules.add(new PastRule(rule, each)));
                default -> calibrations.add(each);
            }
        }
        names.removeIf(name -> name.name.isEmpty());
    }

    private SensorTimeline indexNamings() {
        Map<String, List<Naming>> byId = new LinkedHashMap<>();
        for (int order = 0; order < names.size(); order++) {
            Said name = names.get(order);
            List<Naming> own = byId.computeIfAbsent(name.key, id -> new ArrayList<>());
            Naming last = own.isEmpty() ? null : own.get(own.size() - 1);
            if (last != null && last.name().equals(name.key) && last.time() >= name.from) {
                own.remove(own.size() - 1); // the name before did not end, but was replaced
            }
            // The logbook's order holds, whatever the clocks of two hosts say.
            long from = own.isEmpty() ? name.from : Math.max(name.from, own.get(own.size() - 1).time());
            own.add(new Naming(from, name.key, name.name, order));
            if (name.to != Long.MAX_VALUE) {
                own.add(new Naming(Math.max(from, name.to), name.key, name.key, order));
            }
        }
        NavigableSet<Long> builtOn = new TreeSet<>();
        rules.forEach(each -> builtOn.add(each.validity.from()));
        notes.forEach(each -> builtOn.add(each.written));
        List<Naming> all = byId.values().stream().flatMap(List::stream).toList();
        for (int i = 0; i < all.size(); i++) {
            Naming naming = all.get(i);
            boolean isLast = i + 1 == all.size() || !all.get(i + 1).id().equals(naming.id());
            if (isLast || !isSlip(naming, all.get(i + 1), builtOn, all)) {
                Stream.of(naming.id(), naming.name()).forEach(word -> namings.computeIfAbsent(word, same -> new ArrayList<>()).add(naming));
            }
        }
        return this;
    }

    /**
     * A name that was changed again at once never held, unless something builds on it: a rule or note that was made meanwhile, the renaming
     * of the whole sensor, or another id that took this one as its name.
     */
    private static boolean isSlip(Naming naming, Naming next, NavigableSet<Long> builtOn, List<Naming> all) {
        return next.time() - naming.time() < AT_ONCE_MS && builtOn.subSet(naming.time(), next.time()).isEmpty()
                && all.stream().filter(other -> !other.id().equals(naming.id())).noneMatch(other -> (other.time() == next.time()
                        && other.name().equals(next.name())) || (other.time() == naming.time() && other.name().equals(naming.id())));
    }

    /** All sensors that the ids in the record have ever been part of. */
    public List<SensorLife> sensors() throws IOException {
        Set<SensorLife> all = new LinkedHashSet<>();
        for (String id : recorded()) {
            all.addAll(family(id));
        }
        return List.copyOf(all);
    }

    /** The sensor that has this id today. */
    public SensorLife sensor(String id) throws IOException {
        return family(id).stream().filter(sensor -> sensor.idsAt(TODAY).contains(id)).findAny()
                .orElseGet(() -> new SensorLife(this, id).join(id, Long.MIN_VALUE, Long.MIN_VALUE, id)); // a name, and no id
    }

    /** The same, unless that sensor did not exist in this period: an id that was taken out finds its rows where it has left them. */
    public SensorLife sensor(String id, long from, long to) throws IOException {
        SensorLife today = sensor(id);
        return today.stints().stream().anyMatch(stint -> stint.overlaps(from, to)) ? today : family(id).stream()
                .filter(sensor -> sensor.stints().stream().anyMatch(stint -> stint.id().equals(id) && stint.overlaps(from, to)))
                .min(Comparator.comparing(SensorLife::name)).orElse(today);
    }

    /** Only these are played through, so that a chart reads no file of an unrelated sensor. */
    private Collection<SensorLife> family(String id) throws IOException {
        if (!families.containsKey(id)) {
            Set<String> words = new TreeSet<>(List.of(id));
            Set<Naming> related = new LinkedHashSet<>();
            for (Deque<String> open = new ArrayDeque<>(words); !open.isEmpty(); ) {
                for (Naming naming : namings.getOrDefault(open.remove(), List.of())) {
                    related.add(naming);
                    List.of(naming.id(), naming.name()).stream().filter(words::add).forEach(open::add);
                }
            }
            Collection<SensorLife> family = new NamingHistory(this, related).play(related.isEmpty() ? words
                    : words.stream().filter(recorded()::contains).toList());
            words.forEach(word -> families.put(word, family));
        }
        return families.get(id);
    }

    private Set<String> recorded() throws IOException {
        if (recorded == null) {
            recorded = Set.copyOf(new CsvReadings(history).sensors());
        }
        return recorded;
    }

    /** Empty if it is no id, or has no readings then. */
    Optional<Extent> extent(String id, long from, long to) throws IOException {
        Stint span = new Stint(id, from, to);
        if (!extents.containsKey(span)) {
            extents.put(span, from < to && recorded().contains(id) ? history.extent(id, from, to, heartbeat) : Optional.empty());
        }
        return extents.get(span);
    }

    /** Whether {@code alarm edit} put another rule in its place. */
    boolean wasEdited(ValidityPeriod rule) {
        return rules.stream().map(PastRule::validity)
                .anyMatch(next -> next.from() == rule.to() && next.put().clock() > rule.put().clock() && next.to() > rule.to());
    }

    List<Said> names() {
        return names;
    }

    List<Said> hidings() {
        return hidings;
    }

    List<PastRule> rules() {
        return rules;
    }

    List<PastNote> notes() {
        return notes;
    }

    List<ValidityPeriod> calibrations() {
        return calibrations;
    }

    Catalog catalog() {
        return catalog;
    }
}
