package sensornet.sensor.text;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sensornet.base.BoundedMap;
import sensornet.domain.choice.ChosenTitle;
import sensornet.domain.choice.FirstChoices;
import sensornet.domain.choice.SeenFields;
import sensornet.domain.health.Finding;
import sensornet.model.payload.QuantityNames;
import sensornet.sensor.source.FieldNames;
import sensornet.sensor.source.FieldRules;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.SensorIds;

/**
 * Looks up what is already settled about a sensor: whether the history has its id, which columns its CSV file has, and which choices about
 * its fields are in the logbook. New choices are stored through this class too. Alarm rules and spreadsheets depend on ids and columns, so
 * the parser keeps the existing ones, even where this release would name the fields of a new sensor differently.
 *
 * <p>A peer that has just started may not have received the group's history yet, and would treat every sensor as new. So the first lookup
 * waits, for a limited time, until the peer has caught up. Not thread-safe.
 */
final class KeptColumns {
    private static final int MAX_SENSORS = 3000;

    private final FormerIds former;
    private final FirstChoices group;
    private final SeenFields seen;
    private final Map<String, Set<String>> files = BoundedMap.of(MAX_SENSORS);
    private final Map<String, Set<Quantity>> measured = BoundedMap.of(MAX_SENSORS);
    /** The cached choices by sensor and subject, including choices that the logbook had no room for. */
    private final Map<String, Map<String, String>> choices = BoundedMap.of(3 * MAX_SENSORS);

    KeptColumns(FormerIds former, FirstChoices group) {
        this.former = former;
        this.group = group;
        this.seen = new SeenFields(group);
    }

    SeenFields seen() {
        return seen;
    }

    /** Returns a lookup of the sensor ids in the history. The lookup first waits for the peer to catch up. */
    FormerIds record() {
        return new FormerIds(id -> awaited().recorded().test(id), former.first());
    }

    private FormerIds awaited() {
        group.awaitRecord();
        return former;
    }

    /** Returns the extra columns of the sensor's CSV file. The first result is cached, so columns added later are missing. */
    Set<String> extraColumns(String sensor) {
        return files.computeIfAbsent(sensor, id -> awaited().columns().apply(id));
    }

    /** Returns whether the sensor's newest rows have values of the quantity. The first lookup for each sensor is cached. */
    boolean hasMain(String sensor, Quantity quantity) {
        return measured.computeIfAbsent(sensor, id -> awaited().measured().apply(id)).contains(quantity);
    }

    /**
     * Returns an earlier decision about the sensor as key-value pairs, or an empty map if there is none. The subject says what was decided:
     * {@code temperature_c}, for example, stands for the choice of the field that fills that column.
     */
    Map<String, String> choice(String sensor, String subject) {
        return choices.computeIfAbsent(sensor + ' ' + subject, key -> {
            group.awaitRecord();
            return group.get(sensor, subject);
        });
    }

    Optional<ChosenTitle> title(String sensor, Quantity quantity) {
        return ChosenTitle.of(choice(sensor, quantity.column));
    }

    /**
     * Returns the name of the field chosen for the quantity's main column, or an empty string if this host knows of none. It does not wait
     * for the peer to catch up, because it is called for every line with a plain name such as "temperature".
     */
    String titleSoFar(String sensor, Quantity quantity) {
        return choices.getOrDefault(sensor + ' ' + quantity.column, group.get(sensor, quantity.column)).getOrDefault("name", "");
    }

    /**
     * Reports a finding that a sensor's input can be read in two ways, for example as °C or as °F, and asks the user to choose.
     *
     * @param isRecorded whether the sensor already records the first interpretation, which it then keeps using
     * @param firstMap the value of the {@code map} option that selects the first interpretation
     * @param otherMap the value of the {@code map} option that selects the other interpretation
     * @param candidates the columns that a rule can name to resolve the ambiguity; empty if the unit is ambiguous
     */
    void doubt(String sensor, boolean isRecorded, String first, String other, String firstMap, String otherMap, List<String> candidates) {
        String option = "--sensor-option " + sensor + ":map=";
        group.doubt(otherMap, Finding.trouble("reading_in_doubt", sensor,
                (isRecorded ? "it still records " : "it has no temperature yet: it could record ") + first + ", but it may be " + other,
                "on each host that receives it, run sudo peer setup " + option + firstMap + " for the first, or " + option + otherMap
                        + " for the second").meaning(sensor + " may show wrong values").withCandidates(candidates));
    }

    /** Reports a finding that the expected field is missing, while an extra field that could replace it still arrives. */
    void doubtMissing(String sensor, String expected, ColumnOffers.Offer extra, String column) {
        Quantity quantity = extra.unit().quantity();
        group.doubt(quantity.column, Finding.trouble("reading_in_doubt", sensor,
                "it sends " + extra.field().asSent() + ", which is an extra field, but not " + expected,
                "if that value is measured, run sudo peer setup --sensor-option " + sensor + ":map="
                        + extra.field().sentName() + ':' + extra.unit().mapped() + " on each host that receives it")
                .meaning(sensor + " may send its " + quantity.word + " under another name").withCandidates(List.of(column)));
    }

    /**
     * Reports a finding that a field such as {@code temperature}, which may be a set point, fills the main column in place of a field such
     * as {@code current_temperature}.
     */
    void doubtSubstitute(String sensor, String measured, ColumnOffers.Offer substitute) {
        Quantity quantity = substitute.unit().quantity();
        String map = measured + ':' + Unit.of(quantity, FieldTitles.of(measured).unit()).mapped();
        group.doubt(SeenFields.SUBSTITUTES + quantity.column, Finding.trouble("reading_in_doubt", sensor,
                "it records " + substitute.field().asSent() + " in place of " + measured
                        + ", which is correct only if the device was replaced",
                "if " + substitute.field().asSent() + " is a set point, run sudo peer setup --sensor-option " + sensor + ":map=" + map
                        + " on each host that receives it")
                .meaning(sensor + " may show a set point as its " + quantity.word));
    }

    /**
     * Reports a finding that a field such as {@code co2} is recorded as {@code co2_2}, because a {@code map} option reserves the column
     * {@code co2} for another field, which no longer arrives.
     */
    void doubtNumbered(String sensor, NamedField field, String column, String numbered) {
        group.doubt(column, Finding.trouble("reading_in_doubt", sensor,
                "it records " + field.asSent() + " as " + numbered + ", because map= assigns " + column
                        + " to a field that no longer arrives",
                "if its device was replaced, run sudo peer setup --sensor-option " + sensor + ":map=" + field.sentName() + ':' + column
                        + " on each host that receives it")
                .meaning(sensor + " may be recording a value in a column that no rule monitors"));
    }

    /** Reports a finding that the labels in a list may name probes that are not recorded separately. */
    void doubtLabel(String sensor, String key, String list) {
        String option = "--sensor-option " + sensor;
        group.doubt("labels in " + list, Finding.trouble("reading_in_doubt", sensor,
                "the field " + key + " in its list " + list + " may hold either probe names or a status",
                "on each host that receives it, run sudo peer setup " + option + ":map=" + key + ":name"
                        + " to get one sensor per " + key + ", or "
                        + option + ":drop=" + key + " to keep a single sensor."
                        + " Split sensors get new ids, and need their own rules and options")
                .meaning(sensor + " may have several probes that are not monitored separately"));
    }

    /**
     * Clears a {@code reading_in_doubt} finding.
     *
     * @param matter the affected column, prefixed with {@link SeenFields#SUBSTITUTES} for a finding from {@link #doubtSubstitute}
     */
    void endDoubt(String sensor, String matter) {
        group.endDoubt(sensor, matter);
    }

    /** Stores a choice in the cache and the logbook. An empty {@code fields} map removes the choice. */
    void choose(String sensor, String subject, Map<String, String> fields, String summary) {
        boolean nothingToRemove = fields.isEmpty() && choice(sensor, subject).isEmpty();
        choices.put(sensor + ' ' + subject, fields);
        if (!nothingToRemove && SensorIds.isValid(sensor)) { // A line with an invalid id is rejected later anyway.
            group.put(sensor, subject, fields, summary);
        }
    }

    /** Stores {@code offered} unless a value is already stored for this sensor and subject, and returns the stored value. */
    String keepFirst(String sensor, String subject, String offered) {
        if (!choice(sensor, subject).containsKey("first")) {
            choose(sensor, subject, Map.of("first", offered), "its " + subject + " is " + offered);
        }
        return choice(sensor, subject).get("first");
    }

    static boolean isInOptions(FieldRules rules, String name) {
        return rules.names().containsKey(name) || rules.names().containsValue(name) || rules.only().contains(name)
                || rules.dropped().contains(name);
    }

    /** Returns whether the name is an extra column of the sensor's CSV file, or occurs in the sensor's options. */
    boolean has(String sensor, FieldRules rules, String name) {
        return isInOptions(rules, name) || extraColumns(sensor).contains(name);
    }

    /**
     * Returns whether a CSV column or a {@code map} option names a field of the nested object at {@code path}. Only a prefix is compared,
     * because long column names are truncated.
     */
    boolean hasBelow(String sensor, FieldRules rules, String path) {
        String name = FieldNames.of(path) + '_';
        String start = name.substring(0, Math.min(name.length(), QuantityNames.MAX_LENGTH - "_01234567".length()));
        return Stream.concat(rules.names().keySet().stream(), extraColumns(sensor).stream()).anyMatch(each -> each.startsWith(start));
    }
}
