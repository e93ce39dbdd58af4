package sensornet.sensor.source;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Times in other forms than ISO 8601 that can only be read in one way: with the name of the month, with the
 * year in front or points between the numbers, and with AM or PM. {@code 01/03/2026} has two meanings and is left as it is.
 */
final class TimeForms {
    private static final Pattern USUAL = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:");
    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})([-/.])(\\d{1,2})\\2(\\d{1,2})[T ]+(\\d{1,2})(:\\d\\d.*)");
    private static final Pattern POINTS = Pattern.compile("(\\d{1,2})\\.(\\d{1,2})\\.(\\d{4})[T ]+(\\d{1,2})(:\\d\\d.*)");
    private static final Pattern NO_SIGNS = Pattern.compile("(\\d{4})(\\d\\d)(\\d\\d)T?(\\d\\d)(\\d\\d)?(\\d\\d)?(\\D.*)?");
    /**
     * An hour, as weather services write it: {@code 2024010411}. As seconds since 1970 this would be after 2033.
     */
    private static final Pattern HOUR = Pattern.compile("20\\d\\d(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\\d|3[01])(?:[01]\\d|2[0-3])");
    /** As in mail, {@code Thu, 4 Jan 2024 11:05:31 +0000}, and with dashes. */
    private static final Pattern DAY_FIRST = Pattern.compile("(?:[A-Z]{3,9},? ?)?(\\d{1,2})([ -])([A-Z]{3,9})\\2(\\d{4}),?[T ]+(\\d{1,2})(:\\d\\d.*)");
    /** {@code Jan 4, 2024, 11:05:31}, and {@code Thu Jan 04 2024 11:05:31 GMT+0100} as JavaScript prints it. */
    private static final Pattern MONTH_FIRST = Pattern.compile("(?:[A-Z]{3,9},? )?([A-Z]{3,9}) (\\d{1,2}),? (\\d{4}),?[T ]+(\\d{1,2})(:\\d\\d.*)");
    /** The command {@code date}, and C. */
    private static final Pattern YEAR_LAST = Pattern.compile("[A-Z]{3} ([A-Z]{3}) +(\\d{1,2}) (\\d\\d)(:\\d\\d:\\d\\d)( GMT| UTC)? (\\d{4})");
    private static final Pattern CLOCK = Pattern.compile("(?<= )(\\d{1,2}):(\\d{1,2}):(\\d{1,2})(?!\\d)");
    private static final Pattern HALF_DAY = Pattern.compile("(?<=[T ])(\\d{1,2})(:\\d\\d(?::\\d\\d(?:[.,]\\d+)?)?)[ \u202f]?([AP])\\.?M\\b\\.?");
    /** The name of a zone beside its offset, as Java, Go and JavaScript print it. */
    private static final Pattern NAME = Pattern.compile("(?<=\\d(?:Z|[+-]\\d\\d:?\\d\\d| [+-]\\d{4}))(?:\\[[A-Z_/+-]+]| [A-Z]{3,5}| \\(.*\\))$");
    private static final Pattern NAME_IN_FRONT = Pattern.compile("(?<=\\d) ?(?:UTC|GMT)(?=[+-]\\d\\d:?\\d\\d)");
    private static final List<String> MONTHS = List.of("JANUARY", "FEBRUARY", "MARCH", "APRIL", "MAY", "JUNE", "JULY", "AUGUST", "SEPTEMBER", "OCTOBER", "NOVEMBER", "DECEMBER");

    private TimeForms() {
    }

    /** Whether the text is an hour without signs between its parts. */
    static boolean isHour(String text) {
        return HOUR.matcher(text).matches();
    }

    /** The same time in a form of ISO 8601, or the text itself. It is in upper case. */
    static String iso(String text) {
        String plain = NAME.matcher(NAME_IN_FRONT.matcher(ofWholeDay(padded(text))).replaceFirst("")).replaceFirst("");
        if (USUAL.matcher(plain).lookingAt()) {
            return plain;
        }
        Matcher m = YEAR_FIRST.matcher(plain);
        if (m.matches()) {
            return iso(m.group(1), m.group(3), m.group(4), m.group(5), m.group(6));
        }
        m = POINTS.matcher(plain);
        if (m.matches()) {
            return iso(m.group(3), m.group(2), m.group(1), m.group(4), m.group(5));
        }
        m = NO_SIGNS.matcher(plain);
        if (m.matches()) {
            return iso(m.group(1), m.group(2), m.group(3), m.group(4), ":" + (m.group(5) == null ? "00" : m.group(5))
                    + (m.group(6) == null ? "" : ":" + m.group(6)) + (m.group(7) == null ? "" : m.group(7)));
        }
        m = DAY_FIRST.matcher(plain);
        if (m.matches()) {
            return iso(m.group(4), month(m.group(3)), m.group(1), m.group(5), m.group(6).replaceFirst(" UT$", "Z"));
        }
        m = MONTH_FIRST.matcher(plain);
        if (m.matches()) {
            return iso(m.group(3), month(m.group(1)), m.group(2), m.group(4), m.group(5));
        }
        m = YEAR_LAST.matcher(plain);
        return m.matches() ? iso(m.group(6), month(m.group(1)), m.group(2), m.group(3), m.group(4) + (m.group(5) == null ? "" : "Z")) : plain;
    }

    /** {@code 21:2:5} as {@code 21:02:05}. Weather stations and sketches omit leading zeros; after a T, a missing digit is damage. */
    private static String padded(String text) {
        Matcher m = CLOCK.matcher(text);
        return m.find() ? text.substring(0, m.end(1)) + ':' + two(m.group(2)) + ':' + two(m.group(3)) + text.substring(m.end()) : text;
    }

    /** {@code 1:05 PM} as {@code 13:05}. */
    private static String ofWholeDay(String text) {
        Matcher m = HALF_DAY.matcher(text);
        if (!m.find() || Integer.parseInt(m.group(1)) > 12) {
            return text;
        }
        int hour = Integer.parseInt(m.group(1)) % 12 + (m.group(3).equals("P") ? 12 : 0);
        return text.substring(0, m.start()) + two(String.valueOf(hour)) + m.group(2) + text.substring(m.end());
    }

    private static String month(String name) {
        for (String each : MONTHS) {
            if (each.equals(name) || name.length() == 3 && each.startsWith(name)) {
                return String.valueOf(MONTHS.indexOf(each) + 1);
            }
        }
        return "0"; // does not exist
    }

    private static String iso(String year, String month, String day, String hour, String rest) {
        return year + '-' + two(month) + '-' + two(day) + 'T' + two(hour) + rest;
    }

    private static String two(String digits) {
        return digits.length() == 1 ? '0' + digits : digits;
    }
}
