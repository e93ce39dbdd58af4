package sensornet.sensor.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SensorOptionTest {

    @Test
    void anOptionIsOfOneSensorOrOfAll() {
        assertEquals(new SensorOption("attic", OptionKey.TEMPERATURE_OFFSET, "-0.70"), parse("attic:temperature-offset=-0.70"));
        assertEquals(new SensorOption("", OptionKey.HUMIDITY_UNIT, "percent"), parse("humidity-unit=percent"));
        assertEquals(new SensorOption("a.b", OptionKey.TIME_LIMIT, "PT2S"), parse("a.b:time-limit=2s"));
        assertEquals(new SensorOption("x", OptionKey.PRESSURE_RANGE, "0..5000"), parse("x:pressure-range=0..5000"));
    }

    @Test
    void theOptionThatNamesTheSensorWinsAndOfEqualsTheLast() {
        SensorOptions options = new SensorOptions(List.of(parse("b:temperature-offset=1"), parse("b:temperature-offset=2"),
                parse("temperature-offset=3"), parse("own:temperature-offset=4"), parse("humidity-unit=percent")));
        assertEquals(new BigDecimal(2), options.offset("b", "own", Quantity.TEMPERATURE));
        assertEquals(new BigDecimal(4), options.offset("c", "own", Quantity.TEMPERATURE));
        assertEquals(new BigDecimal(3), options.offset("c", "other", Quantity.TEMPERATURE));
        assertNull(options.offset("b", "own", Quantity.HUMIDITY));
        assertEquals(HumidityUnit.PERCENT, options.humidityUnit("b", "own", HumidityUnit.AUTO));
        assertEquals(HumidityUnit.AUTO, SensorOptions.NONE.humidityUnit("b", "own", HumidityUnit.AUTO));
    }

    @Test
    void mistakesAreOneLineThatNamesWhatThereIs() {
        assertEquals("is not [ID:]KEY=VALUE, such as attic:temperature-offset=-0.7", mistake("attic"));
        assertEquals("there is no key 'offset': choose one of temperature-offset, humidity-offset, pressure-offset, temperature-range,"
                + " humidity-range, pressure-range, temperature-unit, humidity-unit, time-limit, map, only, drop, dedup, time-zone, encoding, token-file, shared", mistake("attic:offset=1"));
        assertEquals("temperature-offset '1,5' must be a number such as -0.7", mistake("attic:temperature-offset=1,5"));
        assertEquals("temperature-offset '1e9' must be a number such as -0.7", mistake("temperature-offset=1e9"));
        assertEquals("humidity-unit 'per-mille' must be one of auto, percent, milli-percent", mistake("a:humidity-unit=per-mille"));
        assertEquals("pressure-range '300' must be MIN..MAX such as -40..85", mistake("a:pressure-range=300"));
        assertEquals("pressure-range '2..1' must have the smaller number first", mistake("a:pressure-range=2..1"));
        assertEquals("time-limit '0s' must be at least 1ms", mistake("a:time-limit=0s"));
        assertEquals("sensor id 'a b' must be 1-64 of A-Z a-z 0-9 . _ -, starting with a letter or digit", mistake("a b:time-limit=1s"));
    }

    @Test
    void whatIsRecordedOfALineCanBeSaid() {
        SensorOptions options = new SensorOptions(List.of(parse("map=BME280.Temperature:temperature_c"), parse("own:map=a:b:co2_ppm"),
                parse("only=temperature, co2_ppm"), parse("drop=rssi"), parse("radio-1:drop=snr,noise"), parse("dedup=5s"),
                parse("radio-1:time-zone=Europe/Berlin")));
        assertEquals(new FieldRules(Map.of("bme280_temperature", "temperature_c", "a_b", "co2_ppm"), Set.of("temperature_c", "co2_ppm"),
                Set.of("rssi", "snr", "noise"), Duration.ofSeconds(5), ZoneId.of("Europe/Berlin")), options.fieldRules("radio-1", "own"));
        assertEquals(Set.of("rssi"), options.fieldRules("radio-2", "own").dropped());
    }

    @Test
    void aRuleThatCannotWorkIsOneLine() {
        String name = "such as co2_ppm: a lowercase letter followed by a-z, 0-9 or _, at most 48 characters";
        assertEquals("map 'co2' must be PATH:NAME such as BME280.Temperature:temperature_c", mistake("map=co2"));
        assertEquals("map ':co2' must be PATH:NAME such as BME280.Temperature:temperature_c", mistake("map=:co2"));
        assertEquals("map 'a:CO2' must end in a quantity name " + name, mistake("map=a:CO2"));
        assertEquals("map 'a:' must end in a quantity name " + name, mistake("map=a:"));
        assertEquals("map 'a:sequence' must end in a quantity name " + name, mistake("map=a:sequence"));
        assertEquals("only '' must be comma-separated quantity names " + name, mistake("only="));
        assertEquals("drop 'a,,b' must be comma-separated quantity names " + name, mistake("drop=a,,b"));
        assertEquals("drop 'timestamp' must be comma-separated quantity names " + name, mistake("drop=timestamp"));
        assertEquals("dedup '0s' must be at least 1ms", mistake("dedup=0s"));
        assertEquals("time-zone 'Berlin' must be a time zone such as Europe/Berlin, UTC or +01:00", mistake("time-zone=Berlin"));
    }

    private static SensorOption parse(String text) {
        return SensorOption.parse(text);
    }

    private static String mistake(String text) {
        return assertThrows(IllegalArgumentException.class, () -> parse(text)).getMessage();
    }
}
