package sensornet.sensor.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static sensornet.sensor.device.FakeBus.serial;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.domain.health.Measuring;
import sensornet.sensor.Eventually;
import sensornet.sensor.Logged;

/** Reads 1-Wire probes that behave as they do under Linux's driver. */
@Tag("long")
class OneWireTest {
    private static final int CROWD = 20;

    @TempDir
    Path dir;
    private FakeSysfs sysfs;

    @BeforeEach
    void createSysfs() {
        sysfs = new FakeSysfs(dir);
    }

    @Test
    void shortedLineRecordsNothingUntilItIsRepaired() {
        Path probe = sysfs.probe(0, serial(0), 5_000);
        FakeSysfs.shortCircuit(probe);
        try (Logged log = new Logged(); Measuring measuring = new Measuring(dir, List.of("hwmon"))) {
            log.await("WARN Sensor p: no temperature from w1_slave_temp");
            assertThat(log.lines().toString()).contains("shorted");
            FakeSysfs.measure(probe, 5_000);
            measuring.await("p|5.000||");
            assertThat(measuring.taken()).containsOnly("p|5.000||");
        }
    }

    @Test
    void trueZeroIsRecordedWithOrWithoutAScratchpadFile() throws InterruptedException {
        sysfs.probe(0, serial(0), 0);
        sysfs.hwmon(1, serial(1), WiredProbes.CHIP, "temp1_input", "0");
        assertThat(listedTemperatures()).containsExactly("0.000", "0.000");
    }

    @ParameterizedTest
    @CsvSource({"0,YES,-20.000", "0,NO,''", "62,NO,0.062"})
    void scratchpadDecidesOnlyAfterAZero(String input, String verdict, String expected) throws InterruptedException {
        sysfs.hwmon(0, serial(0), WiredProbes.CHIP, "temp1_input", input);
        FakeSysfs.write(dir.resolve("class/hwmon/hwmon0/device"), "w1_slave",
                FakeSysfs.w1Slave("c0 fe 4b 46 7f ff 0c 10 c8", verdict, -20_000));
        assertThat(listedTemperatures()).containsExactly(expected);
    }

    @Test
    void zeroIsRejectedIfTheKernelDropsTheProbeDuringTheRead() {
        Path probe = sysfs.probe(0, serial(0), 0);
        Device device = new HwmonDevices(dir, file -> {
            String text = Sysfs.text(file);
            FakeSysfs.remove(probe);
            return text;
        }).all().get(0);
        assertThrows(IOException.class, device.channels().get(0).read()::value);
    }

    @ParameterizedTest
    @CsvSource({"28,-55000,-55.000", "28,-80000,''", "3b,-80000,-80.000", "3b,-196000,-196.000", "3b,85000,''", "3b,127937,''"})
    void thermocoupleDiffersFromADs18b20OnlyInItsLowerBound(String family, int measured, String expected) throws InterruptedException {
        sysfs.probe(0, family + "-0000075d1a01", measured);
        assertThat(listedTemperatures()).containsExactly(expected);
    }

    @Test
    void explicitRangeOverridesThatOfEitherFamily() {
        sysfs.probe(0, serial(0), -60_000);
        sysfs.probe(1, "3b-0000075d1a01", -80_000);
        try (Logged log = new Logged(); Measuring measuring = new Measuring(dir,
                List.of("a=hwmon:" + serial(0), "b=hwmon:3b-0000075d1a01"), "temperature-range=-70..0")) {
            measuring.await("a|-60.000||");
            log.await("WARN Sensor b: temperature -80.000 °C is outside -70..0");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyProbeOfACrowdedBusRecordsWithoutATimeout(boolean isConnectedAtStartup) throws IOException {
        List<String> options = IntStream.range(0, CROWD).mapToObj(n -> "f" + n + "=hwmon:" + serial(n)).toList();
        try (FakeBus bus = new FakeBus(sysfs); Logged log = new Logged()) {
            bus.connect(isConnectedAtStartup ? CROWD : 0);
            try (Measuring measuring = new Measuring(dir, options)) {
                bus.connect(isConnectedAtStartup ? 0 : CROWD);
                IntStream.range(0, CROWD).forEach(n -> measuring.await("f" + n + "|-20.000||"));
                assertThat(log.lines().toString()).doesNotContain("no answer within");
            }
        }
    }

    @Test
    void everyProbeOfACrowdedBusIsListedWithItsValue() throws IOException, InterruptedException {
        try (FakeBus bus = new FakeBus(sysfs)) {
            bus.connect(CROWD);
            assertThat(listedTemperatures()).hasSize(CROWD).containsOnly("-20.000");
        }
    }

    @Test
    void queueTimeCoversTwoReadsOfEveryOtherProbeWithParasitePower() {
        IntStream.range(0, CROWD).forEach(n -> sysfs.probe(n, serial(n), 0));
        Device probe = new HwmonDevices(dir, Sysfs::text).all().get(0);
        assertThat(new WiredProbes(dir).queueTime(probe)).isGreaterThan(Duration.ofMillis(1_560).multipliedBy(2 * (CROWD - 1)));
    }

    @Test
    void crowdedBusExtendsNeitherAnExplicitLimitNorThatOfAnotherChip() {
        IntStream.range(1, CROWD).forEach(n -> sysfs.probe(n, serial(n), 1_000));
        FakeSysfs.hanging(sysfs.probe(0, serial(0), 1_000), "temp1_input");
        FakeSysfs.hanging(sysfs.hwmon(CROWD, "1-0044", "sht3x"), "temp1_input");
        try (Logged log = new Logged();
                Measuring measuring = new Measuring(dir, List.of("a=hwmon:" + serial(0), "b=hwmon:sht3x"), "a:time-limit=1s")) {
            log.await("WARN Sensor a: no reading: no answer within 1000 ms");
            log.await("WARN Sensor b: no reading: no answer within 10000 ms");
            assertThat(measuring.taken()).isEmpty();
        }
    }

    @Test
    void shutdownDoesNotWaitForAProbeOnACrowdedBus() {
        IntStream.range(1, CROWD).forEach(n -> sysfs.probe(n, serial(n), 1_000));
        FakeSysfs.hanging(sysfs.probe(0, serial(0), 1_000), "temp1_input");
        try (Measuring measuring = new Measuring(dir, List.of("queued=hwmon:" + serial(0)))) {
            Eventually.until("the read begins", () -> isRunning("sensor-queued-read"));
            assertThat(measuring.taken()).isEmpty();
        }
        Eventually.until("the sensor stops", () -> !isRunning("sensor-queued"));
    }

    private static boolean isRunning(String threadName) {
        return Thread.getAllStackTraces().keySet().stream().anyMatch(thread -> thread.getName().equals(threadName));
    }

    private List<String> listedTemperatures() throws InterruptedException {
        return HostSensors.list(dir, Duration.ofSeconds(5)).stream().map(HostSensors.Found::temperature).toList();
    }
}
