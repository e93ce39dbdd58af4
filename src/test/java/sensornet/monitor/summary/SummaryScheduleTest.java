package sensornet.monitor.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SummaryScheduleTest {
    @Test
    void parsingNormalizesCaseSpacingAndTheRecipientList() {
        assertEquals("weekly Tue 08:00 UTC to a,b", SummarySchedule.parse(" Weekly  tuesday at 8:00 UTC TO b, a,b").text());
    }

    @Test
    void invalidSummaryScheduleIsRefusedWithTheReason() {
        Map.of("daily 08:00", "time zone is required", "daily 08:00 to anna", "time zone is required", "daily 24:00 UTC", "'24:00'",
                "daily 08:00 Europe/Wienna", "Europe/Vienna", "weekly Mo 08:00 UTC", "'Mo'", "weekly 08:00 UTC", "not a valid schedule",
                "daily 08:00 UTC to", "not a valid schedule", "daily 08:00 UTC to a,", "empty channel name", "x".repeat(9_000), "shorten")
                .forEach((text, words) -> {
                    String refusal = assertThrows(IllegalArgumentException.class, () -> SummarySchedule.parse(text)).getMessage();
                    assertTrue(refusal.contains(words), refusal);
                });
    }

    @Test
    @Tag("long")
    void inEveryZoneThePeriodsOfAYearFollowEachOtherWithoutGapOrOverlap() {
        Random random = new Random(57);
        for (String zone : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
            String text = List.of("daily ", "weekly Sun ", "monthly ").get(random.nextInt(3))
                    + LocalTime.of(23, 0).plusMinutes(15L * random.nextInt(20)) + " " + zone; // when clocks change
            ScheduleFuzz.fuzzerTestOneInput(text.getBytes(StandardCharsets.UTF_8));
            SummarySchedule schedule = SummarySchedule.parse(text);
            for (LocalDate day = schedule.lastDay(1_798_761_600_000L); day.getYear() < 2028; day = schedule.following(day)) {
                long next = schedule.next(schedule.dueAt(day));
                assertEquals(day, schedule.lastDay(next - 1), text);
                assertEquals(schedule.following(day), schedule.lastDay(next), text);
                assertEquals(schedule.end(day), schedule.start(schedule.following(day)), text);
            }
        }
    }
}
