package sensornet.feed.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static sensornet.feed.TestRecord.reading;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.feed.CommittedReading;

class RowFilterTest {
    private static RowFilter filter(String since, String until) {
        return RowFilter.parse(List.of(), since, until, List.of());
    }

    /** Who means one day writes it twice, and would get nothing. */
    @Test
    void aSpanWithoutTimeIsRefused() {
        assertEquals("until must be later than 'since' (a date without a time means 00:00), but is '2026-03-01'",
                assertThrows(IllegalArgumentException.class, () -> filter("2026-03-01", "2026-03-01")).getMessage());
        assertThrows(IllegalArgumentException.class, () -> filter("2026-03-02", "2026-03-01"));
        CommittedReading row = reading("1", "2026-03-01T23:59:59Z", "s", "1", "", "");
        assertNotNull(filter("2026-03-01", "2026-03-02").apply(row));
        assertNotNull(filter("2026-03-01", null).apply(row));
        assertNotNull(filter(null, "2026-03-02").apply(row));
    }
}
