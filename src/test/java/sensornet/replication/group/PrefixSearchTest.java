package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PrefixSearchTest {
    /** The journals are the same up to each place in turn, and the commit mark is at each place in turn. */
    @Test
    void theCommonPrefixIsFoundWithoutAskingWhatIsKnown() {
        for (long same = 0; same <= 6; same++) {
            for (long truth = same; truth <= 40; truth++) {
                for (long committed = 0; committed <= 40; committed++) {
                    PrefixSearch search = new PrefixSearch(same, 40);
                    long known = same;
                    long different = 41;
                    for (int questions = 0; !search.isOver(); questions++) {
                        long asked = search.next(committed);
                        assertTrue(known < asked && asked < different, asked + " is known");
                        assertTrue(questions > 0 || asked == 40, "most often nothing has to be cut");
                        assertTrue(questions != 1 || committed <= same || committed >= 40 || asked == committed);
                        known = asked <= truth ? asked : known;
                        different = asked <= truth ? different : asked;
                        search.onAnswer(asked, asked <= truth);
                        assertEquals(different > 5, search.maybeSame(5));
                    }
                    assertEquals(truth, search.same());
                }
            }
        }
    }

    /** What is left of a longer one is cut and fetched again. */
    @Test
    void aLongJournalTakesSixteenQuestions() {
        PrefixSearch search = new PrefixSearch(0, 1L << 40);
        int questions = 0;
        for (; !search.isOver(); questions++) {
            search.onAnswer(search.next(0), false);
        }
        assertEquals(16, questions);
        assertEquals(0, search.same());
    }
}
