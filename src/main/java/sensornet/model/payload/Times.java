package sensornet.model.payload;

import java.nio.charset.StandardCharsets;

/**
 * Times in UTC as text, {@code YYYY-MM-DDThh:mm[:ss[.f]]Z} with at most nine digits of a fraction. This does not use
 * {@code java.time}, whose parser quietly turns 24:00 into the next day and a leap second (:60) into the second before
 * it. {@link #exists} refuses both.
 */
public final class Times {
    /** The length of the longest time. */
    public static final int MAX_LENGTH = 30;
    private static final byte[] MINUTE = "0000-00-00T00:00".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_FRACTION = 9;

    private Times() {
    }

    /**
     * The end of the time that begins at {@code from}; {@code from} if there is none. Accepts any digits; {@link #exists}
     * checks them.
     */
    public static int end(byte[] buf, int from, int to) {
        int end = UsualField.endOfTime(buf, from, to);
        if (end >= 0) {
            return end;
        }
        int zone = endOfClock(buf, from, to);
        return zone > from && zone < to && buf[zone] == 'Z' ? zone + 1 : from;
    }

    /** The end of date and time of day, where the zone begins; {@code from} if there are none. */
    public static int endOfClock(byte[] buf, int from, int to) {
        if (to - from < MINUTE.length) {
            return from;
        }
        for (int k = 0; k < MINUTE.length; k++) {
            byte b = buf[from + k];
            if (MINUTE[k] == '0' ? b < '0' || b > '9' : b != MINUTE[k]) {
                return from;
            }
        }
        int second = from + MINUTE.length;
        if (second >= to || buf[second] != ':') {
            return second;
        }
        int point = second + 3;
        if (Numbers.digits(buf, second + 1, Math.min(point, to)) < point) {
            return from;
        }
        if (point >= to || buf[point] != '.') {
            return point;
        }
        int end = Numbers.digits(buf, point + 1, to);
        return end > point + 1 && end - point - 1 <= MAX_FRACTION ? end : from;
    }

    /**
     * Whether this day exists, and this time of day. The caller has checked {@code buf[from..to)} with
     * {@link #endOfClock}.
     */
    public static boolean exists(byte[] buf, int from, int to) {
        int month = two(buf, from + 5);
        int day = two(buf, from + 8);
        int second = from + MINUTE.length;
        return month >= 1 && month <= 12 && day >= 1 && day <= daysOf(month, two(buf, from) * 100 + two(buf, from + 2))
                && two(buf, from + 11) < 24 && two(buf, from + 14) < 60
                && (second >= to || buf[second] != ':' || two(buf, second + 1) < 60);
    }

    /** The value of two digits. */
    public static int two(byte[] buf, int at) {
        return (buf[at] - '0') * 10 + buf[at + 1] - '0';
    }

    /**
     * Milliseconds since 1970 of a time that {@link #exists}. The caller has checked {@code buf[from..to)} with
     * {@link #end}. Further digits of the second are cut off. The days are computed as in Hinnant, chrono-Compatible
     * Low-Level Date Algorithms, where a year begins in March.
     */
    public static long millis(byte[] buf, int from, int to) {
        int month = two(buf, from + 5);
        int year = two(buf, from) * 100 + two(buf, from + 2) - (month <= 2 ? 1 : 0);
        int era = Math.floorDiv(year, 400);
        int yearOfEra = year - era * 400;
        int dayOfYear = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + two(buf, from + 8) - 1;
        long days = era * 146_097L + yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayOfYear - 719_468;
        long minutes = days * 1_440 + two(buf, from + 11) * 60 + two(buf, from + 14);
        int at = from + MINUTE.length;
        if (buf[at] != ':') {
            return minutes * 60_000;
        }
        int fraction = 0;
        for (int i = at + 4; i < at + 7; i++) {
            fraction = fraction * 10 + (i < to - 1 ? buf[i] - '0' : 0);
        }
        return minutes * 60_000 + two(buf, at + 1) * 1_000 + fraction;
    }

    private static int daysOf(int month, int year) {
        if (month == 2) {
            return year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) ? 29 : 28;
        }
        return month == 4 || month == 6 || month == 9 || month == 11 ? 30 : 31;
    }
}
