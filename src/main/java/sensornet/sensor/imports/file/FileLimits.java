package sensornet.sensor.imports.file;

import java.io.IOException;
import java.io.InputStream;

/** Size limits for an imported file, which bound the import's memory use and run time. */
public final class FileLimits {
    /** The maximum length of a line, a record or a JSON object, in characters. */
    public static final int LINE = 64 << 10;
    public static final int COLUMNS = 1024;
    /** The maximum uncompressed size of a file, in bytes. */
    static final long MAX_SIZE = 4L << 30;
    /** The maximum compression ratio. Real tables of readings compress by a factor of 5 to 20. */
    private static final int MAX_RATIO = 200;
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
        if (unpacked > MAX_SIZE) {
            throw new UnreadableFile("it is larger than " + (MAX_SIZE >> 30) + " GiB: split it");
        }
        if (unpacked > ANY_RATIO_BELOW && unpacked / MAX_RATIO > packed) {
            throw new UnreadableFile("it unpacks to more than " + MAX_RATIO + " times its size: if it really is a table,"
                    + " unpack it before you import it");
        }
    }

    /** Checks the uncompressed size by reading and discarding the whole stream, which is many times faster than parsing it. */
    static void checkUnpacked(InputStream unpacked, long packed) throws IOException {
        byte[] buffer = new byte[LINE];
        long size = 0;
        for (int n = unpacked.read(buffer); n >= 0; n = unpacked.read(buffer)) {
            size += n;
            checkSize(size, packed);
        }
    }
}
