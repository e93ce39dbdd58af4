package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.internal.quantity.TitleMeaning;
import sensornet.sensor.Measuring;
import sensornet.sensor.TakenReadings;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.SensorOptions;

class LiveTitlesTest {
    private static final String AT = "2026-03-01T05:00:00Z";

    @ParameterizedTest
    @CsvSource({"Temperatur,4,4||", "T (°C),4,4||", "%RH,40,|40|", "Freezer temp (°F),-4,-20.00||", "Probe (°C),4,4||",
        "temp_kelvin,277.15,4.00||", "Pressure (psi),14.7,||1013.53", "Luftfeuchtigkeit,40,|40|", "Dew point (°C),4,|||dew_point_c=4",
        "voltage_phase_c,230,|||voltage_phase_c=230", "Door,open,|||door=1"})
    void aTitleGivesOneColumnInEveryForm(String title, String value, String recorded) {
        String csv = "time," + title + "\n" + AT + ',' + value;
        String json = "{\"time\":\"" + AT + "\",\"" + title + "\":\"" + value + "\"}";
        for (Fed fed : List.of(Fed.stdin(csv), Fed.stdin(json), Fed.follow(csv), Fed.follow(json))) {
            assertEquals(List.of("own|" + AT + '|' + recorded), fed.readings());
        }
    }

    @Test
    void theImportKnowsEveryNameThatIsAlwaysMain() {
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
    void aCodeIsLeftOutOnTheFastPathToo() {
        assertEquals(List.of("a|now|4|50|", "a|now||50|", "a|now|4||"), Fed.stdin("a,,4,50,\na,,999.9,50,\na,,4,999.9,").readings());
    }

    @ParameterizedTest
    @CsvSource({"temp,327.67", "TempC_DS,327.67", "temp,655.35", "temp,999.9", "temp,-99.9", "temp_f,-196.6", "temp2,327.67", "t1,327.67",
        "temp,'\"327.67 \u00b0C\"'", "temp,'\"327.67 C\"'", "wind_speed,999.9", "co2_ppm,65535", "soil_humidity,655.35",
        "temperature_f,621.8", "tempf,621.806", "temp,621.81", "power,65535"})
    void aCodeIsLeftOutWhateverCameBefore(String name, String code) {
        String line = "{\"battery\":3,\"" + name + "\":" + code + "}\n";
        for (String before : List.of("", "{\"" + name + "\":6.5}\n", "{\"" + name + "\":320}\n")) {
            for (Fed fed : List.of(Fed.follow(before + line), Fed.stdin(before + line))) {
                assertEquals("own|now||||battery=3", fed.readings().get(fed.readings().size() - 1), before);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"temp,85", "temp,99.9", "temp,-196.6", "pressure,999.9", "power,327.67", "rssi,-99.9", "co2_ppm,999", "lux,9999",
        "total,65535", "lux,65535", "temperature_c,621.8", "temp_f,621.7", "distance,621.8"})
    void whatMayBeTrueIsKept(String name, String value) {
        assertEquals(2, Fed.stdin("{\"" + name + "\":4}\n{\"" + name + "\":" + value + "}").readings().size());
    }

    @Test
    void theRangeOfAKilnAdmitsACode() {
        assertEquals(List.of("own|now|999.9||"), Fed.follow("{\"kiln_temp\":999.9}", "temperature-range=0..1300").readings());
    }

    @ParameterizedTest
    @CsvSource({"temp_wait", "temp_x10", "has_temp", "humidifier", "humidity_fan", "rf_level", "signal_rf", "c", "f", "k"})
    void aPartOfATitleMakesNoMainColumn(String title) {
        assertEquals(List.of("own|now||||" + title + "=40"), Fed.follow("{\"" + title + "\":40}").readings());
    }

    @Test
    void aTitleThatHasFilledAMainColumnGoesOnThere() {
        FormerIds record = new FormerIds(id -> true, null, id -> Set.of(), id -> Set.of(Quantity.TEMPERATURE));
        Remarks unheard = new Remarks(line -> { }, line -> { });
        StdinParser parser = new StdinParser("own", false, SensorOptions.NONE, Measuring.CLOCK, unheard, record);
        assertEquals("4", parser.reading("{\"temp_sauna\":4}").temperature());
        assertEquals("", parser.reading("{\"id\":2,\"temp_interval\":4}").temperature());
    }

    @Test
    void eachGuessIsLoggedOnceWithAnOptionThatOverrulesIt() {
        String line = "{\"Freezer temp\":-4,\"unit\":\"F\"}\n";
        assertEquals(List.of(
                "Sensor own: 'Freezer temp: -4' is recorded as temperature_c; map=freezer_temp:NAME gives it a column of its own",
                "Sensor own: 'Freezer temp: -4' is converted from °F for temperature_c; map=freezer_temp:temperature_c records the number"
                        + " as it is sent"), Fed.follow(line + line).said());
        assertEquals(List.of("own|now|-4||"), Fed.follow(line, "map=freezer_temp:temperature_c").readings());
    }

    @Test
    void theContextOfSignalKCanBeLeftOutOfTheId() {
        String delta = "{\"context\":\"vessels.urn:mrn:imo:mmsi:230000001\",\"updates\":[{\"values\":"
                + "[{\"path\":\"environment.outside.temperature\",\"value\":277.15}]}]}";
        assertEquals(List.of("own-230000001|now|4.00||"), Fed.follow(delta).readings());
        assertEquals(List.of("own|now|4.00||"), Fed.follow(delta, "drop=context").readings());
    }

    @Test
    void aNameInAnOptionStays() {
        assertEquals(List.of("own|now||||oil_temp=80"), Fed.follow("{\"oil_temp\":80}", "only=oil_temp").readings());
        assertEquals(List.of("own|now||||oil_temp=80"), Fed.follow("{\"temp\":80}", "map=temp:oil_temp").readings());
    }

    @Test
    void everyDeviceOfALineArrives() throws Exception {
        String line = IntStream.range(0, 700).mapToObj(i -> "{\"id\":" + i + ",\"temp\":4}")
                .collect(Collectors.joining(",", "{\"sensors\":[", "]}\n"));
        TakenReadings taken = new TakenReadings();
        new StdinSource(new ByteArrayInputStream(line.repeat(10).getBytes(StandardCharsets.UTF_8)), "own", SensorOptions.NONE,
                Measuring.CLOCK).run(taken);
        assertEquals(7000, taken.payloads().size());
    }
}
