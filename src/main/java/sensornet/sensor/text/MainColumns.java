package sensornet.sensor.text;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.base.BoundedMap;
import sensornet.internal.choice.ChosenTitle;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.quantity.Dimension;
import sensornet.internal.quantity.StateWords;
import sensornet.internal.quantity.TitleMeaning;
import sensornet.internal.quantity.TitleWords;
import sensornet.internal.quantity.UnitOfMeasure;
import sensornet.payload.Numbers;
import sensornet.sensor.guard.Ranges;
import sensornet.sensor.source.FieldNames;
import sensornet.sensor.source.FieldRules;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Range;

/**
 * Chooses the fields of a line that are its sensor's temperature, humidity and pressure. Fields come and go with the probes of a
 * device, and a column must not pass from one probe to another. So a choice is remembered, that of a title by the whole group, and
 * a field that has a column of its own stays there. Not thread-safe.
 */
final class MainColumns {
    private static final int MOST_REMEMBERED = 9000;
    /** Objects whose temperature is that of the electronics, or a limit. Tasmota calls the thermistor of a relay ANALOG. */
    private static final Pattern ELECTRONICS = Pattern.compile("(?i)(?:^|\\.)(?:switch|relay|cover|light|rgbw?|dimmer|sys|system|board"
            + "|device|internal|chip|mcu|battery|analog|min|max|range)[:_]?\\d*\\.");
    /** Numbered probes after the first, and names that the manual gives as columns of their own. */
    private static final Pattern ALWAYS_EXTRA = Pattern.compile("(?:.*_)?(?:temp|temperature|hum|humidity|pressure)_?(?:[2-9]|\\d\\d)"
            + "(?:_[a-z]+)?|.*_temp\\d+_[a-z_]{3,}|water_temperature_c|temperature_object_c|temp_soil_c|device_temperature|.*_id");
    /** By quantity: what a value must be in if only its title speaks for it. The pressure is that of air. */
    private static final List<Range> LIKELY = List.of(Ranges.PROGRAM.temperature(), Range.of("0", "105"), Range.of("300", "1200"));
    /** The weather in kelvin, from -43 to 57 °C. */
    private static final Range KELVINS = Range.of("230", "330");
    private static final Pattern OF_WEATHER = Pattern.compile("(?:^|_)(?:environment|outside|outdoor|sea|weather)");
    /** Behind the quantity, these say that it is no measurement, where an unknown word may be a place. */
    private static final Pattern SETTING = Pattern.compile("wait|time|timer|duration|control|ctrl|fan|relay|switch|state|on|off|sensors"
            + "|sensitivity");
    /** The ranks of titles: a {@code t} beside a humidity, {@code Box temp}, {@code Temperatur} and {@code current_temp}. */
    private static final int LETTER = 0;
    private static final int PLACED = 1;
    private static final int PLAIN = 2;
    private static final int CURRENT = 3;
    private static final int MOST_RIVALS = 32;
    /** Keeps all that have only a title out. */
    private static final Chosen NO_TITLE = new Chosen("", Reason.TITLE);

    /** Why a field may be a main one, from the weakest reason to the strongest. */
    private enum Reason { ELECTRONICS, TITLE, INNER_NAME, NAME }

    /** @param rank decides between equal reasons */
    private record Offer(NamedField field, Unit unit, Reason reason, int rank) {
        boolean beats(Offer other) {
            return other == null || (reason == other.reason ? rank > other.rank : reason.compareTo(other.reason) > 0);
        }

        String name() {
            return field.meaning().name();
        }
    }

    private record Chosen(String name, Reason reason) {
    }

    private record Slot(String sensor, Quantity quantity) {
    }

    private final KeptColumns kept;
    private final Omissions omissions;
    private final Function<String, List<List<NamedField>>> otherLines;
    private final Map<Slot, Chosen> chosen = BoundedMap.of(MOST_REMEMBERED);

    /** @param otherLines for a sensor, its fields in each line of the present request */
    MainColumns(KeptColumns kept, Omissions omissions, Function<String, List<List<NamedField>>> otherLines) {
        this.otherLines = otherLines;
        this.kept = kept;
        this.omissions = omissions;
    }

    /** The chosen fields, with the unit that the name of each says. */
    Map<NamedField, Unit> choose(String id, List<NamedField> fields, FieldRules wanted) {
        Map<NamedField, Unit> main = new IdentityHashMap<>(Quantity.values().length);
        List<Offer> offers = offers(id, fields, wanted);
        for (Quantity quantity : Quantity.values()) {
            Offer best = best(new Slot(id, quantity), offers, fields, wanted);
            if (best != null) {
                main.put(best.field, best.unit);
            }
        }
        if (offers.stream().anyMatch(each -> each.reason == Reason.TITLE) || !wanted.equals(FieldRules.NONE)) {
            noteRivals(id, offers, fields, wanted);
        }
        return main;
    }

    private List<Offer> offers(String id, List<NamedField> fields, FieldRules wanted) {
        boolean isTyre = false;
        boolean isRelay = false;
        for (NamedField each : fields) {
            isTyre |= each.text().equals("TPMS") && each.field().path().equals("type");
            isRelay |= each.field().path().equals("overtemperature"); // Shelly's first generation has it beside its own
        }
        List<Offer> offers = new ArrayList<>();
        for (NamedField each : fields) {
            Offer offer = each.meaning().unit() != null ? byName(each, isRelay) : byTitle(id, each, fields, wanted);
            if (offer != null && !(isTyre && offer.unit.quantity() == Quantity.PRESSURE)) {
                offers.add(offer);
            }
        }
        for (Offer doubted : offers.stream().filter(each -> mayBeKelvin(id, each, fields)).toList()) {
            // A weaker one would have the column only until this one is cooler.
            offers.removeIf(each -> each.equals(doubted) || each.unit.quantity() == Quantity.TEMPERATURE && doubted.beats(each));
        }
        return offers;
    }

    /** Weather services and NMEA 2000 send kelvin and do not say so. An oven gets that hot too, but has been cooler before. */
    private boolean mayBeKelvin(String id, Offer offer, List<NamedField> fields) {
        String text = offer.field.text();
        if (offer.unit.quantity() != Quantity.TEMPERATURE || offer.unit.said() || !text.startsWith("2") && !text.startsWith("3")
                || chosen.containsKey(new Slot(id, Quantity.TEMPERATURE)) || !Numbers.isNumber(text) || Double.parseDouble(text) > 1e9
                || !KELVINS.holds(BigDecimal.valueOf(Double.parseDouble(text)))
                || !offer.unit.equals(Quantities.unit(offer.field, offer.unit, fields))
                || fields.stream().noneMatch(each -> isOfWeather(each, offer)) || kept.hasMain(id, Quantity.TEMPERATURE)) {
            return false;
        }
        omissions.sayOnce(offer.name(), () -> offer.field.asSent() + " may be in kelvin, and is an extra field; map=" + offer.name()
                + ":temperature_k or :temperature_c says which it is");
        return true;
    }

    private static boolean isOfWeather(NamedField field, Offer offer) {
        Meaning meaning = field.meaning();
        String about = field.field().name().equalsIgnoreCase("source") ? FieldNames.of(field.text()) : offer.name();
        return OF_WEATHER.matcher(about).find() || meaning.name().equals("pgn")
                || meaning.unit() != null && meaning.unit().quantity() == Quantity.HUMIDITY;
    }

    private static Offer byName(NamedField field, boolean isRelay) {
        Unit unit = field.meaning().unit();
        String name = field.meaning().name();
        if (isRelay && name.matches("temperature|tmp_t[cf]") || field.meaning().inner() && isOfElectronics(field.field().path())) {
            return new Offer(field, unit, Reason.ELECTRONICS, 0);
        }
        return field.meaning().inner() ? new Offer(field, unit, Reason.INNER_NAME, 0)
                : new Offer(field, unit, Reason.NAME,
                        Unit.saysWhere(name) ? 1 : name.equals(unit.quantity().column) ? 4 : unit.isOurs() ? 3 : 2);
    }

    /** Whether the field is in an object of the electronics, or of their settings. */
    static boolean isOfElectronics(String path) {
        String object = path.substring(0, Math.max(0, path.lastIndexOf('.')));
        return ELECTRONICS.matcher(path).find() || JsonNames.NOT_MEASURED.matcher(object.toLowerCase(Locale.ROOT)).matches();
    }

    private Offer byTitle(String id, NamedField field, List<NamedField> fields, FieldRules wanted) {
        if (field.meaning().kind() != Meaning.Kind.QUANTITY) {
            return null;
        }
        String name = field.meaning().name();
        TitleMeaning title = FieldTitles.of(field.field());
        boolean isT = field.field().path().equalsIgnoreCase("t") && fields.stream().map(other -> FieldTitles.of(other.field()))
                .anyMatch(other -> other.isUnderstood() && other.quantity() == Dimension.PERCENTAGE);
        if (!isT && !title.isMeasured() || title.says(TitleWords.OF_LOGGER) || Meaning.isOfProcessor(field.field().path(),
                field.field().name()) || ALWAYS_EXTRA.matcher(name).matches() || KeptColumns.isInOptions(wanted, name)) {
            return null;
        }
        Unit unit = Unit.of(isT ? Quantity.TEMPERATURE : Quantity.measuring(title.quantity()), title.unit());
        // Release 0.4.0 took a part of a title for the whole. Where that has filled a column, it goes on.
        if (!isT && !title.isUnderstood()
                && (title.says(SETTING) || !kept.hasMain(id, unit.quantity()) || kept.inFile(id).contains(name))) {
            return null;
        }
        return new Offer(field, unit, Reason.TITLE,
                isT ? LETTER : title.says(TitleWords.MEASURED) ? CURRENT : title.qualifiers().isEmpty() ? PLAIN : PLACED);
    }

    private Offer best(Slot slot, List<Offer> offers, List<NamedField> fields, FieldRules wanted) {
        Chosen before = chosen.get(slot);
        if (before == null && offers.stream().anyMatch(each -> each.unit.quantity() == slot.quantity && each.reason == Reason.TITLE)) {
            before = title(slot).filter(title -> !KeptColumns.isInOptions(wanted, title.name()))
                    .map(title -> new Chosen(title.name(), Reason.TITLE)).orElse(null);
        }
        before = before == null ? probe(slot, offers, wanted) : before;
        Offer best = null;
        for (Offer each : offers) {
            if (each.unit.quantity() == slot.quantity && each.beats(best) && mayTake(slot, each, before, offers)) {
                best = each;
            }
        }
        if (best == null) {
            return null;
        }
        boolean isNew = before == null || !before.name.equals(best.name());
        if (best.reason == Reason.TITLE) {
            return byTitle(slot, best, isNew, offers, fields, wanted);
        }
        if (before == null ? !wanted.names().isEmpty() : before.reason == Reason.TITLE && !before.name.isEmpty()) {
            displace(slot, slot.quantity == Quantity.TEMPERATURE && wanted.names().isEmpty());
        }
        if (best.reason == Reason.NAME) {
            if (before == null || before.reason != Reason.INNER_NAME && !before.name.isEmpty()) {
                chosen.put(slot, NO_TITLE);
            }
        } else if (isNew) {
            chosen.put(slot, new Chosen(best.name(), best.reason));
            sayChosen(best);
            if (best.reason == Reason.INNER_NAME && !NumberedProbes.known(kept, slot.sensor).isEmpty()) {
                kept.choose(slot.sensor, slot.quantity.word, Map.of("probe", best.name()), best.name() + " is " + slot.quantity.column);
            }
        }
        return best;
    }

    /** The one of several probes that had the column before this start; or null. It keeps it also when it is dead. */
    private Chosen probe(Slot slot, List<Offer> offers, FieldRules wanted) {
        long inner = offers.stream().filter(each -> each.unit.quantity() == slot.quantity && each.reason == Reason.INNER_NAME).count();
        String name = inner > 1 || inner == 1 && NumberedProbes.known(kept, slot.sensor).size() > 1
                ? kept.choice(slot.sensor, slot.quantity.word).get("probe") : null;
        return name == null || wanted.names().containsKey(name) ? null : new Chosen(name, Reason.INNER_NAME);
    }

    /**
     * A field with a plain name has taken the column of a title.
     *
     * @param keepsRules whether rules go on watching the titles, as rivals
     */
    private void displace(Slot slot, boolean keepsRules) {
        String column = slot.quantity.column;
        Map<String, String> left = title(slot).filter(title -> keepsRules)
                .map(title -> new ChosenTitle(column, column, UnitOfMeasure.CELSIUS, true, title.rivals()).fields()).orElse(Map.of());
        if (left.isEmpty() || !title(slot).orElseThrow().name().equals(column)) {
            kept.choose(slot.sensor, column, left, column + " has a field of its own name");
        }
    }

    private Offer byTitle(Slot slot, Offer best, boolean isNew, List<Offer> offers, List<NamedField> fields, FieldRules wanted) {
        boolean mayBeOfPipe = slot.quantity == Quantity.PRESSURE && !best.unit.isOurs(); // it only passes through that of air
        if (isNew && hasEqual(slot, best, offers, wanted) || (isNew || mayBeOfPipe) && !isLikely(best, fields)) {
            if (isNew) {
                chosen.put(slot, NO_TITLE);
            }
            return null;
        }
        if (!isNew && chosen.containsKey(slot)) {
            return best;
        }
        chosen.put(slot, new Chosen(best.name(), Reason.TITLE));
        sayChosen(best);
        UnitOfMeasure unit = Objects.requireNonNullElse(Quantities.unit(best.field, best.unit, fields), best.unit).sent(best.field.text());
        Optional<ChosenTitle> known = isNew ? Optional.empty() : title(slot);
        // The logbook may have a unit that an earlier release read from a serial number. Rules under this name would convert with it.
        boolean hasSerial = !TitleWords.withoutHexIds(best.name()).equals(best.name());
        if (isNew || hasSerial && known.filter(title -> title.unit() != unit).isPresent()) {
            kept.choose(slot.sensor, slot.quantity.column, new ChosenTitle(slot.quantity.column, best.name(), unit, best.rank == PLACED,
                    known.map(ChosenTitle::rivals).orElse(List.of())).fields(), best.name() + " is recorded as " + slot.quantity.column);
        }
        return best;
    }

    private void sayChosen(Offer offer) {
        omissions.sayOnce(offer.name() + " chosen", () -> offer.field.asSent() + " is recorded as " + offer.unit.quantity().column
                + "; map=" + offer.name() + ":NAME gives it a column of its own");
    }

    private Optional<ChosenTitle> title(Slot slot) {
        return ChosenTitle.of(kept.choice(slot.sensor, slot.quantity.column));
    }

    /** Of two temperatures in lines of their own, the first has the column before the second is known. It must not have the rule too. */
    private void noteRivals(String id, List<Offer> offers, List<NamedField> fields, FieldRules wanted) {
        Slot slot = new Slot(id, Quantity.TEMPERATURE);
        Chosen main = chosen.get(slot);
        boolean hasTitle = main != null && main.reason == Reason.TITLE && !main.name.isEmpty();
        boolean isOffered = offers.stream().anyMatch(each -> each.reason == Reason.TITLE);
        if (isOffered && main != null && !hasTitle && title(slot).filter(old -> !KeptColumns.isInOptions(wanted, old.name())).isPresent()) {
            displace(slot, true); // the plain name was the first after a start, when nothing had asked the logbook
        }
        ChosenTitle title = hasTitle || isOffered ? title(slot).filter(ChosenTitle::hasPlace).orElse(null) : null;
        if (title == null) {
            return;
        }
        Set<String> rivals = new TreeSet<>(title.rivals());
        Predicate<String> isSettled = name -> KeptColumns.isInOptions(wanted, name)
                || KeptColumns.isInOptions(wanted, name.replaceFirst("_c$", ""));
        rivals.removeIf(isSettled);
        for (Offer each : offers) {
            Unit unit = each.unit.quantity() == slot.quantity ? Quantities.unit(each.field, each.unit, fields) : null;
            if (each.reason != Reason.TITLE || each.rank == LETTER || unit == null || each.name().equals(title.name())) {
                continue;
            }
            boolean isConverted = !each.unit.said() && !unit.isOurs();
            String column = isConverted ? FieldNames.of(each.name() + "_c") : each.name();
            // One that has its column already was not watched by an earlier release, and an upgrade must not change that.
            if (ColumnMeaning.of(column).isTemperature() && rivals.size() < MOST_RIVALS && !isSettled.test(column)
                    && !kept.inFile(id).contains(column)
                    && !(isConverted && kept.has(id, wanted, each.name())) && rivals.add(column)) {
                omissions.say(each.field.asSent() + " has the same claim to temperature_c as " + title.name() + ", so rules watch both;"
                        + " map=" + (title.name().equals(title.column()) ? each.name() + ":NAME ends that"
                                : title.name() + ":temperature_" + title.unit().ending() + " chooses one"));
            }
        }
        if (!title.rivals().equals(List.copyOf(rivals))) {
            kept.choose(id, title.column(), new ChosenTitle(title.column(), title.name(), title.unit(), true, List.copyOf(rivals)).fields(),
                    "rules about its temperature watch " + title.name() + rivals.stream().map(", "::concat).collect(Collectors.joining()));
        }
    }

    private boolean mayTake(Slot slot, Offer offer, Chosen before, List<Offer> offers) {
        if (offer.reason == Reason.NAME || before != null && before.name.equals(offer.name())) {
            return true;
        }
        if (before != null && before.reason.compareTo(offer.reason) >= 0) {
            return false;
        }
        Set<String> file = kept.inFile(slot.sensor);
        Predicate<Offer> hasColumn = each -> file.contains(each.name()) || file.contains(each.name() + "_c");
        if (offer.reason == Reason.TITLE || !hasColumn.test(offer)) {
            return !hasColumn.test(offer);
        }
        // Earlier releases chose anew at each start, so that every probe may have a column. One of them has to go on.
        List<Offer> rivals = offers.stream().filter(each -> each.unit.quantity() == slot.quantity).toList();
        return rivals.stream().allMatch(hasColumn)
                && rivals.stream().anyMatch(each -> !each.field.field().object().equals(offer.field.field().object()));
    }

    /** Where the import would ask, each field keeps a column of its own. One value in two units is no reason to. */
    private boolean hasEqual(Slot slot, Offer best, List<Offer> offers, FieldRules wanted) {
        List<String> place = FieldTitles.of(best.field.field()).qualifiers();
        Stream<Offer> elsewhere = otherLines.apply(slot.sensor).stream().flatMap(line -> offers(slot.sensor, line, wanted).stream())
                .filter(each -> !each.name().equals(best.name()));
        // A field that has had its column beside the main one has lost already.
        return Stream.concat(offers.stream(), elsewhere).anyMatch(each -> !each.equals(best) && each.unit.quantity() == slot.quantity
                && !best.beats(each) && !(kept.inFile(slot.sensor).contains(each.name()) && kept.hasMain(slot.sensor, slot.quantity))
                && (each.unit.equals(best.unit) || !FieldTitles.of(each.field.field()).qualifiers().equals(place)));
    }

    private static boolean isLikely(Offer best, List<NamedField> fields) {
        String text = best.field.text();
        if (!Numbers.isNumber(text)) {
            return StateWords.parse(text, "").isEmpty(); // a probe that fails now is still the one
        }
        Unit unit = Quantities.unit(best.field, best.unit, fields);
        String value = unit == null || Math.abs(Double.parseDouble(text)) > 1e9 ? null : unit.convert(text);
        return value != null && LIKELY.get(unit.quantity().ordinal()).holds(BigDecimal.valueOf(Double.parseDouble(value)));
    }
}
