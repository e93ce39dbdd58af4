package sensornet.imports.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.imports.cell.Title;
import sensornet.internal.quantity.TitleMeaning;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Texts;

/** Chooses the columns that become the temperature, humidity and pressure. {@link MainUnits} then finds their units. */
final class MainQuantities {
    private static final String OUTSIDE = "outside";

    /** How well a title suits the main column of its quantity, from the worst to the best. */
    private enum Rank {
        /** Of the logger itself, or a weather station's further probe, as in "CPU temp" and "Soil temp". */
        ASIDE,
        /** With any other word, as in "Freezer temp". */
        QUALIFIED,
        /** The pressure at the station. */
        AT_STATION,
        /** A weather station's value for outdoors. */
        OUTDOOR,
        AVERAGE,
        /** Without a further word, as in "Temperature". */
        PLAIN,
        /** What is measured, and not set, as in "Current temperature". */
        MEASURED,
        /** A humidity with the same further words as the temperature. */
        AT_TEMPERATURE
    }

    private final List<ValueColumn> columns;
    private final RemarkedUnits remarked;
    private final MainUnits units;
    private final ImportOptions options;
    private final Findings findings;
    private final boolean isWeather;
    private final boolean isThermostat;
    /** The qualifiers of the temperature. The humidity that has the same is of the same place. */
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

    /** Leaves out a humidity of another place than the temperature, since the two would give a wrong dew point. It asks or says so. */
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

    /** The temperatures that are more likely than the main one to be of the humidity's place. */
    private List<ValueColumn> closerTemperatures(ValueColumn humidity, ValueColumn main) {
        List<String> there = placeOf(humidity);
        Stream<ValueColumn> others = columns.stream()
                .filter(column -> column.main() == null && column.rule().isEmpty() && isCandidate(column, Quantity.TEMPERATURE));
        if (there.isEmpty()) {
            // Beside "Outdoor temp" and "Barn temp", a plain "Humidity" may well be that of the barn.
            boolean choseOutside = main.rule().isEmpty() && placeOf(main).contains(OUTSIDE);
            return choseOutside ? others.filter(column -> rank(column, columns) == Rank.QUALIFIED).toList() : List.of();
        }
        return placeOf(main).containsAll(there) ? List.of() : others.filter(column -> placeOf(column).containsAll(there)).toList();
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
                .filter(word -> !Vocabulary.AVERAGE.matcher(word).matches() && !Vocabulary.MEASURED.matcher(word).matches())
                .map(MainQuantities::usualWord).toList();
    }

    private static String usualWord(String place) {
        if (Vocabulary.OUTDOOR.matcher(place).matches()) {
            return OUTSIDE;
        }
        return place.matches("in|indoor") ? "inside" : place;
    }

    /** Returns several only if they are channels, or one measurement in several units. It asks if two temperatures are as likely. */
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
        List<ValueColumn> open = candidates.stream().filter(column -> best.contains(column) || isRival(column, best.get(0))).toList();
        if (quantity == Quantity.TEMPERATURE && (!isOne || open.size() > best.size())) {
            askWhich(open);
        }
        return isOne ? best : List.of();
    }

    /**
     * Whether the user has to choose between this column and the one with the plainest title. Beside "Freezer temp", "Temperature" may well
     * be that of the room. No list has all that people watch, so every place is a rival unless it is known to be a secondary one.
     */
    private boolean isRival(ValueColumn column, ValueColumn plainest) {
        Measure measure = column.measure();
        if (isWeather || placeOf(column).equals(placeOf(plainest)) || measure.says(Vocabulary.OF_LOGGER)) {
            return false;
        }
        boolean isBesideAmbient = Title.of(plainest.title()).words().contains("ambient") && !measure.says(Vocabulary.ASIDE);
        return !measure.saysOnly(Vocabulary.SECONDARY) || isBesideAmbient;
    }

    /** Whether it reads like a limit, and may be a temperature. A weather station's "High outside temp" is an extreme. */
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
            return quantity == Quantity.TEMPERATURE && remarked.speaksOfTemperature();
        }
        if (measure.quantity() == null) { // T says enough beside RH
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

    /** Whether only a part of the title speaks of a temperature. A bare K is kelvin behind a known place, and may be potassium. */
    private static boolean isMisleading(ValueColumn column) {
        Measure measure = column.measure();
        if (measure.isNamed()) {
            return measure.unit().isEmpty() && measure.says(Vocabulary.OF_SUPPLY) && !TitleMeaning.of(column.title(), "").isUnderstood();
        }
        return measure.unit().equals("k") && column.values().unit().isEmpty() && !column.title().matches("(?i).*(?:kelvin|\u00b0|deg).*")
                && !TitleMeaning.of("temperature " + String.join(" ", measure.qualifiers()), "").isUnderstood();
    }

    private Rank rank(ValueColumn column, List<ValueColumn> all) {
        Measure measure = column.measure();
        if (measure.quantity() == Quantity.HUMIDITY && !place.isEmpty() && measure.qualifiers().equals(place)) {
            return Rank.AT_TEMPERATURE;
        }
        if (measure.says(Vocabulary.MEASURED) || isBesideSetPoint(column, all)) {
            return Rank.MEASURED;
        }
        if (measure.qualifiers().isEmpty()) {
            return Rank.PLAIN;
        }
        if (measure.saysOnly(Vocabulary.AVERAGE)) {
            return Rank.AVERAGE;
        }
        if (isWeather && measure.saysOnly(Vocabulary.OUTDOOR)) {
            return Rank.OUTDOOR;
        }
        if (measure.quantity() == Quantity.PRESSURE && measure.says(Vocabulary.AT_STATION)) {
            return Rank.AT_STATION;
        }
        return isAside(measure) ? Rank.ASIDE : Rank.QUALIFIED;
    }

    /** Whether it is a thermostat's value of the room, beside a plain one that changes less often and so is the set point. */
    private boolean isBesideSetPoint(ValueColumn column, List<ValueColumn> all) {
        if (!isThermostat || !column.measure().says(Vocabulary.OF_ROOM)) {
            return false;
        }
        return all.stream().anyMatch(other -> other.measure().qualifiers().isEmpty()
                && other.column().changes() < column.column().changes());
    }

    private boolean isAside(Measure measure) {
        return measure.says(Vocabulary.OF_LOGGER) || (isWeather && (measure.says(Vocabulary.ASIDE) || !measure.isNamed()));
    }
}
