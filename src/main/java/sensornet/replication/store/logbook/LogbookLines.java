package sensornet.replication.store.logbook;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import sensornet.replication.logbook.EventText;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.store.disk.DiskFile;

/** A cursor over the lines of a logbook file. A line is the CRC-32C of its text in eight hex digits, a space, and the text. */
final class LogbookLines {
    /** The text of the first line. */
    static final String HEADER = "logbook 1";
    private static final int PREFIX = 9;
    private static final int SECTOR = 512;
    /** The value of each byte in erased flash memory. */
    private static final byte ERASED = (byte) 0xFF;

    enum Type {
        HEADER,
        /** Any other line with the right checksum. */
        EVENT,
        DAMAGED,
        /** A last line without a line feed, left by a write that never finished and so was never confirmed. */
        TORN
    }

    private final DiskFile file;
    private final long end;
    private final byte[] buffer = new byte[2 * EventText.MAX_LENGTH];
    /** The file offset of {@code buffer[0]}. */
    private long base;
    private int from;
    private int to;
    private int filled;
    private Type type;
    private String text;

    /** Creates a cursor over the bytes from {@code start} to {@code end}. The file may grow while it is read. */
    LogbookLines(DiskFile file, long start, long end) {
        this.file = file;
        this.base = start;
        this.end = end;
    }

    static byte[] line(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        return (checksum(bytes, 0, bytes.length) + " " + text + "\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns how the line with this text begins: its checksum and a space. */
    static String prefix(String text) {
        return new String(line(text), 0, PREFIX, StandardCharsets.ISO_8859_1);
    }

    private static String checksum(byte[] bytes, int from, int to) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, from, to - from);
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }

    /** Moves to the next line, or returns false at the end. An overlong line is split into several damaged lines. */
    boolean next() throws IOException {
        from = to;
        do {
            while (to < filled) {
                if (buffer[to++] == '\n') {
                    check();
                    return true;
                }
            }
        } while (fill());
        if (to == from) {
            type = Type.TORN;
            return false;
        }
        if (to - from == buffer.length) {
            type = Type.DAMAGED;
        } else {
            checkUnfinished();
        }
        return true;
    }

    /**
     * Classifies a last line that has no line feed. It is {@code DAMAGED} if it may once have been complete: only its line feed is wrong,
     * it has blank bytes that start at a sector boundary, or it has bytes that no write leaves. Otherwise it is {@code TORN}.
     */
    private void checkUnfinished() {
        int blank = to;
        while (blank > from && isBlank(blank - 1)) {
            blank--;
        }
        check();
        boolean hasWrongLineFeed = type != Type.DAMAGED && buffer[to - 1] != 0;
        // An interrupted write may follow the blank sector, because a running peer appends without reading the file.
        boolean hasBlankSector = IntStream.range(from, to).anyMatch(this::beginsBlankSector);
        // Lines are printable ASCII, and the bytes from 0x80 on are negative.
        boolean hasGarbage = IntStream.range(from, blank).anyMatch(at -> buffer[at] != 0 && buffer[at] < ' ');
        type = hasWrongLineFeed || hasBlankSector || hasGarbage ? Type.DAMAGED : Type.TORN;
    }

    private boolean beginsBlankSector(int at) {
        return (base + at) % SECTOR == 0 && isBlank(at) && (at == from || !isBlank(at - 1));
    }

    private boolean isBlank(int at) {
        return buffer[at] == 0 || buffer[at] == ERASED;
    }

    private boolean fill() throws IOException {
        System.arraycopy(buffer, from, buffer, 0, filled - from);
        base += from;
        filled -= from;
        to -= from;
        from = 0;
        int wanted = (int) Math.min(buffer.length - filled, end - base - filled);
        int got = wanted <= 0 ? -1 : file.read(base + filled, buffer, filled, wanted);
        filled += Math.max(0, got);
        return got > 0;
    }

    private void check() {
        int start = from + PREFIX;
        if (start >= to || buffer[start - 1] != ' '
                || !checksum(buffer, start, to - 1).equals(new String(buffer, from, PREFIX - 1, StandardCharsets.ISO_8859_1))) {
            type = Type.DAMAGED;
            return;
        }
        text = new String(buffer, start, to - 1 - start, StandardCharsets.ISO_8859_1);
        type = text.equals(HEADER) ? Type.HEADER : Type.EVENT;
    }

    Type type() {
        return type;
    }

    /** Returns the current line's text without its checksum. Valid only for a header or event line. */
    String text() {
        return text;
    }

    /** @throws IOException if the line is intact but cannot be decoded; a newer release wrote it, so it must not be repaired */
    LogbookEvent event() throws IOException {
        try {
            return EventText.decode(text);
        } catch (IllegalArgumentException e) {
            throw new IOException("the logbook was written by a later version of this program (byte " + offset()
                    + "): use that version; the file was not changed", e);
        }
    }

    /** Returns the current line's raw bytes, including any line feed. */
    byte[] bytes() {
        return Arrays.copyOfRange(buffer, from, to);
    }

    /** Where the line begins in the file. */
    long offset() {
        return base + from;
    }
}
