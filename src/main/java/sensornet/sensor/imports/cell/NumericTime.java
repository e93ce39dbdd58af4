package sensornet.sensor.imports.cell;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** Parses times that are written as a single number. The methods that take a cell return null if it is not in their format. */
public final class NumericTime {
    /** The accepted Unix times in seconds, from about 1980 to 2100. A smaller number is more likely an elapsed time. */
    private static final double FIRST_EPOCH = 3.15e8;
    private static final double LAST_EPOCH = 4.1e9;
    /** The accepted spreadsheet serial dates (days since 1899-12-30), from 1982 to 2064. */
    private static final double FIRST_SERIAL = 30_000;
    private static final double LAST_SERIAL = 60_000;
    private static final LocalDate SERIAL_ZERO = LocalDate.of(1899, 12, 30);
    private static final long DAY_MS = 86_400_000;

    private NumericTime() {
    }

    /** Parses a Unix time in seconds, milliseconds, microseconds or nanoseconds. The number's magnitude determines the unit. */
    public static Stamp epoch(String cell) {
        NumberText number = NumberText.parse(cell);
        if (number == null || !number.unit().isEmpty() || isRounded(number.digits())) {
            return null;
        }
        double value = number.value();
        for (int places = 9; places >= 0; places -= 3, value /= 1000) {
            if (value >= FIRST_EPOCH && value <= LAST_EPOCH) {
                long nanos = new BigDecimal(number.digits()).movePointRight(places).longValue();
                LocalDateTime time = LocalDateTime.ofEpochSecond(nanos / Stamp.SECOND, (int) (nanos % Stamp.SECOND), ZoneOffset.UTC);
                return Stamp.of(time.getYear(), time.getMonthValue(), time.getDayOfMonth(), time.toLocalTime().toNanoOfDay(), "Z");
            }
        }
        return null;
    }

    /** Detects scientific notation that has lost precision: a spreadsheet saves 1750068000123 as 1.75007E+12, which is 33 minutes off. */
    private static boolean isRounded(String digits) {
        int exponent = Math.max(digits.indexOf('e'), digits.indexOf('E'));
        return exponent >= 0 && exponent < "1.7500680".length();
    }

    /** Parses a time in the format {@code yyyyMMdd[HH[mm[ss]]]}. */
    public static Stamp compact(String cell) {
        if (cell.length() < 8 || cell.length() > 14 || cell.length() % 2 != 0 || !cell.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return null;
        }
        long clock = cell.length() == 8 ? Stamp.NO_CLOCK : clock(Long.parseLong((cell + "0000").substring(8, 14)));
        int date = Integer.parseInt(cell, 0, 8, 10);
        Stamp stamp = Stamp.of(date / 10_000, date / 100 % 100, date % 100, clock, "");
        return stamp.date(DateOrder.YEAR_FIRST) == null || (cell.length() > 8 && !stamp.hasClock()) ? null : stamp;
    }

    /** The nanosecond of the day for {@code hhmmss}; {@link Stamp#NO_CLOCK} if there is no such time. */
    public static long clock(long hhmmss) {
        boolean exists = hhmmss >= 0 && hhmmss <= 240_000 && hhmmss / 100 % 100 < 60 && hhmmss % 100 < 60;
        return exists ? (hhmmss / 10_000 * 3600 + hhmmss / 100 % 100 * 60 + hhmmss % 100) * Stamp.SECOND : Stamp.NO_CLOCK;
    }

    /** Parses a spreadsheet serial date. It is rounded to seconds, because a text file has too few decimals for more precision. */
    public static Stamp serial(String cell) {
        NumberText number = NumberText.parse(cell);
        if (number == null || !number.unit().isEmpty() || number.value() < FIRST_SERIAL || number.value() > LAST_SERIAL) {
            return null;
        }
        LocalDateTime time = ofSerial(number.value(), 1000);
        return Stamp.of(time.getYear(), time.getMonthValue(), time.getDayOfMonth(), time.toLocalTime().toNanoOfDay(), "");
    }

    /** Converts a spreadsheet serial date to a date and time, rounded to a multiple of {@code stepMs}. */
    public static LocalDateTime ofSerial(double days, int stepMs) {
        long millis = Math.round(days * DAY_MS / stepMs) * stepMs;
        return SERIAL_ZERO.plusDays(millis / DAY_MS).atStartOfDay().plusNanos(millis % DAY_MS * 1_000_000);
    }
}
