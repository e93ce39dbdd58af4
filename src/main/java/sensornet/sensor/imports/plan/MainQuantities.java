package sensornet.sensor.imports.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.domain.quantity.TitleMeaning;
import sensornet.domain.quantity.TitleWords;
import sensornet.sensor.imports.cell.Title;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Texts;

/** Chooses the columns that become the temperature, humidity and pressure. {@link MainUnits} then finds their units. */
final class MainQuantities {
    private static final String OUTSIDE = "outside";

    /** How well a title suits the main column of its quantity, from the worst to the best. */
    private enum Rank {
        /** A value of the logger itself or of a weather station's additional probe, such as "CPU temp" or "Soil temp". */
        ASIDE,
        /** A title with a qualifier that no other rank covers, such as "Freezer temp". */
        QUALIFIED,
        /** The absolute pressure at the station, as opposed to sea-level pressure. */
        AT_STATION,
        /** A weather station's value for outdoors. */
        OUTDOOR,
        AVERAGE,
        /** A title without a qualifier, such as "Temperature". */
        PLAIN,
        /** A measured value as opposed to a set point, such as "Current temperature". */
        MEASURED,
        /** A humidity whose title has the same qualifiers as the main temperature. */
        AT_TEMPERATURE
    }

    private final List<ValueColumn> columns;
    private final RemarkedUnits remarked;
    private final MainUnits units;
    private final ImportOptions options;
    private final Findings findings;
    private final boolean isWeather;
    private final boolean isThermostat;
    /** The main temperature's qualifiers, such as "freezer". A humidity with the same qualifiers is from the same location. */
    private List<String> place = List.of();

    MainQuantities(List<ValueColumn> columns, TableSurvey table, ImportOptions options, Findings findings) {
        this.columns = columns;
        this.remarked = new RemarkedUnits(table.head().remarks());
        this.options = options;
        this.findings = findings;
        isWeather = table.columns().stream().anyMatch(column -> column.title().has(Vocabulary.WEATHER));
        isThermostat = table.columns().stream().anyMatch(column -> column.title().has(Vocabulary.THERMOSTAT));
        units = new MainUnits(columns, remarked, isWeather, options, findings);
    }

    void choose() {
        Channels.readLetters(columns);
        for (Quantity quantity : Quantity.values()) {
            List<ValueColumn> mapped = columns.stream()
                    .filter(column -> column.rule().flatMap(ColumnRule::quantity).equals(Optional.of(quantity))).toList();
            List<ValueColumn> own = mapped.stream().filter(column -> column.sensor().isEmpty()).toList();
            List<ValueColumn> chosen = own.isEmpty() ? chooseBest(quantity) : own;
            if (quantity == Quantity.TEMPERATURE && !chosen.isEmpty()) {
                place = chosen.get(0).measure().qualifiers();
            } else if (quantity == Quantity.HUMIDITY && own.isEmpty() && !options.hasChannels()) {
                chosen = keepBesideTemperature(chosen);
            }
            Stream.concat(mapped.stream(), chosen.stream()).distinct().forEach(column -> units.convert(column, quantity));
        }
        if (columns.stream().noneMatch(column -> column.main() == Quantity.TEMPERATURE)) {
            columns.stream().filter(column -> column.rule().isEmpty() && fitsTemperature(column) && isMisleading(column))
                    .forEach(column -> findings.note(Texts.shown(column.title())
                            + " is recorded as an extra field; if it is the temperature, give "
                            + ImportOptions.MAP + ' ' + column.handle() + ":temperature"));
        }
    }

    /**
     * Filters out humidities from a different location than the main temperature, because the pair would give a wrong dew point. Adds a
     * question or a note for each humidity that is filtered out.
     */
    private List<ValueColumn> keepBesideTemperature(List<ValueColumn> humidities) {
        ValueColumn main = columns.stream().filter(column -> column.main() == Quantity.TEMPERATURE && column.sensor().isEmpty())
                .findFirst().orElse(null);
        if (main == null) {
            return humidities;
        }
        List<ValueColumn> kept = new ArrayList<>();
        for (ValueColumn humidity : humidities) {
            List<ValueColumn> closer = closerTemperatures(humidity, main);
            if (closer.isEmpty() && !isOnlyOneOutside(humidity, main)) {
                kept.add(humidity);
            } else if (!closer.isEmpty() && main.rule().isEmpty() && !placeOf(main).isEmpty()) {
                askWhich(Stream.concat(Stream.of(main), closer.stream()).toList());
            } else {
                findings.note(Texts.shown(humidity.title())
                        + " is recorded as an extra field, because the main temperature is from another location; "
                        + ImportOptions.CHANNELS + " creates one sensor per location");
            }
        }
        return kept;
    }

    /** Returns the temperature columns that match the humidity's location better than the main temperature does. */
    private List<ValueColumn> closerTemperatures(ValueColumn humidity, ValueColumn main) {
        List<String> location = placeOf(humidity);
        Stream<ValueColumn> others = columns.stream()
                .filter(column -> column.main() == null && column.rule().isEmpty() && isCandidate(column, Quantity.TEMPERATURE));
        if (location.isEmpty()) {
            // In a table with "Outdoor temp" and "Barn temp", a plain "Humidity" may belong to the barn.
            boolean choseOutside = main.rule().isEmpty() && placeOf(main).contains(OUTSIDE);
            return choseOutside ? others.filter(column -> rank(column, columns) == Rank.QUALIFIED).toList() : List.of();
        }
        return placeOf(main).containsAll(location) ? List.of() : others.filter(column -> placeOf(column).containsAll(location)).toList();
    }

    /** Whether both titles name a place, and just one of these is outside. */
    private static boolean isOnlyOneOutside(ValueColumn one, ValueColumn other) {
        if (placeOf(one).isEmpty() || placeOf(other).isEmpty()) {
            return false;
        }
        return placeOf(one).contains(OUTSIDE) != placeOf(other).contains(OUTSIDE);
    }

    private static List<String> placeOf(ValueColumn column) {
        return column.measure().qualifiers().stream()
                .filter(word -> !Vocabulary.AVERAGE.matcher(word).matches() && !TitleWords.MEASURED.matcher(word).matches())
                .map(MainQuantities::normalizePlace).toList();
    }

    private static String normalizePlace(String place) {
        if (Vocabulary.OUTDOOR.matcher(place).matches()) {
            return OUTSIDE;
        }
        return place.matches("in|indoor") ? "inside" : place;
    }

    /**
     * Returns the best column for the quantity, or several if they are channels or one measurement in several units. When the choice of
     * temperature is ambiguous, asks the user to choose.
     */
    private List<ValueColumn> chooseBest(Quantity quantity) {
        List<ValueColumn> candidates = columns.stream()
                .filter(column -> column.rule().isEmpty() && (isCandidate(column, quantity) || mayBeProbe(column, quantity))).toList();
        if (options.hasChannels()) {
            Channels.separate(candidates);
            return candidates;
        }
        if (candidates.stream().anyMatch(column -> mayBeProbe(column, quantity))) {
            askWhich(candidates);
            return List.of();
        }
        Rank top = candidates.stream().map(column -> rank(column, candidates)).max(Comparator.naturalOrder()).orElse(Rank.ASIDE);
        List<ValueColumn> best = candidates.stream().filter(column -> rank(column, candidates) == top).toList();
        boolean isOne = best.stream().map(column -> column.measure().qualifiers()).distinct().count() <= 1
                && (best.stream().map(column -> column.measure().unit()).distinct().count() == best.size()
                        || best.stream().map(column -> column.handle()).distinct().count() == 1);
        List<ValueColumn> choices = candidates.stream().filter(column -> best.contains(column) || isRival(column, best.get(0))).toList();
        if (quantity == Quantity.TEMPERATURE && (!isOne || choices.size() > best.size())) {
            askWhich(choices);
        }
        return isOne ? best : List.of();
    }

    /**
     * Whether the user has to choose between this column and the best-ranked one. Next to "Freezer temp", a plain "Temperature" may be the
     * room's. No word list covers all that people monitor, so every location counts unless it is known to be secondary.
     */
    private boolean isRival(ValueColumn column, ValueColumn best) {
        Measure measure = column.measure();
        if (isWeather || placeOf(column).equals(placeOf(best)) || measure.hasQualifier(TitleWords.OF_LOGGER)) {
            return false;
        }
        boolean isBesideAmbient = Title.of(best.title()).words().contains("ambient") && !measure.hasQualifier(Vocabulary.AUXILIARY);
        return !measure.hasOnlyQualifiers(Vocabulary.SECONDARY) || isBesideAmbient;
    }

    /** Whether a title such as "Fridge upper" may name a probe, not a limit. In weather data, such a title names a high or low. */
    private boolean mayBeProbe(ValueColumn column, Quantity quantity) {
        Stream<TitleMeaning> all = columns.stream().map(each -> TitleMeaning.of(each.title(), ""));
        return quantity == Quantity.TEMPERATURE && !isWeather && TitleMeaning.of(column.title(), "").mayBeProbe(all);
    }

    private void askWhich(List<ValueColumn> temperatures) {
        Stream<OpenQuestion.Choice> one = temperatures.stream().map(column -> new OpenQuestion.Choice(
                column.title() + " is the temperature; the others are extra fields", ImportOptions.MAP, column.handle() + ":temperature"));
        findings.ask(OpenQuestion.choice((temperatures.size() > 1 ? "there are several temperatures ("
                : "a column may hold either a temperature or an alarm limit (")
                + temperatures.stream().limit(6).map(column -> Texts.shown(column.title())).collect(Collectors.joining(", ")) + ")",
                "choose the main temperature with --map TITLE:temperature, or create one sensor per column with " + ImportOptions.CHANNELS,
                Stream.concat(one, Stream.of(new OpenQuestion.Choice("one sensor per column", ImportOptions.CHANNELS, ""))).toList()));
    }

    private boolean isCandidate(ValueColumn column, Quantity quantity) {
        Measure measure = column.measure();
        if (measure.quantity() == null && columns.size() == 1 && Title.of(column.title()).is(Vocabulary.ANY_VALUE)) {
            return quantity == Quantity.TEMPERATURE && remarked.statesTemperatureUnit();
        }
        if (measure.quantity() == null) { // A bare "T" is a temperature if the table also has a humidity.
            return quantity == Quantity.TEMPERATURE && column.title().equalsIgnoreCase("t")
                    && columns.stream().anyMatch(other -> other.measure().quantity() == Quantity.HUMIDITY);
        }
        return measure.quantity() == quantity && measure.isMeasured() && switch (quantity) {
            case TEMPERATURE -> fitsTemperature(column) && !isMisleading(column);
            case HUMIDITY -> !(column.mean() > 105);
            case PRESSURE -> units.isAirPressure(column);
        };
    }

    private static boolean fitsTemperature(ValueColumn column) {
        Measure measure = column.measure();
        if (measure.quantity() != Quantity.TEMPERATURE || !measure.isMeasured()) {
            return false;
        }
        boolean hasOnlyLetterK = !measure.isNamed() && measure.unit().equals("k");
        return !hasOnlyLetterK || (column.mean() > 200 && column.mean() < 400);
    }

    /**
     * Whether the title only appears to be a temperature, like "Temp sensor battery". A bare K may mean potassium, so it counts as kelvin
     * only after a known location.
     */
    private static boolean isMisleading(ValueColumn column) {
        Measure measure = column.measure();
        if (measure.isNamed()) {
            return measure.unit().isEmpty() && measure.hasQualifier(Vocabulary.POWER_SUPPLY)
                    && !TitleMeaning.of(column.title(), "").isUnderstood();
        }
        return measure.unit().equals("k") && column.values().unit().isEmpty() && !column.title().matches("(?i).*(?:kelvin|\u00b0|deg).*")
                && !TitleMeaning.of("temperature " + String.join(" ", measure.qualifiers()), "").isUnderstood();
    }

    private Rank rank(ValueColumn column, List<ValueColumn> all) {
        Measure measure = column.measure();
        if (measure.quantity() == Quantity.HUMIDITY && !place.isEmpty() && measure.qualifiers().equals(place)) {
            return Rank.AT_TEMPERATURE;
        }
        if (measure.hasQualifier(TitleWords.MEASURED) || isBesideSetPoint(column, all)) {
            return Rank.MEASURED;
        }
        if (measure.qualifiers().isEmpty()) {
            return Rank.PLAIN;
        }
        if (measure.hasOnlyQualifiers(Vocabulary.AVERAGE)) {
            return Rank.AVERAGE;
        }
        if (isWeather && measure.hasOnlyQualifiers(Vocabulary.OUTDOOR)) {
            return Rank.OUTDOOR;
        }
        if (measure.quantity() == Quantity.PRESSURE && measure.hasQualifier(Vocabulary.AT_STATION)) {
            return Rank.AT_STATION;
        }
        return isAside(measure) ? Rank.ASIDE : Rank.QUALIFIED;
    }

    /** Whether the column is a thermostat's room value, and an unqualified column changes less often and so is the set point. */
    private boolean isBesideSetPoint(ValueColumn column, List<ValueColumn> all) {
        if (!isThermostat || !column.measure().hasQualifier(Vocabulary.OF_ROOM)) {
            return false;
        }
        return all.stream().anyMatch(other -> other.measure().qualifiers().isEmpty()
                && other.column().changes() < column.column().changes());
    }

    private boolean isAside(Measure measure) {
        return measure.hasQualifier(TitleWords.OF_LOGGER)
                || (isWeather && (measure.hasQualifier(Vocabulary.AUXILIARY) || !measure.isNamed()));
    }
}
