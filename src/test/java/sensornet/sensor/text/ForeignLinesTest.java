package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.Measuring;

/** Lines as people's devices, programs and files have them, made from public bug reports. */
class ForeignLinesTest {
    private static final String NOW = "2026-03-01T06:00:00.000Z";

    private final List<String> log = new ArrayList<>();

    /** domoticz 1816, rtl_433 741. */
    @Test
    void fahrenheitIsConvertedAndTheRestOfTheLineKept() throws Exception {
        assertEquals(List.of("Acurite-5n1-1302-A|" + NOW + "|19.00|46||battery_ok=1|message_type=56|sequence_num=0|wind_avg_mi_h=3.1",
                "Ambientweather-F007TH-51-2|" + NOW + "|21.83|44||battery_ok=1"), taken("""
                {"time" : "2024-01-04 11:05:31", "model" : "Acurite-5n1", "message_type" : 56, "id" : 1302, "channel" : "A", "sequence_num" : 0, "battery_ok" : 1, "wind_avg_mi_h" : 3.1, "temperature_F" : 66.200, "humidity" : 46, "mic" : "CHECKSUM"}
                {"time" : "2024-01-04 11:06:02", "model" : "Ambientweather-F007TH", "id" : 51, "channel" : 2, "battery_ok" : 1, "temperature_F" : 71.300, "humidity" : 44, "mic" : "CRC"}
                """));
        assertEquals(List.of("timestamp '2024-01-04 11:05:31' has no time zone: end it with Z or an offset such as +02:00, or say which it is with"
                + " --sensor-option time-zone=Europe/Berlin; the reading is"
                + " recorded with the time at which it came (said once, more are counted)",
                "'temperature_F: 66.200' is converted from \u00b0F for temperature_c; map=temperature_f:temperature_c records the number as it is sent",
                "text is not recorded: mic (said once, more are counted)"), log);
    }

    /** zigbee2mqtt hassio 827, ruuvi.gateway_esp.c 797. */
    @Test
    void aNameMayLeaveOutItsUnitOrSpellItOtherwise() throws Exception {
        assertEquals(List.of("s|" + NOW + "|19.7|52.4|1003.1|battery=88|linkquality=120|power_outage_count=3|voltage=3010", "s|" + NOW + "|21.2|46|", "s|" + NOW + "|21.3|40|1003", "s|" + NOW + "|20.5||"),
                taken("""
                {"sensor_id":"s","battery":88,"humidity":52.4,"linkquality":120,"power_outage_count":3,"pressure":1003.1,"temperature":19.7,"voltage":3010}
                {"sensor_id":"s","temperature_c":21.2,"humidity":46}
                {"sensor_id":"s","BME280":{"Temperature":21.3,"Humidity":40,"Pressure":1003},"TempUnit":"C"}
                {"sensor_id":"s","temperature_1_C":20.5}
                """));
    }

    /** rtl_433 2374. */
    @Test
    void pressureIsConvertedFromTheUnitInItsName() throws Exception {
        assertEquals(List.of("s|||1013.21", "s|||1013.0", "s|||1013.25"), taken("""
                {"sensor_id":"s","pressure_inHg" : 29.92}
                {"sensor_id":"s","pressure_kPa" : 101.3}
                {"sensor_id":"s","pressure_Pa" : 101325}
                """).stream().map(row -> row.replace("|" + NOW + "|", "|")).toList());
    }

    /** esphome 10793, rtl_433 1727. */
    @Test
    void twoNamesThatAreNoIdsNeverShareAFile() throws Exception {
        List<String> rows = taken("""
                {"model":"\u6e29\u5ea6","temperature_C":1.0}
                {"model":"\u5bb0\u7b71","temperature_C":2.0}
                {"model":"\u6e29\u5ea6","temperature_C":3.0}
                """);
        List<String> ids = rows.stream().map(row -> row.substring(0, row.indexOf('|'))).toList();
        assertNotEquals(ids.get(0), ids.get(1));
        assertEquals(ids.get(0), ids.get(2));
        assertEquals(1, log.size(), log.toString());
    }

    /** rtl_433 1503. */
    @Test
    void aNumberTellsSensorsWithoutAModelApart() throws Exception {
        assertEquals(List.of("28-0316a2791234|" + NOW + "|21.5||", "28-0316a2795678|" + NOW + "|4.5||"), taken("""
                {"id":"28-0316a2791234","temperature_C":21.5}
                {"id":"28-0316a2795678","temperature_C":4.5}
                """));
    }

    /** rtl_433 558, Tasmota 4147, telegraf 12665. */
    @Test
    void aValueThatIsNoNumberTakesOnlyItself() throws Exception {
        assertEquals(List.of("Board|" + NOW + "||55.0|", "Py|" + NOW + "||56.0|1013.2", "Energy|" + NOW + "|20.5|||pulses=41", "p|" + NOW + "||46.0|1013.2",
                "p|" + NOW + "|21.5||1013.2", "p|" + NOW + "|21.5||1013.2", "p|" + NOW + "||47.0|"), taken("""
                {"model" : "Board", "temperature_C" : nan, "humidity" : 55.0}
                {"model" : "Py", "temperature_C" : NaN, "humidity" : 56.0, "pressure_hPa" : 1013.2}
                {"model" : "Energy", "pulses" : 41, "energy" : -nan, "temperature_C" : 20.5}
                p,,nan,46.0,1013.2
                p,,21.5,NaN,1013.2
                p,,21.5,null,1013.2
                p,,unavailable,47.0,
                """));
        assertEquals(List.of("temperature_c 'nan' is no number and is not recorded (said once, more are counted)",
                "energy '-nan' is no number and is not recorded (said once, more are counted)",
                "humidity_pct 'NaN' is no number and is not recorded (said once, more are counted)"), log);
    }

    /** rtl_433 1195. */
    @Test
    void listsInAnObjectAreLeftOut() throws Exception {
        assertEquals(List.of("pool-12|" + NOW + "|24.5|||num_rows=1"), taken("{\"model\" : \"pool\", \"num_rows\" : 1, \"rows\" : [{\"len\" : 40,"
                + " \"data\" : \"a1b2\"}], \"codes\" : [\"{40}a1b2\"], \"id\" : 12, \"temperature_C\" : 24.5}\n"));
    }

    /** craftbeerpi 172, ramses_esp 3. */
    @Test
    void timesAreKeptInWhateverFormTheyCome() throws Exception {
        assertEquals(List.of("2024-01-04T11:05:31Z", "2024-01-04T11:05:32Z", "2024-01-04T11:05:34.123456Z", "2024-01-04T11:05:36.250Z",
                "2024-01-04T11:05:31Z", "2024-01-04T11:05:31.25Z", "2024-01-04T11:05:31.250Z", "2024-01-04T11:05:31Z"), taken("""
                g,2024-01-04 11:05:31+00:00,21.5,46.0,
                g,2024-01-04 11:05:32Z,21.6,46.0,
                g,2024-01-04 11:05:34.123456 UTC,21.8,46.0,
                g,"2024-01-04T11:05:36,250Z",22.0,46.0,
                g,1704366331,22.0,46.0,
                DATA|g|1704366331.25|22.0|46.0|
                {"sensor_id":"g","time":1704366331250,"temperature":22.0}
                {"sensor_id":"g","time":"2024-01-04 12:05:31 +0100","temperature":22.0}
                """).stream().map(row -> row.split("\\|")[1]).toList());
        assertEquals(List.of(), log);
    }

    /** recode 55, cubrid-manager 88. */
    @Test
    void headersAndByteOrderMarksInsideAFileAreNoContent() throws Exception {
        String header = "\ufeffsensor_id,timestamp,temperature_c,humidity_pct,pressure_hpa\r\n";
        assertEquals(List.of("cellar|2024-01-04T11:05:31Z|10.5|80|", "cellar|2024-01-04T11:06:31Z|10.6|80|", "cellar|2024-01-04T11:07:31Z|10.7|80|"),
                taken(header + "cellar,2024-01-04T11:05:31Z,10.5,80,\r\n" + header + "cellar,2024-01-04T11:06:31Z,10.6,80,\r\n"
                        + "\ufeffcellar,2024-01-04T11:07:31Z,10.7,80,\r\n"));
    }

    @Test
    void whatPeersWriteCanBeReadAgain() throws Exception {
        List<String> rows = List.of("garden|2026-03-01T06:00:00Z|4.8|81|1013.20", "garden|2026-03-01T07:00:00Z|5.10||1013.4");
        String csv = "1,2026-03-01T06:00:00Z,garden,4.8,81,1013.20\n2,2026-03-01T07:00:00Z,garden,5.10,,1013.4\n";
        assertEquals(rows, taken("sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa\n" + csv));
        assertEquals(rows, taken(csv), "a piece of a file, without its header");
        assertEquals(List.of("garden|2026-11-24T09:14:05.974Z|1|40|1013"), taken("{\"sequence\":1,\"timestamp\":\"2026-11-24T09:14:05.974Z\","
                + "\"sensor_id\":\"garden\",\"temperature_c\":1,\"humidity_pct\":40,\"pressure_hpa\":1013}\n"));
        assertEquals(List.of(), log);
    }

    @Test
    void aHeaderNamesTheColumnsInAnyOrder() throws Exception {
        assertEquals(List.of("attic|2024-01-04T11:05:31Z|20.00||990"), taken("Time,Pressure_hPa,Device,Temperature_F,Remark\n"
                + "2024-01-04 11:05:31Z,990,attic,68,fine\n"));
    }

    /** {@code id|time|temperature|humidity|pressure} of every reading in a stream. */
    private List<String> taken(String stream) throws Exception {
        List<String> rows = new ArrayList<>();
        LinePump pump = new LinePump("x", new ByteArrayInputStream(stream.getBytes(StandardCharsets.UTF_8)),
                StdinParsers.needingIds(Measuring.CLOCK, log::add));
        pump.run((payloads, count) -> {
            for (String payload : new String(payloads, StandardCharsets.US_ASCII).split(";")) {
                rows.add(payload.substring("DATA|".length()));
            }
        });
        assertTrue(pump.badLines() == 0, "a bad line");
        return rows;
    }
}
