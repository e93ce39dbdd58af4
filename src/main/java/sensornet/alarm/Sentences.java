package sensornet.alarm;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Rules, values and times in words that a half-asleep person understands. */
public final class Sentences {
    /** By the end of a quantity's name. */
    private static final Map<String, String> UNITS = Map.ofEntries(Map.entry("_c", "\u00b0C"), Map.entry("_f", "\u00b0F"),
            Map.entry("_pct", "%"), Map.entry("_hpa", "hPa"), Map.entry("_kpa", "kPa"), Map.entry("_pa", "Pa"), Map.entry("_ppm", "ppm"),
            Map.entry("_ppb", "ppb"), Map.entry("_v", "V"), Map.entry("_mv", "mV"), Map.entry("_a", "A"), Map.entry("_ma", "mA"),
            Map.entry("_w", "W"), Map.entry("_kw", "kW"), Map.entry("_kwh", "kWh"), Map.entry("_lux", "lx"), Map.entry("_mm", "mm"),
            Map.entry("_cm", "cm"), Map.entry("_kg", "kg"), Map.entry("_rpm", "rpm"), Map.entry("_m_s", "m/s"), Map.entry("_km_h", "km/h"),
            Map.entry("_us_cm", "\u00b5S/cm"), Map.entry("_ug_m3", "\u00b5g/m\u00b3"));
    private static final int MOST_NAMED = 5;
    /** Only a conversion or a derived quantity gives more digits than this. */
    private static final int MEASURED_DIGITS = 12;

    private Sentences() {
    }

    /** Such as "Alarm when freezer is above -15 °C for 20 min." */
    public static String describe(Rule rule) {
        return describe(rule, rule.subject().text());
    }

    /** The same with another word for its sensor. */
    public static String describe(Rule rule, String subject) {
        String lasting = rule.forMs() == 0 ? "" : " for " + Spans.words(rule.forMs());
        String who = rule.isAboutHosts() ? (rule.subject().isPattern() ? "a host that matches " : "host ") + subject
                : subject(rule.subject().isPattern() ? "a sensor that matches " + subject : subject, rule.quantity());
        String text = "Alarm when " + who;
        if (rule.condition() instanceof Condition.Limits limits) {
            text += " is " + beyond(limits, rule.quantity()) + lasting;
            if (limits.goodLow() > limits.low() || limits.goodHigh() < limits.high()) {
                text += ", until it is back at "
                        + (limits.goodLow() > limits.low() ? amount(limits.goodLow(), rule.quantity()) + " or above"
                        : amount(limits.goodHigh(), rule.quantity()) + " or below");
            }
        } else if (rule.condition() instanceof Condition.Silent) {
            text += " is silent" + (lasting.isEmpty() ? " for three of its usual intervals, and at least 1 min" : lasting);
        } else {
            text += (rule.isAboutHosts() ? " is missing" : " is unchanged") + lasting;
        }
        DailyWindow during = rule.during();
        return text + (during == null ? "" : ", between " + during.from() + " and " + during.to() + " (" + during.zone().getId() + ")")
                + (rule.channel() == null ? "." : "; tell only " + rule.channel() + ".");
    }

    private static String beyond(Condition.Limits limits, String quantity) {
        String below = Double.isFinite(limits.low()) ? "below " + amount(limits.low(), quantity) : "";
        String above = Double.isFinite(limits.high()) ? "above " + amount(limits.high(), quantity) : "";
        return below + (below.isEmpty() || above.isEmpty() ? "" : " or ") + above;
    }

    /** The limit that this bad value has passed, such as "above -15 °C". */
    static String passed(Condition.Limits limits, double value, String quantity) {
        return value > limits.high() ? "above " + amount(limits.high(), quantity) : "below " + amount(limits.low(), quantity);
    }

    /** "Freezer 1" for the temperature, else such as "tank (level)". */
    static String subject(String name, String quantity) {
        return quantity.equals(Rule.TEMPERATURE) || quantity.isEmpty() ? name : name + " (" + label(quantity) + ")";
    }

    static String label(String quantity) {
        return quantity.substring(0, quantity.length() - ending(quantity).length()).replace('_', ' ');
    }

    /** With its unit, such as "-12.5 °C". */
    public static String amount(double value, String quantity) {
        BigDecimal number = BigDecimal.valueOf(value).stripTrailingZeros();
        if (number.precision() > MEASURED_DIGITS) {
            number = number.round(new MathContext(Math.max(0, number.precision() - number.scale()) + 2)).stripTrailingZeros();
        }
        String ending = ending(quantity);
        return (Math.abs(number.scale()) > MEASURED_DIGITS ? number.toString() : number.toPlainString())
                + (ending.isEmpty() ? "" : " " + UNITS.get(ending));
    }

    private static String ending(String quantity) {
        return UNITS.keySet().stream().filter(quantity::endsWith).max(Comparator.comparingInt(String::length)).orElse("");
    }

    /** "03:12", with the day if that is not today. */
    static String clock(long time, long now, ZoneId zone) {
        ZonedDateTime then = Instant.ofEpochMilli(time).atZone(zone);
        ZonedDateTime today = Instant.ofEpochMilli(now).atZone(zone);
        String form = then.toLocalDate().equals(today.toLocalDate()) ? "HH:mm" : then.getYear() == today.getYear() ? "d MMM HH:mm"
                : "d MMM yyyy HH:mm";
        return DateTimeFormatter.ofPattern(form, Locale.ENGLISH).format(then);
    }

    /** "a, b and c", or the first few and how many more. */
    static String some(List<String> names) {
        int last = names.size() - 1;
        if (last >= MOST_NAMED) {
            return String.join(", ", names.subList(0, MOST_NAMED - 1)) + " and " + (names.size() - MOST_NAMED + 1) + " more";
        }
        return last < 1 ? String.join("", names) : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }
}
