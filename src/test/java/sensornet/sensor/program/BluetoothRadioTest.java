package sensornet.sensor.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sensornet.sensor.SensorSpec;

@EnabledOnOs(value = OS.LINUX, disabledReason = "the source needs Linux")
class BluetoothRadioTest {
    @TempDir
    Path dir;

    /** The kernel's states are 0 for blocked by software, 1 for on, and 2 for blocked by a switch. */
    private Path adapter(int number, int state) throws IOException {
        Path rfkill = Files.createDirectories(dir.resolve("class/bluetooth/hci" + number + "/rfkill" + number));
        Files.writeString(rfkill.resolve("state"), state + "\n");
        return Files.writeString(rfkill.resolve("soft"), state == 0 ? "1\n" : "0\n");
    }

    private BluetoothRadio.Check check(String script) throws IOException {
        Path python = Files.writeString(dir.resolve("python"), "#!/bin/sh\ntest -f \"$1/__main__.py\" || exit\n" + script);
        assertTrue(python.toFile().setExecutable(true));
        return new BluetoothRadio(dir, python.toString()).check();
    }

    @Test
    void checkReportsAMissingOrBlockedAdapterMissingPythonAndAMissingDecoder() throws IOException {
        assertEquals(List.of("there is no Bluetooth adapter: plug one in, or let another host listen", BluetoothRadio.NO_PYTHON),
                new BluetoothRadio(dir, dir.resolve("none").toString()).check().problems());
        adapter(0, 0);
        assertEquals(new BluetoothRadio.Check(List.of("the Bluetooth adapter is blocked: sudo rfkill unblock bluetooth", "no decoder"), ""),
                check("echo a warning; echo no decoder >&2; exit 1"));
        adapter(1, 1);
        assertEquals(new BluetoothRadio.Check(List.of(), "one is missing"), check("echo one is missing"));
    }

    @Test
    void unblockClearsTheAdaptersRfkillSoftBlock() throws IOException {
        BluetoothRadio radio = new BluetoothRadio(dir);
        assertFalse(radio.isBlocked());
        Path soft = adapter(0, 0);
        radio.unblock();
        assertEquals("0", Files.readString(soft));
    }

    @Test
    void bluetoothSourceAcceptsAValidAddressListAndRejectsMalformedLists() {
        String two = "a4:C1:38:00:00:01,A4:C1:38:00:00:02";
        assertEquals(two, SensorSpec.parse("bluetooth:" + two, "a").argument());
        for (String list : List.of("A4:C1:38:00:00", "A4:C1:38:00:00:01,", "A4:C1:38:00:00:01;true", "--check")) {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> SensorSpec.parse("bluetooth:" + list, "a")).getMessage()
                    .contains("is not a valid list of addresses"), list);
        }
    }

    @Test
    void bluetoothSensorsAreSharedByDefaultButStdinSensorsAreNot() {
        List<SensorSpec> specs = SensorSpec.parseAll(List.of("bluetooth", "stdin"), "a");
        assertEquals(List.of(true, false), specs.stream().map(spec -> spec.options().isShared("ble-a4c138000001", spec.id())).toList());
        assertFalse(SensorSpec.withOption(specs, "shared=false").get(0).options().isShared("ble-a4c138000001", "a"));
    }
}
