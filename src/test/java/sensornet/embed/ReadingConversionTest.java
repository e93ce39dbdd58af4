package sensornet.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.sensor.source.Reading;

class ReadingConversionTest {
    private static final Instant TIME = Instant.parse("2027-01-03T10:00:00Z");

    @Test
    void eachKindOfNumberKeepsItsDigits() {
        Map<String, Number> values = Map.of("temperature_c", -20.5, "humidity_pct", 0.1f, "pressure_hpa", new BigDecimal("1013.20"),
                "count", Long.MAX_VALUE, "energy_j", 1.5e7, "exact", new BigDecimal("0." + "3".repeat(40)), "huge", 1e300);
        assertThat(new String(ReadingConversion.of("s", TIME, values).payload(), StandardCharsets.US_ASCII))
                .isEqualTo("DATA|s|2027-01-03T10:00:00Z|-20.5|0.1|1013.20"
                        + "|count=9223372036854775807|energy_j=15000000|exact=0.3333333333333333|huge=1.0E300");
    }

    @Test
    void anyFiniteDoubleAndAnyTimeSurviveTheConversion() {
        Random random = new Random(153);
        for (int i = 0; i < 500; i++) {
            double value = random.nextGaussian() * Math.pow(10, random.nextInt(80) - 40);
            Instant time = TIME.plusNanos(random.nextLong());
            Reading reading = Reading.parse(ReadingConversion.of("s", time, Map.of("temperature_c", value)).payload());
            assertThat(Double.valueOf(reading.temperature())).isEqualTo(value);
            assertThat(Instant.parse(reading.timestamp())).isEqualTo(time);
        }
    }

    @Test
    void readingWithTheCurrentTimeHasThreeDigitsOfMilliseconds() {
        assertThat(Reading.parse(ReadingConversion.now("s", Map.of("n", 1)).payload()).timestamp()).matches(".{19}\\.\\d{3}Z");
    }

    /** A reading of a calibrated sensor takes this detour. */
    @ParameterizedTest
    @CsvSource({"temperature_c,pressure_hpa", "humidity_pct,probe_c", "co2,co2_ppm", "temperature_c,humidity_pct"})
    void parsedPayloadIsWrittenAgainUnchanged(String first, String second) {
        byte[] payload = ReadingConversion.of("s", TIME, Map.of(first, -1.5, second, 1e300)).payload();
        assertThat(Reading.parse(payload).payload()).isEqualTo(payload);
    }

    @ParameterizedTest
    @CsvSource({"my freezer,temperature_c,1,my freezer", "s,Temp,1,Temp", "s,sequence,1,sequence", "s,co2_ppm,NaN,co2_ppm.*NaN",
        "s,temperature_c,-Infinity,temperature_c.*-Infinity", "s,temperature_c,,temperature_c.*null"})
    void invalidReadingIsRefusedWithTheWrongValue(String sensor, String column, Double value, String expected) {
        assertThatIllegalArgumentException().isThrownBy(() -> ReadingConversion.of(sensor, TIME, Collections.singletonMap(column, value)))
                .withMessageMatching(".*" + expected + ".*");
    }

    @Test
    void readingWithoutAValueOrBeyondTheCalendarIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> ReadingConversion.of("s", TIME, Map.of())).withMessageContaining("no value");
        assertThatIllegalArgumentException().isThrownBy(() -> ReadingConversion.of("s", Instant.MAX, Map.of("n", 1)))
                .withMessageContaining(Instant.MAX.toString());
    }
}
