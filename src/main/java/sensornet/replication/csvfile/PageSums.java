package sensornet.replication.csvfile;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.IntSupplier;
import java.util.zip.CRC32C;

/**
 * The expected checksums of one file, one per page. A page consists of 8 KiB pieces, and its checksum is a weighted sum of their CRCs. Two
 * pages can therefore be merged to save memory, without reading them.
 *
 * <p>One thread appends and truncates, and any thread may read. The monitor is not held while the checked file is read.
 */
public final class PageSums {
    /** The number of bytes that one CRC covers, which is also the minimum page length. */
    static final int PIECE = 8 * 1024;
    /** Merging the pages of a file with fewer pages than this would not save memory. */
    private static final int MIN_PAGES_TO_MERGE = 16;

    /** Reads bytes at a position, like {@link java.nio.channels.FileChannel}. Returns the byte count, or -1 at the end of the file. */
    @FunctionalInterface
    public interface Source {
        int read(long at, byte[] into, int offset, int length) throws IOException;

        /** Reads {@code length} bytes into the start of {@code into}, or fewer if the file ends. Returns the number of bytes read. */
        default int fill(long at, byte[] into, int length) throws IOException {
            int done = 0;
            for (int n = 0; n >= 0 && done < length; done += Math.max(0, n)) {
                n = read(at + done, into, done, length - done);
            }
            return done;
        }
    }

    /**
     * A snapshot of the checksums of consecutive pages. Only the file's last page may be partial.
     *
     * @param truncations how often the file had been truncated when the snapshot was taken
     */
    record Pages(long from, int length, int pageLength, int[] sums, long truncations) {
        boolean match(byte[] bytes) {
            CRC32C crc = new CRC32C();
            int[] found = new int[sums.length];
            for (int at = 0; at < length; at += PIECE) {
                crc.reset();
                crc.update(bytes, at, Math.min(PIECE, length - at));
                found[at / pageLength] += weightedCrc(crc, from + at);
            }
            return Arrays.equals(found, sums);
        }
    }

    private final IntSupplier wantedPageLength;
    private final CRC32C lastPiece = new CRC32C();
    private int pageLength = PIECE;
    private int[] sums = new int[1];
    private long length;
    private long truncations;

    /** @param wantedPageLength consulted when the checksum array is full, to decide whether to merge pages or grow the array */
    PageSums(IntSupplier wantedPageLength) {
        this.wantedPageLength = wantedPageLength;
    }

    /**
     * Returns a piece's contribution to its page's checksum, which is 0 for an empty piece. The CRC is weighted by position to detect
     * swapped pieces. The weight is odd, so the multiplication loses no bits.
     */
    private static int weightedCrc(CRC32C piece, long at) {
        return (int) (piece.getValue() * (at / PIECE * 2 + 1));
    }

    public synchronized long length() {
        return length;
    }

    synchronized long truncations() {
        return truncations;
    }

    /** Adds appended bytes to the checksums. Call this after writing them, so that no reader expects bytes that the file lacks. */
    public synchronized void add(byte[] bytes, int offset, int count) {
        for (int done = 0; done < count; ) {
            if (length / pageLength == sums.length) {
                makeRoom();
            }
            if (length % PIECE == 0) {
                lastPiece.reset();
            }
            int page = (int) (length / pageLength);
            int part = (int) Math.min(count - done, PIECE - length % PIECE);
            int others = length % pageLength == 0 ? 0 : sums[page] - weightedCrc(lastPiece, length);
            lastPiece.update(bytes, offset + done, part);
            sums[page] = others + weightedCrc(lastPiece, length);
            length += part;
            done += part;
        }
    }

    private void makeRoom() {
        if (sums.length < MIN_PAGES_TO_MERGE || pageLength >= wantedPageLength.getAsInt()) {
            sums = Arrays.copyOf(sums, sums.length + 1 + sums.length / 4);
            return;
        }
        int[] merged = new int[sums.length / 2 + 1];
        for (int page = 0; page < sums.length; page++) {
            merged[page / 2] += sums[page];
        }
        sums = merged;
        pageLength *= 2;
    }

    /**
     * Truncates the checksums. Call this before truncating the file, so that no reader expects bytes that are gone.
     *
     * @param checked reads the remaining part of the last page. It must verify the bytes, or damage would get a valid checksum
     */
    public void truncate(long newLength, Source checked) throws IOException {
        byte[] rest;
        synchronized (this) {
            if (newLength >= length) {
                return;
            }
            rest = new byte[(int) (newLength % pageLength)];
        }
        checked.fill(newLength - rest.length, rest, rest.length);
        synchronized (this) {
            truncations++;
            length = newLength - rest.length;
            add(rest, 0, rest.length);
        }
    }

    /** Discards all checksums. Call this only at startup, before there are any readers. */
    public synchronized void clear() {
        length = 0;
    }

    /** Writes the checksums in the format that {@link #load} reads. */
    public synchronized void save(DataOutput out) throws IOException {
        out.writeInt(pageLength);
        out.writeInt((int) lastPiece.getValue());
        for (int page = 0; (long) page * pageLength < length; page++) {
            out.writeInt(sums[page]);
        }
    }

    /** Replaces the checksums with those that {@link #save} wrote when the file had {@code savedLength} bytes. */
    public synchronized void load(DataInput in, long savedLength) throws IOException {
        int savedPageLength = in.readInt();
        if (savedPageLength < PIECE || Integer.bitCount(savedPageLength) != 1) {
            throw new IllegalArgumentException("no page has " + savedPageLength + " bytes");
        }
        pageLength = savedPageLength;
        ResumedCrc.set(lastPiece, in.readInt());
        length = savedLength;
        sums = new int[(int) (length / pageLength) + 1];
        for (int page = 0; (long) page * pageLength < length; page++) {
            sums[page] = in.readInt();
        }
    }

    /** Returns whether all pages that overlap the byte range {@code [from, to)} match their checksums. */
    public boolean match(Source file, long from, long to) throws IOException {
        for (long at = from; at < to; ) {
            Pages pages = around(at, (int) Math.min(to - at, CheckedPages.MAX_READ_BYTES));
            byte[] bytes = new byte[pages.length()];
            if (file.fill(pages.from(), bytes, bytes.length) < bytes.length || !pages.match(bytes)) {
                return false;
            }
            at = pages.from() + bytes.length;
        }
        return true;
    }

    /** Returns the pages that overlap the range {@code [at, at + bytes)}, or null if the file ends at or before {@code at}. */
    synchronized Pages around(long at, int bytes) {
        if (at >= length) {
            return null;
        }
        int first = (int) (at / pageLength);
        int end = (int) ((Math.min(length, at + bytes) + pageLength - 1) / pageLength);
        long from = (long) first * pageLength;
        return new Pages(from, (int) (Math.min(length, (long) end * pageLength) - from), pageLength,
                Arrays.copyOfRange(sums, first, end), truncations);
    }
}
