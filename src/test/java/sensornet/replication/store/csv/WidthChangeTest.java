package sensornet.replication.store.csv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.StoreFixture;

class WidthChangeTest {
    private final MemoryDisk disk = new MemoryDisk();

    private String changed(String rows, List<String> further, long piece) throws IOException {
        disk.put("s1.csv", (StoreFixture.HEADER + rows).getBytes(StandardCharsets.US_ASCII));
        try (WidthChange change = new WidthChange(disk, "s1.csv", further)) {
            int pieces = 0;
            while (!change.copy(piece)) {
                pieces++;
            }
            assertEquals(rows.length() / piece, pieces, 1 + pieces / 10);
            change.finish();
        }
        return new String(disk.content("s1.csv"), StandardCharsets.US_ASCII);
    }

    /** It is longer than what is in memory at a time. */
    @Test
    void eachRowOfALongFileGetsTheNewFields() throws IOException {
        StringBuilder rows = new StringBuilder();
        for (int i = 1; i <= 20_000; i++) {
            rows.append(i).append(",2026-01-01T00:00:00Z,s1,").append(i).append(",,\n");
        }
        String expected = StoreFixture.HEADER.replace("\n", ",lux,co2_ppm\n") + rows.toString().replace("\n", ",,\n");
        for (long piece : new long[] {5_000, 300_000, Long.MAX_VALUE / 2}) {
            assertEquals(expected, changed(rows.toString(), List.of("lux", "co2_ppm"), piece));
        }
    }

    @Test
    void whatIsNotARowDoesNotEndIt() throws IOException {
        String content = changed("x".repeat(600_000), List.of("lux"), Long.MAX_VALUE / 2);
        assertEquals(600_000, content.chars().filter(c -> c == 'x').count() - "lux".chars().filter(c -> c == 'x').count());
        assertFalse(disk.exists("s1.csv.tmp"));
    }
}
