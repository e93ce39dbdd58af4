package sensornet.imports.cell;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a date, a time of day or both from a cell, in one scan and without a list of formats: numbers joined by colons are the clock, a
 * signed number behind it is the offset, and the rest is the date. A bare number is no time here, since only its column can tell.
 */
public final class TimeText {
    private static final int LONGEST = 80;
    private static final int MOST_NUMBERS = 10;
    private static final int MOST_DIGITS = 14;
    private static final String MARKS = " -/.:,_+@()[]\u00a0\u202f\u2212";
    private static final Map<String, Integer> MONTHS = months();
    private static final Set<String> FILLERS = Set.of("t", "at", "um", "uhr", "de", "of", "st", "nd", "rd", "th", "h", "m", "s", "min",
            "mon", "tue", "tues", "wed", "thu", "thur", "thurs", "fri", "sat", "sun", "monday", "tuesday", "wednesday", "thursday",
            "friday", "saturday", "sunday", "mo", "di", "mi", "do", "fr", "sa", "so", "montag", "dienstag", "mittwoch", "donnerstag",
            "freitag", "samstag", "sonntag", "\u5e74", "\u6708", "\u65e5", "\u65f6", "\u6642", "\u5206", "\u79d2");
    private static final Set<String> MORNING = Set.of("am", "a", "vorm", "\u4e0a\u5348", "\u5348\u524d", "\uc624\uc804");
    private static final Set<String> AFTERNOON = Set.of("pm", "p", "nachm", "\u4e0b\u5348", "\u5348\u5f8c", "\uc624\ud6c4");
    private static final Pattern ZONE = Pattern.compile("[A-Z]{2,4}[TZ]|MSK|WIB");
    /** A region behind the time, or the long name that JavaScript adds to an offset. */
    private static final Pattern NAMED = Pattern.compile("[ \\[]([A-Z][a-z]+(?:/[A-Z][A-Za-z_-]+){1,2})]?$|(?<=\\d{4}) \\(\\D{6,}\\)$");

    private final String text;
    private final long[] numbers = new long[MOST_NUMBERS];
    private final int[] starts = new int[MOST_NUMBERS];
    private final int[] ends = new int[MOST_NUMBERS];
    private int count;
    private int month;
    private boolean morning;
    private boolean afternoon;
    private String zone;

    private TimeText(String text, String zone) {
        this.text = text;
        this.zone = zone;
    }

    private static Map<String, Integer> months() {
        List<String> names = List.of("january januar janvier enero gennaio januari janeiro janner ene gen",
                "february februar fevrier febrero febbraio februari fevereiro", "march marz mars marzo maart marco mrz mrt",
                "april avril abril aprile", "may mai mayo maggio mei maio maj", "june juni juin junio giugno junho",
                "july juli juillet julio luglio julho", "august aout agosto augustus", "september septembre septiembre settembre setembro",
                "october oktober octobre octubre ottobre outubro", "november novembre noviembre novembro",
                "december dezember decembre diciembre dicembre dezembro");
        Map<String, Integer> months = new HashMap<>();
        for (int i = 0; i < names.size(); i++) {
            for (String name : names.get(i).split(" ")) {
                for (int length = 3; length <= name.length(); length++) {
                    months.put(name.substring(0, length), i + 1);
                }
            }
        }
        months.remove("jui"); // June or July
        return Map.copyOf(months);
    }

    /** Null if the cell is no date and no time of day. Whether the day exists is left to {@link Stamp#date}. */
    public static Stamp parse(String cell) {
        if (cell.length() < "0:00".length() || cell.length() > LONGEST || cell.endsWith(",") || !hasThreeDigits(cell)) {
            return null;
        }
        char last = cell.charAt(cell.length() - 1);
        Matcher named = last == ']' || last == ')' || last >= 'a' && last <= 'z' ? NAMED.matcher(cell) : null;
        TimeText time = named != null && named.find()
                ? new TimeText(cell.substring(0, named.start()), named.group(1) == null ? "" : named.group(1)) : new TimeText(cell, "");
        return time.scan() ? time.stamp() : null;
    }

    /** From 1 to 12 for the name of a month or its beginning; otherwise 0. */
    public static int month(String name) {
        String word = name.toLowerCase(Locale.ROOT);
        return MONTHS.getOrDefault(MONTHS.containsKey(word) ? word
                : Title.ACCENTS.matcher(Normalizer.normalize(word, Normalizer.Form.NFD)).replaceAll(""), 0);
    }

    private static boolean hasThreeDigits(String cell) {
        int digits = 0;
        for (int i = 0; i < cell.length() && digits < 3; i++) {
            digits += cell.charAt(i) >= '0' && cell.charAt(i) <= '9' ? 1 : 0;
        }
        return digits == 3;
    }

    private boolean scan() {
        char[] chars = text.toCharArray();
        for (int at = 0; at < chars.length;) {
            int from = at;
            char c = chars[at];
            if (c >= '0' && c <= '9') {
                long value = 0;
                for (; at < chars.length && chars[at] >= '0' && chars[at] <= '9'; at++) {
                    value = value * 10 + chars[at] - '0';
                }
                if (count == MOST_NUMBERS || at - from > MOST_DIGITS) {
                    return false;
                }
                numbers[count] = value;
                starts[count] = from;
                ends[count++] = at;
            } else if (Character.isLetter(c)) {
                while (at < text.length() && Character.isLetter(text.charAt(at))) {
                    at++;
                }
                if (!word(text.substring(from, at))) {
                    return false;
                }
            } else if (MARKS.indexOf(text.charAt(at++)) < 0) {
                return false;
            }
        }
        return count >= 2;
    }

    private boolean word(String written) {
        if (written.equals("T") || written.equals("Z")) {
            zone = written.equals("Z") ? written : zone;
            return true;
        }
        String word = written.toLowerCase(Locale.ROOT);
        if (word.equals("z") || word.equals("utc") || word.equals("gmt")) {
            zone = "Z";
        } else if (MORNING.contains(word) || AFTERNOON.contains(word)) {
            afternoon = AFTERNOON.contains(word);
            morning = !afternoon;
        } else if (!FILLERS.contains(word)) {
            int named = month(word);
            if (named > 0) {
                month = named;
            } else if (count >= 2 && ZONE.matcher(written).matches()) {
                zone = written;
            } else {
                return false;
            }
        }
        return true;
    }

    private Stamp stamp() {
        if (digits(0) >= "yyyymmdd".length()) {
            return compact();
        }
        int clock = 0;
        while (clock + 1 < count && !(isJoined(clock + 1) && (before(clock + 1) == ':' || before(clock + 1) == 'h'))) {
            clock++;
        }
        int dateNumbers = month == 0 ? 3 : 2;
        if (clock + 1 == count || clock == 0 && digits(0) == 4) { // no colons, or also in the date
            clock = Math.min(dateNumbers, count);
        }
        if (clock == count) {
            return date(0, 1, count, Stamp.NO_CLOCK);
        }
        int end = clock + 1;
        while (end < count && end < clock + 3 && digits(end) <= 2 && isClockPart(end, clock)) {
            end++;
        }
        boolean hasFraction = end == clock + 3 && end < count && isJoined(end) && ".,:".indexOf(before(end)) >= 0;
        long nanos = end == clock + 1 && !morning && !afternoon ? Stamp.NO_CLOCK
                : clock(numbers[clock], end > clock + 1 ? numbers[clock + 1] : 0, end > clock + 2 ? numbers[clock + 2] : 0);
        if (nanos == Stamp.NO_CLOCK || digits(clock) > 2) {
            return null;
        }
        nanos += hasFraction ? fraction(end++) : 0;
        end = offset(end);
        if (clock == 0) {
            return end == count ? month == 0 ? new Stamp(Stamp.Form.NO_DATE, 0, 0, 0, ' ', nanos, zone) : null
                    : date(end, end + 1, count - end, nanos);
        }
        // The year stands behind the clock in "Mon Jan 13 09:00:00 CET 2025".
        return end == count ? date(0, 1, clock, nanos) : clock == 1 && end + 1 == count && month > 0 ? date(0, end, 2, nanos) : null;
    }

    private boolean isClockPart(int index, int clock) {
        char mark = before(index);
        return isJoined(index) && (Character.isLetter(mark) || ":.-_".indexOf(mark) >= 0 && mark == before(clock + 1));
    }

    /** As in 20250113T090000Z and 20250113 09:00. */
    private Stamp compact() {
        if (digits(0) != "yyyymmdd".length()) {
            boolean hasMinutes = digits(0) == "yyyymmddhh".length() && count == 2 && before(1) == ':';
            return hasMinutes ? NumericTime.compact(text.replace(":", "")) : null;
        }
        int end = 2;
        long all = numbers[1];
        int length = digits(1);
        for (; end < count && length < 6 && before(end) == ':'; end++) {
            all = all * 100 + numbers[end];
            length = 2 * end;
        }
        long nanos = length == 4 ? clock(all / 100, all % 100, 0) : length == 6 ? clock(all / 10_000, all / 100 % 100, all % 100) : -1;
        if (nanos < 0 || before(1) == '.' || before(1) == ',') {
            return null;
        }
        nanos += end < count && before(end) == '.' ? fraction(end++) : 0;
        int date = (int) numbers[0];
        return offset(end) == count ? Stamp.of(date / 10_000, date / 100 % 100, date % 100, nanos, zone) : null;
    }

    private long clock(long hour, long minute, long second) {
        boolean isHalfDay = (morning || afternoon) && hour <= 12;
        long hours = isHalfDay ? hour % 12 + (afternoon ? 12 : 0) : hour;
        boolean exists = minute < 60 && second < 60 && (hours < 24 || hours == 24 && minute + second == 0) && !(morning && hour > 12);
        return exists ? ((hours * 60 + minute) * 60 + second) * Stamp.SECOND : Stamp.NO_CLOCK;
    }

    private long fraction(int index) {
        long nanos = numbers[index];
        for (int length = digits(index); length != 9; length += length < 9 ? 1 : -1) {
            nanos = length < 9 ? nanos * 10 : nanos / 10;
        }
        return nanos;
    }

    /** Takes an offset that begins at that number, and returns the number after it. */
    private int offset(int index) {
        if (index == count || "+-\u2212".indexOf(before(index)) < 0 || digits(index) > 4) {
            return index;
        }
        int end = index + 1 < count && before(index + 1) == ':' ? index + 2 : index + 1;
        zone = (before(index) == '+' ? '+' : '-') + text.substring(starts[index], ends[end - 1]);
        return end;
    }

    /** @param size how many numbers the date has; the first two are at {@code one} and {@code two} */
    private Stamp date(int one, int two, int size, long nanos) {
        if (size != (month == 0 ? 3 : 2) || digits(one) > 4 || digits(one) == 3 || digits(two) > 4) {
            return null;
        }
        int first = (int) numbers[one];
        int second = (int) numbers[two];
        if (month > 0) {
            return digits(one) == 4 ? Stamp.of(first, month, second, nanos, zone)
                    : digits(two) % 2 == 0 ? Stamp.of(Stamp.fullYear(second), month, first, nanos, zone) : null;
        }
        int last = digits(two + 1);
        char mark = text.charAt(ends[one]);
        boolean isJoined = Character.isLetter(mark) || mark == text.charAt(ends[two]) && mark != ',' && (mark != ' ' || nanos >= 0);
        Stamp.Form form = digits(one) == 4 ? last <= 2 ? Stamp.Form.CERTAIN : null
                : last == 4 ? Stamp.Form.YEAR_LAST : last == 2 || last == 1 && digits(one) == 2 && nanos >= 0 ? Stamp.Form.SHORT : null;
        return form == null || !isJoined || digits(two) > 2 ? null
                : new Stamp(form, first, second, (int) numbers[two + 1], mark, nanos, zone);
    }

    private int digits(int index) {
        return ends[index] - starts[index];
    }

    private char before(int index) {
        return starts[index] == 0 ? ' ' : text.charAt(starts[index] - 1);
    }

    /** Whether one character stands between this number and the one before. */
    private boolean isJoined(int index) {
        return starts[index] == ends[index - 1] + 1;
    }
}
