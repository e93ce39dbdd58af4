package sensornet.monitor.summary;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Fuzz target: the schedule of a summary or a drill. */
public final class ScheduleFuzz {
    private ScheduleFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        String typed = new String(input, StandardCharsets.UTF_8);
        assertRoundTripsOrIsRefused(typed, SummarySchedule::parse, SummarySchedule::text);
        assertRoundTripsOrIsRefused(typed, DrillSchedule::parse, DrillSchedule::text);
    }

    private static <T> void assertRoundTripsOrIsRefused(String typed, Function<String, T> parser, Function<T, String> writer) {
        T schedule;
        try {
            schedule = parser.apply(typed);
        } catch (IllegalArgumentException refused) {
            if (refused.getMessage().lines().count() != 1) {
                throw new AssertionError("the refusal is not one line", refused);
            }
            return;
        }
        if (!parser.apply(writer.apply(schedule)).equals(schedule)) {
            throw new AssertionError("written and read again, it is another schedule: " + schedule);
        }
    }

    public static List<byte[]> seeds() {
        return Stream.of("daily 08:00 Europe/Berlin", "weekly Monday at 8:00 +05:30 to b, a", "monthly 23:59 UTC to anna#2",
                "monthly Mon 12:00 UTC").map(seed -> seed.getBytes(StandardCharsets.UTF_8)).toList();
    }
}
