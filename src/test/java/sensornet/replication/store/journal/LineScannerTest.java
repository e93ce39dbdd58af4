package sensornet.replication.store.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import sensornet.replication.store.disk.ReadOnlyFile;

class LineScannerTest {
    private static final String TEXT = "one\nover blocks\ntorn";
    private static final int BLOCK = 5;

    private final ByteArrayInputStream unread = new ByteArrayInputStream(TEXT.getBytes(StandardCharsets.US_ASCII));

    @Test
    void aBlockIsReadOnlyWhenALineNeedsIt() throws IOException {
        LineScanner scanner = new LineScanner(new Blocks(), 0);
        assertEquals("one", next(scanner));
        assertEquals(TEXT.length() - BLOCK, unread.available());
        assertEquals("over blocks", next(scanner));
        assertTrue(scanner.complete);
        assertEquals("torn", next(scanner));
        assertFalse(scanner.complete);
        assertFalse(scanner.next());
    }

    private static String next(LineScanner scanner) throws IOException {
        assertTrue(scanner.next());
        return new String(scanner.buf, scanner.from, scanner.to - scanner.from, StandardCharsets.US_ASCII);
    }

    private final class Blocks extends ReadOnlyFile {
        @Override
        public long size() {
            return TEXT.length();
        }

        @Override
        public int read(long pos, byte[] buf, int off, int len) {
            return unread.read(buf, off, Math.min(len, BLOCK));
        }

        @Override
        public void close() {
            // nothing is open
        }
    }
}
