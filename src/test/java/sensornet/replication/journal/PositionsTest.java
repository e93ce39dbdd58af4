package sensornet.replication.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.model.Identity;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;

class PositionsTest {
    private static final Identity LEADER = new Identity("x".repeat(64), -1);

    private final Random random = new Random(1);
    private long epoch;

    /** Adds views to a list whose last entry has the number {@code last}; returns the new last one. */
    private long grow(List<ViewMark> marks, long last, int views) {
        long end = last;
        for (int i = 0; i < views; i++) {
            marks.add(new ViewMark(new ViewId(++epoch, LEADER), end + 1));
            end += 1 + random.nextInt(20);
        }
        return end;
    }

    @Test
    @Tag("long")
    void aPositionOfTheSameHistoryIsFoundAgain() {
        List<ViewMark> marks = new ArrayList<>();
        long last = grow(marks, 0, 300);
        Positions positions = new Positions(List.copyOf(marks));
        for (long seq = 0; seq <= last; seq++) {
            String position = positions.of(seq);
            assertTrue(Positions.isPosition(position) && position.length() <= Positions.MAX_LENGTH, position);
            assertEquals(seq, Positions.number(position));
            assertEquals(seq, positions.common(position));
        }
        String newest = positions.of(last);
        grow(marks, last, 5_000);
        assertEquals(last, new Positions(marks).common(newest), "whatever came since");
    }

    @Test
    void eachEntryHasTheViewThatBeganLast() {
        List<ViewMark> marks = List.of(new ViewMark(new ViewId(1, LEADER), 1), new ViewMark(new ViewId(2, LEADER), 4));
        Positions positions = new Positions(marks);
        assertNull(positions.viewOf(0));
        assertEquals(marks.get(0).id(), positions.viewOf(1));
        assertEquals(marks.get(0).id(), positions.viewOf(3));
        assertEquals(marks.get(1).id(), positions.viewOf(4));
    }

    @Test
    void historiesPartWhereTheyDoOrAtAnEarlierView() {
        for (int round = 0; round < 2_000; round++) {
            List<ViewMark> one = new ArrayList<>();
            long end = grow(one, 0, 1 + random.nextInt(30));
            long parting = one.get(one.size() - 1).first() + random.nextInt((int) (end - one.get(one.size() - 1).first()) + 1);
            List<ViewMark> two = new ArrayList<>(one);
            long read = grow(one, end, random.nextInt(4)); // the first one goes on with the last common view, up to end
            grow(two, parting, 1 + random.nextInt(4));
            long seq = 1 + random.nextInt((int) read);
            long common = new Positions(two).common(new Positions(one).of(seq));
            assertTrue(common <= Math.min(seq, parting), "never more than the truth");
            if (seq <= parting) {
                assertEquals(seq, common);
            } else if (seq <= end) {
                assertEquals(parting, common);
            }
        }
    }

    @Test
    void anotherGroupHasNothingInCommon() {
        List<ViewMark> one = new ArrayList<>();
        List<ViewMark> two = new ArrayList<>();
        long last = grow(one, 0, 5);
        grow(two, 0, 5);
        assertEquals(0, new Positions(two).common(new Positions(one).of(last)));
        assertEquals(0, new Positions(List.of()).common(new Positions(one).of(last)));
        assertEquals("0", new Positions(List.of()).of(0));
    }

    @Test
    void aTextThatNoPeerGaveIsRefused() {
        for (String bad : List.of("", "1", "-5", "a-", "a-1.", "a-1..b-2", "A-1", "a-1 ", "a-" + "1".repeat(19), "a-1" + ".a-1".repeat(15))) {
            assertFalse(Positions.isPosition(bad), bad);
        }
    }

    /** The second journal has the first three views, and another one after entry 24. */
    @Test
    void aPositionAlsoNamesEarlierViews() {
        List<ViewMark> one = new ArrayList<>();
        for (int first = 1; first <= 41; first += 10) {
            one.add(new ViewMark(new ViewId(first, LEADER), first));
        }
        List<ViewMark> two = new ArrayList<>(one.subList(0, 3));
        two.add(new ViewMark(new ViewId(99, LEADER), 25));
        assertEquals(24, new Positions(two).common(new Positions(one).of(45)));
    }
}
