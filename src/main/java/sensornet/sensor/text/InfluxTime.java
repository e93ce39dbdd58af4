package sensornet.sensor.text;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import sensornet.sensor.source.Texts;

/** The times of InfluxDB: whole numbers of some unit since 1970, also negative ones. */
final class InfluxTime {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final int NANO_DIGITS = 9;
    private static final int MILLI_DIGITS = 3;
    /** By the number of digits, the unit that puts the time after 1973. A shorter number has the protocol's own, nanoseconds. */
    private static final String UNITS = "nnnnnnnnnssmmmuuunnn";

    private InfluxTime() {
    }

    /**
     * The time in ISO 8601, with as many digits as its unit has.
     *
     * @param precision null if the sender has not said it
     * @param millisOnly whether to leave out finer digits
     * @throws IllegalArgumentException with one line
     */
    static String iso(String number, TimeUnit precision, boolean millisOnly) {
        try {
            long count = Long.parseLong(number);
            long nanos = (precision == null ? unit(count) : precision).toNanos(1);
            int digits = Math.max(0, NANO_DIGITS + 1 - Long.toString(nanos).length());
            int shown = millisOnly ? Math.min(digits, MILLI_DIGITS) : digits;
            long total = Math.multiplyExact(count, nanos);
            LocalDateTime whole = LocalDateTime.ofEpochSecond(Math.floorDiv(total, SECOND), 0, ZoneOffset.UTC);
            String fraction = shown == 0 ? "" : '.' + Long.toString(SECOND + Math.floorMod(total, SECOND)).substring(1, 1 + shown);
            return whole + (whole.getSecond() == 0 ? ":00" : "") + fraction + 'Z'; // its text leaves out seconds that are 0
        } catch (NumberFormatException | ArithmeticException e) {
            throw new IllegalArgumentException("timestamp " + Texts.shown(number)
                    + " is outside the years 1677 to 2262: is its precision right?");
        }
    }

    private static TimeUnit unit(long count) {
        return switch (UNITS.charAt(Long.toString(count).replace("-", "").length())) {
            case 's' -> TimeUnit.SECONDS;
            case 'm' -> TimeUnit.MILLISECONDS;
            case 'u' -> TimeUnit.MICROSECONDS;
            default -> TimeUnit.NANOSECONDS;
        };
    }
}
