package sensornet.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.alarm.Pairing;
import sensornet.base.Internal;
import sensornet.base.text.SensorPattern;
import sensornet.base.text.UserText;
import sensornet.internal.choice.ChosenTitle;
import sensornet.internal.choice.FirstChoices;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;
import sensornet.query.NaturalOrder;
import sensornet.query.Selection;
import sensornet.query.SensorTable.Last;

/** The names, places, hidings and notes that are in force at one moment. Ids with the same name are one sensor. Immutable. */
public final class Catalog {
    public static final Catalog EMPTY = new Catalog(Map.of(), List.of(), List.of());
    static final String NAME = "name";

    private final Map<String, String> names;
    private final Map<String, List<String>> idsByName = new HashMap<>();
    private final List<Hiding> hidings;
    private final List<Note> notes;
    private final SensorTexts places;
    private final SensorTexts instructions;
    private final Map<String, List<ChosenTitle>> titles;
    /** Null if it was not read from one. */
    private final Logbook logbook;
    private final Set<String> retired;

    /** @param names by id, in the order in which they were given */
    public Catalog(Map<String, String> names, List<Hiding> hidings, List<Note> notes) {
        this(names, hidings, notes, SensorTexts.NONE, SensorTexts.NONE, Map.of(), null);
    }

    private Catalog(Map<String, String> names, List<Hiding> hidings, List<Note> notes, SensorTexts places, SensorTexts instructions,
                    Map<String, List<ChosenTitle>> titles, Logbook logbook) {
        this.logbook = logbook;
        this.titles = titles;
        this.places = places;
        this.instructions = instructions;
        this.names = new LinkedHashMap<>(names);
        this.names.forEach((id, name) -> idsByName.computeIfAbsent(name, n -> new ArrayList<>(1)).add(id));
        this.hidings = List.copyOf(hidings);
        this.notes = notes.stream().sorted(Comparator.comparingLong(Note::from)).toList();
        retired = readRetired();
    }

    private Set<String> readRetired() {
        return logbook == null ? Set.of() : new RetiredProbes(logbook, this::name, this::ids).all();
    }

    /** Returns whether a later rule or view has changed which probes are retired. */
    boolean hasOutdatedRetirements() {
        return !retired.equals(readRetired());
    }

    static Catalog of(Logbook logbook) {
        Map<String, String> names = new LinkedHashMap<>();
        for (LogbookEvent event : logbook.all(NAME)) {
            if (!event.field(NAME).isEmpty()) {
                names.put(event.key(), event.field(NAME));
            }
        }
        return new Catalog(names, logbook.all(Hiding.KIND).stream().map(Hiding::of).toList(),
                logbook.all(Note.KIND).stream().map(Note::of).flatMap(Optional::stream).toList(),
                new SensorTexts(logbook.all(SensorTexts.PLACE)), new SensorTexts(logbook.all(SensorTexts.INSTRUCTION)),
                FirstChoices.titles(logbook), logbook);
    }

    /** The one that it was read from, which also knows what held earlier. */
    public Optional<Logbook> logbook() {
        return Optional.ofNullable(logbook);
    }

    /** What people call the sensor: its id, unless it has a name. */
    public String name(String id) {
        return names.getOrDefault(id, id);
    }

    /** Where the sensor with that id is, if somebody has said so. */
    public Optional<String> place(String id) {
        return Optional.of(places.of(ids(id), name(id))).filter(place -> !place.isEmpty());
    }

    SensorTexts places() {
        return places;
    }

    /** What to do at an alarm of the sensor with that id, if somebody has said so. */
    @Internal
    public Optional<String> instruction(String id) {
        return Optional.of(instructions.of(ids(id), name(id))).filter(text -> !text.isEmpty());
    }

    SensorTexts instructions() {
        return instructions;
    }

    /** The names that were given, by id. */
    public Map<String, String> names() {
        return Collections.unmodifiableMap(names);
    }

    /** All ids of the sensor that has this one, in the order in which they got its name. A new id that is a name continues that sensor. */
    public List<String> ids(String id) {
        String name = names.get(id);
        if (name != null) {
            return List.copyOf(idsByName.get(name));
        }
        return idsByName.containsKey(id) ? Stream.concat(idsByName.get(id).stream(), Stream.of(id)).toList() : List.of(id);
    }

    /**
     * The ids of the sensor that a user means by a name or an id; empty if there is none.
     *
     * @param recorded the ids in the record
     */
    public List<String> resolve(String nameOrId, Collection<String> recorded) {
        if (recorded.contains(nameOrId) || names.containsKey(nameOrId)) {
            return ids(nameOrId);
        }
        return List.copyOf(idsByName.getOrDefault(UserText.composed(nameOrId), List.of()));
    }

    public List<Hiding> hidings() {
        return hidings;
    }

    /** Whether {@code retire} has made it. */
    @Internal
    public boolean isRetirement(Hiding hiding) {
        return retirement(hiding.pattern().text()).isPresent();
    }

    Optional<LogbookEvent> retirement(String id) {
        return logbook().flatMap(all -> all.get(Hiding.KIND, id)).filter(RetiredProbes::isRetirement);
    }

    /** See {@link RetiredProbes}. */
    boolean isRetired(String id) {
        return retired.contains(id);
    }

    /** Returns whether the probe is retired, and a probe that is in service has its name now. */
    boolean isSuperseded(String id) {
        return isRetired(id) && !retired.containsAll(ids(id));
    }

    /** A sensor with several ids is hidden by its name, or when all its ids are. A retired probe is hidden by itself. */
    public boolean isHidden(String id) {
        if (isRetired(id)) {
            return true;
        }
        return !hidings.isEmpty() && ids(id).stream().allMatch(each -> hidings.stream().anyMatch(hiding -> hides(hiding, each)));
    }

    /** Whether peers refuse the readings of that id. */
    public boolean isStopped(String id) {
        return hidings.stream().anyMatch(hiding -> hiding.stopsRecording() && hides(hiding, id));
    }

    boolean hides(Hiding hiding, String id) {
        return hiding.pattern().matches(id) || hiding.pattern().matches(name(id));
    }

    boolean matches(SensorPattern selector, String id) {
        return selector.matches(id) || selector.matches(name(id));
    }

    /** All notes, in the order of time. */
    public List<Note> notes() {
        return notes;
    }

    /** Those on the sensor with that id, in the order of time. */
    public List<Note> notes(String id) {
        List<String> ids = ids(id);
        return notes.stream().filter(note -> ids.stream().anyMatch(each -> matches(note.selector(), each))).toList();
    }

    /** The rows of that sensor by the names of today, as if they had always held. */
    public Selection selection(String id) {
        Map<String, DoubleBinaryOperator> derived = new HashMap<>();
        for (Derived each : Derived.values()) {
            derived.put(each.quantity(), each::of);
        }
        return new Selection(ids(id), exclusions(id).stream().map(note -> new Selection.Span(note.from(), note.to())).toList(), derived,
                titles(ids(id)), List.of());
    }

    /** The fields that fill main columns of these ids, by the names under which they are found too. */
    public Map<String, ChosenTitle> titles(List<String> ids) {
        return ids.stream().flatMap(id -> titles(id).stream()).filter(each -> !each.name().equals(each.column()))
                .collect(Collectors.toMap(ChosenTitle::name, each -> each, (a, b) -> a));
    }

    /** All fields that fill main columns of that id. */
    public List<ChosenTitle> titles(String id) {
        return titles.getOrDefault(id, List.of());
    }

    /**
     * The sensors as people see them: of several ids with one name only the one that was heard last, in the order of their names.
     *
     * @param withHidden whether hidden ones, and probes that were given up and separated, are among them
     */
    public List<Last> listed(List<Last> recorded, boolean withHidden) {
        List<Last> all = withHidden ? recorded : recorded.stream().filter(last -> !isDiscarded(last.id())).toList();
        if (names.isEmpty() && hidings.isEmpty()) {
            return all;
        }
        Map<String, Last> newest = new HashMap<>();
        for (Last last : all) {
            if (idsByName.containsKey(name(last.id())) && !isSuperseded(last.id())) {
                newest.merge(name(last.id()), last, (a, b) -> b.pace().heard() >= a.pace().heard() ? b : a);
            }
        }
        return all.stream().filter(last -> newest.getOrDefault(name(last.id()), last).id().equals(last.id()))
                .filter(last -> withHidden || !isHidden(last.id()))
                .sorted(Comparator.comparing(last -> name(last.id()), NaturalOrder::compare)).toList();
    }

    private boolean isDiscarded(String id) {
        return logbook != null && Pairing.of(logbook, id).isDiscarded(idsByName.containsKey(name(id)));
    }

    /** Those of its notes that leave readings out. They may overlap. */
    public List<Note> exclusions(String id) {
        return notes(id).stream().filter(Note::excludes).toList();
    }
}
