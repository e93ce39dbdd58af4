package sensornet.sensor.text;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sensornet.base.BoundedMap;
import sensornet.internal.choice.ChosenTitle;
import sensornet.internal.choice.FirstChoices;
import sensornet.internal.choice.SeenFields;
import sensornet.internal.health.Finding;
import sensornet.payload.QuantityNames;
import sensornet.sensor.source.FieldNames;
import sensornet.sensor.source.FieldRules;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.SensorIds;

/**
 * Looks up what is already settled about a sensor: whether the record has its id, which columns its CSV file has, and which choices about
 * its fields are in the logbook. New choices are stored through this class too. Alarm rules and spreadsheets depend on ids and columns, so
 * the parser keeps the existing ones, even where this release would name the fields of a new sensor differently.
 *
 * <p>A peer that has just started may not have received the group's record yet, and would take every sensor for a new one. So the first
 * lookup waits, for a limited time, until the peer has the record. Not thread-safe.
 */
final class KeptColumns {
    private static final int MOST_SENSORS = 3000;

    private final FormerIds former;
    private final FirstChoices group;
    private final SeenFields seen;
    private final Map<String, Set<String>> files = BoundedMap.of(MOST_SENSORS);
    private final Map<String, Set<Quantity>> measured = BoundedMap.of(MOST_SENSORS);
    /** Also those that the logbook had no room for. */
    private final Map<String, Map<String, String>> choices = BoundedMap.of(3 * MOST_SENSORS);

    KeptColumns(FormerIds former, FirstChoices group) {
        this.former = former;
        this.group = group;
        this.seen = new SeenFields(group);
    }

    SeenFields seen() {
        return seen;
    }

    /** The record, for questions about ids. */
    FormerIds record() {
        return new FormerIds(id -> awaited().recorded().test(id), former.first());
    }

    private FormerIds awaited() {
        group.awaitRecord();
        return former;
    }

    /** As they were when they were first asked for. */
    Set<String> inFile(String sensor) {
        return files.computeIfAbsent(sensor, id -> awaited().columns().apply(id));
    }

    /** Whether the sensor filled that main column when this was first asked. */
    boolean hasMain(String sensor, Quantity quantity) {
        return measured.computeIfAbsent(sensor, id -> awaited().measured().apply(id)).contains(quantity);
    }

    /** Empty if nothing was chosen. */
    Map<String, String> choice(String sensor, String subject) {
        return choices.computeIfAbsent(sensor + ' ' + subject, key -> {
            group.awaitRecord();
            return group.get(sensor, subject);
        });
    }

    Optional<ChosenTitle> title(String sensor, Quantity quantity) {
        return ChosenTitle.of(choice(sensor, quantity.column));
    }

    /** The name of that title as far as this host knows; or empty. It does not wait, since every line with a plain name asks. */
    String titleSoFar(String sensor, Quantity quantity) {
        return choices.getOrDefault(sensor + ' ' + quantity.column, group.get(sensor, quantity.column)).getOrDefault("name", "");
    }

    /**
     * Raises a trouble, since a value can be read in two ways. A sensor that has recorded the first goes on with it.
     *
     * @param keeping the value of {@code map} that chooses the first reading
     * @param changing the value of {@code map} that chooses the other reading
     * @param candidates the columns that a rule can name to settle the doubt; none if the doubt is about a unit
     */
    void doubt(String sensor, boolean isRecorded, String first, String other, String keeping, String changing, List<String> candidates) {
        String option = "--sensor-option " + sensor + ":map=";
        group.doubt(changing, Finding.trouble("reading_in_doubt", sensor,
                (isRecorded ? "it still records " : "it has no temperature yet: it could record ") + first + ", but it may be " + other,
                "on each host that receives it, run sudo peer setup " + option + keeping + " for the first, or " + option + changing
                        + " for the second").meaning(sensor + " may show wrong values").withCandidates(candidates));
    }

    /** Raises a trouble, since the expected field is missing while an extra field that could replace it still arrives. */
    void doubtMissing(String sensor, String expected, ColumnOffers.Offer extra, String column) {
        Quantity quantity = extra.unit().quantity();
        group.doubt(quantity.column, Finding.trouble("reading_in_doubt", sensor,
                "it sends " + extra.field().asSent() + ", which is an extra field, but not " + expected,
                "if that value is measured, run sudo peer setup --sensor-option " + sensor + ":map="
                        + extra.field().sentName() + ':' + extra.unit().mapped() + " on each host that receives it")
                .meaning(sensor + " may send its " + quantity.word + " under another name").withCandidates(List.of(column)));
    }

    /** Raises a trouble, since a plain name has begun to fill the main column in place of the measured field. */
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

    /** Raises a trouble, since a field has the name of a mapped column, and only arrives without the mapped field. */
    void doubtNumbered(String sensor, NamedField field, String column, String numbered) {
        group.doubt(column, Finding.trouble("reading_in_doubt", sensor,
                "it records " + field.asSent() + " as " + numbered + ", because map= assigns " + column
                        + " to a field that no longer arrives",
                "if its device was replaced, run sudo peer setup --sensor-option " + sensor + ":map=" + field.sentName() + ':' + column
                        + " on each host that receives it")
                .meaning(sensor + " may be recording a value in a column that no rule monitors"));
    }

    /** Raises a trouble, since the labels in a list may name probes that are not recorded separately. */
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

    /** @param matter the column that the doubt is about, with the prefix {@link SeenFields#SUBSTITUTES} if it is about a substitute */
    void endDoubt(String sensor, String matter) {
        group.endDoubt(sensor, matter);
    }

    /** @param fields none to forget the choice */
    void choose(String sensor, String subject, Map<String, String> fields, String summary) {
        boolean isKnown = fields.isEmpty() && choice(sensor, subject).isEmpty();
        choices.put(sensor + ' ' + subject, fields);
        if (!isKnown && SensorIds.isValid(sensor)) { // a line with any other id is about to be refused
            group.put(sensor, subject, fields, summary);
        }
    }

    /** Stores the offered text unless that subject has one already, and returns the one that it has now. */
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

    /** Whether the sensor's file or one of its options has that name. */
    boolean has(String sensor, FieldRules rules, String name) {
        return isInOptions(rules, name) || inFile(sensor).contains(name);
    }

    /** The same for the fields of an inner object. Long names are cut, so their start has to do. */
    boolean hasBelow(String sensor, FieldRules rules, String path) {
        String name = FieldNames.of(path) + '_';
        String start = name.substring(0, Math.min(name.length(), QuantityNames.MAX_LENGTH - "_01234567".length()));
        return Stream.concat(rules.names().keySet().stream(), inFile(sensor).stream()).anyMatch(each -> each.startsWith(start));
    }
}
