package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.Measuring;
import sensornet.sensor.guard.Spells;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.SourceSetup;

class TextReadingsTest {
    private static final String RADIO = "{\"model\":\"Acurite tower sensor\",\"id\":7,\"channel\":\"A\",\"temperature_C\":1}";

    @Test
    void parsingReturnsValidReadingsAndACappedListOfBadLines() {
        TextReadings.Result result = reader().lines(null, "temp,hum\n1,2\nrubbish\n3,400");
        assertEquals(List.of("1|2", "3|"), result.readings().stream().map(r -> r.temperature() + "|" + r.humidity()).toList());
        assertEquals(List.of(3), result.bad().stream().map(TextReadings.BadLine::number).toList());
        assertEquals(TextReadings.MOST_BAD_LINES, reader().lines(null, "what is this\n".repeat(100)).bad().size());
    }

    @Test
    void givenSensorIdAndHeaderDoNotCarryOverToTheNextText() {
        TextReadings reader = reader();
        assertEquals(List.of("attic", "attic"), ids(reader.lines("attic", RADIO + "\ntemp,hum\n1,2")));
        assertEquals(List.of("a"), ids(reader.lines(null, "a,,1,2,1000")));
        assertEquals(List.of("own"), ids(reader.lines(null, "{\n\"temp\": 1\n}\n")));
        assertEquals("21.5", reader.values("attic", Map.of("temp", "21.5", "id", "x")).readings().get(0).temperature());
    }

    @Test
    void influxTimestampsAreReadWithTheGivenPrecision() {
        TextReadings.Result result = reader().influx("# note\nT1=5 temp=1 60\ntemp: 1", TimeUnit.SECONDS);
        assertEquals("1970-01-01T00:01:00Z", result.readings().get(0).timestamp());
        assertEquals(1, result.bad().size());
        assertEquals("1970-01-01T02:00:00Z", reader().influx("m temp=1 2", TimeUnit.HOURS).readings().get(0).timestamp());
    }

    @Test
    void radioSensorKeepsItsLegacyIdIfOnlyThatIdHasAFile() {
        String old = "Acurite-tower-sensor-7-A";
        String present = ids(reader().lines(null, RADIO)).get(0);
        assertEquals(old.length() + 9, present.length());
        assertEquals(List.of(old), ids(reader(old).lines(null, RADIO)));
        assertEquals(List.of(present), ids(reader(old, present).lines(null, RADIO)));
        assertEquals(List.of(old, present), ids(reader(old).lines(null, RADIO.replace(' ', '-') + "\n" + RADIO)), "two never share one");
        assertEquals(List.of("B-7"), ids(reader("B-7").lines(null, "{\"model\":\"B\",\"id\":7,\"name\":\"x\",\"temperature_C\":1}")));
    }

    @Test
    void influxSeriesKeepsAnExistingIdWithUnsortedTags() {
        String lines = "m,room=attic,host=pi temp=1\nm,host=pi,room=attic temp=2";
        assertEquals(List.of("m-attic-pi", "m-attic-pi"), ids(reader("m-attic-pi").lines(null, lines)));
        assertEquals(List.of("m-attic-pi", "m-pi-attic"), ids(reader("m-attic-pi", "m-pi-attic").lines(null, lines)));
    }

    private static List<String> ids(TextReadings.Result result) {
        return result.readings().stream().map(Reading::sensor).toList();
    }

    private static TextReadings reader(String... recorded) {
        SourceSetup setup = new SourceSetup("own", "", "", Fed.options(), Duration.ZERO, null, Measuring.CLOCK, null, null,
                new FormerIds(Set.of(recorded)::contains, null));
        return new TextReadings(setup, new Spells("own", line -> { }, line -> { }), line -> { });
    }
}
