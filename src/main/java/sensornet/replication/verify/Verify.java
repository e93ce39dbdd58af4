package sensornet.replication.verify;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/**
 * Compares data directories row by row, over the sequence numbers that all of them have. The hash is SHA-256 over the CSV rows with
 * these numbers, in their order, without header lines. Each row is hashed with its line feed, but
 * without the commas at its end, so that a column which is added later does not change the hash.
 */
public final class Verify {
    /** About the size of all buffers together. */
    private static final int BUFFERS = 32 << 20;
    private static final int MOST_BUFFER = 64 << 10;
    private static final int LEAST_BUFFER = 512;
    private static final int ROWS_BETWEEN_PROGRESS = 4096;

    /**
     * The result for one directory.
     *
     * @param first the first sequence number that it holds
     * @param last the highest sequence number in it at the start
     * @param rows how many rows were compared
     * @param sha256 hash of the compared rows, in hex
     * @param problems the first few
     * @param remark a remark that is not a problem, or null
     */
    public record Found(Path path, boolean running, long first, long last, long rows, int sensors, String sha256,
                        List<String> problems, long problemCount, String remark) {
    }

    /**
     * The first number at which two directories differ.
     *
     * @param rowA null if it is missing there
     * @param rowB null if it is missing there
     */
    public record Difference(long sequence, Path a, String rowA, Path b, String rowB) {
    }

    /**
     * @param from what was compared: the rows from..upTo, which all have
     * @param upTo below {@code from - 1} if no number is in all of them
     * @param first null if there is none
     * @param differing how many numbers differ
     */
    public record Verdict(long from, long upTo, List<Found> found, Difference first, long differing) {
        /** Whether they could be compared. It is no proof of anything if one of them is empty, as a backup that failed may be. */
        public boolean hasCommon() {
            return upTo >= from - 1 && (upTo > 0 || found.stream().allMatch(f -> f.last() == 0));
        }

        public boolean identical() {
            return first == null && hasCommon() && found.stream().allMatch(f -> f.problemCount() == 0);
        }
    }

    /** Receives the progress. */
    @FunctionalInterface
    public interface Progress {
        void at(long bytesDone, long bytesAll);
    }

    private final List<DirectoryRecord> records = new ArrayList<>();
    /** The highest first number of all. */
    private long from = 1;
    private final List<MessageDigest> hashes = new ArrayList<>();
    private Difference first;
    private long differing;

    private Verify() {
    }

    /**
     * Reads all directories once.
     *
     * @param upTo compare up to here; 0: up to the highest number that all have
     * @throws IOException one line: something cannot be read
     */
    public static Verdict run(List<Path> directories, long upTo, Progress progress) throws IOException {
        try (OpenFiles files = new OpenFiles()) {
            return new Verify().compare(directories, upTo, files, progress);
        }
    }

    private Verdict compare(List<Path> directories, long wanted, OpenFiles files, Progress progress)
            throws IOException {
        int count = 1;
        for (Path path : directories) {
            count += DirectoryRecord.csvFiles(path).size();
        }
        int buffer = Math.max(LEAST_BUFFER, Math.min(MOST_BUFFER, BUFFERS / count));
        long common = Long.MAX_VALUE;
        long bytes = 0;
        for (Path path : directories) {
            DirectoryRecord record = new DirectoryRecord(path, files, buffer);
            records.add(record);
            hashes.add(sha256());
            common = Math.min(common, record.last());
            from = Math.max(from, record.first());
            bytes += record.bytes();
        }
        long upTo = wanted > 0 ? wanted : common;
        boolean[] has = new boolean[records.size()];
        for (int i = 0; i < has.length; i++) {
            has[i] = next(i, upTo);
        }
        for (long seq = from; seq <= upTo; seq = nextSequence(has, upTo)) {
            compare(seq, has);
            for (int i = 0; i < has.length; i++) {
                has[i] = has[i] && (records.get(i).seq > seq || next(i, upTo));
            }
            if (seq % ROWS_BETWEEN_PROGRESS == 0) {
                progress.at(files.bytesRead(), bytes);
            }
        }
        progress.at(bytes, bytes);
        for (DirectoryRecord record : records) {
            record.compareColumns(records.get(0));
            record.finish();
            if (wanted == 0) {
                record.checkEnd();
            }
        }
        return verdict(upTo);
    }

    private boolean next(int i, long upTo) throws IOException {
        DirectoryRecord record = records.get(i);
        do {
            if (!record.next(upTo)) {
                return false;
            }
        } while (record.seq < from);
        hashes.get(i).update(record.row, 0, record.length);
        return true;
    }

    /** The lowest present sequence number. Rows that no directory has are a problem of each, not a difference. */
    private long nextSequence(boolean[] has, long upTo) {
        long lowest = upTo + 1;
        for (int i = 0; i < has.length; i++) {
            if (has[i]) {
                lowest = Math.min(lowest, records.get(i).seq);
            }
        }
        return lowest;
    }

    private void compare(long seq, boolean[] has) {
        DirectoryRecord a = records.get(0);
        boolean inA = has[0] && a.seq == seq;
        for (int i = 1; i < has.length; i++) {
            DirectoryRecord b = records.get(i);
            boolean inB = has[i] && b.seq == seq;
            if (inA != inB || inA && !a.sameRow(b)) {
                differing++;
                if (first == null) {
                    first = new Difference(seq, a.path(), inA ? a.rowText() : null, b.path(),
                            inB ? b.rowText() : null);
                }
                return;
            }
        }
    }

    private Verdict verdict(long upTo) {
        List<Found> found = new ArrayList<>();
        for (int i = 0; i < records.size(); i++) {
            DirectoryRecord r = records.get(i);
            found.add(new Found(r.path(), r.running(), r.first(), r.last(), r.rows(), r.sensors(),
                    HexFormat.of().formatHex(hashes.get(i).digest()), r.problems(), r.problemCount(), remark(r)));
        }
        return new Verdict(from, upTo, found, first, differing);
    }

    /** Rows that only some directories still hold are not compared. That is usual for a backup, and a loss if they are young. */
    private String remark(DirectoryRecord record) {
        DirectoryRecord longest = records.stream().min(Comparator.comparingLong(DirectoryRecord::first)).orElse(record);
        if (longest.first() == record.first()) {
            return record.remark();
        }
        String lacks = "the readings before sequence " + record.first() + " have expired here, but " + longest.path()
                + " still goes back to sequence " + longest.first();
        return record.remark() == null ? lacks : record.remark() + "; " + lacks;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
