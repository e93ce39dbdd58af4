package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.Measuring;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.SensorOption;
import sensornet.sensor.source.SensorOptions;

/** Names, units, numbers and times in the many ways in which devices and programs write them. */
class SpellingsTest {
    private final List<String> log = new ArrayList<>();

    /** Fahrenheit would otherwise be recorded as degrees Celsius. */
    @Test
    void aUnitBesideTheValueCountsHoweverItsFieldIsSpelled() {
        for (String unit : List.of("\"temperatureUnit\":\"F\"", "\"tempUnits\":\"\u00b0F\"", "\"unitOfMeasurement\":\"\u00b0F\"", "\"uom\":\"degF\"", "\"unit\":\"Farenheit\"",
                "\"units\":{\"temperature\":\"F\",\"wind\":\"mph\"}")) {
            assertEquals("own|21.50||", taken("{\"temperature\":70.7," + unit + "}"), unit);
        }
        assertEquals("own|21.50|46|", taken("{\"units\":{\"temperature\":\"F\"},\"now\":{\"temperature\":70.7,\"humidity\":46}}"), "the unit is not the value");
    }

    @Test
    void anObjectMayNameTheQuantityAndItsFieldTheUnit() {
        assertEquals("own|21.5||", taken("{\"temperature\":{\"C\":21.5}}"));
        assertEquals("own|21.50||1013.0", taken("{\"temperature\":{\"fahrenheit\":70.7},\"pressure\":{\"kPa\":101.3}}"));
        assertEquals("own|21.50||", taken("{\"Temperature\":{\"Value\":70.7,\"Unit\":\"F\"}}"));
        assertEquals("own||||temperature_max=25|temperature_min=4", taken("{\"temperature\":{\"min\":4,\"max\":25}}"));
    }

    @Test
    void devicesAreToldApartHoweverTheirNumbersAreCalled() {
        for (String name : List.of("macAddress", "mac_address", "serialNumber", "nodeId", "sensorName", "friendly_name", "unique_id", "imei")) {
            assertEquals("17|1||", taken("{\"" + name + "\":\"17\",\"temperature\":1}"), name);
        }
        assertEquals("EMT-4711|1||", taken("{\"model\":\"EMT\",\"serial\":4711,\"temperature\":1}"), "two meters of one kind");
        assertEquals("modbus-2|1||", taken("{\"device\":\"modbus\",\"address\":2,\"temperature\":1}"));
    }

    /** Old versions of rtl_433 give the same id and channel for all of them. */
    @Test
    void twoRadioSensorsOfOneKindAreToldApart() {
        assertEquals("Prologue-9-28-1|1||", taken("{\"model\":\"Prologue\",\"id\":9,\"rid\":28,\"channel\":1,\"temperature_C\":1}"));
        assertEquals("Prologue-9-116-1|1||", taken("{\"model\":\"Prologue\",\"id\":9,\"rid\":116,\"channel\":1,\"temperature_C\":1}"));
    }

    /** Each temperature would otherwise become a sensor with a file of its own. */
    @Test
    void aTemperatureUnderTheNameOfARoomIsNoId() {
        assertEquals("own||||cellar=10.5|room=21.5", taken("{\"room\":21.5,\"cellar\":10.5}"));
        assertEquals("own||||cellar=10|room=21", taken("{\"room\":21.5,\"cellar\":10.5}\n{\"room\":21,\"cellar\":10}"), "it stays a temperature");
        assertEquals("101||||co2=612", taken("{\"room\":101,\"co2\":612}"));
    }

    @Test
    void theTimeOfARecordedObjectCountsHoweverItIsCalled() {
        for (String name : List.of("lastSeen", "createdAt", "received_at", "last_changed", "last_updated", "measuredAt")) {
            assertEquals("own|2024-01-04T11:05:31Z|1||", taken("{\"" + name + "\":\"2024-01-04T11:05:31Z\",\"temperature\":1}"), name);
        }
        assertEquals("own|2024-01-04T11:05:31.250Z|1||", taken("{\"timestamp_ms\":1704366331250,\"temperature\":1}"));
    }

    /** Swedish spreadsheets and browsers write a longer minus, so that only the frost was missing. */
    @Test
    void aLongMinusIsAMinus() {
        assertEquals("own|-5.5||", taken("{\"temperature\":\"\u22125.5\"}"));
        assertEquals("a|-5.5|||flow_c=-3.5", taken("sensor_id;temperature_c;flow_c\na;\u22125,5;\u22123,5"));
    }

    /** Loggers that print numbers of a fixed width pad them after the sign. */
    @Test
    void spacesBetweenTheSignAndTheDigitsAreIgnored() {
        assertEquals("a|-20.50|+61|", taken("a,,- 20.50,+  61,"));
        assertEquals("a|-5.5|||flow_c=-3.5", taken("sensor_id;temperature_c;flow_c\na;-  5,5;\u2212 3,5"));
        assertEquals("own|-5.5|||battery_v=-3.2", taken("{\"temperature\":\"- 5.5 \u00b0C\",\"battery\":\"- 3.2 V\"}"));
        assertEquals("a|-0.5||", taken("DATA|a||-  .5||"));
        assertEquals("own|-2.5|61|", taken("Temperature: \u2212  2.5 C, Humidity: 61 %"));
        assertEquals("own|+2.5|61|", taken("temp=+ 2.5 hum=61"));
        assertEquals("own|-2.5|+61|", taken("temp:\u2212\u00a02.5 hum:+ 61"));
        assertEquals("a|-20|||flow_c=-3", taken("sensor_id,temperature_c,flow_c\na,-\u00a020,- 3"));
    }

    @Test
    void dashThatIsNoSignKeepsItsMeaning() {
        assertEquals("a||61|", taken("a,,- -,61,"));
        assertEquals(Map.of(), LabelledFields.of("Temperature:- 21.5"));
        assertEquals(Map.of(), LabelledFields.of("Temperature: - -21.5"));
        assertEquals("- -21.5", Quantities.withPlainSign("- -21.5"));
    }

    @Test
    void nameThatLooksLikeAPaddedNumberKeepsItsId() {
        assertEquals(taken("{\"sensor\":\"- 70\",\"temperature_c\":-69}"), taken("sensor,temperature_c\n- 70,-69"));
    }

    @Test
    void commasBetweenThousandsAreLeftOutWhereTheyCanBeNothingElse() {
        assertEquals("a|||1013.2|light_lux=1234567", taken("sensor_id,pressure_hpa,light_lux\na,\"1,013.2\",\"1,234,567\""));
        assertEquals("a|1||", taken("sensor_id,temperature_c,light_lux\na,1,\"12,340\""), "it may be a decimal comma");
        assertEquals(1, log.size(), log.toString());
    }

    @Test
    void aNumberInQuotesMayHaveADecimalComma() {
        assertEquals("own|21.5|46.25|", taken("{\"temperature\":\"21,5\",\"humidity\":\"46,25\"}"));
    }

    /** Dragino and others. Without their names, volts and millivolts would share a column. */
    @Test
    void theUnitBehindAValueGoesIntoItsName() {
        assertEquals("own||||bat_v=3.280|soil_pct=31.00|soil_us_cm=156|temp_soil_c=-2.50", taken("{\"bat\":\"3.280 V\",\"soil\":\"156 uS/cm\",\"Soil\":\"31.00 %\",\"temp_soil\":\"-2.50 \u00b0C\"}"));
        assertEquals("own||||co2_ppm=612", taken("{\"co2_ppm\":\"612 ppm\",\"code\":\"46dB\",\"version\":\"2 beta\"}"));
        assertEquals("a||||power_kw=1.2", taken("sensor_id,power\na,1.2 kW"));
        assertEquals("own|21.5|||battery=3.28", taken("{\"bat\":\"3.28 V\",\"probe\":\"21.5 \u00b0C\"}", "map=bat:battery", "map=probe:temperature_c"));
    }

    @Test
    void aListWithAnObjectInEachLineIsRead() {
        assertEquals("", taken("["));
        assertEquals("own|1||", taken("[\n  {\"temperature\":1},"));
        assertEquals("", taken("[\n{\"temperature\":1},\n{\"temperature\":2}\n]"));
    }

    /** As mosquitto_sub -v prints it. */
    @Test
    void aTopicMayStandInFrontOfANumber() {
        assertEquals("home.attic|21.5||", taken("home/attic/temperature 21.5"));
        for (String line : List.of("2024/01/04 21.5", "/dev/ttyUSB0 9600", "opened dev/ttyUSB0 9600")) {
            assertThrows(IllegalArgumentException.class, () -> taken(line), line);
        }
    }

    /** As loggers, spreadsheets, {@code date} and JavaScript write them. */
    @Test
    void aTimeIsReadInEachFormThatHasOneMeaning() {
        for (String time : List.of("2024-01-04 01:05:31 PM UTC", "2024-01-04 1:05:31 p.m. +0000", "Jan 4, 2024, 1:05:31\u202fPM UTC", "04-Jan-2024 13:05:31Z", "January 4, 2024 13:05:31 GMT",
                "Thu Jan  4 01:05:31 PM UTC 2024", "Thu Jan 04 2024 14:05:31 GMT+0100 (Central European Standard Time)", "2024-01-04 14:05:31 UTC+01:00", "2024-01-04T12:05:31\u221201:00")) {
            assertEquals("a|2024-01-04T13:05:31Z|1||", taken("sensor_id,timestamp,temperature_c\na,\"" + time + "\",1"), time);
            assertEquals("own|2024-01-04T13:05:31Z|1||", taken("{\"time\":\"" + time + "\",\"temperature\":1}"), time);
        }
        for (String time : List.of("1/4/2024 01:05:31 PM UTC", "2024-01-04 13:05:31 AM UTC", "4 Marraskuu 2024 13:05:31 UTC", "2024-01-04 13:05:31 IST")) {
            assertThrows(IllegalArgumentException.class, () -> taken("sensor_id,timestamp,temperature_c\na,\"" + time + "\",1"), time);
        }
    }

    @Test
    void noonAndMidnightAreToldApart() {
        String header = "Date,Time,temperature_c\n";
        assertEquals("own|2024-01-04T00:05Z|1||", taken(header + "2024-01-04,12:05 AM,1", "time-zone=UTC"));
        assertEquals("own|2024-01-04T12:05Z|1||", taken(header + "2024-01-04,12:05 PM,1", "time-zone=UTC"));
        assertEquals("own|2024-01-04T06:05Z|1||", taken(header + "04-Jan-2024,1:05 AM,1", "time-zone=America/New_York"));
    }

    @Test
    void aDayAndATimeOfDayOfAnObjectBelongTogether() {
        assertEquals("own|2024-01-04T11:05:31Z|1||", taken("{\"date\":\"2024-01-04\",\"time\":\"11:05:31Z\",\"temperature\":1}"));
        assertEquals("own|2024-01-04T11:05:31Z|1||", taken("{\"date\":\"2024-01-04\",\"time\":\"12:05:31\",\"temperature\":1}", "time-zone=Europe/Berlin"));
    }

    @Test
    void millisecondsMayHaveAFraction() {
        assertEquals("own|2024-01-04T11:05:31.2505Z|1||", taken("{\"ts\":1704366331250.5,\"temperature\":1}"));
    }

    @Test
    void exportsOfMongoDbKeepTheirTimesAndNumbers() {
        assertEquals("own|2024-01-04T11:05:31.250Z|21.5|||count=7", taken("{\"_id\":{\"$oid\":\"65967f3b\"},\"timestamp\":{\"$date\":\"2024-01-04T11:05:31.250Z\"},"
                + "\"temperature\":{\"$numberDouble\":\"21.5\"},\"count\":{\"$numberInt\":\"7\"}}"));
    }

    /** Theengs, Aranet, Awair, EasyLog and others. */
    @Test
    void theThreeAreKnownUnderMoreOfTheirNames() {
        assertEquals("RuuviTag-C9|21.5|46|1008.4|tempf=70.7", taken("{\"model\":\"RuuviTag\",\"id\":\"C9\",\"tempc\":21.5,\"tempf\":70.7,\"hum\":46,\"pres\":1008.4}"));
        assertEquals("own|21.5|46|1013.2", taken("Temperature(\u00b0C),Humid,Atmospheric pressure(hPa)\n21.5,46,1013.2"));
        assertEquals("own|21.50|46|1013.21", taken("Fahrenheit(\u00b0F),Rel. humidity (%),Barometer - in Hg\n70.7,46,29.92"));
        assertEquals("own|||1005|barometer=1013", taken("{\"barometer\":1013,\"pressure\":1005}"), "the one at sea level comes second");
        assertEquals("own||||presence=1", taken("{\"presence\":true}"));
    }

    /** A further quantity stays one, whatever its name suggests: this sensor has no temperature. */
    @Test
    void whatABridgePublishesIsReadAgainAsItWas() {
        String reading = "{\"sequence\":7,\"timestamp\":\"2024-01-04T11:05:31Z\",\"sensor_id\":\"garden\",\"temperature_c\":null,\"humidity_pct\":60,\"pressure_hpa\":null,"
                + "\"last_seen\":1704366331,\"tempf\":70.7,\"unit\":5}";
        String same = "garden|2024-01-04T11:05:31Z||60||last_seen=1704366331|tempf=70.7|unit=5";
        assertEquals(same, taken("{\"topic\":\"sensornet/sensors/garden\",\"payload\":" + reading + "}"));
        assertEquals(same, taken("sensornet/sensors/garden " + reading));
        assertEquals(List.of(), log);
        assertEquals(same.replace("31Z", "31.000Z"), taken("sensornet,sensor_id=garden humidity_pct=60,last_seen=1704366331,tempf=70.7,unit=5 1704366331000000001"));
    }

    /** It was taken for the row with the units of the columns, and so was lost with all rows after it. */
    @Test
    void aFirstRowWhoseValuesHaveUnitsIsAReading() {
        assertEquals("own|2024-01-04T11:05Z|21.50|46|1013.21|wind_mph=3.1", taken("Time,Temperature,Humidity,Wind,Pressure\n2024-01-04 11:05Z,70.7 \u00b0F,46 %,3.1 mph,29.92 in"));
        assertEquals("own|2024-01-04T11:05Z|21.50||", taken("Time,Temperature\n,\u00b0F\n2024-01-04 11:05Z,70.7"));
    }

    /** The archive of the German weather service, for example. As seconds since 1970 this would be in 2034. */
    @Test
    void anHourWithoutSignsBetweenItsPartsIsATime() {
        assertEquals("44|2024-01-04T11:00Z|4.1||", taken("id;MESS_DATUM;TT_TU\n44;2024010411;4.1", "time-zone=UTC"));
        assertEquals("own|2024-01-04T11:05Z|1||", taken("{\"time\":\"202401041105Z\",\"temperature\":1}"));
        assertEquals("own|2024-01-04T11:05:31Z|1||", taken("{\"time\":1704366331,\"temperature\":1}"));
    }

    /** Programs such as pandas write the number of the row into a column without a name. */
    @Test
    void aColumnWithoutANameIsNotRecorded() {
        assertEquals("own|2024-01-04T11:05Z|21.5||", taken(",timestamp,temperature\n0,2024-01-04 11:05Z,21.5\n1,2024-01-04 11:05Z,21.5"));
        assertEquals(List.of("a value without a name is not recorded, such as the number of a row: '0' (said once, more are counted)"), log);
    }

    /** All quantities of the sensor would otherwise share a column. */
    @Test
    void aSingleValueMayHaveAnotherName() {
        assertEquals("own||46|", taken("{\"type\":\"humidity\",\"val\":46}"));
        assertEquals("own|21.50||", taken("{\"valueType\":\"temperature\",\"reading\":70.7,\"unit\":\"F\"}"));
        assertEquals("own|21.50||", taken("{\"device_class\":\"temperature\",\"value\":\"70.7\",\"unit_of_measurement\":\"\u00b0F\"}"));
        assertEquals("own||||q=0|val=46", taken("{\"val\":46,\"q\":0}"));
    }

    /** HOBOware and others. */
    @Test
    void aColumnOfTimesMaySayItsZone() {
        for (String name : List.of("\"Date Time, GMT-05:00\"", "Time (UTC-5)", "time GMT-05:00")) {
            assertEquals("own|2024-01-04T16:05:31Z|1||", taken(name + ",temperature\n2024-01-04 11:05:31,1", "time-zone=Europe/Berlin"), name);
        }
        assertEquals("own|2024-01-04T11:05:31Z|1||", taken("Time (UTC),temperature\n2024-01-04 11:05:31,1", "time-zone=Europe/Berlin"));
    }

    @Test
    void theSignOfADegreeMayBeDamaged() {
        assertEquals("own|21.50||", taken("Temperature (\u00c2\u00b0F),co2\n70.7,"));
        assertEquals("own|21.50||", taken("Temperature in \u00b0F,co2\n70.7,"));
    }

    /** The id in a message of Meshtastic is that of the message, so each had a file of its own. */
    @Test
    void aMessageOfMeshtasticIsAReadingOfItsNode() {
        String message = "{\"channel\":0,\"from\":2130636288,\"id\":3141592654,\"payload\":{\"barometric_pressure\":1013.2,\"relative_humidity\":46,\"temperature\":21.5},"
                + "\"sender\":\"!7efeee00\",\"timestamp\":1704366331,\"to\":4294967295,\"type\":\"telemetry\"}";
        assertEquals("7efeee00|2024-01-04T11:05:31Z|21.5|46|1013.2", taken(message));
        assertEquals("7efeee00|2024-01-04T11:05:31Z|21.5|46|1013.2", taken("{\"topic\":\"msh/EU_868/2/json/LongFast/!7efeee00\",\"payload\":" + message + "}"));
    }

    @Test
    @Tag("long")
    void idsThatNeverComeAgainAreSaid() {
        taken("id,temperature\n" + IntStream.range(0, 900).mapToObj(i -> "x" + i * 7919 % 1000 + ",1").collect(Collectors.joining("\n")));
        assertEquals(1, log.size(), log.toString());
        assertTrue(log.get(0).startsWith("each line has another id"), log.get(0));
        taken("id,temperature\n" + IntStream.range(0, 2000).mapToObj(i -> "x" + i % 400 + ",1").collect(Collectors.joining("\n")));
        assertEquals(List.of(), log);
    }

    /** The tags of a point in InfluxDB tell two rooms apart. */
    @Test
    void aPointOfInfluxDbIsNamedByItsTags() {
        assertEquals("air-attic|2024-01-04T11:05:31Z|21.5||", taken("{\"measurement\":\"air\",\"tags\":{\"room\":\"attic\"},\"time\":\"2024-01-04T11:05:31Z\",\"fields\":{\"temperature\":21.5}}"));
    }

    /** Also if the thermometer did not answer at first. */
    @Test
    void theTemperatureOfTheProcessorIsNotThatOfTheSensor() {
        assertEquals("own|4.5|||esp32_temperature=51.5", taken("{\"ESP32\":{\"Temperature\":51.5}}\n{\"DS18B20\":{\"Temperature\":4.5},\"ESP32\":{\"Temperature\":51.5}}"));
    }

    /** {@code id|temperature|humidity|pressure|name=value...} of the last line, with the time if that is not the clock's; "" if it is no reading. */
    private String taken(String lines, String... options) {
        log.clear();
        SensorOptions all = new SensorOptions(List.of(options).stream().map(SensorOption::parse).toList());
        StdinParser parser = new StdinParser("own", true, all, Measuring.CLOCK, new Remarks(log::add, log::add), FormerIds.NONE);
        Reading last = null;
        for (String line : lines.split("\n")) {
            last = parser.reading(line);
        }
        return last == null ? "" : new String(last.payload(), StandardCharsets.US_ASCII).replace("|2026-03-01T06:00:00.000Z|", "|").substring("DATA|".length());
    }
}
