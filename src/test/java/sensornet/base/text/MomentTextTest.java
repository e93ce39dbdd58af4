package sensornet.base.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class MomentTextTest {
    @Test
    void parsesADateATimestampOrADurationBeforeNow() {
        for (String text : List.of("2026-03-01", "2026-02-28T23:00Z", "2026-02-28 18:00 EST", "90min", "1 h 30 min")) {
            assertEquals(Instant.parse("2026-02-28T23:00:00Z"),
                    MomentText.parse("from", text, ZoneId.of("Europe/Berlin"), Instant.parse("2026-03-01T00:30:00.4Z")), text);
        }
    }

    @Test
    void ambiguousTimeTextIsRefused() {
        for (String text : List.of("2026", "3M", "2026-03-01 09:30 CST", "2026-03-01 09:30 PM")) {
            assertThrows(IllegalArgumentException.class, () -> MomentText.parse("from", text, ZoneOffset.UTC, Instant.EPOCH), text);
        }
    }

    @Test
    void mistypedTimeTextRoundTripsOrIsRefused() {
        TimeFuzz.mistyped(3_000).forEach(text -> TimeFuzz.fuzzerTestOneInput(text.getBytes(StandardCharsets.UTF_8)));
    }
}
