package sensornet.replication.csvfile;

import java.io.IOException;
import java.util.function.Supplier;

/** Reads a file in whole pages, and hands out only bytes of pages that match their checksums. Not thread-safe. */
final class CheckedPages implements PageSums.Source {
    static final int MAX_READ_BYTES = 256 * 1024;
    /** The largest buffer that is kept between reads. It is small because hashing a report's data opens over a hundred files at once. */
    private static final int MAX_CACHED_BYTES = 80 * 1024;

    private final PageSums.Source file;
    private final PageSums sums;
    private final Supplier<DamagedFile> onDamage;
    private byte[] bytes = {};
    /** The pages cached in {@link #bytes}, or null. Callers that read short blocks request the same pages several times. */
    private PageSums.Pages cached;

    CheckedPages(PageSums.Source file, PageSums sums, Supplier<DamagedFile> onDamage) {
        this.file = file;
        this.sums = sums;
        this.onDamage = onDamage;
    }

    /** Reads all the requested bytes, stopping early only at the end of the file or after {@link #MAX_READ_BYTES} bytes. */
    @Override
    public int read(long at, byte[] into, int offset, int length) throws IOException {
        int wanted = Math.min(length, MAX_READ_BYTES);
        if (wanted == 0) {
            return 0;
        }
        boolean isCached = cached != null && at >= cached.from() && at + wanted <= cached.from() + cached.length()
                && cached.truncations() == sums.truncations();
        if (!isCached && !load(at, wanted)) {
            return -1;
        }
        int start = (int) (at - cached.from());
        int count = Math.min(wanted, cached.length() - start);
        System.arraycopy(bytes, start, into, offset, count);
        if (bytes.length > MAX_CACHED_BYTES) {
            bytes = new byte[0];
            cached = null;
        }
        return count;
    }

    /**
     * Reads, verifies and caches the pages that hold the requested bytes. Returns false at the end of the file. Retries if the store
     * truncated the file during the read, since a mismatch then does not indicate damage.
     */
    private boolean load(long at, int wanted) throws IOException {
        cached = null;
        for (PageSums.Pages pages = sums.around(at, wanted); pages != null; pages = sums.around(at, wanted)) {
            if (fill(pages) && pages.match(bytes)) {
                cached = pages;
                return true;
            }
            if (pages.truncations() == sums.truncations()) {
                throw onDamage.get();
            }
        }
        return false;
    }

    /** Reads the pages into {@link #bytes}. Returns false if the file is too short or the disk reports a read error. */
    private boolean fill(PageSums.Pages pages) throws IOException {
        if (bytes.length < pages.length()) {
            bytes = new byte[pages.length()];
        }
        try {
            return file.fill(pages.from(), bytes, pages.length()) == pages.length();
        } catch (IOException e) {
            if (e.getClass() != IOException.class) { // A disk error is a plain IOException; an interrupt throws a subclass.
                throw e;
            }
            return false;
        }
    }
}
