package sensornet.sensor.device;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.sensor.guard.Spells;
import sensornet.sensor.source.HumidityUnit;
import sensornet.sensor.source.Reading;

/** What devices measure beside temperature, humidity and pressure, as the kernel's drivers print it. */
class FurtherChannelsTest {
    @TempDir
    Path dir;
    private FakeSysfs sysfs;

    @BeforeEach
    void tree() {
        sysfs = new FakeSysfs(dir);
    }

    @Test
    void gasesAreConvertedFromPercent() throws Exception {
        sysfs.iio(0, "1-0061", "scd30", "in_concentration_co2_raw", "61234", "in_concentration_co2_scale", "0.000001", "in_temp_input",
                "21370", "in_humidityrelative_input", "46330");
        assertEquals("21.370 46.330 {co2_ppm=612.34}", iio());
        // SGP30: it gives fractions of one, and the bare signals for ethanol and hydrogen have no unit.
        sysfs = new FakeSysfs(dir.resolve("sgp30"));
        sysfs.iio(0, "1-0058", "sgp30", "in_concentration_co2_input", "0.000412", "in_concentration_voc_input", "0.000000125",
                "in_concentration_ethanol_raw", "18500", "in_concentration_h2_raw", "13500");
        assertEquals("  {co2_ppm=412, voc_ppb=125}", iio());
        assertEquals(List.of("in_concentration_h2", "in_concentration_ethanol"), new IioDevices(sysfs.root, Sysfs::text).all().get(0).others());
    }

    @Test
    void everyDocumentedUnitHasItsColumn() throws Exception {
        sysfs.iio(0, "1-0023", "many", "in_illuminance_input", "123.450000", "in_uvindex_input", "3", "in_massconcentration_pm2p5_input",
                "7.25", "in_ph_raw", "7012", "in_ph_scale", "0.001000000", "in_electricalconductivity_raw", "1413",
                "in_electricalconductivity_scale", "0.0001", "in_distance_raw", "1234", "in_distance_scale", "0.001", "in_resistance_raw",
                "4700", "in_concentration_o2_raw", "2095", "in_concentration_o2_scale", "0.01");
        assertEquals("  {conductivity_us_cm=1413, distance_m=1.234, illuminance_lux=123.450000, o2_pct=20.95, ph=7.012, pm2p5_ug_m3=7.25, "
                + "resistance_ohm=4700, uv_index=3}", iio());
    }

    @Test
    void theChannelsOfAConverterHaveNamesThatDoNotDependOnTheOthers() throws Exception {
        sysfs.iio(0, "1-0048", "ads1015", "in_voltage3_raw", "1024", "in_voltage3_scale", "3", "in_voltage0-voltage1_raw", "-5",
                "in_voltage-voltage_scale", "0.5", "in_voltage2_raw", "2000", "in_voltage2_scale", "1", "in_voltage2_label", "Battery (+)");
        assertEquals("  {battery_v=2, voltage0_1_v=-0.0025, voltage3_v=3.072}", iio());
        sysfs = new FakeSysfs(dir.resolve("ina226"));
        // INA2xx: one scale for each channel, numbers that go on over the types.
        sysfs.iio(0, "1-0040", "ina226", "in_voltage1_raw", "9600", "in_voltage1_scale", "1.25", "in_power2_raw", "480", "in_power2_scale",
                "25.000000000", "in_current3_raw", "1000", "in_current3_scale", "1.000000000");
        assertEquals("  {current3_a=1, power2_w=12, voltage1_v=12}", iio());
    }

    @Test
    void aLongProductIsRoundedToNineDigits() throws Exception {
        sysfs.iio(0, "1-0048", "adc", "in_voltage0_raw", "1234", "in_voltage_scale", "0.805664062");
        assertEquals("  {voltage_v=0.994189453}", iio());
    }

    @Test
    void statisticsReflectionsAndWhatHasNoUnitAreNoQuantities() throws Exception {
        sysfs.iio(0, "1-0013", "vcnl4000", "in_illuminance_raw", "10", "in_illuminance_scale", "0.25", "in_proximity_raw", "2096",
                "in_intensity_ir_raw", "5", "in_illuminance0_mean_raw", "4");
        assertEquals("  {illuminance_lux=2.5}", iio());
    }

    @Test
    void movementIsRecordedOfADeviceThatIsNamed() {
        sysfs.iio(0, "1-0068", "mpu6050", "in_accel_x_raw", "17", "in_accel_scale", "0.000598", "in_temp_raw", "1", "in_temp_scale", "1");
        sysfs.iio(1, "1-0069", "accel_3d", "in_accel_x_raw", "17", "in_accel_scale", "0.000598");
        IioDevices finder = new IioDevices(sysfs.root, Sysfs::text);
        assertEquals(List.of("mpu6050 temperature"), shown(DeviceSources.find(finder, "")));
        assertEquals(List.of("mpu6050 temperature acceleration_x_m_s2"), shown(DeviceSources.find(finder, "mpu6050")));
        assertEquals(List.of("accel_3d acceleration_x_m_s2"), shown(DeviceSources.find(finder, "accel_3d")));
    }

    @Test
    void everythingThatAChipWithOneTemperatureMeasuresIsOneSensor() throws Exception {
        sysfs.hwmon(0, "0000-03-00.0", "amdgpu", "temp1_input", "48000", "fan1_input", "1200", "in0_input", "825", "in0_label", "vddgfx",
                "power1_average", "23012000", "curr1_input", "1500", "energy1_input", "1234567890", "fan1_max", "3000");
        assertEquals("48.000  {curr1_a=1.500, energy1_j=1234.567890, fan1_rpm=1200, power1_w=23.012000, vddgfx_v=0.825}", hwmon("", 0));
        assertEquals("48.000  {}", hwmon("amdgpu/temp1", 0), "of a temperature that is named, only that");
    }

    @Test
    void besideSeveralTemperaturesTheRestIsASensorOfItsOwn() throws Exception {
        sysfs.hwmon(0, "thinkpad_hwmon", "thinkpad", "temp1_input", "48000", "temp2_input", "45000", "temp2_label", "GPU", "fan1_input", "2000");
        sysfs.hwmon(1, "BAT0", "BAT0", "in0_input", "12100", "power1_input", "9000000");
        List<Device> all = DeviceSources.find(new HwmonDevices(dir, Sysfs::text), "");
        assertEquals(List.of("thinkpad temperature", "thinkpad temperature", "thinkpad fan1_rpm", "BAT0 in0_v power1_w"), shown(all));
        assertEquals(List.of("p-temp1", "p-GPU", "p-thinkpad", "p-BAT0"), DeviceIds.names("p", all, true), "temperatures as without the others");
        assertEquals("  {fan1_rpm=2000}", hwmon("thinkpad/others", 0));
    }

    @Test
    void theManyVoltagesOfABoardAreRecordedOnRequest() {
        sysfs.hwmon(0, "nct6775.656", "nct6798", "temp1_input", "30000", "temp2_input", "31000");
        for (int i = 0; i < 9; i++) {
            FakeSysfs.write(dir.resolve("class/hwmon/hwmon0"), "in" + i + "_input", "1000");
        }
        HwmonDevices finder = new HwmonDevices(dir, Sysfs::text);
        assertEquals(List.of("nct6798 temperature", "nct6798 temperature"), shown(DeviceSources.find(finder, "")));
        assertEquals(3, DeviceSources.find(finder, "nct6798").size());
        assertEquals(9, DeviceSources.find(finder, "nct6798/others").get(0).channels().size());
    }

    @Test
    void aReadingHoldsNoMoreThan64OfThem() {
        for (int i = 0; i < 70; i++) {
            sysfs.iio(0, "1-0048", "adc", "in_voltage" + i + "_raw", "1");
        }
        Device device = new IioDevices(sysfs.root, Sysfs::text).all().get(0);
        assertEquals(64, device.channels().size());
        assertEquals(6, device.others().size());
    }

    private static List<String> shown(List<Device> devices) {
        return devices.stream().map(d -> d.chip() + " " + String.join(" ", d.channels().stream().map(Device.Channel::name).toList())).toList();
    }

    private String iio() throws Exception {
        return values(new IioDevices(sysfs.root, Sysfs::text).all().get(0));
    }

    private String hwmon(String selector, int index) throws Exception {
        return values(DeviceSources.find(new HwmonDevices(dir, Sysfs::text), selector).get(index));
    }

    private static String values(Device device) throws Exception {
        List<String> log = new ArrayList<>();
        Spells spells = new Spells("s", log::add, log::add);
        Reading r = new DevicePoll("s", device, () -> null, HumidityUnit.MILLI_PERCENT, spells, ms -> { }).read(Instant.EPOCH).get(0);
        assertEquals(List.of(), log);
        return r.temperature() + " " + r.humidity() + " " + r.further();
    }
}
