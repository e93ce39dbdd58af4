package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sensornet.model.Base;
import sensornet.model.Identity;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.replication.wire.Message;

class BaseTransferTest {
    private static final ViewId VIEW = new ViewId(3, Identity.drawn("a", 1));

    private final BaseTransfer transfer = new BaseTransfer(10_000);

    @Test
    void aBaseOfManyLinesArrivesWhole() {
        Base base = base(5_000, 1_200);
        List<Message> lines = lines(base);
        assertEquals(4, lines.size());
        assertEquals(base, arrived(lines));
    }

    /** A connection broke. What the journal does not know of an origin it would take twice. */
    @Test
    void aBaseThatLacksALineDoesNotCount() {
        for (int lost = 0; lost < 3; lost++) {
            List<Message> lines = lines(base(5_000 + lost, 1_200));
            lines.remove(lost);
            assertNull(arrived(lines), "line " + lost);
        }
    }

    @Test
    void whatCameOfAnEarlierBaseIsForgotten() {
        add(lines(base(5_000, 1_200)).get(0));
        Base later = base(6_000, 3);
        assertEquals(later, arrived(lines(later)));
        assertNull(transfer.end((Message.FetchedBase) lines(base(5_000, 3)).get(1)), "the end of the earlier one");
    }

    /** Anybody can say it without TLS. */
    @Test
    void thereAreNotMoreOriginsThanReadingsNorThanFitIntoMemory() {
        assertTrue(add(lines(base(3, 3)).get(0)));
        assertFalse(add(lines(base(2, 3)).get(0)));
        BaseTransfer small = new BaseTransfer(2);
        assertFalse(small.add((Message.FetchedOrigins) lines(base(100, 3)).get(0)));
    }

    private Base arrived(List<Message> lines) {
        lines.subList(0, lines.size() - 1).forEach(this::add);
        return transfer.end((Message.FetchedBase) lines.get(lines.size() - 1));
    }

    private boolean add(Message line) {
        return transfer.add((Message.FetchedOrigins) line);
    }

    private static Base base(long seq, int origins) {
        Map<Identity, Long> lastOf = new HashMap<>();
        for (int i = 1; i <= origins; i++) {
            lastOf.put(Identity.drawn("p", i), (long) i);
        }
        return new Base(seq, 42, new ViewMark(VIEW, 1), lastOf);
    }

    private static List<Message> lines(Base base) {
        List<Message> lines = new ArrayList<>();
        BaseTransfer.send(base, VIEW, lines::add);
        return lines;
    }
}
