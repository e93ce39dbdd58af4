package sensornet.imports.cell;

import java.time.LocalDate;
import java.time.Month;
import java.time.Year;

/**
 * A timestamp as a cell has it: a date, a time of day or both. Whether 01/02/25 is in January or in February may still be open.
 *
 * @param first this and the next two are the numbers of the date, in the order of the cell
 * @param mark the character between them
 * @param nanoOfDay {@link #NO_CLOCK} without a time of day; 24:00 is a whole day
 * @param zone as the cell names it, or empty
 */
public record Stamp(Form form, int first, int second, int third, char mark, long nanoOfDay, String zone) {
    public static final long NO_CLOCK = -1;
    public static final long SECOND = 1_000_000_000L;
    /** Nanoseconds since 1970 fit a long between these years. */
    private static final int FIRST_YEAR = 1700;
    private static final int LAST_YEAR = 2250;
    /** As in POSIX: two digits from 69 on are of the last century. */
    private static final int PIVOT = 69;

    /** How much the cell says about the order of its date. */
    public enum Form {
        NO_DATE,
        /** Year, month, day. */
        CERTAIN,
        /** The year has four digits and stands last. */
        YEAR_LAST,
        /** The year has two digits. */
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

    /** The same date at another time of day. */
    public Stamp at(long otherNanoOfDay, String otherZone) {
        return new Stamp(form, first, second, third, mark, otherNanoOfDay, otherZone.isEmpty() ? zone : otherZone);
    }

    /** Null if there is no such day in that order. A date that is certain ignores the order. */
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
