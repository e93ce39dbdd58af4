package sensornet.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.base.Counters;
import sensornet.base.json.JsonReader;
import sensornet.client.HttpText;
import sensornet.feed.RowMask;

/** {@code /series} answers as release 0.1.0 did. */
class SeriesTest {
    @TempDir
    Path dir;

    private String get(int rows, String path) throws IOException {
        StringBuilder csv = new StringBuilder("sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa,co2_ppm\n");
        for (int i = 1; i <= rows; i++) {
            csv.append(i).append(',').append(Instant.ofEpochSecond(i)).append(",s,").append(i).append(".5,,1000,400\n");
        }
        Files.writeString(dir.resolve("s.csv"), csv);
        try (HttpFront front = new HttpFront(InetAddress.getLoopbackAddress(), 0, null, null, new Counters())) {
            front.serve("/series", new SeriesHandler(dir, sensor -> RowMask.NONE, new HistoryQuestions()));
            front.start();
            return new HttpText(null).get(front.address(), path, 60_000, 1 << 20);
        }
    }

    @Test
    void returnsNewestRowsAsColumnsAndIgnoresATrailingSlashAndCacheBuster() throws IOException {
        assertEquals("{\"sensor\":\"s\",\"sequence\":[2,3],\"time\":[2000,3000],\"temperature_c\":[2.5,3.5],\"humidity_pct\":[null,null],"
                + "\"pressure_hpa\":[1000.0,1000.0]}", get(3, "/series/?sensor=s&since=1&_=17"));
        List<?> sequence = (List<?>) ((Map<?, ?>) JsonReader.read(get(700, "/series?sensor=s"))).get("sequence");
        assertEquals(List.of(600, 101L), List.of(sequence.size(), sequence.get(0)));
    }

    @Test
    void allParameterReturnsMinAndMaxOfEqualSizedBuckets() throws IOException {
        Map<?, ?> all = (Map<?, ?>) JsonReader.read(get(2_001, "/series?sensor=s&all"));
        assertEquals(List.of(2_001L, 4L), List.of(all.get("rows"), all.get("rows_per_point")));
        assertEquals(List.of(1_000L, 5_000L), ((List<?>) all.get("time")).subList(0, 2));
        assertEquals(List.of(1.5, 5.5), ((List<?>) all.get("temperature_c_min")).subList(0, 2));
        assertEquals(List.of(2_000.5, 2_001.5), ((List<?>) all.get("temperature_c_max")).subList(499, 501));
    }

    @Test
    void anUnknownSensorIsNotFound() {
        assertThat(assertThrows(IOException.class, () -> get(1, "/series?sensor=t&all")).getMessage()).contains("status 404");
    }
}
