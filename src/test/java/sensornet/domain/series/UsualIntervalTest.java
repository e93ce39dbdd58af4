package sensornet.domain.series;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsualIntervalTest {
    /** The pauses are seconds; 9x10 stands for nine pauses of ten. */
    @ParameterizedTest
    @CsvSource({
        "two readings, 1800, 1800",
        "daily, 2x86400, 86400",
        "an outage, 9x10 172800, 10",
        "an outage of a new sensor, 10 172800, 10",
        "two long outages in a row, 9x10 2x172800, 10",
        "a last gasp, 999x10 2x1800, 10",
        "two short dropouts, 99x600 2400 1800 600, 600",
        "bursts after three dropouts, 9x580 4x5 3x1800 4x5 580 4x5 580 4x5 580 4x5 580 4x5, 580",
        "three reboots, 99x10 300 99x10 300 99x10 300, 10",
        "off each night, 600x60 50400 600x60 50400 600x60 50400, 60",
        "bursts of three, 2x5 590 2x5 590 2x5, 590",
        "bursts of a hundred, 99x1 500 99x1 500 99x1, 500",
        "bursts after an outage, 2x5 590 2x5 590 2x5 172800 2x5, 590",
        "changes between regular reports, 6x600 200x30, 600",
        "slower, 99x15 3x600, 600",
        "faster, 9x600 1000x15, 15"})
    void usualIntervalFollowsRegularPausesAndIgnoresOutages(String what, String pauses, long usual) {
        UsualInterval interval = new UsualInterval();
        long time = 0;
        interval.take(time);
        for (String part : pauses.split(" ")) {
            int x = part.indexOf('x');
            for (int left = x < 0 ? 1 : Integer.parseInt(part.substring(0, x)); left > 0; left--) {
                time += 1_000 * Long.parseLong(part.substring(x + 1));
                interval.take(time);
            }
        }
        assertEquals(1_000 * usual, interval.millis(), what);
    }

    @Test
    void twoOutagesAndALostReadingDoNotPermanentlyChangeTheUsualInterval() {
        UsualInterval interval = new UsualInterval();
        for (int minutes : new int[] {10, 10, 10, 10, 10, 10, 10, 10, 50, 40, 10, 20, 10, 10, 10}) {
            interval.pause(minutes * 60_000L);
        }
        assertEquals(600_000, interval.millis());
    }
}
