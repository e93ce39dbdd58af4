package sensornet.imports.file;

import java.io.IOException;
import java.io.InputStream;

/** The limits of an imported file. They bound its memory and its time. */
public final class FileLimits {
    /** Characters of a line, a record or a JSON object. */
    public static final int LINE = 64 << 10;
    public static final int COLUMNS = 1024;
    /** Bytes of a file, unpacked. */
    static final long SIZE = 4L << 30;
    /** Tables of readings shrink to a fifth or a twentieth. */
    private static final int RATIO = 200;
    private static final long ANY_RATIO_BELOW = 16 << 20;

    private FileLimits() {
    }

    static UnreadableFile longLine(long line) {
        return new UnreadableFile("line " + line + " is longer than " + LINE + " characters: export the readings with one row per line");
    }

    static void checkColumns(int count, long line) throws UnreadableFile {
        if (count > COLUMNS) {
            throw new UnreadableFile("line " + line + " has more than " + COLUMNS + " columns: export fewer columns");
        }
    }

    static void checkSize(long unpacked, long packed) throws UnreadableFile {
        if (unpacked > SIZE) {
            throw new UnreadableFile("it is larger than " + (SIZE >> 30) + " GiB: split it");
        }
        if (unpacked > ANY_RATIO_BELOW && unpacked / RATIO > packed) {
            throw new UnreadableFile("it unpacks to more than " + RATIO + " times its size: if it really is a table,"
                    + " unpack it before you import it");
        }
    }

    /** Unpacks a stream to its end without keeping it, which is many times faster than parsing it. */
    static void checkUnpacked(InputStream unpacked, long packed) throws IOException {
        byte[] buffer = new byte[LINE];
        long size = 0;
        for (int n = unpacked.read(buffer); n >= 0; n = unpacked.read(buffer)) {
            size += n;
            checkSize(size, packed);
        }
    }
}
