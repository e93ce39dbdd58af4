package sensornet.sensor.imports.cell;

import java.time.LocalDate;
import java.time.Month;
import java.time.Year;

/**
 * A timestamp as written in a cell: a date, a time of day or both. The date may be ambiguous: 01/02/25 is in January or February.
 *
 * @param first the first of the date's three numbers, which are in the cell's order, or year, month, day for {@link Form#CERTAIN}
 * @param mark the separator between the date's numbers
 * @param nanoOfDay the time of day, or {@link #NO_CLOCK} if there is none; 24:00 is stored as 24 hours
 * @param zone the time zone or UTC offset that the cell names, or an empty string
 */
public record Stamp(Form form, int first, int second, int third, char mark, long nanoOfDay, String zone) {
    public static final long NO_CLOCK = -1;
    public static final long SECOND = 1_000_000_000L;
    /** The range of accepted years, within which nanoseconds since 1970 fit in a long. */
    private static final int FIRST_YEAR = 1700;
    private static final int LAST_YEAR = 2250;
    /** As in POSIX, the two-digit years 69 to 99 mean 1969 to 1999. */
    private static final int PIVOT = 69;

    /** What the cell reveals about the order of day, month and year. */
    public enum Form {
        NO_DATE,
        /** The order is known, and the numbers are stored as year, month, day. */
        CERTAIN,
        /** The year has four digits and comes last; the order of day and month is unknown. */
        YEAR_LAST,
        /** The year has two digits, so it may come first or last. */
        SHORT
    }

    public static Stamp of(int year, int month, int day, long nanoOfDay, String zone) {
        return new Stamp(Form.CERTAIN, year, month, day, '-', nanoOfDay, zone);
    }

    public boolean hasDate() {
        return form != Form.NO_DATE;
    }

    public boolean hasClock() {
        return nanoOfDay != NO_CLOCK;
    }

    /** Returns this date with another time of day. An empty {@code otherZone} keeps the current zone. */
    public Stamp at(long otherNanoOfDay, String otherZone) {
        return new Stamp(form, first, second, third, mark, otherNanoOfDay, otherZone.isEmpty() ? zone : otherZone);
    }

    /** Returns the date read in the given order, or null if it is invalid. A {@link Form#CERTAIN} date ignores the order. */
    public LocalDate date(DateOrder order) {
        if (form == Form.CERTAIN) {
            return day(first, second, third);
        }
        if (form == Form.NO_DATE || order == DateOrder.YEAR_FIRST) {
            return form == Form.SHORT ? day(fullYear(first), second, third) : null;
        }
        return order == DateOrder.DAY_FIRST ? day(fullYear(third), second, first) : day(fullYear(third), first, second);
    }

    public static int fullYear(int year) {
        if (year >= 100) {
            return year;
        }
        return year >= PIVOT ? 1900 + year : 2000 + year;
    }

    private static LocalDate day(int year, int month, int day) {
        if (year < FIRST_YEAR || year > LAST_YEAR) {
            return null;
        }
        if (month < 1 || month > 12) {
            return null;
        }
        int lastDay = Month.of(month).length(Year.isLeap(year));
        return day >= 1 && day <= lastDay ? LocalDate.of(year, month, day) : null;
    }
}
