package sensornet.monitor.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrillScheduleTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"Monthly  monday at 9:00 Europe/Berlin | monthly Mon 09:00 Europe/Berlin",
        "monthly at 12:00 UTC | monthly 12:00 UTC", "weekly Fri 12:00 UTC | weekly Fri 12:00 UTC", "daily 12:00 UTC | daily 12:00 UTC"})
    void scheduleTextIsNormalizedToOneSpelling(String typed, String text) {
        assertEquals(text, DrillSchedule.parse(typed).text());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"monthly Mon 12:00 UTC to anna | leave out 'to anna'", "monthly Mon 12:00 | time zone is required",
        "monthly Mon | monthly Mon' is not a valid schedule", "monthly Moon 12:00 UTC | Moon' is not a day of the week"})
    void invalidDrillScheduleIsRefusedWithTheReason(String typed, String reason) {
        String said = assertThrows(IllegalArgumentException.class, () -> DrillSchedule.parse(typed)).getMessage();
        assertTrue(said.contains(reason), said);
    }

    @Test
    void summaryScheduleRefusesTheMonthlyWeekdayForm() {
        assertThrows(IllegalArgumentException.class, () -> SummarySchedule.parse("monthly Mon 12:00 UTC"));
    }

    @Test
    void monthlyDrillFallsOnTheFirstMatchingWeekdayOfEachMonth() {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            DayOfWeek weekday = DayOfWeek.of(1 + random.nextInt(7));
            LocalTime time = LocalTime.of(4 + random.nextInt(20), random.nextInt(60));
            ZoneId zone = ZoneId.of(List.of("Europe/Berlin", "Pacific/Auckland", "America/Anchorage").get(random.nextInt(3)));
            DrillSchedule schedule = DrillSchedule.parse("monthly " + weekday + " " + time + " " + zone);
            long now = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli() + random.nextLong(100_000_000_000L);
            long last = schedule.last(now);
            long next = schedule.next(now);
            assertTrue(last <= now && now < next, schedule.text() + " at " + now);
            assertEquals(List.of(last, next), List.of(schedule.last(next - 1), schedule.last(next)));
            ZonedDateTime local = Instant.ofEpochMilli(next).atZone(zone);
            assertEquals(List.of(weekday, time, true), List.of(local.getDayOfWeek(), local.toLocalTime(), local.getDayOfMonth() <= 7));
            assertEquals(YearMonth.from(local).minusMonths(1), YearMonth.from(Instant.ofEpochMilli(last).atZone(zone)));
        }
    }

    @ParameterizedTest
    @CsvSource({"monthly Mon 12:00 Etc/UTC, the first Monday of each month at 12:00 (UTC)", "daily 9:00 UTC, every day at 09:00 (UTC)",
        "weekly Fri 12:00 Europe/Berlin, every Friday at 12:00 (Europe/Berlin)",
        "monthly 12:00 UTC, the first day of each month at 12:00 (UTC)"})
    void dailyWeeklyAndMonthlySchedulesAreDescribedInPlainEnglish(String typed, String words) {
        assertEquals(words, DrillSchedule.parse(typed).inWords());
    }
}
