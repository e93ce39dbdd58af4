package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.Measuring;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.SensorOption;
import sensornet.sensor.source.SensorOptions;

/** Which values of a line are recorded, and under which names. */
class QuantitiesTest {
    private final List<String> log = new ArrayList<>();

    @Test
    void everyFormCanHoldFurtherQuantities() throws Exception {
        List<String> expected = List.of("g|21.5|40||co2_ppm=612|soil_moisture_pct=33.0");
        assertEquals(expected, taken("DATA|g||21.5|40||co2_ppm=612|soil_moisture_pct=33.0"));
        assertEquals(expected, taken("DATA|g||21.5|40|| soil_moisture_pct = 33.0|CO2 (ppm)=612"));
        assertEquals(expected, taken("soil_moisture_pct,humidity_pct,sensor_id,co2_ppm,temperature_c\n33.0,40,g,612,21.5"));
        assertEquals(expected, taken("Temperature (°C),Sensor ID,Humidity (%),CO₂ (ppm),Soil moisture %\n21.5,g,40,612,33.0"));
        assertEquals(expected, taken("{\"sensor_id\":\"g\",\"temperature\":21.5,\"humidity\":40,\"co2_ppm\":612,\"Soil\":{\"Moisture\":{\"%\":33.0}}}"));
        assertEquals(List.of(), log);
    }

    @Test
    void aHeaderMayNameOnlyOneColumnThatIsKnown() throws Exception {
        assertEquals(List.of("own||||co2=612"), taken("time,co2\n2026-03-01T06:00:00.000Z,612"));
        assertEquals(List.of("own||||co2_ppm=612"), taken("Date and Time,Time,CO2 (ppm)\nx,2026-03-01T06:00:00.000Z,612"));
        assertEquals(List.of("temp||40|"), taken("temp,,nan,40,"), "a reading of a sensor called temp");
    }

    @Test
    void theHeaderMayNameASingleColumnOrOnlyFurtherOnes() throws Exception {
        assertEquals(List.of("own|21.5||"), taken("temperature_c\n21.5"));
        assertEquals(List.of("own||||co2_ppm=612"), taken("co2_ppm\n612"));
        assertEquals(List.of("own||||illuminance_lux=300|power_w=5"), taken("power_w,illuminance_lux\n5,300"));
        StdinParser parser = StdinParsers.needingIds(Measuring.CLOCK, log::add);
        assertThrows(IllegalArgumentException.class, () -> parser.reading("temp,,nan,nan,nan"), "no value, and no header");
        assertEquals("temp", parser.reading("temp,,1,,").sensor());
    }

    @Test
    void filesOfSpreadsheetsWithADecimalCommaAreRead() throws Exception {
        assertEquals(List.of("g|21.5||1013.25|co2=612", "g|-0.50||", "h|1||"), taken("sensor_id;timestamp;temperature;pressure;co2\ng;;21,5;1013,25;612\n"
                + "\"g\";;-0,50;;\nsensor_id,timestamp,temperature\nh,,1"));
        assertEquals(List.of("own|21.5|40|"), taken("Temperature (\u00b0C)\tHumidity (%)\n21,5\t40"));
        StdinParser parser = StdinParsers.needingIds(Measuring.CLOCK, log::add);
        String refused = assertThrows(IllegalArgumentException.class, () -> parser.reading("g;2026-03-01T06:00:00Z;21,5;40;")).getMessage();
        assertEquals("values with ; between them need a header in front that names them", refused);
    }

    @Test
    void columnsOfTheSameNameKeepTheirPlaces() throws Exception {
        assertEquals(List.of("s||||co2=1|co2_2=2", "s||||co2=3|co2_2=4", "s||||co2=5|co2_2=6"), taken("sensor_id,timestamp,co2,co2\ns,,1,2\ns,,3,4\ns,,5,6"));
        assertEquals(List.of("s||||a=1|a_2=2", "s||||a=3|a_2=4"), taken("DATA|s|||||a=1|a=2\nDATA|s|||||a=3|a=4"));
    }

    @Test
    void aFieldForTheUnitCounts() throws Exception {
        assertEquals(List.of("s|21.50|40|", "s|21.50||1013.21", "s|70.7||", "s|21.50||||x=1".replace("||||", "|||")), taken("""
                {"sensor_id":"s","temperature":70.7,"humidity":40,"unit":"\u00b0F"}
                {"StatusSNS":{"sensor_id":"s","BME280":{"Temperature":70.7,"Pressure":29.92},"PressureUnit":"inHg","TempUnit":"F"}}
                {"sensor_id":"s","temperature":70.7,"unit":"C"}
                {"sensor_id":"s","BME280":{"Temperature":70.7,"TempUnit":"F"},"x":1}
                """));
    }

    @Test
    void whatNamesADeviceInAnotherWayTellsItApart() throws Exception {
        assertEquals(List.of("attic|1||", "cellar|2||"), taken("{\"room\":\"attic\",\"temperature\":1}\n{\"room\":\"cellar\",\"temperature\":2}"));
        assertEquals(List.of("a1|1||", "b2|2||"), taken("mac,temperature\na1,1\nb2,2"));
        assertEquals(List.of("hall|1|||station=3"), taken("{\"name\":\"hall\",\"station\":3,\"temperature\":1}"), "otherwise it is a value");
    }

    @Test
    void whatTailPrintsWithIdentityIsReadAgainWithoutIt() throws Exception {
        assertEquals(List.of("g|21.5|||co2_ppm=612"), taken("sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa,origin,n,position,co2_ppm\n"
                + "7,2026-03-01T06:00:00.000Z,g,21.5,,,a/5e4502,7,abc-7,612"));
        assertEquals(List.of("g|21.5|||co2_ppm=612"), taken("{\"sequence\":7,\"timestamp\":\"2026-03-01T06:00:00.000Z\",\"sensor_id\":\"g\",\"temperature_c\":21.5,"
                + "\"humidity_pct\":null,\"pressure_hpa\":null,\"co2_ppm\":612,\"origin\":\"a/5e4502\",\"n\":7,\"position\":\"abc-7\"}"));
        assertEquals(List.of(), log);
    }

    @Test
    void aRemarkInTheMiddleOfAFileIsNoHeader() throws Exception {
        StdinParser parser = StdinParsers.needingIds(Measuring.CLOCK, log::add);
        assertEquals("s", parser.reading("s,,1,,").sensor());
        assertThrows(IllegalArgumentException.class, () -> parser.reading("Temperature, as the new probe measures it"));
        assertEquals("s", parser.reading("s,,1,,").sensor());
    }

    @Test
    void aNameCannotForgeALineOfTheLog() throws Exception {
        taken("{\"temperature\":1,\"a\\nINFO b\":\"-\",\"" + "x".repeat(500) + "\":nan}");
        assertTrue(log.stream().allMatch(line -> line.lines().count() == 1 && line.length() < 200), log.toString());
        assertEquals(2, log.size());
    }

    @Test
    void aSecondTemperatureKeepsItsNameAndItsUnit() throws Exception {
        assertEquals(List.of("s|20.00|||temperature_2_f=41.0|temperature_probe=5.5"),
                taken("{\"sensor_id\":\"s\",\"temperature_2_F\":41.0,\"temperature_1_F\":68,\"temperature_probe\":5.5}"));
        assertEquals(List.of("s||||temperature_2_c=5"), taken("{\"sensor_id\":\"s\",\"temperature_2_C\":5}"), "also without the first");
        assertEquals(List.of("s|21.5|||tempf=70.7"), taken("{\"sensor_id\":\"s\",\"tempf\":70.7,\"tempc\":21.5}"));
        assertEquals(List.of("s|1|||temperature=2|temperature_c_2=3"),
                taken("{\"sensor_id\":\"s\",\"temperature\":2,\"temperature_c\":1,\"Temperature_C\":3}"));
    }

    @Test
    void theChipThatGaveTheTemperatureOnceGivesItFromThenOn() throws Exception {
        String both = "{\"sensor_id\":\"s\",\"BME280\":{\"Temperature\":21},\"DS18B20\":{\"Temperature\":5}}\n";
        assertEquals(List.of("s|21|||ds18b20_temperature=5", "s||||ds18b20_temperature=6", "s|21|||ds18b20_temperature=5"),
                taken(both + "{\"sensor_id\":\"s\",\"DS18B20\":{\"Temperature\":6}}\n" + both));
    }

    @Test
    void namesAreWrittenInTheOneWayThatColumnsHave() throws Exception {
        assertEquals(List.of("s|6|7||a_b=1|a_b_2=2|co2_ppm=3|pm2_5=4|q_24h_rain=5", "s||||a_b_2=8"), taken(
                "{\"sensor_id\":\"s\",\"a.b\":1,\"a/b\":2,\"CO2 (ppm)\":3,\"PM2.5\":4,\"24h rain\":5,\"温度\":6,\"湿度\":7}\n{\"sensor_id\":\"s\",\"a/b\":8}"));
        String row = taken("{\"sensor_id\":\"s\",\"" + "x".repeat(60) + "1\":1,\"" + "x".repeat(60) + "2\":2}").get(0);
        assertTrue(row.matches("s\\|\\|\\|\\|x{39}_[0-9a-f]{8}=1\\|x{39}_[0-9a-f]{8}=2|s\\|\\|\\|\\|x{39}_[0-9a-f]{8}=2\\|x{39}_[0-9a-f]{8}=1"), row);
    }

    @Test
    void numbersInQuotesAreNumbersButCodesAreNot() throws Exception {
        assertEquals(List.of("s|21.50|46||battery=88|rain=-0.5|up=1"), taken("{\"sensor_id\":\"s\",\"temperature\":\"21.50\",\"humidity\":\"46\","
                + "\"battery\":\"88\",\"rain\":\"-0.5\",\"code\":\"0316\",\"data\":\"8e5512\",\"mac\":\"4711471147114711\",\"up\":true}"));
        assertEquals(List.of("text is not recorded: code, data, mac (said once, more are counted)"), log);
    }

    @Test
    void whatNamesTheSensorOrTheTimeIsNoQuantity() throws Exception {
        assertEquals(List.of("M-7-2||||x=1"), taken("{\"model\":\"M\",\"id\":7,\"channel\":2,\"ts\":1772344800,\"x\":1}"));
        assertEquals(List.of("s||||channel=2|x=1"), taken("{\"sensor_id\":\"s\",\"channel\":2,\"x\":1}"), "here the channel names nothing");
        assertEquals(List.of("esp-attic||||x=1", "esp-cellar||||x=2"),
                taken("{\"device\":\"esp\",\"name\":\"attic\",\"x\":1}\n{\"device\":\"esp\",\"name\":\"cellar\",\"x\":2}"));
    }

    @Test
    void whatAProgramPrintsForNoValueTakesOnlyItself() throws Exception {
        assertEquals(List.of("own||40||a=1|b=+2"), taken("{\"temperature\":None,\"humidity\":40,\"pressure\":,\"a\":1,\"b\":+2,\"c\":-,\"d\":ovf}"));
        assertEquals(List.of("own|20.5|||temperature_c_2=20.6"), taken("{\"temperature_C\":20.5,\"temperature_C\":20.6}"), "a name that comes twice");
    }

    @Test
    void whatPeersWriteIsReadAgainWhateverTheNamesAre() throws Exception {
        String reading = "g||||channel=2|id=7|tempf=5|time=8";
        assertEquals(List.of(reading), taken("DATA|" + reading.replaceFirst("g\\|", "g||")));
        assertEquals(List.of(reading), taken("sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa,time,id,tempf,channel,x\n"
                + "1,2026-03-01T06:00:00.000Z,g,,,,8,7,5,2,"));
        assertEquals(List.of(reading), taken("{\"sequence\":1,\"timestamp\":\"2026-03-01T06:00:00.000Z\",\"sensor_id\":\"g\",\"temperature_c\":null,"
                + "\"humidity_pct\":null,\"pressure_hpa\":null,\"time\":8,\"id\":7,\"tempf\":5,\"channel\":2,\"x\":null}"));
        assertEquals(List.of(), log);
    }

    @Test
    void linesOfInfluxDbNameTheirSensorByTheirTags() throws Exception {
        assertEquals(List.of("garden|18.25|||co2_ppm=431"), taken("sensornet,sensor_id=garden temperature_c=18.25,co2_ppm=431,sequence=7i 1772344800000000000")
                .stream().map(row -> row.replace("|2026-03-01T06:00:00.000000000Z", "")).toList());
        assertEquals(List.of("weather-attic||||co2=612|on=1", "weather-Living-Room-8ccff135|2||"),
                taken("weather,place=attic co2=612i,on=t,state=\"a=1, b\"\nweather,place=Living\\ Room temperature=2"));
        assertEquals(List.of("air||||co2=1"), taken("air co2=1i,voc=1i5"), "a letter inside a number is no type");
        assertEquals(List.of("greenhouse-pi1||||co2=1", "greenhouse-pi2||||co2=2"), taken("{\"fields\":{\"co2\":1},\"name\":\"greenhouse\",\"tags\":{"
                + "\"host\":\"pi1\"}}\n{\"fields\":{\"co2\":2},\"name\":\"greenhouse\",\"tags\":{\"host\":\"pi2\"}}"));
    }

    @Test
    void theTimeIsFoundUnderManyNames() throws Exception {
        for (String name : List.of("date", "Timestamp (UTC)", "time_utc", "recorded_at", "unix")) {
            assertEquals(List.of("s|2024-01-04T11:05:31Z|1||"), taken("sensor_id," + name + ",temperature\ns,"
                    + (name.equals("unix") ? "1704366331" : name.toLowerCase().contains("utc") ? "2024-01-04 11:05:31" : "2024-01-04T11:05:31Z") + ",1"), name);
        }
    }

    @Test
    void aCommaInTheSecondsIsNoEndOfACell() throws Exception {
        assertEquals(List.of("g|2026-03-01T06:00:05.25Z|1||"), taken("g,2026-03-01 06:00:05,25 UTC,1,,"));
    }

    @Test
    void namesThatLookAlikeAreTwoSensorsAndOneWarning() throws Exception {
        assertEquals(List.of("attic-1|1||", "attic-1-e4a9789f|2||", "attic-1|3||"),
                taken("{\"name\":\"attic-1\",\"temperature\":1}\n{\"name\":\"attic 1\",\"temperature\":2}\n{\"name\":\"attic-1\",\"temperature\":3}"));
        assertEquals(1, log.size(), log.toString());
    }

    @Test
    void ofMoreQuantitiesThanAReadingCanHoldTheFirstAreKept() throws Exception {
        String many = IntStream.range(0, 70).mapToObj(i -> "\"q" + i + "\":" + i).collect(Collectors.joining(",", "{\"temperature\":1,", "}"));
        List<String> rows = taken(many + '\n' + many);
        assertEquals(4 + 64, rows.get(0).split("\\|", -1).length);
        assertTrue(rows.get(1).contains("|q63=63") && !rows.get(1).contains("q64"), rows.get(1));
        assertEquals(1, log.size(), log.toString());
    }

    @Test
    void aNumberThatIsTooLongTakesOnlyItself() throws Exception {
        String digits = "0." + "1".repeat(31);
        assertEquals(List.of("own|1||"), taken("{\"temperature\":1,\"x\":" + digits + ",\"pressure_kPa\":1" + "0".repeat(31) + ",\"y\":1" + digits + "}"));
        assertEquals(List.of("own||5|"), taken("{\"temperature_F\":1e999999999,\"humidity\":5}"));
    }

    @Test
    void unitsThatStandBesideTheValuesAreUsed() throws Exception {
        assertEquals(List.of("own|20.00|40|1013.25|bme280_dewpoint_c=6.72"), taken("{\"Time\":\"2026-03-01T06:00:00Z\",\"BME280\":{\"Temperature\":68.0,"
                + "\"Humidity\":40,\"DewPoint\":44.1,\"Pressure\":760.0},\"PressureUnit\":\"mmHg\",\"TempUnit\":\"F\"}"));
        assertEquals(List.of("own|||1008.43"), taken("{\"pressure\":100843}"), "no air has 100843 hPa");
        assertEquals(List.of("T-1|25|||pressure_kpa=230.0"), taken("{\"model\":\"T\",\"type\":\"TPMS\",\"id\":1,\"pressure_kPa\":230.0,\"temperature_C\":25}"));
    }

    @Test
    void anMqttMessageIsAReadingOfItsTopic() throws Exception {
        String around = "{\"tst\":\"2026-03-01T07:00:00.000000Z+0100\",\"topic\":\"%s\",\"qos\":0,\"retain\":0,\"payloadlen\":9,\"payload\":%s}\n";
        assertEquals(List.of("zigbee2mqtt.kitchen|21.5|40||linkquality=120", "home.attic||||co2=612", "home.attic||||co2=612.50",
                "attic.sensor||||lux=7", "X-5|1||", "a.b||||on=1", "tele.zb-0x5480|20.3|||endpoint=1", "zigbee2mqtt.kitchen|21.50||"), taken(
                around.formatted("zigbee2mqtt/kitchen", "{\"temperature\":21.5,\"humidity\":40,\"linkquality\":120}")
                + around.formatted("home/attic/co2", "612") + around.formatted("home/attic/co2", "\" 612.50 \"")
                + around.formatted("attic/sensor/lux/state", "7") + around.formatted("rtl_433/events", "{\"model\":\"X\",\"id\":5,\"temperature_C\":1}")
                + around.formatted("a/b/on", "true") + around.formatted("tele/zb", "{\"ZbReceived\":{\"0x5480\":{\"Device\":\"0x5480\",\"Temperature\":20.3,\"Endpoint\":1}}}")
                + around.formatted("a/status", "\"online\"")
                + around.formatted("zigbee2mqtt/kitchen", "\"{\\\"temperature\\\":21.50}\"")).stream()
                .map(row -> row.replace("|2026-03-01T06:00:00.000000Z", "")).toList());
    }

    @Test
    void theTopicMayStandInFrontOfTheMessage() throws Exception {
        assertEquals(List.of("zigbee2mqtt.kitchen|21.50|40||linkquality=120", "zigbee2mqtt.cellar|5||"), taken(
                "zigbee2mqtt/kitchen {\"temperature\":21.50,\"humidity\":40,\"linkquality\":120}\nzigbee2mqtt/cellar {\"temperature\":5}"));
    }

    @Test
    void idsThatNumberTheRowsAreSaid() throws Exception {
        String rows = IntStream.rangeClosed(1, 300).mapToObj(i -> i + ",21.5").collect(Collectors.joining("\n", "id,temperature\n", ""));
        assertEquals("300|21.5||", taken(rows).get(299));
        assertEquals(1, log.size(), log.toString());
        assertTrue(log.get(0).endsWith("use --sensor-option map=id:row"), log.get(0));
        assertEquals("own|21.5|||row=300", taken(rows, "map=id:row").get(299));
        assertEquals(List.of(), log);
    }

    @Test
    void rowsWithoutTheirHeaderKeepTheColumnsThatAllFilesHave() throws Exception {
        assertEquals(List.of("g|4.8|81|1013.20", "g|5||"), taken("1,2026-03-01T06:00:00.000Z,g,4.8,81,1013.20,612\n2,2026-03-01T06:00:00.000Z,g,5,,,613"));
        assertEquals(1, log.size(), log.toString());
        assertEquals(List.of("g|4.8|81|"), taken("1,2026-03-01T06:00:00.000Z,g,4.8,81,"), "the last value is empty, and the row as long as it has to be");
    }

    @Test
    void rulesSayWhatIsRecorded() throws Exception {
        String line = "{\"outTemp_F\":\"68.0\",\"soil1\":40,\"rssi\":-70,\"noise\":1,\"spot\":\"attic\"}";
        assertEquals(List.of("attic|20.00|||soil_moisture_pct=40"), taken(line, "map=outTemp_F:temperature_f", "map=soil1:soil_moisture_pct",
                "map=spot:sensor_id", "drop=rssi,noise"));
        assertEquals(List.of("own||||rssi=-70"), taken(line, "only=rssi"));
        assertEquals(List.of(), taken(line, "only=co2"));
        assertEquals(List.of("a|1||", "b|1|2|"), taken("a,,1,2,3\nb,,1,2,3", "a:only=temperature", "b:drop=pressure_hpa"));
        assertEquals(List.of(), log.stream().filter(l -> !l.startsWith("text is")).toList());
    }

    @Test
    void aBurstIsRecordedOnce() throws Exception {
        String burst = "a,2026-03-01T06:00:0%d.000Z,%d,,\n";
        assertEquals(List.of("0|1", "1|2", "2|1", "7|1"), taken(burst.formatted(0, 1) + burst.formatted(0, 1) + burst.formatted(1, 2)
                + burst.formatted(2, 1) + burst.formatted(3, 1) + burst.formatted(6, 1) + burst.formatted(7, 1), "dedup=5s").stream()
                .map(row -> row.replaceAll(".*:0(\\d)\\.000Z\\|(\\d).*", "$1|$2").replaceFirst("^a\\|(\\d)\\|\\|$", "0|$1")).toList());
    }

    @Test
    void twoKindsOfMessageInTurnAreRecordedOnceEach() throws Exception {
        String both = "{\"sensor_id\":\"a\",\"wind\":1}\n{\"sensor_id\":\"a\",\"temperature\":1}\n";
        assertEquals(List.of("a||||wind=1", "a|1||"), taken(both + both, "dedup=5s"));
    }

    @Test
    void aUnitInAFieldOfItsOwnCountsHoweverItIsCalled() throws Exception {
        for (String field : List.of("\"unit_of_measurement\":\"°F\"", "\"units\":\"F\"", "\"temp_units\":\"degF\"", "\"unit\":\"\u2109\"")) {
            assertEquals(List.of("own|21.39||"), taken("{\"temperature\":70.5," + field + "}"), field);
        }
        assertEquals(List.of("own|21.39||"), taken("{\"outdoor\":{\"temperature\":70.5,\"unit\":\"F\"},\"indoor\":{\"unit\":\"C\"}}"));
        assertEquals(List.of("own|||1013.000"), taken("{\"pressure\":1.013,\"pressure_unit\":\"bar\"}"));
        assertEquals(List.of("own|||1013.53"), taken("{\"pressure\":14.7,\"unit\":\"psi\"}"));
        assertEquals(List.of("'pressure: 14.7' is converted from psi for pressure_hpa; map=pressure:pressure_hpa records the number as it is sent"), log);
        assertEquals(List.of("own|20||"), taken("{\"temperature\":20,\"pressure\":3,\"pressure_unit\":\"ftH2O\"}"));
        assertEquals(List.of("pressure '3' is in an unknown unit and is not recorded (said once, more are counted)"), log);
    }

    @Test
    void aNumberMayLackTheZeroInFrontOfItsPoint() throws Exception {
        assertEquals(List.of("own|-0.437|0.5||co2=0.25"), taken("{\"temperature\":-.437,\"humidity\":\".5\",\"co2\":.25}"));
        assertEquals(List.of("a|0.25||"), taken("a,,.25,,"));
    }

    @Test
    void filesOneAfterTheOtherMayHaveTheirColumnsInAnotherOrder() throws Exception {
        String day = "2026-03-01T06:00:00Z,";
        assertEquals(List.of("own||||co2_ppm=612|voc_ppb=5", "own||||co2_ppm=613|voc_ppb=6"), timeless("Time,CO2 (ppm),VOC (ppb)\n" + day
                + "612,5\nTime,VOC (ppb),CO2 (ppm)\n" + day + "6,613"));
        assertEquals(List.of("own||||co2_ppm=612|voc_ppb=5", "own||||co2_ppm=613|voc_ppb=6"), taken("co2_ppm,voc_ppb\n612,5\nvoc_ppb,co2_ppm\n6,613"));
        assertEquals(List.of("own||||co2_ppm=612", "own||||co2_ppm=613"), taken("co2_ppm\n612\nco2_ppm\n613"));
        assertEquals(List.of("own||||co2_ppm=612|voc_ppb=5"), taken("co2_ppm,voc_ppb\n612,5,"));
    }

    @Test
    void aRecordedTimeIsFoundWhateverItsColumnIsCalled() throws Exception {
        assertTrue(taken("entity_id,state,changed\nsensor.attic,21.5,2020-03-01T06:00:00.000Z").get(0).contains("2020-03-01T06:00:00.000Z"));
        assertEquals(List.of("changed is taken for the time of the readings; map= can name another field"), log);
        assertEquals(2, taken("a,b\n2020-03-01T06:00:00Z,1\n2020-03-01T06:00:00Z,2", "map=timestamp:other").size());
        assertTrue(log.size() <= 2, "said once: " + log);
        assertTrue(taken("date,time,co2\n2020-03-01,06:00:00Z,612").get(0).contains("2020-03-01T06:00:00Z"));
        assertTrue(taken("sensor_id,timestamp,co2,installed\ns,,612,2020-03-01T06:00:00Z").stream().noneMatch(row -> row.contains("2020")));
    }

    /** Spreadsheets in German, French and English. Today's time for the readings of last year would be wrong. */
    @Test
    void anOldTimeInAnotherFormIsRefusedAndNotReplacedByThePresentOne() {
        for (String file : List.of("Datum;Temperatur;Luftfeuchte\n01.03.2026 06:00;21,5;46", "Horodatage;Humidit\u00e9 (%)\n01/03/2026 06:00;46",
                "When,Temperature\n3/1/26 6:00,21.5", "Datum;Uhrzeit;Temperatur (\u00b0C);Feuchte (%)\n2026-03-01;06:00:00;21,5;46")) {
            StdinParser parser = StdinParsers.needingIds(Measuring.CLOCK, log::add);
            assertNull(parser.reading(file.lines().findFirst().orElseThrow()), "a header");
            String refused = assertThrows(IllegalArgumentException.class, () -> parser.reading(file.lines().skip(1).findFirst().orElseThrow()), file).getMessage();
            assertTrue(refused.contains("is not an ISO-8601 time") || refused.contains("has no time zone"), refused);
        }
    }

    @Test
    void aDayThatIsNotTheTimeOfTheReadingCanBeDropped() throws Exception {
        assertEquals(List.of("a|1||"), taken("sensor_id,temperature,installed\na,1,2020-03-01", "drop=installed"));
        assertEquals(List.of("a|1|||firmware=1.12"), taken("sensor_id,temperature,firmware\na,1,1.12"));
        assertEquals(List.of("a|1||"), taken("sensor_id,temperature,firmware\na,1,1.12.13"));
    }

    @Test
    void secondsSince1970AreTheTimeIfTheirColumnSaysSo() throws Exception {
        assertTrue(taken("timestamp_ms,temperature\n1704366331250,21.5").get(0).contains("|2024-01-04T11:05:31.250Z|21.5"));
        assertTrue(taken("Unix Time (s),temperature\n1704366331,21.5").get(0).contains("|2024-01-04T11:05:31Z|21.5"));
        assertEquals(List.of("own|21.5|||uptime_s=0.1"), taken("Uptime (s),temperature\n0.1,21.5"), "seconds since the start");
        assertEquals(List.of("own|21.5|||counter=1704366331"), taken("counter,temperature\n1704366331,21.5"));
    }

    @Test
    void aCellAtTheEndOrTheBeginningOfARowWithTabsMayBeEmpty() throws Exception {
        assertEquals(List.of("a|21.5||", "a||40|"), taken("sensor_id\ttimestamp\ttemperature_c\thumidity_pct\na\t\t21.5\t\na\t\t\t40"));
        assertEquals(List.of("own||46||co2=600"), taken("temperature_c\thumidity_pct\tco2\n\t46\t600"));
    }

    /** {@code printf ',,%.1f,,'} in a country with decimal commas: 21 degrees and a humidity of 5 % would be wrong. */
    @Test
    void aDecimalCommaIsNotTakenForTheNextValue() throws Exception {
        StdinParser parser = StdinParsers.needingIds(Measuring.CLOCK, log::add);
        for (String line : List.of("s,,21,5,,", "s,,21,5,46,")) {
            assertEquals("21,5 may be one number with a decimal comma, or two values: write 21.5, or no comma after the pressure",
                    assertThrows(IllegalArgumentException.class, () -> parser.reading(line), line).getMessage());
        }
        assertThrows(IllegalArgumentException.class, () -> parser.reading("7,,21,5,46,1013"), "no row of a peer");
        assertEquals(List.of("s|21|5|1013.2", "s|21.5|46|"), taken("s,,21,5,1013.2,\ns,,21.5,46,,"));
        assertEquals(List.of("7|21|46|1013"), taken("1,2026-03-01T06:00:00Z,7,21,46,1013"));
    }

    @Test
    void thousandsAreReadWhereOnlyOneMeaningIsPossible() throws Exception {
        String header = "sensor_id;temperature_c;pressure_hpa\n";
        assertEquals(List.of("1.001|21.5||1013", "s|21.5||1013.25", "s|21.5||1013.2"), taken(header + "1.001;21,5;1.013\ns;21,5;1.013,25\ns;21,5;1\u202f013,2"));
        assertEquals(List.of("s|21.5||1.013"), taken(header + "s;21.5;1.013"), "a file with decimal points");
        assertEquals(List.of("s|21.5||1013.25", "s|21.5||"), taken("sensor_id,temperature_c,pressure_hpa\ns,\"21,5\",\"1.013,25\"\ns,21.5,\"1,013\""));
    }

    @Test
    void unitsAreKnownInTheirUsualSpellings() throws Exception {
        assertEquals(List.of("own|21.5|46|"), taken("Temperature (\u00baC),Humidity (%RH)\n21.5,46"));
        assertEquals(List.of("own|20.00|46|"), taken("Temp (deg F),relativeHumidity\n68,46"));
    }

    @Test
    void aSystemOfUnitsCounts() throws Exception {
        assertEquals(List.of("own|21.50|46|1013.21"), taken("{\"temperature\":70.7,\"humidity\":46,\"pressure\":29.92,\"units\":\"imperial\"}"));
        assertEquals(List.of("own|21.5||"), taken("{\"temperature\":21.5,\"units\":\"metric\"}"));
        assertEquals(List.of("own|21.50||"), taken("{\"temp\":70.7,\"scale\":\"F\"}"));
    }

    /** Messages of The Things Network, ChirpStack and Zigbee2MQTT without their topic. */
    @Test
    void twoDevicesThatAreNamedInAnInnerObjectAreTwoSensors() throws Exception {
        assertEquals(List.of("attic|1||", "cellar|2||"), taken("{\"end_device_ids\":{\"device_id\":\"attic\"},\"uplink_message\":{\"decoded_payload\":{\"temperature\":1}}}\n"
                + "{\"end_device_ids\":{\"device_id\":\"cellar\"},\"uplink_message\":{\"decoded_payload\":{\"temperature\":2}}}"));
        assertEquals(List.of("24e124|1||"), taken("{\"deviceInfo\":{\"deviceName\":\"attic\",\"devEui\":\"24e124\"},\"object\":{\"temperature\":1}}"));
        assertEquals(List.of("hall|1||"), taken("{\"topic\":\"hall\",\"temperature\":1,\"device\":{\"friendlyName\":\"x\"}}"), "the topic comes first");
    }

    @Test
    void theLastRowOfASpreadsheetIsNoReading() {
        StdinParser parser = StdinParsers.needingIds(Measuring.CLOCK, log::add);
        parser.reading("sensor_id,timestamp,temperature_c,co2_ppm");
        assertEquals("Total", parser.reading("Total,,3,612").sensor(), "a power meter, as it measures");
        parser.reading("a,2026-03-01T06:00:00Z,4.8,612");
        assertEquals("a row 'Total' without a time, after rows that have one, is no reading",
                assertThrows(IllegalArgumentException.class, () -> parser.reading("Total,,9.4,1246")).getMessage());
    }

    @Test
    void whatAPeerSaysBetweenItsReadingsIsNoReading() throws Exception {
        assertEquals(List.of(), taken("{\"from\":13,\"note\":\"the readings before it have left the record\"}\n{\"changed\":4,\"note\":\"a merge\"}"));
        assertEquals(List.of("a|1||"), taken("sensornet,sensor_id=a temperature_c=1,sequence=5i 1772344800000990085"), "the clock's own time");
    }

    private List<String> timeless(String stream) throws Exception {
        return taken(stream).stream().map(row -> row.replaceFirst("\\d{4}-[0-9T:.-]+Z\\|?", "")).toList();
    }

    /** Small devices send how long they have run. As seconds since 1970 that would be in the seventies. */
    @Test
    void aTimeSinceTheStartOfADeviceIsNoTime() throws Exception {
        assertEquals(List.of("own|21.5||"), taken("{\"timestamp\":123456789,\"temperature\":21.5}"));
        assertTrue(log.toString().contains("is probably the time since a start"), log.toString());
    }

    /** {@code id|temperature|humidity|pressure|name=value...} of every reading, and its time if that is not the clock's. */
    private List<String> taken(String stream, String... options) throws Exception {
        log.clear();
        List<SensorOption> all = new ArrayList<>();
        for (String option : options) {
            all.add(SensorOption.parse(option));
        }
        List<String> rows = new ArrayList<>();
        LinePump pump = new LinePump("x", new ByteArrayInputStream(stream.getBytes(StandardCharsets.UTF_8)),
                new StdinParser("own", true, new SensorOptions(all), Measuring.CLOCK, new Remarks(log::add, log::add), FormerIds.NONE));
        pump.run((payloads, count) -> {
            for (String payload : new String(payloads, StandardCharsets.US_ASCII).split(";")) {
                rows.add(payload.substring("DATA|".length()).replace("|2026-03-01T06:00:00.000Z|", "|").replace("|2026-03-01T06:00:00Z|", "|"));
            }
        });
        assertEquals(0, pump.badLines(), "bad lines");
        return rows;
    }
}
