package sensornet.sensor.imports.plan;

import java.nio.charset.Charset;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sensornet.base.text.ZoneNames;
import sensornet.sensor.imports.cell.DateOrder;
import sensornet.sensor.imports.cell.NumberText;
import sensornet.sensor.imports.cell.Stamp;
import sensornet.sensor.imports.cell.TimeText;
import sensornet.sensor.imports.cell.ZoneText;
import sensornet.sensor.imports.file.LoneDash;
import sensornet.sensor.source.SensorIds;

/** The user's import settings, given as options or as answers to questions. Immutable. */
public final class ImportOptions {
    public static final String SENSOR = "--sensor";
    public static final String ZONE = "--time-zone";
    public static final String MAP = "--map";
    public static final String UNIT = "--temperature-unit";
    public static final String DECIMAL = "--decimal";
    public static final String NO_VALUE = "--no-value";
    public static final String START = "--start";
    /** The option for the interval between rows. This class expects its value as an ISO 8601 duration, such as PT5M. */
    public static final String EVERY = "--every";
    public static final String SHEET = "--sheet";
    public static final String CHANNELS = "--channels";
    public static final String FORCED_ZONE = "--force-time-zone";
    public static final String HEADER = "--header";
    public static final String SEPARATOR = "--separator";
    public static final String FACTOR = "--factor";
    public static final String LONE_DASH = "--lone-dash";
    public static final String ENCODING = "--encoding";
    public static final ImportOptions NONE = new ImportOptions(Map.of());
    /** The key for the group's display unit. It is not a command-line option, because the peer supplies it. */
    private static final String FAHRENHEIT_GROUP = "Fahrenheit group";
    private static final String NO_CODES = "none";
    private static final Map<String, Character> SEPARATORS = Map.of("comma", ',', "semicolon", ';', "tab", '\t', "\\t", '\t', "bar", '|',
            "blank", ' ', "space", ' ');

    private final Map<String, List<String>> given;

    private ImportOptions(Map<String, List<String>> given) {
        this.given = given;
    }

    /**
     * Returns a copy of these options with one option added.
     *
     * @param value the option's value, or empty for a flag
     * @throws IllegalArgumentException with a one-line message for the user, if the value is invalid or date orders conflict
     */
    public ImportOptions with(String option, String value) {
        check(option, value);
        Map<String, List<String>> more = new TreeMap<>(given);
        List<String> values = new ArrayList<>(all(option));
        values.add(value);
        more.put(option, List.copyOf(values));
        if (Arrays.stream(DateOrder.values()).filter(order -> more.containsKey(order.option())).count() > 1) {
            throw new IllegalArgumentException("give only one of --day-first, --month-first and --year-first");
        }
        return new ImportOptions(more);
    }

    private static void check(String option, String value) {
        switch (option) {
            case SENSOR -> checkSensor(value);
            case ZONE -> ZoneText.given(value);
            case FORCED_ZONE -> require(ZoneNames.parse(value, ZoneOffset.UTC).isPresent(), option, value, "a zone such as UTC or +01:00");
            case HEADER -> require(value.matches("none|\\d{1,4}"), option, value, "a line number below 10000, or none");
            case SEPARATOR -> require(SEPARATORS.containsKey(value) || value.matches("[\\p{Punct} \\t&&[^\"]]"), option, value,
                    "comma, semicolon, tab, bar, blank, or a single character");
            case ENCODING -> require(Charset.forName(value, null) != null, option, value, "an encoding such as UTF-8 or windows-1251");
            case FACTOR -> FactorRule.parse(value);
            case MAP -> ColumnRule.parse(value);
            case UNIT -> require(value.matches("(?i)\u00b0?[CFK]|celsius|fahrenheit|kelvin"), option, value, "C, F or K");
            case LONE_DASH -> require(value.matches("minus|punctuation"), option, value, "minus or punctuation");
            case DECIMAL -> require(value.matches("point|comma"), option, value, "point or comma");
            case NO_VALUE -> require(value.equals(NO_CODES) || NumberText.parse(value) != null, option, value, "a number, or none");
            case START -> {
                Stamp start = TimeText.parse(value);
                require(start != null && start.form() == Stamp.Form.CERTAIN && start.date(DateOrder.YEAR_FIRST) != null, option, value,
                        "a time such as 2025-03-01T12:00");
            }
            default -> { }
        }
    }

    private static void checkSensor(String value) {
        try {
            SensorIds.check(SENSOR, value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + "; a sensor's name works only with a running peer that knows it", e);
        }
    }

    private static void require(boolean holds, String option, String value, String rule) {
        if (!holds) {
            throw new IllegalArgumentException(option + ' ' + value + " must be " + rule);
        }
    }

    private List<String> all(String option) {
        return given.getOrDefault(option, List.of());
    }

    private Optional<String> last(String option) {
        return all(option).stream().reduce((earlier, later) -> later);
    }

    Optional<String> sensor() {
        return last(SENSOR);
    }

    Optional<String> sheet() {
        return last(SHEET);
    }

    boolean hasChannels() {
        return given.containsKey(CHANNELS);
    }

    Optional<ZoneId> zone() {
        return forcedZone().or(() -> last(ZONE).map(ZoneText::given));
    }

    Optional<ZoneId> forcedZone() {
        return last(FORCED_ZONE).map(ZoneText::given);
    }

    /** Returns the line number given with {@code --header}, or 0 for {@code --header none}. */
    Optional<Long> headerLine() {
        return last(HEADER).map(line -> line.equals("none") ? 0 : Long.parseLong(line));
    }

    public Optional<Character> separator() {
        return last(SEPARATOR).map(name -> SEPARATORS.getOrDefault(name, name.charAt(0)));
    }

    public Optional<Charset> encoding() {
        return last(ENCODING).map(Charset::forName);
    }

    public LoneDash loneDash() {
        return last(LONE_DASH).map(word -> LoneDash.valueOf(word.toUpperCase(Locale.ROOT))).orElse(LoneDash.UNKNOWN);
    }

    /** Returns a copy for a group that shows temperatures in °F, where a temperature without a unit is not assumed to be in °C. */
    public ImportOptions forFahrenheitGroup() {
        return with(FAHRENHEIT_GROUP, "");
    }

    boolean isForFahrenheitGroup() {
        return given.containsKey(FAHRENHEIT_GROUP);
    }

    List<FactorRule> factors() {
        return all(FACTOR).stream().map(FactorRule::parse).toList();
    }

    Optional<DateOrder> order() {
        return Arrays.stream(DateOrder.values()).filter(order -> given.containsKey(order.option())).findFirst();
    }

    public List<ColumnRule> rules() {
        return all(MAP).stream().map(ColumnRule::parse).toList();
    }

    /** Returns the value of {@code --temperature-unit}, normalized to {@code c}, {@code f} or {@code k}. */
    Optional<String> temperatureUnit() {
        return last(UNIT).map(unit -> unit.replace("\u00b0", "").substring(0, 1).toLowerCase(Locale.ROOT));
    }

    Optional<Boolean> decimalComma() {
        return last(DECIMAL).map("comma"::equals);
    }

    List<Double> noValueCodes() {
        return all(NO_VALUE).stream().filter(code -> !code.equals(NO_CODES)).map(code -> NumberText.parse(code).value()).toList();
    }

    boolean detectsNoValueCodes() {
        return !all(NO_VALUE).contains(NO_CODES);
    }

    Optional<Stamp> start() {
        return last(START).map(TimeText::parse);
    }

    Optional<Duration> every() {
        return last(EVERY).map(Duration::parse);
    }
}
