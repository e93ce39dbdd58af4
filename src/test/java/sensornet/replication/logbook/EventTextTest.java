package sensornet.replication.logbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.model.Identity;
import sensornet.model.ViewId;
import sensornet.replication.wire.Codec;
import sensornet.replication.wire.Message;
import sensornet.replication.wire.WireException;

class EventTextTest {
    /** Files of this release must open in every later one. */
    @Test
    void eventsAreEncodedInTheReleasedTextFormat() {
        assertEquals(List.of("a1-1|1|1700000000001|attic||put|example|freezer-1||summary=freezer-1+is+at+-12.5+%C2%B0C",
                "a1-2|2|1700000000002|attic||remove|example|freezer-1|a1-1"), Events.churnTexts(0xa1, 1, 2));
    }

    @Test
    void eventWithSpecialCharactersSurvivesAWireRoundTrip() throws WireException {
        Random random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            assertSurvivesWireRoundTrip(Events.odd(random));
        }
    }

    @Test
    void longestAllowedEventSurvivesAWireRoundTrip() throws WireException {
        long max = EventText.MAX_NUMBER;
        Edit edit = Edit.put("k".repeat(32), "語".repeat(1_000), Map.of("a", "é".repeat(2_000), "b", "%".repeat(1_190)));
        assertSurvivesWireRoundTrip(new LogbookEvent(new EventId(-1, max), max, max, "h".repeat(64), "語".repeat(128),
                Collections.nCopies(32, new EventId(-1, max)), edit));
    }

    private static void assertSurvivesWireRoundTrip(LogbookEvent event) throws WireException {
        byte[] line = Codec.encode(new Message.LogbookEvents(new ViewId(1, new Identity("p", 1)), 0, 1, true,
                List.of(EventText.encode(event))));
        assertEquals(event, EventText.decode(((Message.LogbookEvents) Codec.decode(line, 0, line.length)).events().get(0)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a1-1|1|0|p||put|k|key", "a1-0|1|0|p||put|k|key|", "a1-1|01|0|p||put|k|key|", "a1-1|1|-1|p||put|k|key|",
        "a1-1|1|0|../p||put|k|key|", "a1-1|1|0|p||PUT|k|key|", "a1-1|1|0|p||put|K|key|", "a1-1|1|0|p||put|k|%FF|", "a1-1|1|0|p||put|k|%4|",
        "a1-1|1|0|p||put|k|%41|", "a1-1|1|0|p||put|k|key|;", "a1-1|1|0|p||put|k|key||a=1|a=2", "a1-1|1|0|p||put|k|key||b=1|a=2",
        "a1-1|999999999999999999|0|p||put|k|key|"})
    void malformedOrNonCanonicalEventTextIsRefused(String text) {
        assertThrows(IllegalArgumentException.class, () -> EventText.decode(text));
    }

    @Test
    void editWithOverlongTextOrInvalidUnicodeIsRefused() {
        assertEquals("the comment has 2001 characters; shorten it to 2000",
                assertThrows(IllegalArgumentException.class, () -> Edit.put("ack", "k", Map.of("comment", "x".repeat(2_001))))
                        .getMessage());
        assertThat(assertThrows(IllegalArgumentException.class, () -> Edit.remove("ack", "\ud83c")).getMessage()).contains("Unicode");
        assertThrows(IllegalArgumentException.class, () -> Edit.put("ack", "k", Map.of("a", "語".repeat(2_000), "b", "語".repeat(2_000))));
    }
}
