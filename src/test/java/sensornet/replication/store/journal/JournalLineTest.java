package sensornet.replication.store.journal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import sensornet.replication.store.disk.Bytes;

/** Earlier releases read hex digits with {@link Character#digit}, so the same journals must be accepted. */
class JournalLineTest {
    private static final String ENTRY = "E 1 1 a/1?1 1 DATA|s|2024-01-01T00:00Z|1||";

    @Test
    void incarnationAcceptsExactlyTheHexDigitsOfEitherCase() {
        for (int value = Byte.MIN_VALUE; value <= Byte.MAX_VALUE; value++) {
            Bytes line = sealed((byte) value);
            boolean endsTheIncarnation = value == ' ';
            assertEquals(Character.digit(value, 16) >= 0 || endsTheIncarnation, parses(line), "byte " + value);
        }
    }

    @Test
    void checksumAcceptsExactlyItsOwnDigitsInEitherCase() {
        for (int at = 0; at < JournalLine.CHECKSUM - 1; at++) {
            Bytes line = sealed((byte) '0');
            int digit = Character.digit(line.buf[at], 16);
            for (int value = Byte.MIN_VALUE; value <= Byte.MAX_VALUE; value++) {
                line.buf[at] = (byte) value;
                assertEquals(Character.digit(value, 16) == digit, parses(line), "byte " + value + " at " + at);
            }
        }
    }

    private static Bytes sealed(byte inIncarnation) {
        byte[] text = ENTRY.getBytes(US_ASCII);
        text[ENTRY.indexOf('?')] = inIncarnation;
        Bytes line = new Bytes(64);
        JournalLine.seal(line, text, 0, text.length);
        return line;
    }

    private static boolean parses(Bytes line) {
        return new JournalLine().parse(line.buf, 0, line.size - 1);
    }
}
