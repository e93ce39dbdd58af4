package sensornet.sensor.listen;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.domain.calibration.SeededInput;
import sensornet.sensor.source.FormerIds;

/** A batch is copied only where the full parser would change nothing. */
class PlainBatchTest {
    private static UploadParser parser(SeededInput input) {
        return new UploadParser(new ListenSettings("own", 0, input.options(), null), ListenerRig.CLOCK, FormerIds.NONE, count -> { });
    }

    private static List<String> payloads(Supplier<Upload> parse) {
        try {
            Upload upload = parse.get();
            return IntStream.range(0, upload.size()).mapToObj(i -> new String(upload.payload(i), UTF_8)).toList();
        } catch (Rejection e) {
            return List.of(e.getMessage());
        }
    }

    @Test
    @Tag("long")
    void fastPathMatchesTheFullParserUnderOptionsAndChangingCalibrations() {
        for (int seed = 0; seed < 18; seed++) {
            SeededInput input = new SeededInput(seed);
            UploadParser choosing = parser(input);
            UploadParser full = parser(input);
            for (int request = 0; request < 60; request++) {
                input.passTime();
                String sensor = request % 3 == 0 ? input.id() : null;
                String text = input.line() + "\n" + input.line() + "\r\n" + input.line();
                if (sensor != null) { // The fast path overrides only a single id.
                    text = text.replaceAll("(?m)^(DATA\\|)?[^,|]+", "$1probe");
                }
                byte[] body = text.getBytes(UTF_8);
                assertNotNull(PlainLines.read(sensor, body), text);
                assertEquals(payloads(() -> full.fullText(sensor, body)), payloads(() -> choosing.text(sensor, body)),
                        "seed " + seed + ", to " + sensor + ": " + text);
            }
        }
    }

    @Test
    void calibrationOffsetOfTheSensorInTheUrlIsApplied() {
        SeededInput input = new SeededInput(0);
        input.calibrate("a", "-0.5");
        byte[] body = "ab,2025-04-17T06:00:00Z,4.5,,".getBytes(UTF_8);
        assertEquals(List.of("DATA|a|2025-04-17T06:00:00Z|4.0||"), payloads(() -> parser(input).text("a", body)));
    }
}
