package sensornet.sensor.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.internal.calibration.Calibration;
import sensornet.internal.calibration.CalibrationChange;
import sensornet.internal.calibration.TemperatureOffsets;
import sensornet.internal.quantity.TemperatureScale;
import sensornet.logbook.MemoryLogbooks;
import sensornet.sensor.source.PayloadBuffer;
import sensornet.sensor.source.SensorOptions;

class CalibratedInputTest {
    private static final int LINES = 100;

    /** A line that is copied allocates its id at most. One that is taken apart allocates kilobytes. */
    @ParameterizedTest
    @ValueSource(strings = {"DATA|%s|2025-04-17T06:00:00Z|4.5||", "%s,2025-04-17T06:00:00Z,4.5,,"})
    void onlyTheLinesOfACalibratedSensorAreTakenApart(String form) throws InterruptedException {
        StdinParser parser = new StdinParser("", true, new SensorOptions(List.of(), offsetOfA()), Clock.systemUTC(),
                new Remarks(line -> { }, line -> { }));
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

    private static TemperatureOffsets offsetOfA() {
        MemoryLogbooks logbooks = new MemoryLogbooks(() -> 0);
        MemoryLogbooks.Host host = logbooks.host("h");
        TemperatureOffsets offsets = new TemperatureOffsets();
        offsets.follow(host);
        logbooks.view("h");
        host.append("anna", new CalibrationChange("-0.5", "", "").appliedTo(Calibration.none("a"), TemperatureScale.C).edit("calibrated"));
        logbooks.settle();
        return offsets;
    }
}
