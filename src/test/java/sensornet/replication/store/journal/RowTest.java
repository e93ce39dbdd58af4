package sensornet.replication.store.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.opencsv.CSVReader;
import com.opencsv.CSVWriter;
import com.opencsv.ICSVWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.model.payload.Digits;
import sensornet.replication.store.disk.Bytes;

/** The rows that are put together by hand against the library that writes CSV for everybody else. */
class RowTest {
    private static final String IN_ID = "abcXYZ019._-";
    private static final String DIGITS = "0123456789";

    private final Random random = new Random(4711);

    @Test
    @Tag("long")
    void aRowIsWhatOpencsvWritesAndReadsBack() throws Exception {
        for (int i = 0; i < 20_000; i++) {
            long seq = 1 + (random.nextLong() >>> (2 + random.nextInt(62)));
            String[] reading = {"s" + text(IN_ID, 20), "2026-03-01T09:59:0" + (i % 10) + "." + text(DIGITS, 8) + "7Z",
                number(), number(), number()};
            byte[] payload = ("??DATA|" + String.join("|", reading) + ";").getBytes(StandardCharsets.US_ASCII);
            Row row = new Row();
            assertEquals(payload.length - 1, row.read(payload, 2, payload.length));
            assertTrue(row.isReading());
            Bytes ours = new Bytes(16);
            row.write(ours, seq);

            String[] fields = {Long.toString(seq), reading[1], reading[0], reading[2], reading[3], reading[4]};
            String line = new String(ours.buf, 0, ours.size, StandardCharsets.US_ASCII);
            assertEquals(byOpencsv(fields), line);
            try (CSVReader reader = new CSVReader(new StringReader(line))) {
                assertArrayEquals(fields, reader.readNext());
            }
        }
    }

    @Test
    void whatCsvWouldHaveToQuoteIsNoReading() {
        for (String bad : new String[] {"DATA|s|t|1\"|2|3", "DATA|s|t|1,5|2|3", "DATA|s|t|1 |2|3", "DATA|s|t|1\n|2|3",
            "DATA|s|t|1;|2|3", "DATA|s|t|1\u007f|2|3", "DATA|s|t|1|2", "DATA|s|t|1|2|3|4", "DATA||t|1|2|3", "DATA|.s|t|1|2|3",
            "DATA|s|t|1|2|3;", "DATA|s|t|1|2|3 "}) {
            byte[] payload = bad.replace("|t|", "|2026-03-01T09:59:07Z|").getBytes(StandardCharsets.US_ASCII);
            Row row = new Row();
            assertFalse(row.read(payload, 0, payload.length) == payload.length && row.isReading(), bad);
        }
    }

    @Test
    void sequenceNumbersAreWrittenWhateverCameBefore() {
        SequenceText sequence = new SequenceText();
        for (long seq : new long[] {1, 2, 8, 9, 10, 11, 11, 12, 3, 99, 100, 101, 199, 200, Long.MAX_VALUE - 1, Long.MAX_VALUE}) {
            byte[] text = new byte[Digits.MAX_LENGTH];
            int end = sequence.write(text, 0, seq);
            assertEquals(Long.toString(seq), new String(text, 0, end, StandardCharsets.US_ASCII));
        }
    }

    private String number() {
        return random.nextInt(4) == 0 ? "" : (random.nextBoolean() ? "-" : "") + "1" + text(DIGITS, 9) + (random.nextBoolean() ? ".50" : "e-7");
    }

    private String text(String alphabet, int most) {
        StringBuilder text = new StringBuilder();
        for (int n = random.nextInt(most + 1); n > 0; n--) {
            text.append(alphabet.charAt(random.nextInt(alphabet.length())));
        }
        return text.toString();
    }

    private static String byOpencsv(String[] fields) {
        StringWriter out = new StringWriter();
        new CSVWriter(out, ICSVWriter.DEFAULT_SEPARATOR, ICSVWriter.DEFAULT_QUOTE_CHARACTER,
                ICSVWriter.DEFAULT_ESCAPE_CHARACTER, "\n").writeNext(fields, false);
        return out.toString();
    }
}
