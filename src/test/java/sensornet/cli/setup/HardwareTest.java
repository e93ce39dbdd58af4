package sensornet.cli.setup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import org.junit.jupiter.api.Test;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.device.HostSensors;

/** Setup offers only the sensors that no option reads yet. */
class HardwareTest {
    @Test
    void serialPortFoundBySymlinkMatchesASensorConfiguredByDevicePath() {
        Hardware.AttachedSensor port = new Hardware.AttachedSensor(new HostSensors.Found("serial", "ttyACM0", "", "", "",
                Collections.emptySortedMap(), "", "serial:/dev/serial/by-id/usb-Uno@9600"));
        assertTrue(port.isReadBy(SensorSpec.parse("serial:/dev/ttyACM0", "a")));
        assertFalse(port.isReadBy(SensorSpec.parse("serial:/dev/ttyACM1", "a")));
    }
}
