package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sensornet.model.Entries;
import sensornet.model.Run;
import sensornet.model.ViewId;
import sensornet.model.payload.Ids;
import sensornet.model.payload.Numbers;
import sensornet.model.payload.Payload;
import sensornet.model.payload.QuantityNames;
import sensornet.replication.wire.Codec;
import sensornet.replication.wire.Message;
import sensornet.replication.wire.WireException;

/** Readings from the network get their rows without being read again. */
class RowsByLayoutTest {
    private static final List<String> TIMES = List.of("00Z", "00:01Z", "00:01.123Z", "00:01.1234Z", "00:01.123456789Z");

    @Test
    void csvRowsMatchTheirReadingsForRandomFieldLengths() throws Exception {
        Random random = new Random(1);
        StoreFixture f = new StoreFixture();
        List<String> all = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            List<String> payloads = Stream.generate(() -> payload(random)).limit(1 + random.nextInt(10)).toList();
            Run run = received(all.size() + 1, payloads);
            assertNotNull(run.layout());
            f.append(all.size() + 1, run);
            all.addAll(payloads);
            f.commit(all.size()); // three rows at a time, so also from the middle of a run
        }
        StoreFixture.expectedCsv(all, all.size()).forEach((file, text) -> assertEquals(text, f.text(file), file));
    }

    @Test
    void fieldPositionsAreNotCachedForReadingsWithManyShortFields() throws Exception {
        String dense = "DATA|s|2026-01-01T00:00Z||||a=1|b=2|c=3|d=4|e=5|f=6";
        assertNull(received(1, List.of(dense, dense, dense)).layout());
    }

    private static Run received(long first, List<String> payloads) throws WireException {
        Run run = StoreFixture.run(StoreFixture.A, first, payloads.toArray(String[]::new));
        byte[] line = Codec.encode(new Message.Append(new ViewId(1, StoreFixture.A), 0, new Entries(first, run)));
        return ((Message.Append) Codec.decode(line, 0, line.length)).entries().run();
    }

    /** The ids end alike, so that they compete for one slot of the cache of files. */
    private static String payload(Random random) {
        StringBuilder text = new StringBuilder("DATA|").append("s".repeat(1 + random.nextInt(Ids.MAX_LENGTH)));
        text.append("|2026-01-01T00:").append(TIMES.get(random.nextInt(TIMES.size())));
        for (int i = 0; i < 3; i++) {
            text.append('|').append(random.nextBoolean() ? "" : number(random));
        }
        int further = random.nextInt(20) == 0 ? Payload.MOST_FURTHER : random.nextInt(3);
        for (int i = 0; i < further; i++) {
            text.append("|q").append(10 + i).append("x".repeat(i % (QuantityNames.MAX_LENGTH - 2))).append('=').append(number(random));
        }
        return text.toString();
    }

    private static String number(Random random) {
        return Integer.toString(random.nextInt(10)).repeat(1 + random.nextInt(Numbers.MAX_LENGTH));
    }
}
