package sensornet.sensor.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.domain.health.Measuring;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TitleMeaning;
import sensornet.sensor.TakenReadings;
import sensornet.sensor.source.FieldNames;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.SensorOptions;

@FullTier
class LiveTitlesTest {
    private static final String AT = "2026-03-01T05:00:00Z";

    @ParameterizedTest
    @CsvSource({"Temperatur,4,4||", "T (°C),4,4||", "%RH,40,|40|", "Freezer temp (°F),-4,-20.00||", "Probe (°C),4,4||",
        "temp_kelvin,277.15,4.00||", "Pressure (psi),14.7,||1013.53", "Luftfeuchtigkeit,40,|40|", "Dew point (°C),4,|||dew_point_c=4",
        "voltage_phase_c,230,|||voltage_phase_c=230", "Door,open,|||door=1"})
    void fieldNameMapsToTheSameColumnInCsvAndJson(String title, String value, String recorded) {
        String csv = "time," + title + "\n" + AT + ',' + value;
        String json = "{\"time\":\"" + AT + "\",\"" + title + "\":\"" + value + "\"}";
        for (Fed fed : List.of(Fed.stdin(csv), Fed.stdin(json), Fed.follow(csv), Fed.follow(json))) {
            assertEquals(List.of("own|" + AT + '|' + recorded), fed.readings());
        }
    }

    @Test
    void importAndLiveInputAgreeOnQuantityAndUnitOfStandardFieldNames() {
        List<String> different = new ArrayList<>();
        for (String word : "temperature temp tmp air_temp humidity hum humi rh rel_humidity pressure pres baro barometer".split(" ")) {
            for (String ending : ",_1,_c,f,_k,_deg_f,_celsius,_farenheit,_pct,_rh,_hpa,_kpa,_mb,_in_hg,_mmhg,_millibar".split(",")) {
                Unit live = Unit.of(word + ending);
                TitleMeaning title = TitleMeaning.of(word + ending, "");
                if (live != null && (Quantity.measuring(title.quantity()) != live.quantity()
                        || !Unit.of(live.quantity(), title.unit()).conversion().equals(live.conversion()))) {
                    different.add(word + ending);
                }
            }
        }
        assertEquals(List.of(), different);
    }

    @Test
    void errorCodeIsDroppedOnTheCsvFastPath() {
        assertEquals(List.of("a|now|4|50|", "a|now||50|", "a|now|4||"), Fed.stdin("a,,4,50,\na,,999.9,50,\na,,4,999.9,").readings());
    }

    @ParameterizedTest
    @CsvSource({"temp,327.67", "TempC_DS,327.67", "temp,655.35", "temp,999.9", "temp,-99.9", "temp_f,-196.6", "temp2,327.67", "t1,327.67",
        "temp,'\"327.67 \u00b0C\"'", "temp,'\"327.67 C\"'", "wind_speed,999.9", "co2_ppm,65535", "soil_humidity,655.35",
        "temperature_f,621.8", "tempf,621.806", "temp,621.81", "power,65535"})
    void errorCodeIsDroppedRegardlessOfThePreviousValue(String name, String code) {
        String line = "{\"battery\":3,\"" + name + "\":" + code + "}\n";
        for (String before : List.of("", "{\"" + name + "\":6.5}\n", "{\"" + name + "\":320}\n")) {
            for (Fed fed : List.of(Fed.follow(before + line), Fed.stdin(before + line))) {
                assertEquals("own|now||||battery=3", fed.readings().get(fed.readings().size() - 1), before);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"temp,85", "temp,99.9", "temperature_c,-196.6", "pressure,999.9", "power,327.67", "rssi,-99.9", "co2_ppm,999", "lux,9999",
        "total,65535", "lux,65535", "temperature_c,621.8", "temp_f,621.7", "distance,621.8"})
    void plausibleValueThatResemblesAnErrorCodeIsKept(String name, String value) {
        assertEquals(2, Fed.stdin("{\"" + name + "\":4}\n{\"" + name + "\":" + value + "}").readings().size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"`temp`:-196.6", "`temp`:`-196.60`", "`Freezer temp`:-196.6", "`temp2`:-196.6", "`temp`:`-196.6 °F`",
        "`DS18B20`:{`Temperature`:-196.6},`TempUnit`:`F`", "`temp2`:-196.6,`unit`:`F`", "`atc_52c8_temperature`:-196.6"})
    void fahrenheitErrorCodeOfADisconnectedProbeIsDropped(String fields) {
        String line = "{`rssi`:-63," + fields + "}";
        for (Fed fed : List.of(Fed.follow(line.replace('`', '"')), Fed.stdin(line.replace('`', '"')))) {
            assertEquals(List.of("own|now||||rssi=-63"), fed.readings());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{`temp_c`:-196.6}|", "{`TempC`:-196.6}|", "{`temp`:`-196.6 °C`}|", "{`temp`:-196.6,`unit`:`C`}|",
        "{`Tank (°C)`:-196.6}|", "{`DS18B20`:{`Temperature`:-196.6},`TempUnit`:`C`}|", "T=-196.6C H=4%|", "own,,-196.6,,|",
        "{`temp`:-196.6}|map=temp:temperature_c", "{`temp`:-196.6}|temperature-range=-200..-150"})
    void liquidNitrogenTemperatureIsKeptIfTheUnitOrRangeIsExplicit(String line, String option) {
        Fed fed = Fed.follow(line.replace('`', '"'), option == null ? new String[0] : new String[] {option});
        assertEquals(List.of("-196.6"), fed.readings().stream().map(reading -> reading.split("\\|")[2]).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"atc_3#2a1b_temperature", "atc_#32a1b_temperature", "ATC3#2A1B_Temperature", "temperature_52#8", "temp_#3a2",
        "Bench temperature (7a1#40d2-93b6-4e58-a7d1-52e0b9d46a83)", "a4:#1:38:3b:2a:1b temperature", "temp_a4_b1_38_3b_2a_1#",
        "28-00000a1b2d3# temp", "temp3#2a1b", "room_3dd2#1_temp", "temp_a4b1383#", "temp_12345#", "atc_521#_temp",
        "a4b1383#Temperature", "0x00158d0001a2b31#_temp"})
    void letterCOrFInASerialNumberIsNotReadAsAUnit(String title) {
        for (String letter : "c f C F".split(" ")) {
            TitleMeaning meaning = TitleMeaning.of(title.replace("#", letter), "");
            assertEquals("", meaning.unit(), letter);
            assertTrue(meaning.isMeasured(), letter);
            assertEquals(TitleMeaning.of(title.replace("#", "e"), "").isUnderstood(), meaning.isUnderstood(), letter);
            assertTrue(ColumnMeaning.of(FieldNames.of(title.replace("#", letter))).isTemperature(), letter);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{`atc_3f2a1b_temperature`:4.5}", "atc_3f2a1b_temperature=4.5", "own atc_3f2a1b_temperature=4.5",
        "own/atc_3f2a1b_temperature 4.5", "{`topic`:`own/atc_3f2a1b_temperature/state`,`payload`:`4.5`}", "{`sn4k7_temp`:4.5}"})
    void serialNumberInAFieldNameCausesNoUnitConversionInJsonKeyValueInfluxOrMqttInput(String line) {
        assertEquals(List.of("own|now|4.5||"), Fed.follow(line.replace('`', '"')).readings());
    }

    @ParameterizedTest
    @ValueSource(strings = {"temp1f", "tempf", "temp_f", "temp_probe2_F", "soiltemp10f", "DS18B20TempF", "ds18b20tempf", "TempF1",
        "atc_3c2a1b_temp_f", "temp_3c2a1b_F", "pt1000_temp_f"})
    void suffixFMeansFahrenheitUnlessAMapOptionOverridesIt(String title) {
        String line = "{\"" + title + "\":41}";
        assertEquals("f", TitleMeaning.of(title, "").unit());
        assertEquals(List.of("own|now|41||"), Fed.follow(line, "map=" + FieldNames.of(title) + ":temperature_c").readings());
    }

    @ParameterizedTest
    @ValueSource(strings = {"temp_ds18b20f", "tempDS18B20F", "temp_pt1000F", "temp_mcp9808F", "temp_am2302F", "temp_room1204F",
        "temp_101f", "temperature_1204F"})
    void letterFAfterAChipNameOrRoomNumberMeansFahrenheit(String title) {
        assertEquals(List.of("own|now|5.00||"), Fed.follow("{\"" + title + "\":41}").readings());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Temperature SN12345F", "temp_sn123f", "TL0451F temp", "EF7N1234F temp", "Temperature S/N 40718K",
        "tempSN12345F", "Logger20417F temperature", "Temp SN12AB3F"})
    void lastLetterOfASerialNumberIsNotReadAsAUnit(String title) {
        assertEquals(List.of("own|now|4.5||"), Fed.follow("{\"" + title + "\":4.5}").readings());
        assertEquals(List.of("own|now|5.00||"), Fed.follow("{\"" + title + " F\":41}").readings());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ultra low freezer", "Ultra-Low", "UltraLow temp", "High tunnel", "low_tunnel_temp", "Upper shelf", "Dewar",
        "Dewey Hall", "Low pasture", "Heat pump",
        "Lower greenhouse", "Temp upper rack", "Shelf (lower)", "LN2 dewar 2", "Wet lab", "Frost-free freezer", "Heat mat", "Froster"})
    void placeNameLikeUpperShelfIsNotMistakenForAThreshold(String place) {
        assertEquals(List.of("own|now|4||"), Fed.follow("{\"" + place + " (°C)\":4}").readings());
        for (String other : List.of("max", "low", "upper limit", "upper bound", "lower spec", "dew point")) {
            assertFalse(TitleMeaning.of(place + ' ' + other, "°C").isMeasured(), other);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"High", "Low temp", "Upper", "Upper temp fridge", "Lower bound", "Upper spec", "Upper 95", "Lower quartile",
        "Upper alarm", "Lower value", "High outside temp", "Low fridge temp", "Tunnel high", "High temp tunnel", "Dewpt", "Wet bulb",
        "Frost point", "Heat index", "Wind chill", "Rack upper limits", "Shelf upper thresh", "Ultra low lim", "Lower deadband",
        "Upper hyst", "Upper alerts", "Upper reference", "Lower optimal", "Upper non-recoverable"})
    void thresholdExtremeOrDerivedFieldIsNotTreatedAsAMeasurement(String title) {
        assertFalse(TitleMeaning.of(title, "°C").isMeasured());
    }

    @Test
    void twoThermometersInOneMqttMessageAreRecordedInSeparateColumns() {
        String payload = "{`ATC00ab01`:{`mac`:`d0000000ab01`,`Temperature`:4.25},`ATC00cd02`:{`mac`:`d0000000cd02`,`Temperature`:-19.25}}";
        assertEquals(List.of("tele.bridge.SENSOR|now|4.25|||atc00cd02_temperature=-19.25"),
                Fed.follow(published("tele/bridge/SENSOR", payload)).readings());
    }

    @Test
    void fieldNamedValueBecomesTheTemperatureOnlyWithAMapOption() {
        String line = published("shed/status/bthomesensor:201", "{`id`:201,`value`:6.25}");
        assertThat(Fed.follow(line).readings().get(0)).endsWith("|now||||value=6.25");
        assertThat(Fed.follow(line, "map=value:temperature_c").readings().get(0)).endsWith("|now|6.25||");
    }

    /** A line of {@code mosquitto_sub -F %j}. */
    private static String published(String topic, String payload) {
        return ("{`topic`:`" + topic + "`,`qos`:0,`retain`:0,`payload`:`" + payload.replace("`", "\\`") + "`}").replace('`', '"');
    }

    @Test
    void lastByteOfAMacAddressIsNotReadAsAUnit() {
        assertTrue(ColumnMeaning.of("temp_a4_c1_38_3f_2a_db").isTemperature());
    }

    @ParameterizedTest
    @ValueSource(strings = {"`48.1371,11.5754`", "`48.13 11.57`", "`-33.87, +151.21`", "`48.13;11.57`", "`48.13,11.57,520`",
        "`48.13N 11.57E`", "`N 48.13 E 11.57`", "`48.13° N, 11.57° E`", "`[48.13, 11.57]`", "`(48.13 11.57 -2.5)`", "48.1371",
        "[48.1,11.5]", "{`lat`:48.1,`lon`:11.5}"})
    void coordinatesInTheLocationFieldDoNotBecomePartOfTheSensorId(String position) {
        String data = "`data`:{`temp`:4,`location`:" + position + "}}";
        assertEquals(List.of("van"), sensorsOf("{`device`:`van`," + data));
        assertEquals(List.of("own"), sensorsOf("{" + data));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shed", "2-14", "B2", "lab1.02", "Raum 1.204 Schrank 1.001", "E1 4", "1,2", "2 14", "101, 102", "N2 14",
        "Lab 2.104 freezer 1.003", "1.2 1.3"})
    void placeNameInTheLocationFieldBecomesPartOfTheSensorId(String place) {
        for (String form : List.of("{`device`:`van`,`data`:{`temp`:4,`location`:`@`}}", "{`device`:`van`,`temp`:4,`location`:`@`}")) {
            assertEquals(List.of(NamedIds.checked("van-" + place)), sensorsOf(form.replace("@", place)), form);
        }
    }

    private static List<String> sensorsOf(String line) {
        return Fed.follow(line.replace('`', '"')).readings().stream().map(reading -> reading.split("\\|")[0]).toList();
    }

    @Test
    void errorCodeValueIsKeptIfTheConfiguredRangeIncludesIt() {
        assertEquals(List.of("own|now|999.9||"), Fed.follow("{\"kiln_temp\":999.9}", "temperature-range=0..1300").readings());
    }

    @ParameterizedTest
    @CsvSource({"temp_wait", "temp_x10", "has_temp", "humidifier", "humidity_fan", "rf_level", "signal_rf", "c", "f", "k"})
    void fieldNameThatOnlyResemblesTemperatureOrHumidityStaysAnExtraField(String title) {
        assertEquals(List.of("own|now||||" + title + "=40"), Fed.follow("{\"" + title + "\":40}").readings());
    }

    @Test
    void existingSensorKeepsALooselyNamedFieldAsItsTemperature() {
        FormerIds record = new FormerIds(id -> true, null, id -> Set.of(), id -> Set.of(Quantity.TEMPERATURE));
        Remarks unheard = new Remarks(line -> { }, line -> { });
        StdinParser parser = new StdinParser("own", false, SensorOptions.NONE, Measuring.CLOCK, unheard, record);
        assertEquals("4", parser.reading("{\"temp_sauna\":4}").temperature());
        assertEquals("", parser.reading("{\"id\":2,\"temp_interval\":4}").temperature());
    }

    @Test
    void guessedColumnAndUnitAreLoggedOnceWithTheOptionToOverrideThem() {
        String line = "{\"Freezer temp\":-4,\"unit\":\"F\"}\n";
        assertEquals(List.of(
                "Sensor own: 'Freezer temp: -4' is recorded as temperature_c; map=freezer_temp:NAME gives it a column of its own",
                "Sensor own: 'Freezer temp: -4' is converted from °F for temperature_c; map=freezer_temp:temperature_c records the number"
                        + " as it is sent"), Fed.follow(line + line).said());
        assertEquals(List.of("own|now|-4||"), Fed.follow(line, "map=freezer_temp:temperature_c").readings());
    }

    @Test
    void droppingTheSignalKContextOmitsTheVesselNumberFromTheSensorId() {
        String delta = "{\"context\":\"vessels.urn:mrn:imo:mmsi:230000001\",\"updates\":[{\"values\":"
                + "[{\"path\":\"environment.outside.temperature\",\"value\":277.15}]}]}";
        assertEquals(List.of("own-230000001|now|4.00||"), Fed.follow(delta).readings());
        assertEquals(List.of("own|now|4.00||"), Fed.follow(delta, "drop=context").readings());
    }

    @Test
    void fieldNamedInAnOnlyOrMapOptionKeepsThatColumnName() {
        assertEquals(List.of("own|now||||oil_temp=80"), Fed.follow("{\"oil_temp\":80}", "only=oil_temp").readings());
        assertEquals(List.of("own|now||||oil_temp=80"), Fed.follow("{\"temp\":80}", "map=temp:oil_temp").readings());
    }

    @Test
    @Tag("long")
    void linesWith700DevicesGiveOneReadingPerDevice() throws Exception {
        String line = IntStream.range(0, 700).mapToObj(i -> "{\"id\":" + i + ",\"temp\":4}")
                .collect(Collectors.joining(",", "{\"sensors\":[", "]}\n"));
        TakenReadings taken = new TakenReadings();
        new StdinSource(new ByteArrayInputStream(line.repeat(10).getBytes(StandardCharsets.UTF_8)), "own", SensorOptions.NONE,
                Measuring.CLOCK, FormerIds.NONE).run(taken);
        assertEquals(7000, taken.payloads().size());
    }
}
