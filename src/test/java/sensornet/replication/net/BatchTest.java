package sensornet.replication.net;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import sensornet.base.Counters;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.model.ViewId;
import sensornet.replication.wire.Codec;
import sensornet.replication.wire.Message;

class BatchTest {
    private static final Identity PEER = Identity.drawn("a", 1);

    private final Counters counters = new Counters();
    private final Batch batch = new Batch(counters);

    @Test
    void fetchedEntriesBetweenOtherMessagesKeepTheirBytesAndOrder() {
        List<Message> messages = List.of(fetched(1, 1), fetched(1, 2), new Message.Ok(7), fetched(1, 3), fetched(2, 4));
        messages.forEach(message -> batch.add(new Frame(message)));
        assertEquals(plainLines(messages), US_ASCII.decode(batch.bytes()).toString());
    }

    @Test
    void unencodableEntriesAreCountedAndLeaveNoBytes() {
        List.of(fetched(1, 1), fetched(1, -1), fetched(1, 2)).forEach(message -> batch.add(new Frame(message)));
        assertEquals(plainLines(List.of(fetched(1, 1), fetched(1, 2))), US_ASCII.decode(batch.bytes()).toString());
        assertEquals(1L, counters.snapshot().get("unencodable_message"));
    }

    private static Message fetched(long epoch, long first) {
        Run run = new Run(PEER, 1, 1, "DATA|s|2024-01-01T00:00Z|1||".getBytes(US_ASCII));
        return new Message.FetchedEntries(new ViewId(9, PEER), new ViewId(epoch, PEER), new Entries(first, run));
    }

    private static String plainLines(List<Message> messages) {
        return messages.stream().map(message -> new String(Codec.framed(message), US_ASCII)).collect(Collectors.joining());
    }
}
