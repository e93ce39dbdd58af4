package sensornet.replication.store.logbook;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import sensornet.replication.logbook.EventText;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.store.disk.DiskFile;

/**
 * The location of an intact logbook line, with a checksum to detect whether the line has since moved or changed.
 *
 * @param length the line's length in bytes, including the line feed
 * @param checksum the CRC-32C of the whole line
 */
record LineMark(long offset, int length, int checksum) {
    /** In an encoded event, the kind follows the id, clock, time, host, author and action. */
    private static final int PARTS_BEFORE_KIND = 6;

    /** Thrown if a line has moved or been damaged since it was marked. */
    static final class Gone extends UncheckedIOException {
        private static final long serialVersionUID = 1;

        Gone(String message) {
            super(message, new IOException(message));
        }
    }

    static LineMark of(LogbookLines lines) {
        byte[] line = lines.bytes();
        return new LineMark(lines.offset(), line.length, checksum(line));
    }

    /** Extracts an encoded event's kind without decoding the event. Returns an empty string if the text has too few fields. */
    static String kindOf(String text) {
        int start = 0;
        for (int part = 0; part < PARTS_BEFORE_KIND; part++) {
            start = text.indexOf('|', start) + 1;
            if (start == 0) {
                return "";
            }
        }
        return text.substring(start, Math.max(start, text.indexOf('|', start)));
    }

    private static int checksum(byte[] line) {
        CRC32C sum = new CRC32C();
        sum.update(line);
        return (int) sum.getValue();
    }

    boolean isIn(DiskFile file) throws IOException {
        return checksum(read(file)) == checksum;
    }

    /** Rereads the event on this line, which must have been decoded successfully before. */
    LogbookEvent event(DiskFile file) {
        try {
            byte[] line = read(file);
            if (checksum(line) != checksum) {
                throw new Gone("the logbook has changed at byte " + offset + " while it was read; ask again");
            }
            String text = new String(line, 0, length - 1, StandardCharsets.ISO_8859_1);
            return EventText.decode(text.substring(text.indexOf(' ') + 1));
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Reads the line's bytes, padded with zeros if the file ends early. */
    private byte[] read(DiskFile file) throws IOException {
        byte[] line = new byte[length];
        int filled = 0;
        for (int got = 1; got > 0 && filled < length; filled += got) {
            got = file.read(offset + filled, line, filled, length - filled);
        }
        return line;
    }
}
