package sensornet.sensor.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.domain.calibration.SeededInput;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.PayloadBuffer;

class CalibratedInputTest {
    private static final int LINES = 100;

    /** A line that is copied allocates its id at most. One that is taken apart allocates kilobytes. */
    @ParameterizedTest
    @ValueSource(strings = {"DATA|%s|2025-04-17T06:00:00Z|4.5||", "%s,2025-04-17T06:00:00Z,4.5,,"})
    void calibrationAppliesToItsSensorAndOtherSensorsStayOnTheFastPath(String form) throws InterruptedException {
        SeededInput input = new SeededInput(0);
        input.calibrate("a", "-0.5");
        StdinParser parser = parser(input);
        PayloadBuffer out = new PayloadBuffer();
        byte[] own = form.formatted("a").getBytes(UTF_8);
        byte[] other = form.formatted("ab").getBytes(UTF_8);
        parser.parse(own, 0, own.length, out);
        parser.parse(other, 0, other.length, out);
        StringBuilder taken = new StringBuilder();
        out.drainTo((payloads, count) -> taken.append(new String(payloads, UTF_8)));
        assertEquals("DATA|a|2025-04-17T06:00:00Z|4.0||;DATA|ab|2025-04-17T06:00:00Z|4.5||", taken.toString());

        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < LINES; i++) {
            parser.parse(other, 0, other.length, out);
        }
        long each = (threads.getCurrentThreadAllocatedBytes() - before) / LINES;
        assertTrue(each < 300, each + " bytes a line");
    }

    @Test
    @Tag("long")
    void fastPathMatchesTheFullParserUnderOptionsAndChangingCalibrations() throws InterruptedException {
        for (int seed = 0; seed < 18; seed++) {
            SeededInput input = new SeededInput(seed);
            StdinParser choosing = parser(input);
            StdinParser careful = parser(input);
            for (int i = 0; i < 2 * LINES; i++) {
                input.passTime();
                String line = input.line();
                byte[] buffer = ("ab\n" + line + "\na").getBytes(UTF_8);
                int end = 3 + line.length();
                assertEquals(taken(out -> careful.careful(buffer, 3, end, out)), taken(out -> choosing.parse(buffer, 3, end, out)),
                        "seed " + seed + ": " + line);
            }
        }
    }

    private static StdinParser parser(SeededInput input) {
        return new StdinParser("", true, input.options(), Clock.systemUTC(), new Remarks(line -> { }, line -> { }), FormerIds.NONE);
    }

    private static String taken(Consumer<PayloadBuffer> parse) throws InterruptedException {
        PayloadBuffer out = new PayloadBuffer();
        parse.accept(out);
        StringBuilder taken = new StringBuilder();
        out.drainTo((payloads, count) -> taken.append(new String(payloads, UTF_8)));
        return taken.toString();
    }
}
