package sensornet.sensor.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.domain.health.Measuring;
import sensornet.sensor.Eventually;
import sensornet.sensor.Logged;
import sensornet.sensor.Mosquitto;

/** A real Mosquitto, which listens on this machine only, and a sensor that follows its messages. */
class MqttIT {
    /** Payloads as Zigbee2MQTT, Tasmota, ESPHome and rtl_433 send them, and the readings they are. */
    private static final Map<String, List<String>> MESSAGES = new TreeMap<>(Map.of(
            "zigbee2mqtt/kitchen", List.of("{\"battery\":88,\"humidity\":52.4,\"linkquality\":120,\"pressure\":1003.1,\"temperature\":19.7}",
                    "zigbee2mqtt.kitchen|19.7|52.4|1003.1|battery=88|linkquality=120"),
            "tele/shed/SENSOR", List.of("{\"Time\":\"2024-01-04T11:05:31\",\"BME280\":{\"Temperature\":21.3,\"Humidity\":40.1,\"DewPoint\":7.2,"
                    + "\"Pressure\":1003.1},\"PressureUnit\":\"hPa\",\"TempUnit\":\"C\"}", "tele.shed.SENSOR|21.3|40.1|1003.1|bme280_dewpoint=7.2"),
            "greenhouse/sensor/soil_moisture/state", List.of("33.5", "greenhouse.sensor||||soil_moisture=33.5"),
            "rtl_433/pi/events", List.of("{\"time\":\"2024-01-04 11:05:31\",\"model\":\"Fineoffset-WH51\",\"id\":\"00df73\",\"battery_ok\":1,"
                    + "\"moisture\":35,\"mic\":\"CRC\"}", "Fineoffset-WH51-00df73||||battery_ok=1|moisture=35"),
            "home/attic/co2", List.of("612", "home.attic||||co2=612")));

    @TempDir
    Path dir;
    private Mosquitto broker;

    @BeforeEach
    void startBroker() throws IOException {
        broker = new Mosquitto(dir, "allow_anonymous true");
    }

    @AfterEach
    void stopBroker() {
        if (broker != null) {
            broker.close();
        }
    }

    @Test
    void messagesWithAnObjectOrANumberAreReadingsOfTheirTopics() throws Exception {
        assertEquals(readings(), followed("%J"));
    }

    @Test
    void messagesInQuotesAreTheSame() throws Exception {
        assertEquals(readings(), followed("%j"));
    }

    private static List<String> readings() {
        return MESSAGES.values().stream().map(each -> each.get(1)).sorted().toList();
    }

    /** What is recorded of all messages, without times. The broker keeps them, so they need not wait for the subscriber. */
    private List<String> followed(String format) throws Exception {
        for (Map.Entry<String, List<String>> each : MESSAGES.entrySet()) {
            Process send = new ProcessBuilder("mosquitto_pub", "-p", "" + broker.port(), "-r", "-t", each.getKey(), "-m", each.getValue().get(0))
                    .inheritIO().start();
            assertEquals(0, send.waitFor());
        }
        try (Logged log = new Logged();
                Measuring measuring = new Measuring(dir, List.of("m=follow:mosquitto_sub -p " + broker.port() + " -F " + format + " -t '#'"))) {
            Eventually.until(() -> "all readings, but there is " + measuring.taken() + log.lines(), () -> measuring.taken().size() == MESSAGES.size());
            assertEquals(0, log.count("WARN"), log.lines().toString());
            List<String> taken = new ArrayList<>();
            measuring.taken().forEach(reading -> taken.add(reading.replaceFirst("\\|\\d{4}-[^|]*Z", "")));
            return taken.stream().sorted().toList();
        }
    }
}
