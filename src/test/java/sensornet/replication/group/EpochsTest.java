package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.group.GroupFixture.A;

import java.util.List;
import org.junit.jupiter.api.Test;

/** An epoch near the end of the range would end all elections (F30). */
class EpochsTest {
    private final GroupFixture peer = new GroupFixture(A);
    private final Epochs epochs = new Epochs(5, peer);

    @Test
    void aSmallStepIsTakenAtOnceAndALeapOnceASecond() {
        assertTrue(epochs.raise(1_005, 0));
        assertTrue(epochs.raise(2_005, 0));
        assertTrue(epochs.raise(100_000, 0));
        assertFalse(epochs.raise(200_000, 999));
        assertEquals(100_000, epochs.highest());
        assertTrue(epochs.raise(101_000, 999));
        assertTrue(epochs.raise(200_000, 1_000));
        assertEquals(List.of("absurd_epoch"), peer.counted());
    }

    @Test
    void aLongLeapIsFollowedInParts() {
        assertFalse(epochs.raise(Long.MAX_VALUE, 0));
        assertEquals(5 + (1L << 32), epochs.highest());
        assertFalse(epochs.raise(Long.MAX_VALUE, 500));
        assertEquals(5 + (1L << 32), epochs.highest());
        assertFalse(epochs.raise(Long.MAX_VALUE, 1_000));
        assertEquals(5 + (2L << 32), epochs.highest());
    }

    @Test
    void aLowerOneIsNoNews() {
        assertTrue(epochs.raise(3, 0));
        epochs.reach(4);
        assertEquals(5, epochs.highest());
    }
}
