package sensornet.alarm;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a rule.
 *
 * <pre>
 * SENSOR [QUANTITY] (above N | below N | outside N..M | unchanged | silent) [for D] [until N] [during HH:MM-HH:MM ZONE] [to CHANNEL]
 * host HOST missing [for D] [to CHANNEL]
 * </pre>
 */
public final class RuleParser {
    public static final int MAX_LENGTH = 300;
    /** The default of {@code missing}: long enough for a reboot. */
    static final long MISSING_MS = 120_000;
    private static final long UNCHANGED_MS = 3_600_000;
    private static final List<String> CONDITIONS = List.of("above", "below", "outside", "unchanged", "silent");
    private static final String CONDITION_FORMS = "above N, below N, outside N..M, unchanged or silent";
    private static final List<String> CLAUSES = List.of("for", "until", "during", "to");
    private static final Map<String, String> COLUMNS = Map.of("temperature", Rule.TEMPERATURE, "humidity", "humidity_pct",
            "pressure", "pressure_hpa");
    private static final Pattern NUMBER = Pattern.compile(
            "([-+]?(?:\\d{1,15}(?:\\.\\d{1,15})?|\\.\\d{1,15})(?:e[-+]?\\d{1,2})?)\u00b0?([cf%]?)");
    private static final Pattern HOURS = Pattern.compile("([01]?\\d|2[0-3]):([0-5]\\d)-([01]?\\d|2[0-3]|24(?=:00)):([0-5]\\d)");

    private final RuleWords words;
    private String quantity = Rule.ANY;
    private Condition condition;
    private long forMs;
    private DailyWindow during;
    private String channel;

    private RuleParser(RuleWords words) {
        this.words = words;
    }

    /** @throws RuleException the text is no rule */
    public static Rule parse(String text) throws RuleException {
        if (text.length() > MAX_LENGTH) {
            throw new RuleException("the rule has " + text.length() + " characters: shorten it to " + MAX_LENGTH);
        }
        if (text.chars().anyMatch(c -> Character.isISOControl(c) && !Character.isWhitespace(c))) {
            throw new RuleException("the rule has a control character: type it again");
        }
        return new RuleParser(new RuleWords(text)).rule();
    }

    private Rule rule() throws RuleException {
        boolean aboutHost = words.peek(0).equals("host") && (words.peek(2).equals("missing")
                || !CONDITIONS.contains(words.peek(1)) && !CONDITIONS.contains(words.peek(2)));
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
            throw new RuleException("\"" + word + "\" is no condition for a host: write host " + host + " missing");
        }
        condition = new Condition.Missing();
        forMs = MISSING_MS;
        return host;
    }

    private Selector sensor() throws RuleException {
        Selector sensor = new Selector(words.take("a sensor and a condition, as in freezer above -15 for 20m"));
        boolean namesQuantity = CONDITIONS.contains(words.peek(1));
        if (namesQuantity) {
            String name = words.take("").toLowerCase(Locale.ROOT);
            if (!name.matches("[a-z][a-z0-9_]{0,47}")) {
                throw new RuleException("\"" + name + "\" is no quantity: if it is part of the sensor's name, put the name in quotes");
            }
            quantity = COLUMNS.getOrDefault(name, name);
        }
        String word = words.take(CONDITION_FORMS).toLowerCase(Locale.ROOT);
        if (!namesQuantity && !word.equals("silent")) {
            quantity = Rule.TEMPERATURE;
        }
        condition = switch (word) {
            case "above" -> limits(Double.NEGATIVE_INFINITY, number(amount("a number"), ""));
            case "below" -> limits(number(amount("a number"), ""), Double.POSITIVE_INFINITY);
            case "outside" -> range(amount("a range, such as 2..8"));
            case "unchanged" -> new Condition.Unchanged();
            case "silent" -> new Condition.Silent();
            default -> throw noCondition(word);
        };
        forMs = word.equals("unchanged") ? UNCHANGED_MS : 0;
        return sensor;
    }

    /** Its unit may stand apart, as messages print it: {@code -15 °C}. */
    private String amount(String expected) throws RuleException {
        String number = words.take(expected);
        return words.peek(0).matches("\u00b0?[cf]|%") ? number + words.take("") : number;
    }

    /** It may have several words, as messages print it: {@code 1 h 30 min}. */
    private long duration() throws RuleException {
        StringBuilder text = new StringBuilder(words.take("a duration, such as 20m"));
        while (Spans.continues(words.peek(0))) {
            text.append(' ').append(words.take(""));
        }
        return Spans.parse(text.toString());
    }

    private RuleException noCondition(String word) {
        String hint = Nearest.hint(word, CONDITIONS) + Nearest.hint(words.peek(0), CONDITIONS);
        return new RuleException("the rule has no condition at \"" + word + "\": write " + CONDITION_FORMS
                + (hint.isEmpty() ? ", and put a name with blanks in quotes" : hint));
    }

    private static Condition limits(double low, double high) {
        return new Condition.Limits(low, high, low, high);
    }

    private Condition range(String text) throws RuleException {
        int dots = text.indexOf("..");
        if (dots < 0 || text.contains("...")) {
            throw new RuleException("\"" + text + "\" is no range: write it as 2..8");
        }
        String upper = text.substring(dots + 2);
        double low = number(text.substring(0, dots), isFahrenheit(upper) ? "f" : ""); // 36..46F
        double high = number(upper, isFahrenheit(text.substring(0, dots)) ? "f" : "");
        if (low > high) {
            throw new RuleException("the range " + text + " is empty: write the lower number first");
        }
        return limits(low, high);
    }

    private static boolean isFahrenheit(String number) {
        return number.endsWith("F") || number.endsWith("f");
    }

    private double number(String text, String impliedUnit) throws RuleException {
        Matcher m = NUMBER.matcher(text.toLowerCase(Locale.ROOT).replace('\u2212', '-'));
        if (!m.matches()) {
            throw new RuleException("\"" + text + "\" is no number: write it as -15, 7.5 or 38F");
        }
        String unit = m.group(2).isEmpty() ? impliedUnit : m.group(2);
        BigDecimal value = new BigDecimal(m.group(1));
        if (unit.equals("f") && quantity.endsWith("_c")) {
            // In decimal, so that 41F is exactly 5 and a reading of 5.0 is not above it.
            return value.subtract(BigDecimal.valueOf(32)).multiply(BigDecimal.valueOf(5)).divide(BigDecimal.valueOf(9),
                    MathContext.DECIMAL64)
                    .doubleValue();
        }
        if (!unit.isEmpty() && !quantity.endsWith(unit.equals("%") ? "_pct" : "_" + unit)) {
            throw new RuleException("the unit of " + text + " does not fit " + quantity + ": name the quantity, or leave the unit out");
        }
        return value.doubleValue();
    }

    private void clause(String clause) throws RuleException {
        if (condition instanceof Condition.Missing && (clause.equals("until") || clause.equals("during"))) {
            throw new RuleException("a rule about a host has no \"" + clause + "\": leave it out");
        }
        switch (clause) {
            case "for" -> forMs = duration();
            case "until" -> until(amount("a number"));
            case "during" -> during = window(words.take("hours and a zone, such as 22:00-06:00 Europe/Berlin"));
            case "to" -> channel = words.take("the name of a channel");
            default -> throw new RuleException("\"" + clause + "\" does not belong there: after the condition come for D, until N, "
                    + "during HH:MM-HH:MM ZONE and to CHANNEL" + Nearest.hint(clause, CLAUSES));
        }
    }

    /** With two limits, the value belongs to the nearer one. */
    private void until(String text) throws RuleException {
        if (!(condition instanceof Condition.Limits limits)) {
            throw new RuleException("\"until\" needs above, below or outside: leave it out");
        }
        double value = number(text, "");
        if (limits.isBad(value)) {
            throw new RuleException("until " + text
                    + " is itself beyond the limit: choose a value on the good side, as in below 20 until 30");
        }
        boolean upper = limits.high() - value <= value - limits.low();
        condition = new Condition.Limits(limits.low(), limits.high(), upper ? limits.low() : value, upper ? value : limits.high());
    }

    private DailyWindow window(String hours) throws RuleException {
        Matcher m = HOURS.matcher(hours);
        if (!m.matches()) {
            throw new RuleException("\"" + hours + "\" are no hours of a day: write them as 22:00-06:00");
        }
        LocalTime from = LocalTime.of(Integer.parseInt(m.group(1)), Integer.parseInt(m.group(2)));
        LocalTime to = LocalTime.of(Integer.parseInt(m.group(3)) % 24, Integer.parseInt(m.group(4)));
        if (from.equals(to) && !m.group(3).equals("24")) {
            throw new RuleException("the hours " + hours + " begin when they end: leave \"during\" out for the whole day");
        }
        String zone = words.take("a time zone, such as Europe/Berlin or UTC");
        try {
            return new DailyWindow(from, to, ZoneId.of(zone));
        } catch (DateTimeException e) {
            throw new RuleException("\"" + zone + "\" is no time zone: write one such as Europe/Berlin or UTC"
                    + Nearest.hint(zone, ZoneId.getAvailableZoneIds()));
        }
    }
}
