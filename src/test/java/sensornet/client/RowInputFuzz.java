package sensornet.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import sensornet.base.json.JsonReader;
import sensornet.feed.format.RowFormat;

/** Runs within the fuzz target for imports: each line of a tail is refused, or can be written as JSON and for InfluxDB. */
public final class RowInputFuzz {
    public static final String SEED = String.join(",", RowFormat.COLUMNS) + ",origin,n,position,lux,co2_ppm\n"
            + "7,2026-01-01T00:00:00Z,s,+01.50,,1e3,a/1,3,x-7,5,612\n";

    private RowInputFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] stream) {
        RowInput input = new RowInput();
        for (String line : new String(stream, UTF_8).lines().toList()) {
            try {
                RowInput.Positioned row = input.read(line);
                if (row != null && (RowFormat.INFLUX.line(row.reading()) == null
                        || !(JsonReader.read(RowFormat.JSON.line(row.reading())) instanceof Map<?, ?> json)
                        || !row.reading().sensor().equals(json.get("sensor_id")))) {
                    throw new AssertionError(line);
                }
            } catch (RowInput.NoIdentity refused) {
                return; // as the reader of a tail does
            }
        }
    }
}
