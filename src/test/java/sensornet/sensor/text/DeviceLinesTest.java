package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.Measuring;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.SensorOptions;

/** More lines of devices, programs and spreadsheets: each value under its sensor, its name and its time. */
class DeviceLinesTest {
    private final List<String> log = new ArrayList<>();

    /** A hub with several thermometers, and scripts that name a kind of chip and a place. */
    @Test
    void severalProbesOfADeviceAreSeveralSensors() throws Exception {
        assertEquals(List.of("esp1-ds1|1||", "esp1-ds2|2||"), taken("{\"device\":\"esp1\",\"sensor\":\"ds1\",\"temperature\":1}\n{\"device\":\"esp1\",\"sensor\":\"ds2\",\"temperature\":2}"));
        assertEquals(List.of("AA-ds1|1||", "AA-ds2|2||"), taken("{\"mac\":\"AA\",\"sensor\":\"ds1\",\"temperature\":1}\n{\"mac\":\"AA\",\"sensor\":\"ds2\",\"temperature\":2}"));
        assertEquals(List.of("BME280-attic|1||", "BME280-hall|2||"), taken("model,room,temperature\nBME280,attic,1\nBME280,hall,2"));
        assertEquals(List.of("home.probes-28-aa|1||"), taken("{\"topic\":\"home/probes\",\"payload\":{\"rom\":\"28-aa\",\"temperature\":1}}"));
        assertEquals(List.of("plant|1|||sensor=512"), taken("{\"device\":\"plant\",\"sensor\":512,\"temperature\":1}"), "a number is a value");
        assertEquals(List.of("7|1||", "hall|2||", "pi|3||"), taken("{\"sensorId\":7,\"temperature\":1}\n{\"location\":\"hall\",\"temperature\":2}\n{\"hostname\":\"pi\",\"temperature\":3}"));
        assertEquals(List.of(), log);
    }

    @Test
    void aDeviceMayBeAnObject() throws Exception {
        assertEquals(List.of("a1|1||", "7|2||", "x|3||"), taken("{\"device\":{\"id\":\"a1\",\"name\":\"Attic\"},\"data\":{\"temperature\":1}}\n"
                + "{\"sensor\":{\"id\":7},\"temperature\":2}\n{\"data\":{\"sensor_id\":\"x\",\"temperature\":3}}"));
    }

    @Test
    void falseIsNoTemperature() throws Exception {
        assertEquals(List.of("own||46||door=0"), taken("{\"temperature\":false,\"humidity\":46,\"door\":false}"));
        assertEquals(List.of("temperature 'false' is no number and is not recorded (said once, more are counted)"), log);
    }

    /** Shelly, and programs that put each value into an object. */
    @Test
    void aValueMayStandInAnObjectThatNamesIt() throws Exception {
        assertEquals(List.of("own|21.50|46|1013.20|co2_value=612"), taken("{\"temperature\":{\"value\":70.7,\"unit\":\"\u00b0F\"},\"humidity\":{\"value\":46,\"unit\":\"%\"},"
                + "\"pressure\":{\"value\":101.32,\"unit\":\"kPa\"},\"co2\":{\"value\":612}}"));
        assertEquals(List.of("own|21.5|46.0||tmp_tf=70.70"), taken("{\"tmp\":{\"value\":21.5,\"units\":\"C\",\"tF\":70.70},\"hum\":{\"value\":46.0}}"));
        assertEquals(List.of("0|21.5|||tf=70.7"), taken("{\"id\":0,\"tC\":21.5,\"tF\":70.7}"));
    }

    @Test
    void aValueMayHaveItsUnitBehindIt() throws Exception {
        assertEquals(List.of("own|21.5|46|1013.2", "own|21.50|46|1013.21", "own||46|"), taken("{\"temperature\":\"21.5 \u00b0C\",\"humidity\":\"46%\",\"pressure\":\"1013.2 hPa\"}\n"
                + "{\"temperature\":\"70,7\u00b0F\",\"humidity\":\"46 %rH\",\"pressure\":\"29.92 inHg\"}\n{\"temperature\":\"21.5 furlongs\",\"humidity\":46,\"pressure\":\"1,013 hPa\"}"));
        assertEquals(4, log.size(), "two conversions and two refusals: " + log);
    }

    @Test
    void aListIsCountedAndSaid() throws Exception {
        assertEquals(List.of("own||46|"), taken("{\"temperature\":[21.5,22.5],\"humidity\":46,\"none\":[]}"));
        assertEquals(List.of("temperature is a list and is not recorded (said once, more are counted)"), log);
    }

    @Test
    void theAirMayBeNamedBesideTheQuantity() throws Exception {
        assertEquals(List.of("own|21.5||1013.2"), taken("Air temperature (\u00b0C),barometricPressure\n21.5,1013.2"));
        assertEquals(List.of("own|2|||ambient_temperature=1"), taken("{\"ambient_temperature\":1,\"temperature\":2}"), "the plain name counts first");
    }

    @Test
    void aQuantityMayBeNamedInAFieldOfItsOwn() throws Exception {
        assertEquals(List.of("attic|21.5||", "attic||46|", "attic||||co2=612"), taken("{\"sensor\":\"attic\",\"type\":\"temperature\",\"value\":21.5}\n"
                + "{\"sensor\":\"attic\",\"type\":\"humidity\",\"value\":46}\n{\"sensor\":\"attic\",\"type\":\"co2\",\"value\":612}"));
        assertEquals(List.of("a|21.50||", "a|||1013.25", "a||||time=5"), taken("sensor_id,quantity,value,unit\na,temperature,70.7,\u00b0F\na,pressure,760,mmHg\na,time,5,s"));
        assertEquals(List.of("a||||value=7"), taken("{\"sensor_id\":\"a\",\"value\":7,\"type\":3}").stream().map(row -> row.replace("|type=3", "")).toList());
        assertEquals(List.of("DATA", "type=1|value=2"), List.of("DATA", taken("DATA|a|||||type=1|value=2").get(0).substring(5)), "a peer's own names stay");
        assertEquals(List.of(), log);
    }

    @Test
    void aRowOfUnitsBelowTheHeaderBelongsToIt() throws Exception {
        assertEquals(List.of("own|2024-01-04T11:05:31Z|21.50|46|", "own|2024-01-04T11:05:32Z|21.5||"), taken("timestamp,temperature,humidity\nUTC,\u00b0F,%\n2024-01-04 11:05:31,70.7,46\n"
                + "timestamp,temperature\n,\u00b0C\n2024-01-04 11:05:32Z,21.5"));
        assertEquals(List.of("own|21.5|46.2||co2_ppm=612|wind_m_s=3"), taken("Temp;RH;CO2;wind_m_s;note\n[\u00b0C];[%];[ppm];[m/s];\n21,5;46,2;612;3;"));
        assertEquals(List.of("a||||state=1"), taken("device,state\na,1"));
        assertEquals(List.of(), log);
    }

    @Test
    void aTopicInFrontOfAMessageMayHaveBlanksButATimeIsNoTopic() throws Exception {
        assertTrue(taken("zigbee2mqtt/Living Room {\"temperature\":1}").get(0).startsWith("zigbee2mqtt.Living-Room-"));
        for (String front : List.of("06:00:00", "2026-03-01 06:00:00", "[06:00:00]", "Received message:")) {
            assertThrows(IllegalArgumentException.class,
                    () -> StdinParsers.needingIds(Measuring.CLOCK, log::add).reading(front + " {\"temperature\":1}"), front);
        }
    }

    /** Testo, Elitech and others in German. */
    @Test
    void aDayAndATimeOfDayAreFoundInTwoColumnsOfAnyName() throws Exception {
        assertEquals(List.of("own|2024-01-04T11:05:31Z|21.5||"), taken("Datum;Uhrzeit;Temp [\u00b0C]\n04.01.2024;11:05:31Z;21,5"));
        assertEquals(List.of("datum and uhrzeit are taken for the time of the readings; map= can name another field"), log);
    }

    /** What loggers write about themselves, what a spreadsheet writes about its cells, and remarks. */
    @Test
    void linesBeforeTheHeaderDoNotHideIt() {
        for (String file : List.of("Logger: attic 4711|Zeit;Temperatur (\u00b0C)|2024-01-04T11:05:31Z;21,5", "Device name,attic|Serial number,4711|zeit,Temperatur (\u00b0C)|2024-01-04T11:05:31Z,21.5",
                "sep=;|zeit;temperatur_c|2024-01-04T11:05:31Z;21,5", "# EdfVersion=4.0|# Type=Epoch_UTC,T,RH|zeit,temperatur_c|2024-01-04T11:05:31Z,21.5")) {
            StdinParser parser = new StdinParser("own", true, SensorOptions.NONE, Measuring.CLOCK, new Remarks(log::add, log::add), FormerIds.NONE);
            String row = "";
            for (String line : file.split("\\|")) {
                try {
                    Reading reading = parser.reading(line);
                    row = reading == null ? "" : reading.timestamp() + ' ' + reading.temperature();
                } catch (IllegalArgumentException e) {
                    row = e.getMessage();
                }
            }
            assertEquals("2024-01-04T11:05:31Z 21.5", row, file);
        }
    }

    /** {@code id|temperature|humidity|pressure|name=value...} of every reading, and its time if that is not the clock's. */
    private List<String> taken(String stream) throws Exception {
        log.clear();
        List<String> rows = new ArrayList<>();
        LinePump pump = new LinePump("x", new ByteArrayInputStream(stream.getBytes(StandardCharsets.UTF_8)),
                new StdinParser("own", true, SensorOptions.NONE, Measuring.CLOCK, new Remarks(log::add, log::add), FormerIds.NONE));
        pump.run((payloads, count) -> {
            for (String payload : new String(payloads, StandardCharsets.US_ASCII).split(";")) {
                rows.add(payload.substring("DATA|".length()).replace("|2026-03-01T06:00:00.000Z|", "|"));
            }
        });
        assertEquals(0, pump.badLines(), "bad lines");
        return rows;
    }
}
