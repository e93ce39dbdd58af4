package sensornet.sensor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.Needs;
import sensornet.domain.health.Measuring;
import sensornet.sensor.device.FakeSysfs;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.RepeatFilter;
import sensornet.sensor.source.SettledIds;
import sensornet.sensor.source.SourceSharing;

/** Release 0.1.0 called the first of several unnamed sensors {@code p-1}. */
class FirstSensorIdTest {
    @TempDir
    Path sysfs;

    @Test
    void firstUnnamedSensorKeepsItsLegacyIdIfOnlyTheLegacyIdHasRecordedRows() {
        assertEquals("p-1", first("mock", Set.of("p-1")).get(1));
        assertEquals("p", first("mock", Set.of("p-1", "p")).get(1));
        assertEquals("p", first("mock", Set.of()).get(1));
        assertEquals("air", first("air=mock", Set.of("air-1")).get(1));
    }

    @Test
    void programSourceKeepsItsLegacyIdAndOptions() {
        Needs.unix("sh");
        assertEquals(List.of("p-1", "2"), idAndTemperature(first("exec:echo ,,1,,", Set.of("p-1"), "p-1:temperature-offset=1")));
        assertEquals("p-1", first("follow:echo '{\"id\":1,\"temp\":1}'", Set.of("p-1")).get(1));
    }

    @Test
    void iioDevicesKeepTheirLegacyIdsAndOptions() {
        new FakeSysfs(sysfs).iio(0, "1-0076", "bme280", "in_temp_input", "1000");
        assertEquals(List.of("p-1", "2.000"), idAndTemperature(first("iio:bme280", Set.of("p-1"), "p-1:temperature-offset=1")));
        new FakeSysfs(sysfs).iio(2, "1-0077", "bme280", "in_temp_input", "1000");
        assertEquals("p-1-bme280-1-007", first("iio:bme280", Set.of("p-1-bme280-1-0076", "p-1-bme280-1-0077")).get(1).substring(0, 16));
    }

    private static List<String> idAndTemperature(List<String> fields) {
        return List.of(fields.get(1), fields.get(3));
    }

    private List<String> first(String source, Set<String> recorded, String... options) {
        List<SensorSpec> specs = SensorSpec.parseAll(List.of(source, "none"), "p");
        for (String option : options) {
            specs = SensorSpec.withOption(specs, option);
        }
        List<String> taken = new CopyOnWriteArrayList<>();
        Sensors sensors = Sensors.start(specs, Duration.ofHours(1), (b, n) -> taken.add(new String(b, StandardCharsets.US_ASCII)),
                new Sensors.World(InputStream.nullInputStream(), Measuring.CLOCK, null, sysfs),
                new SensorOwner("p", new SettledIds(), new FormerIds(recorded::contains, null), SourceSharing.NONE, RepeatFilter.NONE));
        try (sensors) {
            Eventually.until("a reading", () -> !taken.isEmpty());
        }
        return List.of(taken.get(0).split("\\|"));
    }
}
