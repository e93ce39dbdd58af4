package sensornet.replication.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;

class JournalStateTest {
    private static final Identity A = new Identity("a", 1);
    private static final Identity B = new Identity("b", 2);

    private final JournalState log = empty();

    private static JournalState empty() {
        return new JournalState(new JournalSnapshot(0, 0, 0, 1, Map.of(), List.of()));
    }

    private static Entries entries(long first, Identity origin, long n, int count) {
        String payloads = String.join(";", Collections.nCopies(count, "DATA|s|t|1|2|3"));
        return new Entries(first, new Run(origin, n, count, payloads.getBytes(StandardCharsets.US_ASCII)));
    }

    private static ViewId view(long epoch) {
        return new ViewId(epoch, A);
    }

    @Test
    void onlyTheVeryNextEntriesAreTakenAndNoneOfAnOriginTwice() {
        log.mark(new ViewMark(view(1), 1));
        log.append(entries(1, A, 1, 3));
        assertThrows(IllegalStateException.class, () -> log.append(entries(5, A, 4, 1)));
        assertThrows(IllegalStateException.class, () -> log.append(entries(4, A, 3, 1)));
        log.append(entries(4, B, 1, 2));
        assertEquals(5, log.last());
        assertEquals(3, log.lastOf(A));
        assertEquals(2, log.lastOf(B));
    }

    @Test
    void theCommitMarkNeverPassesTheEndNorGoesBack() {
        log.mark(new ViewMark(view(1), 1));
        log.append(entries(1, A, 1, 3));
        assertTrue(log.commit(9));
        assertEquals(3, log.committed());
        assertFalse(log.commit(2));
        assertEquals(3, log.committed());
    }

    @Test
    void theTagIsTheLastInstalledViewEvenWithoutEntries() {
        log.mark(new ViewMark(view(1), 1));
        log.append(entries(1, A, 1, 3));
        log.mark(new ViewMark(view(4), 4));
        assertEquals(view(4), log.tag());
    }

    @Test
    void everyEntryBelongsToAView() {
        assertThrows(IllegalStateException.class, () -> log.append(entries(1, A, 1, 1)));
        log.mark(new ViewMark(view(1), 1));
        log.append(entries(1, A, 1, 3));
        log.mark(new ViewMark(view(4), 4));
        log.append(entries(4, A, 4, 3));
        assertEquals(view(1), log.viewAt(3));
        assertEquals(view(4), log.viewAt(4));
    }

    @Test
    void viewMarksAscend() {
        log.mark(new ViewMark(view(4), 1));
        assertThrows(IllegalStateException.class, () -> log.mark(new ViewMark(view(3), 1)));
        assertThrows(IllegalStateException.class, () -> log.mark(new ViewMark(view(5), 2)));
    }

    @Test
    void journalsAgreeUpToWhereTheirLastCommonViewEndsInTheShorter() {
        JournalState other = empty();
        for (JournalState each : List.of(log, other)) {
            each.mark(new ViewMark(view(1), 1));
            each.append(entries(1, A, 1, 9));
        }
        log.append(entries(10, A, 10, 5));                 // 10..14 under view 1
        other.mark(new ViewMark(view(2), 10));
        other.append(entries(10, B, 1, 7));                // 10..16 under view 2
        assertEquals(9, log.commonWith(other.spans()));
        assertEquals(9, other.commonWith(log.spans()));
    }

    @Test
    void strangersHaveNothingInCommon() {
        log.mark(new ViewMark(view(1), 1));
        log.append(entries(1, A, 1, 9));
        JournalState other = empty();
        other.mark(new ViewMark(new ViewId(1, B), 1));
        other.append(entries(1, A, 1, 9));
        assertEquals(0, log.commonWith(other.spans()));
    }

    @Test
    void aLongViewListIsThinnedOutAndNeverPromisesTooMuch() {
        JournalState other = empty();
        long seq = 1;
        for (int v = 1; v <= 1_000; v++) {
            for (JournalState each : List.of(log, other)) {
                each.mark(new ViewMark(view(v), seq));
                each.append(entries(seq, A, seq, 1));
            }
            seq++;
        }
        log.mark(new ViewMark(view(2_000), seq));
        log.append(entries(seq, A, seq, 1));
        assertTrue(log.spans().size() < 100, "spans: " + log.spans().size());
        assertEquals(1_000, other.commonWith(log.spans()));
        assertEquals(1_000, log.commonWith(other.spans()));
    }

    @Test
    void aDifferenceInsideOneViewIsLookedForFromTheStartOfThatView() {
        log.mark(new ViewMark(view(1), 1));
        log.append(entries(1, A, 1, 9));
        log.mark(new ViewMark(view(2), 10));
        log.append(entries(10, A, 10, 5));
        assertEquals(9, log.boundaryBelow(14));
        assertEquals(0, log.boundaryBelow(9));
        assertEquals(0, log.boundaryBelow(0));
    }

    /** A peer that missed a hundred views: the list is silent about the place where its journal ends. */
    @Test
    void aThinnedViewListDoesNotSayThatAPrefixIsNone() {
        for (int epoch = 1; epoch <= 150; epoch++) {
            log.mark(new ViewMark(view(epoch), epoch));
            log.append(entries(epoch, A, epoch, 1));
        }
        for (int end = 1; end <= 150; end++) {
            JournalState prefix = empty();
            for (int epoch = 1; epoch <= end; epoch++) {
                prefix.mark(new ViewMark(view(epoch), epoch));
                prefix.append(entries(epoch, A, epoch, 1));
            }
            assertEquals(end, prefix.possiblyCommonWith(log.spans()), "may be the same up to its end");
            assertTrue(prefix.commonWith(log.spans()) <= end);
            prefix.commit(end);
            prefix.onTrimmed((end + 1) / 2);
            assertEquals(end, prefix.possiblyCommonWith(log.spans()), "the other one still names views that have left here");
        }
        assertEquals(150, log.possiblyCommonWith(log.spans()));
    }

    @Test
    void whatAThinnedViewListShowsToBeAnotherViewIsNotTheSame() {
        JournalState other = empty();
        for (int epoch = 1; epoch <= 150; epoch++) {
            log.mark(new ViewMark(view(epoch), epoch));
            log.append(entries(epoch, A, epoch, 1));
            // from 41 on it went its own way
            other.mark(new ViewMark(epoch <= 40 ? view(epoch) : new ViewId(epoch, B), epoch));
            other.append(entries(epoch, A, epoch, 1));
        }
        long possible = other.possiblyCommonWith(log.spans());
        assertTrue(other.commonWith(log.spans()) <= 40 && 40 <= possible && possible < 90, possible + " may be the same");
        for (int trimmed : new int[] {30, 60}) {
            other.commit(trimmed);
            other.onTrimmed(trimmed);
            assertTrue(other.possiblyCommonWith(log.spans()) < 90, "trimmed " + trimmed);
        }
        assertEquals(0, empty().possiblyCommonWith(log.spans()));
        assertEquals(0, log.possiblyCommonWith(List.of()));
    }
}
