package sensornet.imports.plan;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.imports.cell.Title;
import sensornet.imports.cell.UnitText;
import sensornet.internal.quantity.TitleMeaning;
import sensornet.payload.Numbers;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Texts;
import sensornet.sensor.text.UnitConversion;

/** Chooses the columns that become the temperature, humidity and pressure, and finds their units. */
final class MainQuantities {
    /** Numbers without a unit are taken as Celsius below this mean: a refrigerator has 32 °F or more. */
    private static final double SURELY_CELSIUS = 32;
    private static final double HOTTEST_DAY = 50;
    private static final double LEAST_KELVIN = 60;
    private static final String OUTSIDE = "outside";
    private static final Pattern IMPERIAL = Pattern.compile("(?i).*(?<![a-z])(?:mph|inhg)(?![a-z]).*");
    private static final Pattern PLAIN_SCALE = Pattern.compile("(?i).*(?:(?:" + Vocabulary.TEMPERATURE + ")[ _]?|deg)[cfk]");
    private static final Map<String,
            String> SHOWN = Map.of("c", "\u00b0C", "f", "\u00b0F", "k", "K", "hpa", "hPa", "pa", "Pa", "kpa", "kPa",
            "inhg", "inHg", "mmhg", "mmHg");

    private final List<ValueColumn> columns;
    private final RemarkedUnits remarked;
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
    }

    void choose() {
        Channels.readLetters(columns);
        for (Quantity quantity : Quantity.values()) {
            List<ValueColumn> mapped = columns.stream()
                    .filter(column -> column.rule().flatMap(ColumnRule::quantity).equals(Optional.of(quantity))).toList();
            List<ValueColumn> own = mapped.stream().filter(column -> column.sensor().isEmpty()).toList();
            List<ValueColumn> chosen = own.isEmpty() ? best(quantity) : own;
            if (quantity == Quantity.TEMPERATURE && !chosen.isEmpty()) {
                place = chosen.get(0).measure().qualifiers();
            } else if (quantity == Quantity.HUMIDITY && own.isEmpty() && !options.hasChannels()) {
                chosen = chosen.stream().filter(this::isBesideTemperature).toList();
            }
            Stream.concat(mapped.stream(), chosen.stream()).distinct().forEach(column -> convert(column, quantity));
        }
        if (columns.stream().noneMatch(column -> column.main() == Quantity.TEMPERATURE)) {
            columns.stream().filter(column -> column.rule().isEmpty() && fitsTemperature(column) && isMisleading(column))
                    .forEach(column -> findings.note(Texts.shown(column.title()) + " keeps its name; if it is the temperature, give "
                            + ImportOptions.MAP + ' ' + column.handle() + ":temperature"));
        }
    }

    /** A temperature and a humidity of two places would give a dew point of none. */
    private boolean isBesideTemperature(ValueColumn humidity) {
        ValueColumn main = columns.stream().filter(column -> column.main() == Quantity.TEMPERATURE && column.sensor().isEmpty())
                .findFirst().orElse(null);
        List<String> there = placeOf(humidity);
        if (main == null || there.equals(placeOf(main))) {
            return true;
        }
        List<ValueColumn> rivals = columns.stream().filter(column -> column.main() == null && column.rule().isEmpty()
                && isCandidate(column, Quantity.TEMPERATURE) && (there.isEmpty() ? main.rule().isEmpty() && placeOf(main).contains(OUTSIDE)
                        && rank(column, columns) == 1 : placeOf(column).containsAll(there) && !placeOf(main).containsAll(there))).toList();
        boolean isApart = !there.isEmpty() && !placeOf(main).isEmpty() && there.contains(OUTSIDE) != placeOf(main).contains(OUTSIDE);
        if (!rivals.isEmpty() && main.rule().isEmpty() && !placeOf(main).isEmpty()) {
            askWhich(Stream.concat(Stream.of(main), rivals.stream()).toList());
        } else if (!rivals.isEmpty() || isApart) {
            findings.note(Texts.shown(humidity.title()) + " is of another place than the temperature, and keeps its name; "
                    + ImportOptions.CHANNELS + " makes a sensor of each place");
        }
        return rivals.isEmpty() && !isApart;
    }

    private static List<String> placeOf(ValueColumn column) {
        return column.measure().qualifiers().stream()
                .filter(word -> !Vocabulary.AVERAGE.matcher(word).matches() && !Vocabulary.MEASURED.matcher(word).matches())
                .map(word -> Vocabulary.OUTDOOR.matcher(word).matches() ? OUTSIDE : word.matches("in|indoor") ? "inside" : word).toList();
    }

    /** Several only if they are channels, or one measurement in several units. */
    private List<ValueColumn> best(Quantity quantity) {
        List<ValueColumn> candidates = columns.stream().filter(column -> column.rule().isEmpty() && isCandidate(column, quantity)).toList();
        if (options.hasChannels()) {
            Channels.separate(candidates);
            return candidates;
        }
        int top = candidates.stream().mapToInt(column -> rank(column, candidates)).max().orElse(0);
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
     * A plainer title does not beat what the logger is there for: beside a freezer, "Temperature" may well be that of the room. No list
     * has all that people watch, so it is what yields that has to be known.
     */
    private boolean isRival(ValueColumn column, ValueColumn plainest) {
        Measure measure = column.measure();
        return !isWeather && !placeOf(column).equals(placeOf(plainest)) && !measure.says(Vocabulary.OF_LOGGER)
                && (!measure.saysOnly(Vocabulary.SECONDARY)
                        || Title.of(plainest.title()).words().contains("ambient") && !measure.says(Vocabulary.ASIDE));
    }

    private void askWhich(List<ValueColumn> temperatures) {
        Stream<OpenQuestion.Choice> one = temperatures.stream().map(column -> new OpenQuestion.Choice(
                column.title() + " is the temperature; the others keep their names", ImportOptions.MAP, column.handle() + ":temperature"));
        findings.ask(OpenQuestion.choice("there are several temperatures ("
                + temperatures.stream().limit(6).map(column -> Texts.shown(column.title())).collect(Collectors.joining(", ")) + ")",
                "choose the sensor's own with --map TITLE:temperature, or make each a sensor with " + ImportOptions.CHANNELS,
                Stream.concat(one, Stream.of(new OpenQuestion.Choice("each is a sensor", ImportOptions.CHANNELS, ""))).toList()));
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
            case PRESSURE -> isAir(column, pressureUnit(column));
        };
    }

    private static boolean fitsTemperature(ValueColumn column) {
        Measure measure = column.measure();
        return measure.quantity() == Quantity.TEMPERATURE && measure.isMeasured()
                && (measure.isNamed() || !measure.unit().equals("k") || column.mean() > 200 && column.mean() < 400);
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

    private int rank(ValueColumn column, List<ValueColumn> all) {
        Measure measure = column.measure();
        if (measure.quantity() == Quantity.HUMIDITY && !place.isEmpty() && measure.qualifiers().equals(place)) {
            return 7;
        }
        boolean isBesideSetPoint = isThermostat && measure.says(Vocabulary.OF_ROOM) && all.stream()
                .anyMatch(other -> other.measure().qualifiers().isEmpty() && other.column().changes() < column.column().changes());
        int rank = measure.says(Vocabulary.MEASURED) || isBesideSetPoint ? 6 : measure.qualifiers().isEmpty() ? 5
                : measure.saysOnly(Vocabulary.AVERAGE) ? 4 : isWeather && measure.saysOnly(Vocabulary.OUTDOOR) ? 3
                : measure.quantity() == Quantity.PRESSURE && measure.says(Vocabulary.AT_STATION) ? 2 : 1;
        boolean isAside = measure.says(Vocabulary.OF_LOGGER) || isWeather && (measure.says(Vocabulary.ASIDE) || !measure.isNamed());
        return rank == 1 && isAside ? 0 : rank;
    }

    private void convert(ValueColumn column, Quantity quantity) {
        String ruled = column.rule().map(ColumnRule::unit).orElse("");
        if (quantity == Quantity.TEMPERATURE) {
            temperature(column, ruled);
        } else if (quantity == Quantity.HUMIDITY) {
            humidity(column, ruled);
        } else {
            String said = column.measure().quantity() == quantity ? column.measure().unit() : "";
            String unit = !said.isEmpty() ? said : !ruled.isEmpty() ? ruled : pressureUnit(column);
            if (unit.isEmpty() || said.isEmpty() && ruled.isEmpty() && unit.equals("hpa") && column.mean() > 700 && column.mean() < 790) {
                findings.ask(OpenQuestion.choice(Texts.shown(column.title()) + " has no unit", "give --map " + column.handle()
                        + ":pressure_hpa, or pressure_mmhg and the like", Stream.of("hpa", "mmhg", "inhg", "kpa", "pa").map(each ->
                                new OpenQuestion.Choice(SHOWN.get(each), ImportOptions.MAP, column.handle() + ":pressure_" + each))
                                        .toList()));
            }
            become(column, quantity, unit.isEmpty() ? "hpa" : unit, said.isEmpty() && ruled.isEmpty() ? " by its values" : "");
        }
    }

    private void humidity(ValueColumn column, String ruled) {
        if (ruled.equals(ColumnRule.FRACTION)) {
            column.becomeMain(Quantity.HUMIDITY, "", digits -> {
                String percent = digits.matches(".*[eE].{3,}") ? "" : new BigDecimal(digits).movePointRight(2).toPlainString();
                return Numbers.isNumber(percent) ? percent : null;
            }, "from a fraction");
            return;
        }
        if (ruled.isEmpty() && !column.title().contains("%") && column.most() <= 1 && column.mean() > 0) {
            findings.ask(OpenQuestion.choice(Texts.shown(column.title()) + " is never above 1", "give --map " + column.handle()
                    + ":humidity_fraction, or humidity_pct if it is in percent", Stream.of(ColumnRule.FRACTION, "pct").map(each ->
                            new OpenQuestion.Choice(each, ImportOptions.MAP, column.handle() + ":humidity_" + each)).toList()));
        }
        column.becomeMain(Quantity.HUMIDITY, "", null, "");
    }

    private void temperature(ValueColumn column, String ruled) {
        Measure measure = column.measure();
        boolean isTypeK = measure.unit().equals("k") && column.mean() < LEAST_KELVIN && !column.title().matches(".*(?:[(\\[]K|elvin).*");
        String said = measure.quantity() == Quantity.TEMPERATURE && !isTypeK && !isOverruled(column, ruled) ? measure.unit() : "";
        List<String> above = remarked.scales();
        List<String> beside = columns.stream().map(ValueColumn::measure).filter(other -> other.quantity() == Quantity.TEMPERATURE
                && !other.qualifiers().equals(measure.qualifiers())).map(Measure::unit).filter(unit -> unit.matches("[cf]")).distinct()
                .toList();
        Optional<String> given = options.temperatureUnit();
        if (!said.isEmpty() || ruled.isEmpty() && above.size() == 1) {
            String unit = said.isEmpty() ? above.get(0) : said;
            given.filter(other -> !other.equals(unit)).ifPresent(other -> findings.note(ImportOptions.UNIT + " is not used: the file says "
                    + SHOWN.get(unit)));
            become(column, Quantity.TEMPERATURE, unit, said.isEmpty() ? " as said above the table" : "");
        } else if (!ruled.isEmpty() || given.isPresent()) {
            become(column, Quantity.TEMPERATURE, given.filter(unit -> ruled.isEmpty()).orElse(ruled), " as given");
        } else if (beside.size() == 1) {
            become(column, Quantity.TEMPERATURE, beside.get(0), " like the other columns");
        } else {
            boolean isImperial = columns.stream().anyMatch(other -> IMPERIAL.matcher(other.title()).matches()
                    || other.measure().quantity() == Quantity.PRESSURE && pressureUnit(other).equals("inhg"));
            if (column.mean() >= SURELY_CELSIUS || column.most() > HOTTEST_DAY && column.most() < 130 || isImperial
                    || above.size() > 1 || beside.size() > 1) {
                findings.ask(OpenQuestion.choice("the temperature has no unit, and may be in Fahrenheit or Celsius",
                        "give " + ImportOptions.UNIT + " C, F or K", Stream.of("c", "f", "k").map(unit ->
                                new OpenQuestion.Choice(SHOWN.get(unit), ImportOptions.UNIT, unit.toUpperCase(Locale.ROOT))).toList()));
            }
            findings.note(Texts.shown(column.title()) + " has no unit and is taken as \u00b0C; if it is in \u00b0F, give "
                    + ImportOptions.UNIT + " F");
            become(column, Quantity.TEMPERATURE, "c", " assumed");
        }
    }

    /**
     * A bare letter, as in {@code temp1f} or "Room F temperature", is only a guess at the scale, and a unit in {@code --map} beats it.
     * So does the option for all columns, unless the title is as plain as {@code temperature_c}, or a twin has the other scale.
     */
    private boolean isOverruled(ValueColumn column, String ruled) {
        if (TitleMeaning.spellsScale(column.title()) || !UnitText.temperature(column.values().unit()).isEmpty()) {
            return false;
        }
        Measure own = column.measure();
        boolean hasTwin = columns.stream().map(ValueColumn::measure).filter(other -> other.quantity() == Quantity.TEMPERATURE)
                .anyMatch(other -> other.qualifiers().equals(own.qualifiers()) && !other.unit().equals(own.unit()));
        return !ruled.isEmpty() || options.temperatureUnit().isPresent() && !hasTwin && !PLAIN_SCALE.matcher(column.title()).matches();
    }

    /** The pressures of air in different units are far apart. Empty if neither the file nor the values say one. */
    private String pressureUnit(ValueColumn column) {
        if (column.measure().quantity() == Quantity.PRESSURE && !column.measure().unit().isEmpty()) {
            return column.measure().unit();
        }
        double mean = column.mean();
        boolean isAboutAir = isWeather || column.title().matches("(?i).*(?:bar|air|atm).*")
                || columns.stream().anyMatch(other -> other.measure().quantity() == Quantity.HUMIDITY);
        return isAir(column, remarked.pressure()) ? remarked.pressure() : mean > 500 && mean < 1100 ? "hpa"
                : mean > 50_000 && mean < 110_000 ? "pa" : isAboutAir && mean > 27 && mean < 32 ? "inhg"
                : isAboutAir && mean > 90 && mean < 110 ? "kpa" : "";
    }

    private static boolean isAir(ValueColumn column, String unit) {
        double hectopascals = UnitConversion.of(Quantity.PRESSURE, unit).map(each -> Double.parseDouble(each.convert("1")))
                .orElse(0.0) * column.mean();
        return hectopascals >= 300 && hectopascals <= 1200
                || unit.equals("hpa") && column.measure().isNamed() && Double.isNaN(hectopascals);
    }

    private static void become(ValueColumn column, Quantity quantity, String unit, String why) {
        UnitConversion conversion = UnitConversion.of(quantity, unit).orElseThrow();
        column.becomeMain(quantity, unit, conversion.isIdentity() ? null : conversion::convert,
                conversion.isIdentity() && why.isEmpty() ? ""
                        : (conversion.isIdentity() ? "" : "from ") + SHOWN.getOrDefault(unit, unit) + why);
    }
}
