package sensornet.sensor.imports.cell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Cells, and the day, the time since midnight and the zone that they name. An open date is read with its day first. */
class TimeTextTest {
    private static final String NO_TIME = "no time";

    private static DynamicTest reads(String name, String cell, String expected) {
        return dynamicTest(name, () -> assertEquals(expected, shown(TimeText.parse(cell)), cell));
    }

    private static String shown(Stamp stamp) {
        if (stamp == null) {
            return NO_TIME;
        }
        String day = stamp.hasDate() ? String.valueOf(stamp.date(DateOrder.DAY_FIRST)) : "";
        String clock = stamp.hasClock() ? Duration.ofNanos(stamp.nanoOfDay()).toString() : "";
        return (day + ' ' + clock + ' ' + stamp.zone()).strip();
    }

    @TestFactory
    Stream<DynamicTest> validTimesOfDayAreParsedAndInvalidOnesRejected() {
        return Stream.of(
                reads("an hour alone with PM", "2025-01-13 9 PM", "2025-01-13 PT21H"),
                reads("an hour alone with AM", "2025-01-13 9 AM", "2025-01-13 PT9H"),
                reads("an hour alone", "2025-01-13 9", NO_TIME),
                reads("an hour of three digits", "009:30", NO_TIME),
                reads("the hour after midnight", "12:30 AM", "PT30M"),
                reads("a needless PM", "13:00 PM", "PT13H"),
                reads("a contradicting AM", "13:00 AM", NO_TIME),
                reads("the end of the day", "24:00", "PT24H"),
                reads("past the end of the day", "24:01", NO_TIME),
                reads("hour 25", "25:00", NO_TIME),
                reads("minute 60", "09:60", NO_TIME),
                reads("second 60", "09:00:60", NO_TIME),
                reads("decimals below a nanosecond", "09:00:00.123456789987", "PT9H0.123456789S"),
                reads("an offset is no second", "09:30-05", "PT9H30M -05"),
                reads("a month without a day", "09:30 Jan", NO_TIME));
    }

    @TestFactory
    Stream<DynamicTest> datesWithoutSeparatorsAreParsedAndLookalikesRejected() {
        return Stream.of(
                reads("with decimals and an offset", "20250113T090001.5+0100", "2025-01-13 PT9H1.5S +0100"),
                reads("with colons in the clock", "20250113 09:00:01", "2025-01-13 PT9H1S"),
                reads("with a clock of five digits", "20250113T09000", NO_TIME),
                reads("with a further number", "20250113T0900 7", NO_TIME),
                reads("a number with a decimal comma", "20250113,0900", NO_TIME),
                reads("a number with a decimal point", "20250113.0900", NO_TIME));
    }

    @TestFactory
    Stream<DynamicTest> validDatesAreParsedAndInvalidOnesRejected() {
        return Stream.of(
                reads("the year behind the clock", "Mon Jan 13 09:00:00 CET 2025", "2025-01-13 PT9H CET"),
                reads("a number behind the clock", "2025-01-13 09:00:00 7", NO_TIME),
                reads("the year before a month's name", "2025 Jan 13", "2025-01-13"),
                reads("a month's name and a year of one digit", "13 Jan 5", NO_TIME),
                reads("a year of the last century", "13 Jan 69", "1969-01-13"),
                reads("a first number of five digits", "12025-01-13", NO_TIME),
                reads("a day of three digits", "2025-01-130", NO_TIME),
                reads("a month of three digits", "2025-001-13", NO_TIME),
                reads("a version", "25.1.3", NO_TIME),
                reads("the same with a clock", "25.1.3 09:00", "2003-01-25 PT9H"),
                reads("a list with commas", "13,01,2025", NO_TIME),
                reads("a list with blanks", "13 01 2025", NO_TIME),
                reads("blanks with a clock", "13 01 2025 09:00", "2025-01-13 PT9H"),
                reads("a day that the month lacks", "2025-02-29", "null"),
                reads("day zero", "2025-02-00", "null"),
                reads("a year too early for nanoseconds", "1699-12-31", "null"),
                reads("a year too late for nanoseconds", "2251-01-01", "null"));
    }
}
