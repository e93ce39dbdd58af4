package sensornet.sensor.listen;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.sensor.source.FormerIds;

/** Tests that parsing stops early in a long body without any value, and that it never stops before a reading. */
class BodyWithoutValuesTest {
    private static final int LIMIT = 10_000;

    private final UploadParser parser = new UploadParser(ListenerRig.settings(null), ListenerRig.CLOCK, FormerIds.NONE, count -> { });

    private Upload send(String body) {
        return parser.text("attic", body.getBytes(UTF_8));
    }

    private void assertRefusedForLackOfReadings(String body) {
        Rejection refusal = assertThrows(Rejection.class, () -> send(body));
        assertEquals(400, refusal.status());
        assertTrue(refusal.getMessage().startsWith("the request holds no reading"), refusal.getMessage());
    }

    /** Each parsed line counts as omitted, and so does each of its text values. The count therefore measures the parser's work. */
    @ParameterizedTest
    @CsvSource({"{},1", "{\"temp\":null},2", "t=nan,2", "{\"k1\":\"b2\"},2"})
    void linesWithoutAValueAreParsedOnlyUpToTheLimit(String line, int omittedPerLine) {
        assertRefusedForLackOfReadings((line + "\n").repeat(3 * LIMIT));
        assertEquals(omittedPerLine * LIMIT, parser.omitted());
    }

    @Test
    void listOfEmptyObjectsIsParsedOnlyUpToTheLimit() {
        assertRefusedForLackOfReadings("[" + "{},".repeat(3 * LIMIT) + "{}]");
        assertEquals(LIMIT, parser.omitted());
    }

    @Test
    void varyingTextIsParsedOnlyUpToTheLimit() {
        assertRefusedForLackOfReadings(IntStream.range(0, 2 * LIMIT).mapToObj(i -> "{\"a\":\"" + (char) ('\u4e00' + i) + "\"}\n")
                .collect(Collectors.joining()));
        assertEquals(2 * LIMIT, parser.omitted());
    }

    @Test
    void blankLinesDoNotCountTowardsTheLimit() {
        assertRefusedForLackOfReadings("\n".repeat(2 * LIMIT) + "{}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"temp\":21.5}", "t1=-4", "{\"a\":true}", "{\"a\":\"OFF\"}", "{\"a\":\"not_detected\"}",
        "{\"pump\":\"idle\"}", "{\"a\":\"\\ton\"}", "m a=t", "m a=F", "Door: shut", "home/a on", "door,note\nshut,x"})
    void readingAfterMoreEmptyLinesThanTheLimitIsAccepted(String reading) {
        assertEquals(1, send("{}\n".repeat(LIMIT + 1) + reading).size());
    }

    @Test
    void invalidLineAfterAReadingAndManyEmptyLinesIsReported() {
        Rejection refusal = assertThrows(Rejection.class, () -> send("{\"temp\":21.5}\n" + "{}\n".repeat(LIMIT) + "junk"));
        assertTrue(refusal.getMessage().startsWith("line 10002: "), refusal.getMessage());
    }
}
