package sensornet.sensor.device;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.Needs;
import sensornet.domain.health.Measuring;
import sensornet.sensor.Eventually;

/** Each chip with the scales and offsets that its Linux driver prints. */
class DriverUnitsTest {
    @TempDir
    Path dir;
    private int trees;

    @Test
    void driverValuesAlreadyInDegreesAndPercentAreNotDividedBy1000() {
        assertEquals("21.500|46.400|", iio("hts221", "temp_raw=300 temp_offset=1076 temp_scale=0.015625000"
                + " humidityrelative_raw=-5000 humidityrelative_offset=-6600 humidityrelative_scale=-0.004000000"));
        assertEquals("21.500||1013.250", iio("mpl3115", "temp_raw=344 temp_scale=0.062500 pressure_raw=405300 pressure_scale=0.000250"));
        assertEquals("-5.030||1013.250", iio("hp206c", "temp_raw=-503 temp_scale=0.010000 pressure_raw=101325 pressure_scale=0.001000"));
        assertEquals("21.501|46.400|", iio("hdc3020", "temp_raw=24904 temp_offset=-16852 temp_scale=0.002670288"
                + " humidityrelative_raw=30409 humidityrelative_scale=0.001525878"));
        assertEquals("21.503||", iio("lps25h", "temp_raw=-10080 temp_offset=20403 temp_scale=0.002083000"));
    }

    @Test
    void driverValuesInThousandthsAreConvertedToDegreesAndPercent() {
        assertEquals("21.501|46.400|", iio("hdc3020", "temp_raw=24904 temp_offset=-16852 temp_scale=2.670288085"
                + " humidityrelative_raw=30409 humidityrelative_scale=1.525878906"));
        assertEquals("21.500||", iio("lps25h", "temp_raw=-10080 temp_offset=20400 temp_scale=2.083333333"));
        assertEquals("21.500||", iio("hdc2010", "temp_raw=24427 temp_offset=-15887.515151 temp_scale=2.517700195"));
        assertEquals("21.500||", iio("dlhl60d", "temp_raw=8254390 temp_offset=-5368709 temp_scale=0.007450580"));
    }

    @Test
    void humidityUnitIsInferredFromTheScaleAndNotFromTheValue() {
        assertEquals("|0.076|", iio("si7020", "humidityrelative_raw=796 humidityrelative_offset=-786 humidityrelative_scale=7.629394531"));
        assertEquals("21.500||", iio("hts221", "temp_raw=1376 temp_scale=0.015625 humidityrelative_raw=25100 humidityrelative_scale=0.004"),
                "100.4 % is out of range, and not 0.1 %");
    }

    @Test
    void nonStandardUnitsOfBme680AndIcp10100AreConverted() {
        assertEquals("21.370|46.333|1013.2500", iio("bme680", "temp_input=21.370 humidityrelative_input=46.333 pressure_input=1013.2500"));
        assertEquals("21.370||1013.25", iio("bme680", "temp_input=21370 pressure_input=101.325"));
        assertEquals("21.501||", iio("icp10100", "temp_raw=24904 temp_offset=-45000 temp_scale=2.670288"));
    }

    @Test
    void gasConcentrationsAreRecordedAsPpmPpbOrAnIndex() {
        assertEquals("|||resistance_raw=30000|voc_index=120.500000", iio("sgp40", "concentration_input=120.500000 resistance_raw=30000"));
        assertEquals("|||co2_ppm=412|voc_ppb=50", iio("sgp30", "concentration_co2_input=0.000412 concentration_voc_input=0.000000050"));
        assertEquals("|||co2_ppm=450", iio("ams-iaq-core", "concentration_co2_input=0.000450"));
        assertEquals("|||co2_ppm=612", iio("scd30", "concentration_co2_raw=61200 concentration_co2_scale=0.000001"));
    }

    @Test
    void temperatureUnitOptionOverridesTheDriversUnit() {
        assertEquals("21.500||", iio("other", "temp_raw=344 temp_scale=0.0625000", "temperature-unit=celsius"));
        assertEquals("21.5||", iio("other", "temp_input=21.5", "temperature-unit=celsius"));
        assertEquals("0.022||", iio("mpl3115", "temp_raw=344 temp_scale=0.0625", "temperature-unit=milli-celsius"));
    }

    @Test
    void amdGpuFanSpeedIsReadInAutomaticMode() {
        new FakeSysfs(dir).hwmon(0, "card", "amdgpu", "temp1_input", "45000", "fan1_input", "900", "fan1_enable", "0");
        assertEquals("45.000|||fan1_rpm=900", first(dir, "hwmon"));
    }

    @Test
    void serialPortsAreListedOncePreferringTheirStableNames() throws Exception {
        Needs.unix("symbolic links");
        Path byId = Files.createDirectories(dir.resolve("dev/serial/by-id"));
        Files.createSymbolicLink(byId.resolve("usb-Uno"), Files.createFile(dir.resolve("dev/ttyACM0")));
        Files.createFile(dir.resolve("dev/ttyUSB0"));
        Files.createFile(dir.resolve("dev/tty1"));
        assertEquals(List.of("serial:" + byId + "/usb-Uno@9600", "serial:" + dir + "/dev/ttyUSB0@9600"),
                HostSensors.list(dir.resolve("sys"), Duration.ofSeconds(5)).stream().map(HostSensors.Found::option).toList());
    }

    private String iio(String chip, String attributes, String... options) {
        Path root = dir.resolve("sys" + trees++);
        new FakeSysfs(root).iio(0, "1-0040", chip, ("in_" + attributes.replace(" ", " in_")).split("[ =]"));
        return first(root, "iio", options);
    }

    private static String first(Path sysfs, String source, String... options) {
        try (Measuring measuring = new Measuring(sysfs, List.of(source), options)) {
            Eventually.until(5, () -> "a reading", () -> !measuring.taken().isEmpty());
            return measuring.taken().get(0).substring("p|".length());
        }
    }
}
