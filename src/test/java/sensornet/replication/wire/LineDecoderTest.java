package sensornet.replication.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.model.ViewId;

/** An unbounded table of identities would fill up and be searched for ever, which the timeout turns into a failure. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LineDecoderTest {
    private static final long SEED = Long.getLong("wire.seed", 1);
    private static final int LINES = 3_000;
    private static final byte[] DAMAGE = " /@:,;|=01aAg-\0\u00ff".getBytes(ISO_8859_1);

    private interface Decoding {
        Message run() throws WireException;
    }

    private final Random random = new Random(SEED);
    private final RandomMessages messages = new RandomMessages(random);
    private final LineDecoder decoder = new LineDecoder();
    /** As on a connection, each line overwrites the lines before it. */
    private final byte[] buffer = new byte[4_096];

    @Test
    void soundAndDamagedLinesGiveTheSameResultAsThePlainCodec() {
        for (int i = 0; i < LINES; i++) {
            byte[] sound = Codec.encode(messages.next());
            for (byte[] line : List.of(sound, damaged(sound))) {
                assertEquals(outcome(() -> Codec.decode(line, 0, line.length)), outcome(() -> decode(line)),
                        () -> "seed " + SEED + ": " + new String(line, ISO_8859_1));
            }
        }
    }

    @Test
    void laterLinesDoNotChangeEarlierMessages() throws WireException {
        List<Message> kept = new ArrayList<>();
        List<String> atFirst = new ArrayList<>();
        for (int i = 0; i < LINES / 10; i++) {
            kept.add(decode(Codec.encode(messages.next())));
            atFirst.add(describe(kept.get(i)));
        }
        Arrays.fill(buffer, (byte) 0);
        assertEquals(atFirst, kept.stream().map(LineDecoderTest::describe).toList());
    }

    @Test
    void repeatedIdentityIsParsedOnceUntilTheTableIsFull() throws WireException {
        Identity first = leaderOfAck(0);
        for (int i = 1; i < KnownIdentities.MAX_SIZE; i++) {
            leaderOfAck(i);
        }
        assertSame(first, leaderOfAck(0));
        leaderOfAck(KnownIdentities.MAX_SIZE);
        assertNotSame(first, leaderOfAck(0));
    }

    private Identity leaderOfAck(long incarnation) throws WireException {
        Message ack = new Message.Ack(new ViewId(1, new Identity("a", incarnation)), 1);
        return ((Message.Ack) decode(Codec.encode(ack))).view().leader();
    }

    private Message decode(byte[] line) throws WireException {
        int offset = random.nextInt(8);
        System.arraycopy(line, 0, buffer, offset, line.length);
        return decoder.decode(buffer, offset, line.length);
    }

    private byte[] damaged(byte[] line) {
        int at = random.nextInt(line.length);
        if (random.nextInt(3) == 0) {
            return Arrays.copyOf(line, at);
        }
        byte[] changed = line.clone();
        changed[at] = DAMAGE[random.nextInt(DAMAGE.length)];
        return changed;
    }

    private static String outcome(Decoding decoding) {
        try {
            return describe(decoding.run());
        } catch (WireException e) {
            return "refused: " + e.getMessage();
        }
    }

    /** Returns the line of the message, and what its run knows beyond the line. */
    private static String describe(Message message) {
        String line = new String(Codec.encode(message), ISO_8859_1);
        if (message instanceof Message.FetchedEntries m) {
            return line + describe(m.entries().run());
        }
        return message instanceof Message.SequencerRequest m ? line + describe(m.run()) : line;
    }

    private static String describe(Run run) {
        return " " + run.hasFurther() + " " + Arrays.toString(run.layout());
    }
}
