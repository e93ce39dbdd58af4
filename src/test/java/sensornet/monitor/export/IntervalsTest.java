package sensornet.monitor.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class IntervalsTest {
    private static final long HOUR = 3_600_000;

    private static List<String> starts(String zoneName, String dayText, long length) {
        ZoneId zone = ZoneId.of(zoneName);
        LocalDate day = LocalDate.parse(dayText);
        Intervals intervals = new Intervals(length, zone, day);
        List<String> starts = new ArrayList<>();
        long end = day.plusDays(1).atStartOfDay(zone).toInstant().toEpochMilli();
        for (long at = intervals.start(day.atStartOfDay(zone).toInstant().toEpochMilli()); at < end; at = intervals.end(at)) {
            starts.add(Instant.ofEpochMilli(at).atZone(zone).toOffsetDateTime().toString().substring(5));
        }
        return starts;
    }

    @Test
    void intervalsAreAlignedToLocalTime() {
        assertEquals(23, starts("Europe/Berlin", "2026-03-29", HOUR).size());
        assertEquals(100, starts("Europe/Berlin", "2026-10-25", HOUR / 4).size());
        assertEquals(List.of("10-25T00:00+02:00", "10-25T06:00+01:00", "10-25T12:00+01:00", "10-25T18:00+01:00"),
                starts("Europe/Berlin", "2026-10-25", 6 * HOUR));
        assertEquals("01-05T01:00+05:45", starts("Asia/Kathmandu", "2026-01-05", HOUR).get(1));
        assertEquals(List.of("09-06T01:00-03:00"), starts("America/Santiago", "2026-09-06", 24 * HOUR), "a day without midnight");
        assertEquals(List.of("11-02T00:00Z"), starts("UTC", "2026-11-08", 7 * 24 * HOUR), "a Monday");
    }

    @Test
    void intervalsHaveNoGapsOrOverlapsAroundDaylightSavingChanges() {
        Random random = new Random(3);
        for (String name : List.of("Europe/Berlin", "Australia/Lord_Howe", "America/Havana", "America/Santiago", "Pacific/Chatham")) {
            ZoneId zone = ZoneId.of(name);
            for (long length : new long[] {7 * 60_000, HOUR / 2, HOUR, 2 * HOUR, 5 * HOUR, 24 * HOUR, 72 * HOUR}) {
                Intervals intervals = new Intervals(length, zone, LocalDate.of(2026, 1, 1));
                Instant change = Instant.parse("2026-01-01T00:00:00Z");
                for (int i = 0; i < 60; i++) {
                    change = i % 30 == 0 ? zone.getRules().nextTransition(change).getInstant() : change;
                    long time = change.toEpochMilli() + (random.nextInt(25) - 12) * HOUR / 4;
                    long start = intervals.start(time);
                    long end = intervals.end(time);
                    String what = name + " " + length + " " + Instant.ofEpochMilli(time);
                    assertTrue(start <= time && time < end, what);
                    assertEquals(List.of(start, end, end),
                            List.of(intervals.start(end - 1), intervals.end(start), intervals.start(end)), what);
                }
            }
        }
    }
}
