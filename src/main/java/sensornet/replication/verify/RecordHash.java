package sensornet.replication.verify;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import sensornet.base.file.LiveFiles;
import sensornet.replication.csvfile.CsvLine;

/**
 * Hashes a running peer's CSV rows in the same way as {@link Verify}. The peer cannot run {@code Verify} on its own directory, because
 * opening and closing the lock file would release the peer's lock.
 */
public final class RecordHash {
    private static final int BUFFERS = 4 << 20;
    private static final int MAX_BUFFER = 64 << 10;
    private static final int MIN_BUFFER = 256;
    private static final int ROWS_BETWEEN_PROGRESS = 4_096;

    private RecordHash() {
    }

    /** Returns the total size of the CSV files that {@link #update} would read. */
    public static long bytes(Path directory) throws IOException {
        long bytes = 0;
        for (Path file : DirectoryRecord.csvFiles(directory)) {
            bytes += LiveFiles.attributes(file).size();
        }
        return bytes;
    }

    /**
     * Adds the rows with the sequence numbers {@code first..last} to the digest, in order.
     *
     * @return false if a missing or duplicate row breaks the sequence
     */
    public static boolean update(MessageDigest digest, Path directory, long first, long last, Runnable progress) throws IOException {
        List<Path> paths = DirectoryRecord.csvFiles(directory);
        int buffer = Math.clamp(BUFFERS / (paths.size() + 1), MIN_BUFFER, MAX_BUFFER);
        PriorityQueue<Cursor> heads = new PriorityQueue<>(Comparator.comparingLong(cursor -> cursor.seq));
        try (OpenFiles files = new OpenFiles()) {
            for (Path path : paths) {
                queueNext(new Cursor(path, files, buffer), first, heads);
            }
            for (long sequence = first; sequence <= last; sequence++) {
                Cursor cursor = heads.poll();
                if (cursor == null || cursor.seq != sequence) {
                    return false;
                }
                digest.update(cursor.buf, cursor.from, CsvLine.end(cursor.buf, cursor.from, cursor.to) - cursor.from);
                digest.update((byte) '\n');
                queueNext(cursor, first, heads);
                if (sequence % ROWS_BETWEEN_PROGRESS == 0) {
                    progress.run();
                }
            }
        }
        return true;
    }

    private static void queueNext(Cursor cursor, long first, PriorityQueue<Cursor> heads) throws IOException {
        while (cursor.next()) {
            if (cursor.seq >= first) {
                cursor.highest = cursor.seq;
                heads.add(cursor);
                return;
            }
        }
    }
}
