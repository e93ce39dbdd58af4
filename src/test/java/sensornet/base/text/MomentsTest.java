package sensornet.base.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class MomentsTest {
    /** In a URL a plus means a space, and users write one between a day and a time. */
    @Test
    void aSpaceIsAPlusOnlyInFrontOfAZone() {
        for (String text : List.of("2026-03-01 09:30", "2026-03-01T09:30", "2026-03-01 09:30:00", "2026-03-01 09:30Z", "2026-03-01T11:30 02:00",
                "2026-03-01 11:30:00 0200", "2026-03-01 11:30:00.0+02:00", "2026-03-01T04:30-05")) {
            assertEquals(Instant.parse("2026-03-01T09:30:00Z"), MomentText.parse("since", text, ZoneOffset.UTC, Instant.EPOCH), text);
        }
        assertEquals(Instant.parse("2026-03-01T00:00:00Z"), MomentText.parse("since", "2026-03-01", ZoneOffset.UTC, Instant.EPOCH));
        assertThrows(IllegalArgumentException.class, () -> MomentText.parse("since", "2026-02-30", ZoneOffset.UTC, Instant.EPOCH));
    }
}
