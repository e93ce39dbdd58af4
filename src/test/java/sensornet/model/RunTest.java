package sensornet.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RunTest {
    private static final Identity A = new Identity("a", 1);
    private final Run run = new Run(A, 5, 3, "one;two;three".getBytes(StandardCharsets.US_ASCII));

    private static String text(Run run) {
        return run.firstN() + "+" + run.count() + ":" + new String(run.payloads(), StandardCharsets.US_ASCII);
    }

    @Test
    void aRunIsTrimmedAtEitherEndWithoutLosingItsNumbers() {
        assertEquals("5+3:one;two;three", text(run.from(5)));
        assertEquals("6+2:two;three", text(run.from(6)));
        assertEquals("7+1:three", text(run.from(7)));
        assertEquals("5+1:one", text(run.first(1)));
        assertEquals("5+2:one;two", text(run.first(2)));
        assertEquals(7, run.lastN());
    }

    @Test
    void furtherQuantitiesAreLeftOutForPeersThatCannotReadThem() {
        Run mixed = new Run(A, 5, 3, ("DATA|s1|TIME|1|2|3|co2_ppm=4|lux=5;DATA|s2|TIME|1||;DATA|s3|TIME||||co2_ppm=-6")
                .replace("TIME", "2026-01-01T00:00:00Z").getBytes(StandardCharsets.US_ASCII));
        assertEquals(2, mixed.withFurther());
        assertEquals("5+3:DATA|s1|TIME|1|2|3;DATA|s2|TIME|1||;DATA|s3|TIME|||",
                text(mixed.withoutFurther()).replace("2026-01-01T00:00:00Z", "TIME"));
        assertEquals(0, mixed.withoutFurther().withFurther());
    }

    @Test
    void anIncarnationSaysWhatItsProcessCanRead() {
        assertTrue(Identity.drawn("a", 0).readsFurther());
        assertTrue(Identity.drawn("a", -1).readsFurther());
        assertEquals("a/5e450a123456789a", Identity.drawn("a", 0xdef123456789aL).toString());
        assertTrue(new Identity("a", 0x5e4503L << 40).readsFurther(), "a later release");
        assertFalse(new Identity("a", 0x5e4501L << 40).readsFurther());
        assertFalse(new Identity("a", 0x123456789abcdef0L).readsFurther(), "the release before");
    }

    @Test
    void entriesKeepSequenceAndCounterInStep() {
        Entries entries = new Entries(100, run);
        assertEquals(102, entries.last());
        assertEquals(6, entries.from(101).run().firstN());
        assertEquals("one", new String(entries.upTo(100).run().payloads(), StandardCharsets.US_ASCII));
    }

    @Test
    void viewIdsAreOrderedByEpochAndTwoOfOneEpochAreNeverEqual() {
        ViewId low = new ViewId(2, new Identity("a", -1));
        ViewId high = new ViewId(2, new Identity("b", 1));
        assertTrue(high.isAbove(low));
        assertTrue(new ViewId(3, low.leader()).isAbove(high));
        assertTrue(new ViewId(2, new Identity("a", -1)).isAbove(new ViewId(2, new Identity("a", 1))));
        assertFalse(low.isAbove(low));
        assertTrue(low.isAbove(ViewId.NONE));
    }
}
