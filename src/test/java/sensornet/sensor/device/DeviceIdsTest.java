package sensornet.sensor.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.domain.health.Measuring;
import sensornet.sensor.Logged;
import sensornet.sensor.source.SettledIds;

/** Devices that come and go between the starts of one peer. */
class DeviceIdsTest {
    @TempDir
    Path dir;
    private FakeSysfs sysfs;

    @BeforeEach
    void tree() {
        sysfs = new FakeSysfs(dir);
    }

    private Measuring start(String sensor) {
        return new Measuring(dir, new SettledIds(dir.resolve("sensor-ids")), List.of(sensor));
    }

    /** Tasmota 1292, home-assistant 9404. */
    @Test
    void aSensorKeepsItsIdWhateverIsBesideIt() {
        Path first = sysfs.hwmon(0, "28-0316a279bbbb", "w1_slave_temp", "temp1_input", "1000");
        try (Measuring measuring = start("h=hwmon")) {
            measuring.await("h|1.000||");
        }
        sysfs.hwmon(1, "28-0316a2795678", "w1_slave_temp", "temp1_input", "2000");
        try (Measuring measuring = start("h=hwmon")) {
            measuring.await("h|1.000||");
            measuring.await("h-w1_slave_temp-28-0316a2795678|2.000||");
        }
        FakeSysfs.remove(first);
        try (Measuring measuring = start("h=hwmon")) {
            measuring.await("h-w1_slave_temp-28-0316a2795678|2.000||");
        }
    }

    @Test
    void aDeviceThatReplacesALoneOneGoesOnUnderItsIdAndThatIsSaid() {
        Path first = sysfs.iio(0, "1-0076", "bme280", "in_temp_input", "1000");
        try (Measuring measuring = start("attic=iio")) {
            measuring.await("attic|1.000||");
        }
        FakeSysfs.remove(first);
        sysfs.iio(0, "1-0077", "bme280", "in_temp_input", "2000");
        try (Logged log = new Logged(); Measuring measuring = start("attic=iio")) {
            measuring.await("attic|2.000||");
            log.await("WARN Sensor attic is iio bme280 at 1-0077 from now on, and was another device: iio bme280 1-0076");
        }
    }

    @Test
    void aDeviceThatCameLateKeepsTheSensorsIdBesideAnother() {
        try (Measuring measuring = start("attic=iio")) {
            sysfs.iio(0, "1-0076", "bme280", "in_temp_input", "1000");
            measuring.await("attic|1.000||");
        }
        sysfs.iio(1, "1-0077", "bme280", "in_temp_input", "2000");
        try (Measuring measuring = start("attic=iio")) {
            measuring.await("attic|1.000||");
            measuring.await("attic-bme280-1-0077|2.000||");
        }
    }

    /** A 1-wire bus may need longer than the peer after the host has started. */
    @Test
    void aDeviceThatIsMissingAtAStartComesBackUnderItsId() {
        sysfs.hwmon(0, "28-0316a279bbbb", "w1_slave_temp", "temp1_input", "1000");
        Path second = sysfs.hwmon(1, "28-0316a2795678", "w1_slave_temp", "temp1_input", "2000");
        String id = "h-w1_slave_temp-28-0316a2795678";
        try (Measuring measuring = start("h=hwmon")) {
            measuring.await(id + "|2.000||");
        }
        FakeSysfs.remove(second);
        try (Logged log = new Logged(); Measuring measuring = start("h=hwmon")) {
            log.await("WARN Sensor " + id + ": no reading: the device is not there");
            sysfs.hwmon(5, "28-0316a2795678", "w1_slave_temp", "temp1_input", "2500");
            measuring.await(id + "|2.500||");
        }
        FakeSysfs.remove(dir.resolve("class/hwmon/hwmon5"));
        for (int missed : new int[]{1, 0}) {
            try (Logged log = new Logged(); Measuring measuring = start("h=hwmon")) {
                measuring.await("h-w1_slave_temp-28-0316a279bbbb|1.000||");
                assertEquals(missed, log.count("INFO Sensor " + id), "what was taken away is missed once: " + log.lines());
            }
        }
    }

    @Test
    void ofAllDevicesThatWereThereEachComesBackUnderItsOwnId() {
        List<Path> both = List.of(sysfs.iio(0, "1-0076", "bme280", "in_temp_input", "1000"),
                sysfs.iio(1, "1-0077", "bme280", "in_temp_input", "2000"));
        try (Measuring measuring = start("h=iio")) {
            measuring.await("h-bme280-1-0077|2.000||");
        }
        both.forEach(FakeSysfs::remove);
        start("h=iio").close();
        try (Measuring measuring = start("h=iio")) {
            sysfs.iio(4, "1-0077", "bme280", "in_temp_input", "2500");
            measuring.await("h-bme280-1-0077|2.500||");
            assertFalse(measuring.taken().contains("h|2.500||"));
        }
    }
}
