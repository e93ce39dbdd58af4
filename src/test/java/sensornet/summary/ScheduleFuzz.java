package sensornet.summary;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Fuzz target: the schedule of a summary. */
public final class ScheduleFuzz {
    private ScheduleFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        SummarySchedule schedule;
        try {
            schedule = SummarySchedule.parse(new String(input, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException refused) {
            if (refused.getMessage().lines().count() != 1) {
                throw new AssertionError("the refusal is not one line", refused);
            }
            return;
        }
        if (!SummarySchedule.parse(schedule.text()).equals(schedule)) {
            throw new AssertionError("written and read again, it is another schedule: " + schedule);
        }
    }

    public static List<byte[]> seeds() {
        return Stream.of("daily 08:00 Europe/Berlin", "weekly Monday at 8:00 +05:30 to b, a", "monthly 23:59 UTC to anna#2")
                .map(seed -> seed.getBytes(StandardCharsets.UTF_8)).toList();
    }
}
