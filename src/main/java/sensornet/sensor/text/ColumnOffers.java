package sensornet.sensor.text;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sensornet.internal.quantity.Dimension;
import sensornet.internal.quantity.TitleMeaning;
import sensornet.internal.quantity.TitleWords;
import sensornet.payload.Numbers;
import sensornet.payload.QuantityNames;
import sensornet.sensor.source.FieldNames;
import sensornet.sensor.source.FieldRules;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Range;

/**
 * Finds the fields of a line that could be its temperature, humidity or pressure, and says how strong the claim of each is.
 * {@link MainColumns} chooses among them. Not thread-safe.
 */
final class ColumnOffers {
    /** Objects whose temperature is that of the electronics, or a limit. Tasmota calls the thermistor of a relay ANALOG. */
    private static final Pattern ELECTRONICS = Pattern.compile("(?i)(?:^|\\.)(?:switch|relay|cover|light|rgbw?|dimmer|sys|system|board"
            + "|device|internal|chip|mcu|battery|analog|min|max|range)[:_]?\\d*\\.");
    /** Numbered probes after the first, and names that the manual gives as columns of their own. */
    private static final Pattern ALWAYS_EXTRA = Pattern.compile("(?:.*_)?(?:temp|temperature|hum|humidity|pressure)_?(?:[2-9]|\\d\\d)"
            + "(?:_[a-z]+)?|.*_temp\\d+_[a-z_]{3,}|water_temperature_c|temperature_object_c|temp_soil_c|device_temperature|.*_id");
    /** The weather in kelvin, from -43 to 57 °C. */
    private static final Range KELVINS = Range.of("230", "330");
    private static final Pattern OF_WEATHER = Pattern.compile("(?:^|_)(?:environment|outside|outdoor|sea|weather)");
    /** A title such as {@code temp_timer} is a setting. Any other unknown word behind the quantity may be a place. */
    private static final Pattern SETTING = Pattern.compile("wait|time|timer|duration|control|ctrl|fan|relay|switch|state|on|off|sensors"
            + "|sensitivity");
    /** Without "pv": beside a plain temperature, that is a solar panel. */
    static final Pattern PRESENT = Pattern.compile("(?!pv)(?:curr?|" + TitleWords.MEASURED + ")");

    /** Why a field may be a main one, from the weakest reason to the strongest. */
    enum Reason { ELECTRONICS, TITLE, INNER_NAME, NAME }

    /** Decides between fields that have the same reason, from the weakest to the strongest. */
    enum Rank {
        /** Of the electronics and of inner objects, where the first field counts. */
        NONE,
        /** The titles: a {@code t} beside a humidity, {@code Box temp}, {@code Temperatur} and {@code current_temp}. */
        LETTER, PLACED, PLAIN, CURRENT,
        /** The names: {@code air_pressure}, {@code temp_f}, {@code temp} and {@code temperature_c}. */
        OF_AIR, OTHER_UNIT, OUR_UNIT, OUR_COLUMN
    }

    /** A field that could fill a main column. */
    record Offer(NamedField field, Unit unit, Reason reason, Rank rank) {
        boolean beats(Offer other) {
            if (other == null) {
                return true;
            }
            return reason == other.reason ? rank.compareTo(other.rank) > 0 : reason.compareTo(other.reason) > 0;
        }

        boolean isFor(Quantity quantity) {
            return unit.quantity() == quantity;
        }

        String name() {
            return field.meaning().name();
        }

        /** Thermostats send their set point as {@code temperature}, and what they measure as {@code current_temperature}. */
        boolean isSetPointOf(Offer other) {
            boolean mayBePair = reason != Reason.TITLE && other.reason == Reason.TITLE && other.isFor(unit.quantity());
            return mayBePair && other.title().qualifiers().size() == 1 && other.title().says(PRESENT) && object().equals(other.object());
        }

        /** Whether it is the same value in a second unit. */
        boolean isTwinOf(Offer other) {
            return !unit.equals(other.unit) && title().qualifiers().equals(other.title().qualifiers());
        }

        boolean isTitleOfTemperature() {
            return reason == Reason.TITLE && isFor(Quantity.TEMPERATURE);
        }

        private TitleMeaning title() {
            return FieldTitles.of(field.field());
        }

        private String object() {
            return field.field().path().replaceFirst("(?i)[^.]*(?:\\.value)?$", "");
        }

        boolean isMapped(FieldRules wanted) {
            return field.isMapped(wanted);
        }

        /** Returns the column that a temperature gets as an extra field, which has a suffix if its value is converted. */
        String extraColumn(List<NamedField> line) {
            Unit sent = Quantities.unit(field, unit, line);
            boolean isConverted = !unit.said() && sent != null && !sent.isOurs();
            String column = isConverted ? FieldNames.of(name() + "_c") : name();
            return QuantityNames.isName(column) ? column : column + "_2";
        }

        boolean mayBeLimit() {
            return rank == Rank.PLACED && !title().isMeasured();
        }

        boolean mayBeFahrenheit(List<NamedField> line) {
            boolean mayBe = isTitleOfTemperature() && !unit.said() && TitleWords.MODEL_AND_F.matcher(field.field().name()).matches();
            return mayBe && unit.equals(Quantities.unit(field, unit, line)) && !field.text().matches(".*[CF]");
        }

        /** The value of {@code map} that gives it the column. */
        String map() {
            return name() + ':' + unit.mapped();
        }
    }

    private final KeptColumns kept;
    private final Omissions omissions;
    private final Predicate<String> hasTemperature;
    private final MappedColumns mapped;
    private final SetPoints setPoints;

    /** The offers of one line in the order of its fields, and the set points that were taken out of them. */
    record Offers(List<Offer> open, List<Offer> setPoints) {
    }

    /** @param hasTemperature tells whether a sensor's temperature has been chosen since startup */
    ColumnOffers(KeptColumns kept, Omissions omissions, Predicate<String> hasTemperature, MappedColumns mapped, SetPoints setPoints) {
        this.kept = kept;
        this.omissions = omissions;
        this.hasTemperature = hasTemperature;
        this.mapped = mapped;
        this.setPoints = setPoints;
    }

    Offers of(String id, List<NamedField> fields, FieldRules wanted) {
        boolean isTyre = false;
        boolean isRelay = false;
        for (NamedField each : fields) {
            isTyre |= each.text().equals("TPMS") && each.field().path().equals("type");
            isRelay |= each.field().path().equals("overtemperature"); // Shelly's first generation has it beside its own
        }
        List<Offer> offers = new ArrayList<>();
        for (NamedField each : fields) {
            boolean isGuess = !each.isMapped(wanted);
            Offer offer = each.meaning().unit() != null ? byName(each, isRelay && isGuess) : byTitle(id, each, fields, wanted);
            if (offer == null || (isTyre && isGuess && offer.isFor(Quantity.PRESSURE))) {
                continue;
            }
            String column = offer.unit.quantity().column;
            if (mapped.excludes(id, each, column, fields, wanted)) {
                omissions.sayOnce(offer.name(), () -> each.asSent() + " is an extra field, since map= gives " + column + " to another one");
            } else {
                offers.add(offer);
            }
        }
        List<Offer> extra = setPoints.find(id, offers, fields, wanted);
        for (Offer setPoint : extra) {
            omissions.sayOnce(setPoint.name(), () -> setPoint.field.asSent() + " is taken for a set point, and is an extra field; map="
                    + setPoint.map() + " says that it is measured");
            offers.remove(setPoint);
        }
        for (Offer doubted : offers.stream().filter(each -> mayBeKelvin(id, each, fields)).toList()) {
            omissions.sayOnce(doubted.name(), () -> doubted.field.asSent() + " may be in kelvin, and is an extra field; map="
                    + doubted.name() + ":temperature_k or :temperature_c says which it is");
            // Weaker fields go too. They would have the column only until this one falls below the range of kelvins.
            offers.removeIf(each -> each.equals(doubted) || (each.isFor(Quantity.TEMPERATURE) && doubted.beats(each)));
        }
        return new Offers(offers, extra);
    }

    /** Weather services and NMEA 2000 send kelvin and do not say so. An oven gets that hot too, but has been cooler before. */
    private boolean mayBeKelvin(String id, Offer offer, List<NamedField> fields) {
        if (!offer.isFor(Quantity.TEMPERATURE) || offer.unit.said() || !isWeatherInKelvin(offer.field.text())) {
            return false;
        }
        boolean hasUnitBeside = !offer.unit.equals(Quantities.unit(offer.field, offer.unit, fields));
        if (hasUnitBeside || hasTemperature.test(id)) {
            return false;
        }
        return fields.stream().anyMatch(each -> isOfWeather(each, offer)) && !kept.hasMain(id, Quantity.TEMPERATURE);
    }

    private static boolean isWeatherInKelvin(String text) {
        if (!text.startsWith("2") && !text.startsWith("3")) {
            return false; // most values need no parsing
        }
        return Numbers.isNumber(text) && Double.parseDouble(text) <= 1e9 && KELVINS.holds(BigDecimal.valueOf(Double.parseDouble(text)));
    }

    private static boolean isOfWeather(NamedField field, Offer offer) {
        Meaning meaning = field.meaning();
        String about = field.field().name().equalsIgnoreCase("source") ? FieldNames.of(field.text()) : offer.name();
        return OF_WEATHER.matcher(about).find() || meaning.name().equals("pgn")
                || (meaning.unit() != null && meaning.unit().quantity() == Quantity.HUMIDITY);
    }

    private static Offer byName(NamedField field, boolean isRelay) {
        Unit unit = field.meaning().unit();
        String name = field.meaning().name();
        if ((isRelay && name.matches("temperature|tmp_t[cf]")) || (field.meaning().inner() && isOfElectronics(field.field().path()))) {
            return new Offer(field, unit, Reason.ELECTRONICS, Rank.NONE);
        }
        if (field.meaning().inner()) {
            return new Offer(field, unit, Reason.INNER_NAME, Rank.NONE);
        }
        return new Offer(field, unit, Reason.NAME, rankOfName(name, unit));
    }

    private static Rank rankOfName(String name, Unit unit) {
        if (Unit.saysWhere(name)) {
            return Rank.OF_AIR;
        }
        if (name.equals(unit.quantity().column)) {
            return Rank.OUR_COLUMN;
        }
        return unit.isOurs() ? Rank.OUR_UNIT : Rank.OTHER_UNIT;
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
        boolean isT = field.field().path().equalsIgnoreCase("t") && hasHumidity(fields);
        boolean isOpen = title.mayBeProbe(fields.stream().map(each -> FieldTitles.of(each.field()))) && mayBeProbe(id, field, title);
        boolean mayCount = isOpen || title.isMeasured();
        if ((!isT && !mayCount) || isAlwaysExtra(field, title) || KeptColumns.isInOptions(wanted, name)) {
            return null;
        }
        if (isT) {
            return new Offer(field, Unit.of(Quantity.TEMPERATURE, title.unit()), Reason.TITLE, Rank.LETTER);
        }
        Unit unit = Unit.of(Quantity.measuring(title.quantity()), title.unit());
        if (!isOpen && !title.isUnderstood() && !hasFilledColumn(id, name, title, unit.quantity())) {
            return null;
        }
        return new Offer(field, unit, Reason.TITLE, rankOfTitle(title));
    }

    /** What a limit belongs to may come in another line, so the sensor's columns count too. */
    private boolean mayBeProbe(String id, NamedField field, TitleMeaning title) {
        Stream<String> columns = Stream.concat(kept.inFile(id).stream(), Stream.of(kept.titleSoFar(id, Quantity.TEMPERATURE)));
        return !field.text().matches("true|false") && !isOfElectronics(field.field().path())
                && title.mayBeProbe(columns.map(FieldTitles::of));
    }

    private static boolean hasHumidity(List<NamedField> fields) {
        return fields.stream().map(each -> FieldTitles.of(each.field()))
                .anyMatch(title -> title.isUnderstood() && title.quantity() == Dimension.PERCENTAGE);
    }

    private static boolean isAlwaysExtra(NamedField field, TitleMeaning title) {
        return title.says(TitleWords.OF_LOGGER) || Meaning.isOfProcessor(field.field().path(), field.field().name())
                || ALWAYS_EXTRA.matcher(field.meaning().name()).matches();
    }

    /**
     * Release 0.4.0 gave a main column to titles that are understood only in part, such as {@code temp_sauna}. Such a field goes on
     * there. It shows in a file that has values in the main column, and no column of the field's own name; or in the logbook.
     */
    private boolean hasFilledColumn(String id, String name, TitleMeaning title, Quantity quantity) {
        if (kept.title(id, quantity).filter(stored -> stored.name().equals(name)).isPresent()) {
            return true;
        }
        return !title.says(SETTING) && kept.hasMain(id, quantity) && !kept.inFile(id).contains(name);
    }

    private static Rank rankOfTitle(TitleMeaning title) {
        if (title.isMeasured() && title.says(TitleWords.MEASURED)) {
            return Rank.CURRENT;
        }
        return title.qualifiers().isEmpty() ? Rank.PLAIN : Rank.PLACED;
    }
}
