package sensornet.replication.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.model.ViewId;
import sensornet.replication.wire.Message.FetchedEntries;

class EntriesEncoderTest {
    private static final long SEED = Long.getLong("wire.seed", 1);

    private final EntriesEncoder encoder = new EntriesEncoder();

    /** All lines are encoded before the first is compared, so a line that a later call overwrites fails too. */
    @Test
    void linesAreTheSameAsThoseOfThePlainCodec() {
        List<FetchedEntries> messages = Stream.generate(new RandomMessages(new Random(SEED))::fetchedEntries).limit(3_000).toList();
        List<byte[]> lines = messages.stream().map(encoder::framed).toList();
        for (int i = 0; i < messages.size(); i++) {
            assertEquals(new String(Codec.framed(messages.get(i)), ISO_8859_1), new String(lines.get(i), ISO_8859_1), "seed " + SEED);
        }
    }

    @Test
    void refusedMessageDoesNotAffectTheNextLine() {
        Identity noId = new Identity("not an id", 1);
        Entries entries = new Entries(1, Samples.RUN);
        FetchedEntries sound = new FetchedEntries(Samples.V7, Samples.V8, entries);
        List<FetchedEntries> refused = List.of(
                new FetchedEntries(Samples.V8, new ViewId(1, noId), entries),
                new FetchedEntries(Samples.V7, Samples.V8, new Entries(Grammar.MAX_NUMBER + 1, Samples.RUN)),
                new FetchedEntries(Samples.V7, Samples.V8, new Entries(1, Samples.run(noId, 1, Samples.ONE))),
                new FetchedEntries(Samples.V7, Samples.V8, new Entries(1, new Run(Samples.P1, 1, 1, new byte[Codec.MAX_LINE]))));
        for (FetchedEntries each : refused) {
            String reason = assertThrows(IllegalArgumentException.class, () -> Codec.framed(each)).getMessage();
            for (int attempt = 0; attempt < 2; attempt++) {
                assertEquals(reason, assertThrows(IllegalArgumentException.class, () -> encoder.framed(each)).getMessage());
            }
            assertArrayEquals(Codec.framed(sound), encoder.framed(sound));
        }
    }
}
