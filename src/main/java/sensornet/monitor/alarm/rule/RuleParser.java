package sensornet.monitor.alarm.rule;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.base.text.DurationText;
import sensornet.base.text.NearestWord;
import sensornet.base.text.Weekdays;
import sensornet.base.text.ZoneNames;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.StateWords;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.domain.quantity.UnitOfMeasure;

/**
 * Reads a rule. D is a duration, and N a value: {@code until -17} ends an alarm only when the value is back at -17.
 *
 * <pre>
 * SENSOR [QUANTITY] (above N | below N | outside N..M | STATE | unchanged | silent) [for D] [until N]
 *     [during [DAYS] [HH:MM-HH:MM] ZONE] [to CHANNEL[,CHANNEL]]
 * host HOST missing [for D] [to CHANNEL[,CHANNEL]]
 * </pre>
 */
public final class RuleParser {
    public static final int MAX_LENGTH = 300;
    /** The default delay of a {@code missing} rule, long enough for a reboot. */
    public static final long MISSING_MS = 120_000;
    private static final long UNCHANGED_MS = 3_600_000;
    private static final List<String> CONDITIONS = List.of("above", "below", "outside", "unchanged", "silent");
    /** Maps each state word to its default quantity, for rules that name no quantity. */
    private static final Map<String, String> STATES = Map.of("open", "open", "closed", "open", "wet", "wet", "dry", "wet", "on", "on",
            "off", "on");
    private static final String CONDITION_FORMS = "above N, below N, outside N..M, open, unchanged or silent";
    private static final List<String> CLAUSES = List.of("for", "until", "during", "to");
    static final Map<String, String> COLUMNS = Map.of("temperature", Rule.TEMPERATURE, "humidity", "humidity_pct",
            "pressure", "pressure_hpa");
    private static final Pattern NUMBER = Pattern.compile(
            "([-+]?(?:\\d{1,15}(?:[.,]\\d{1,15})?|\\.\\d{1,15})(?:[eE][-+]?\\d{1,2})?)\u00b0?([^\\d.,].*|)");
    private static final Pattern HOURS = Pattern.compile("([01]?\\d|2[0-3]):([0-5]\\d)-([01]?\\d|2[0-3]|24(?=:00)):([0-5]\\d)");

    private final RuleTokenizer words;
    /** The unit to append to temperatures that have none, or empty to leave them unchanged. */
    private final String bareUnit;
    private String quantity = Rule.ANY;
    private Condition condition;
    private long forMs;
    private DailyWindow during;
    private String channel;

    private RuleParser(RuleTokenizer words, String bareUnit) {
        this.bareUnit = bareUnit;
        this.words = words;
    }

    /** @throws RuleException if the text is not a valid rule */
    public static Rule parse(String text) throws RuleException {
        return read(text, "");
    }

    /** Parses a rule, and gives each temperature without a unit the scale {@code bare}: with °F, "above 38" becomes "above 38F". */
    public static Rule parse(String text, TemperatureScale bare) throws RuleException {
        return parse(read(text, bare.name()).text());
    }

    private static Rule read(String text, String bareUnit) throws RuleException {
        if (text.length() > MAX_LENGTH) {
            throw new RuleException("the rule has " + text.length() + " characters: shorten it to " + MAX_LENGTH);
        }
        if (text.chars().anyMatch(c -> Character.isISOControl(c) && !Character.isWhitespace(c))) {
            throw new RuleException("the rule has a control character: type it again");
        }
        return new RuleParser(new RuleTokenizer(text), bareUnit).rule();
    }

    private Rule rule() throws RuleException {
        boolean aboutHost = words.peek(0).equals("host") && (words.peek(2).equals("missing")
                || (!CONDITIONS.contains(words.peek(1)) && !CONDITIONS.contains(words.peek(2))));
        Selector subject = aboutHost ? host() : sensor();
        Set<String> seen = new HashSet<>();
        while (words.hasNext()) {
            String clause = words.take("").toLowerCase(Locale.ROOT);
            if (!seen.add(clause)) {
                throw new RuleException("the rule has \"" + clause + "\" twice: keep one");
            }
            clause(clause);
        }
        return new Rule(words.toString(), subject, quantity, condition, forMs, during, channel);
    }

    private Selector host() throws RuleException {
        words.take("");
        Selector host = new Selector(words.take("a host and \"missing\""));
        String word = words.take("\"missing\"");
        if (!word.equalsIgnoreCase("missing")) {
            throw new RuleException("\"" + word + "\" is not a valid condition for a host: write host " + host + " missing");
        }
        condition = new Condition.Missing();
        forMs = MISSING_MS;
        return host;
    }

    /** Parses the sensor, quantity and condition. A multi-word name needs no quotes, unless its last word could be a quantity. */
    private Selector sensor() throws RuleException {
        StringBuilder name = new StringBuilder(words.take("a sensor and a condition, as in freezer above -15 for 20m"));
        for (int left = wordsBeforeCondition(); left > 0; left--) {
            String word = words.take("");
            String column = word.toLowerCase(Locale.ROOT);
            if (left == 1 && column.matches("[a-z][a-z0-9_]{0,47}")) {
                quantity = COLUMNS.getOrDefault(column, column);
            } else {
                name.append(' ').append(word);
            }
        }
        String word = words.take(CONDITION_FORMS).toLowerCase(Locale.ROOT);
        if (quantity.isEmpty() && !word.equals("silent")) {
            quantity = STATES.getOrDefault(word, Rule.TEMPERATURE);
        }
        condition = switch (word) {
            case "above" -> limits(Double.NEGATIVE_INFINITY, number(amount("a number"), ""));
            case "below" -> limits(number(amount("a number"), ""), Double.POSITIVE_INFINITY);
            case "outside" -> range(amount("a range, such as 2..8"));
            case "unchanged" -> new Condition.Unchanged();
            case "silent" -> new Condition.Silent();
            default -> state(word);
        };
        forMs = word.equals("unchanged") ? UNCHANGED_MS : 0;
        return new Selector(name.toString());
    }

    /** Counts the words before the condition. A column's name may look like a condition, as in {@code door open above 0}. */
    private int wordsBeforeCondition() {
        for (int i = 0; i < words.remaining(); i++) {
            String next = words.peek(i + 1);
            boolean isCondition = CONDITIONS.contains(words.peek(i)) && !CONDITIONS.contains(next);
            boolean isState = STATES.containsKey(words.peek(i)) && (next.isEmpty() || CLAUSES.contains(next));
            if (isCondition || isState) {
                return i;
            }
        }
        return 0;
    }

    private Condition state(String word) throws RuleException {
        if (!STATES.containsKey(word)) {
            throw noCondition(word);
        }
        ColumnMeaning meaning = ColumnMeaning.of(quantity);
        // A "contact" field is ambiguous: 1 means open for some manufacturers, and closed for others.
        if (meaning.unit() != UnitOfMeasure.NONE || meaning.states().filter(own -> own.one().equals("contact")).isPresent()) {
            throw new RuleException("cannot tell which value of " + quantity + " means \"" + word + "\": write above 0 or below 1");
        }
        return StateWords.parse(word, quantity).orElseThrow() == 1 ? limits(Double.NEGATIVE_INFINITY, 0)
                : limits(1, Double.POSITIVE_INFINITY);
    }

    /** Reads a number or range with its unit. The unit may be a separate word, as in messages: {@code -15 °C}. */
    private String amount(String expected) throws RuleException {
        String number = words.take(expected);
        if (!words.peek(0).isEmpty() && UnitOfMeasure.parse(words.peek(0)).isPresent()) {
            return number + words.take("");
        }
        if (!bareUnit.isEmpty() && ColumnMeaning.of(quantity).isCelsius() && !number.matches("(?i).*[a-df-z\u2103\u2109].*")) {
            words.extendLast(bareUnit);
            return number + bareUnit;
        }
        return number;
    }

    /** Reads a duration, and returns it in milliseconds. It may have several words, as in messages: {@code 1 h 30 min}. */
    private long duration() throws RuleException {
        StringBuilder text = new StringBuilder(words.take("a duration, such as 20m"));
        while (DurationText.continues(words.peek(0))) {
            text.append(' ').append(words.take(""));
        }
        return Spans.parse(text.toString());
    }

    private RuleException noCondition(String word) {
        String hint = NearestWord.hint(word, CONDITIONS) + NearestWord.hint(words.peek(0), CONDITIONS);
        return new RuleException("expected a condition, but found \"" + word + "\": write " + CONDITION_FORMS
                + (hint.isEmpty() ? ", and put a name with spaces in quotes" : hint));
    }

    private static Condition limits(double low, double high) {
        return new Condition.Limits(low, high, low, high);
    }

    private Condition range(String text) throws RuleException {
        int dots = text.indexOf("..");
        if (dots < 0 || text.contains("...")) {
            throw new RuleException("\"" + text + "\" is not a valid range: write it as 2..8");
        }
        String upper = text.substring(dots + 2);
        double low = number(text.substring(0, dots), unit(upper)); // In 36..46F, the unit applies to both numbers.
        double high = number(upper, unit(text.substring(0, dots)));
        if (low > high) {
            throw new RuleException("the range " + text + " is empty: write the lower number first");
        }
        return limits(low, high);
    }

    private static String unit(String number) {
        Matcher m = NUMBER.matcher(number.replace('\u2212', '-'));
        return m.matches() ? m.group(2) : "";
    }

    private double number(String text, String impliedUnit) throws RuleException {
        Matcher m = NUMBER.matcher(text.replace('\u2212', '-'));
        if (!m.matches()) {
            throw new RuleException("\"" + text + "\" is not a valid number: write it as -15, 7.5 or 38F");
        }
        if (m.group(1).matches("[-+]?[1-9]\\d{0,2},\\d{3}")) {
            throw new RuleException("the comma in " + text + " is ambiguous: write " + text.replace(",", "") + " or "
                    + text.replace(',', '.'));
        }
        String unit = m.group(2).isEmpty() ? impliedUnit : m.group(2);
        double value = new BigDecimal(m.group(1).replace(',', '.')).doubleValue();
        if (unit.isEmpty() || quantity.endsWith("_" + unit.toLowerCase(Locale.ROOT))) {
            return value;
        }
        // Treat any column whose name ends in _c as Celsius when the value is in °F, as in 38F. Existing stored rules rely on this.
        String column = unit.equalsIgnoreCase("f") && quantity.endsWith("_c") ? Rule.TEMPERATURE : quantity;
        return ColumnMeaning.of(column).typed(value, unit).orElseThrow(() -> new RuleException("the unit of " + text + " does not match "
                + quantity + ": name the quantity, or leave the unit out"));
    }

    private void clause(String clause) throws RuleException {
        if (condition instanceof Condition.Missing && (clause.equals("until") || clause.equals("during"))) {
            throw new RuleException("a rule about a host cannot use \"" + clause + "\": leave it out");
        }
        switch (clause) {
            case "for" -> forMs = duration();
            case "until" -> until(amount("a number"));
            case "during" -> during = window();
            case "to" -> channel = words.takeList("the name of a channel");
            default -> throw new RuleException("\"" + clause + "\" is unexpected: the options after a condition are "
                    + "'for DURATION', 'until N', "
                    + "'during HH:MM-HH:MM ZONE' and 'to CHANNEL'" + NearestWord.hint(clause, CLAUSES));
        }
    }

    /** Parses the {@code until} value, which gives hysteresis. If the rule has two limits, the value applies to the nearer limit. */
    private void until(String text) throws RuleException {
        if (!(condition instanceof Condition.Limits limits)) {
            throw new RuleException("\"until\" works only with 'above', 'below' or 'outside': leave it out");
        }
        double value = number(text, "");
        if (limits.isBad(value)) {
            throw new RuleException("the \"until\" value " + text
                    + " is in the alarm range: choose a value at which the alarm can clear, as in 'below 20 until 30'");
        }
        boolean upper = limits.high() - value <= value - limits.low();
        condition = new Condition.Limits(limits.low(), limits.high(), upper ? limits.low() : value, upper ? value : limits.high());
    }

    private DailyWindow window() throws RuleException {
        String hours = words.takeList("days or hours and a zone, such as Mon-Fri 22:00-06:00 Europe/Berlin");
        Set<DayOfWeek> days = Weekdays.parse(hours);
        if (!days.isEmpty()) {
            hours = words.peek(0).matches("\\d.*") ? words.take("") : "00:00-24:00";
        } else if (Character.isLetter(hours.charAt(0))) {
            throw new RuleException("\"" + hours + "\" is not a valid day or time range: write it as Mon-Fri, Sat,Sun or 22:00-06:00");
        }
        Matcher m = HOURS.matcher(hours);
        if (!m.matches()) {
            throw new RuleException("\"" + hours + "\" is not a valid time range: write it as 22:00-06:00");
        }
        LocalTime from = LocalTime.of(Integer.parseInt(m.group(1)), Integer.parseInt(m.group(2)));
        LocalTime to = LocalTime.of(Integer.parseInt(m.group(3)) % 24, Integer.parseInt(m.group(4)));
        if (from.equals(to) && !m.group(3).equals("24")) {
            throw new RuleException("the hours " + hours + " start and end at the same time: for the whole day, omit \"during\"");
        }
        String zone = words.take("a time zone, such as Europe/Berlin or UTC");
        return new DailyWindow(from, to, zone(zone), days);
    }

    /**
     * Parses a time zone. Java's zone ids take precedence over fixed-offset abbreviations, so that stored rules keep their meaning: CET,
     * for example, includes summer time.
     */
    private static ZoneId zone(String text) throws RuleException {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException e) {
            return ZoneNames.parse(text).orElseThrow(() -> new RuleException("\"" + text
                    + "\" is not a valid time zone: use one such as Europe/Berlin or UTC"
                    + NearestWord.hint(text, ZoneId.getAvailableZoneIds())));
        }
    }
}
