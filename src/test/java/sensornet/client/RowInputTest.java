package sensornet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import sensornet.base.json.JsonReader;
import sensornet.feed.format.RowFormat;

class RowInputTest {
    private static final String HEADER = String.join(",", RowFormat.COLUMNS) + ",origin,n,position,lux,co2_ppm";
    private static final String ROW = "7,2026-01-01T00:00:00Z,s,+01.50,,1e3,a/1,3,x-7,5,612";
    private static final String NOISE = ",,\"\\-+.e09a/ =";

    /** A stranger may answer in place of a peer. */
    @Test
    void aDamagedLineIsRefusedOrGivesValidJson() {
        Random random = new Random(1);
        int read = 0;
        for (int i = 0; i < 3_000; i++) {
            StringBuilder line = new StringBuilder(ROW);
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                int at = random.nextInt(line.length());
                line.replace(at, at + random.nextInt(3), random.nextBoolean() ? "" : "" + NOISE.charAt(random.nextInt(NOISE.length())));
            }
            read += isRead(line.toString()) ? 1 : 0;
        }
        assertTrue(read > 500 && read < 2_500, read + " were read");
    }

    private static boolean isRead(String line) {
        try {
            RowInput input = new RowInput();
            input.read(HEADER);
            RowInput.Positioned row = input.read(line);
            Map<?, ?> json = (Map<?, ?>) JsonReader.read(RowFormat.JSON.line(row.reading()));
            assertEquals(row.reading().sensor(), json.get("sensor_id"), line);
            return !RowFormat.INFLUX.line(row.reading()).isEmpty();
        } catch (RowInput.NoIdentity e) {
            return false;
        }
    }
}
