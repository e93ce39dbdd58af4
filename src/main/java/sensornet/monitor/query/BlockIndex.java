package sensornet.monitor.query;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import sensornet.base.file.FileChanges;
import sensornet.replication.csvfile.CsvBlocks;

/**
 * The index of one CSV file: a record of fixed length for each block of rows, with the times between which they were
 * taken and a summary of each quantity. The index has no data of its own: if it is missing, damaged or belongs to another
 * file, it is made anew. The CSV file normally only grows, but a merge may cut off its end and write other rows there. So
 * each record has a checksum of its block, and records at the end are dropped if their block is gone. Not thread-safe.
 */
final class BlockIndex implements Closeable {
    /** SNI4. An index of an earlier layout is made anew. */
    private static final int MAGIC = 0x534e4934;
    private static final int HEADER = 2 * Integer.BYTES;
    private static final int FIXED = 5 * Long.BYTES + Integer.BYTES;
    private static final int PER_QUANTITY = 2 * Short.BYTES + 3 * Double.BYTES;
    private static final int READ_AT_ONCE = 64 * 1024;
    /** A block is so many times as long as its record. A chart reads one block for each of its points, so they are short. */
    private static final int RECORDS_A_BLOCK = 24;
    /** Every question reads all records, so blocks grow in a file that has more than these. */
    private static final int MANY_RECORDS = 16_384;

    /** A record is damaged, for example after a power cut. The file should be deleted. */
    static final class Damaged extends IOException {
        private static final long serialVersionUID = 1;
    }

    /** Takes records one by one. */
    @FunctionalInterface
    interface Sink {
        /**
         * @param start of the block in the CSV file
         * @param record its summary; valid only during the call
         */
        void record(long start, Entry record) throws IOException;
    }

    /** The record of one block, read in place. */
    static final class Entry {
        private ByteBuffer from;
        private int at;

        long end() {
            return from.getLong(at);
        }

        long earliest() {
            return from.getLong(at + Long.BYTES);
        }

        long latest() {
            return from.getLong(at + 2 * Long.BYTES);
        }

        long lastSequence() {
            return from.getLong(at + 3 * Long.BYTES);
        }

        /** Of this block and all before it. Unlike the times of the blocks themselves, it never falls, so it can be searched. */
        private long latestSoFar() {
            return from.getLong(at + 4 * Long.BYTES);
        }

        private int blockCrc() {
            return from.getInt(at + 5 * Long.BYTES);
        }

        /** How many values that quantity has. */
        int count(int quantity) {
            return from.getShort(at + FIXED + quantity * PER_QUANTITY);
        }

        /** Adds the summary of that quantity. */
        void addTo(Summary summary, int quantity) {
            int values = at + FIXED + quantity * PER_QUANTITY;
            int count = count(quantity);
            if (count > 0) {
                summary.add(count, from.getDouble(values + 4), from.getDouble(values + 12), from.getDouble(values + 20));
                summary.decimals = Math.max(summary.decimals, from.getShort(values + 2));
            }
        }
    }

    private final CsvBlocks csv;
    private final FileChannel channel;
    private final int recordLength;
    private final Entry entry = new Entry();
    private final CRC32C crc = new CRC32C();
    private final Summary[] sums;
    private long records;
    /** The records describe the CSV file up to this position. */
    private long covered;
    private long latestSoFar;

    /**
     * @param file is created if it is missing
     * @param maskVersion of the rows that {@code csv} skips; an index of another version is made anew
     */
    BlockIndex(Path file, CsvBlocks csv, int maskVersion) throws IOException {
        this.csv = csv;
        this.channel = FileChanges.PATIENT.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        this.recordLength = FIXED + csv.quantities.size() * PER_QUANTITY + Integer.BYTES;
        this.sums = new Summary[csv.quantities.size()];
        for (int i = 0; i < sums.length; i++) {
            sums[i] = new Summary();
        }
        try {
            check(maskVersion);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Drops records that do not match the CSV file. */
    private void check(int maskVersion) throws IOException {
        ByteBuffer expected = ByteBuffer.allocate(HEADER).putInt(MAGIC).putInt(csv.quantities.hashCode() + maskVersion).flip();
        ByteBuffer found = ByteBuffer.allocate(HEADER);
        channel.read(found, 0);
        if (!found.flip().equals(expected)) {
            channel.truncate(0);
            channel.write(expected, 0);
        }
        records = Math.max(0, channel.size() - HEADER) / recordLength;
        if (records > 0 && !isTrue(0)) {
            records = 0; // the oldest rows have left: every block is another one
        }
        while (records > 0 && !isTrue(records - 1)) {
            records--;
        }
        covered = records == 0 ? csv.headerLength : entry.end();
        latestSoFar = records == 0 ? Long.MIN_VALUE : entry.latestSoFar();
        channel.truncate(HEADER + records * recordLength);
    }

    private boolean isTrue(long record) throws IOException {
        long before = csv.headerLength;
        if (record > 0) {
            load(record - 1);
            before = entry.end();
        }
        load(record);
        if (!isWhole(entry.from, 0) || before < csv.headerLength || entry.end() - before <= 0 || entry.end() - before > csv.buf.length || entry.end() > csv.size()) {
            return false;
        }
        int bytes = (int) (entry.end() - before);
        csv.read(before, bytes);
        return csv.length == bytes && checksum(csv.buf, 0, bytes) == entry.blockCrc();
    }

    private void load(long record) throws IOException {
        entry.from = ByteBuffer.allocate(recordLength);
        entry.at = 0;
        channel.read(entry.from, HEADER + record * recordLength);
    }

    private int checksum(byte[] bytes, int from, int length) {
        crc.reset();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }

    private boolean isWhole(ByteBuffer in, int at) {
        int content = recordLength - Integer.BYTES;
        return checksum(in.array(), at, content) == in.getInt(at + content);
    }

    long covered() {
        return covered;
    }

    /**
     * Adds records for new whole blocks, until {@code deadline} in {@link System#nanoTime}.
     *
     * @return false if there are more
     */
    boolean extend(long deadline) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(Math.max(recordLength, READ_AT_ONCE / recordLength * recordLength));
        boolean more = nextBlock();
        while (more && System.nanoTime() - deadline < 0) {
            put(out);
            covered += csv.length;
            if (out.remaining() < recordLength) {
                write(out);
            }
            more = nextBlock();
        }
        write(out);
        return !more;
    }

    private boolean nextBlock() throws IOException {
        return csv.next(covered, (int) Math.min(CsvBlocks.BLOCK, Math.max((long) RECORDS_A_BLOCK * recordLength, covered / MANY_RECORDS)));
    }

    private void put(ByteBuffer out) {
        long[] times = {Long.MAX_VALUE, Long.MIN_VALUE};
        long[] lastSequence = {0};
        for (Summary each : sums) {
            each.clear();
        }
        csv.forEach(row -> {
            long time = row.time();
            times[0] = Math.min(times[0], time);
            times[1] = Math.max(times[1], time);
            lastSequence[0] = Math.max(lastSequence[0], row.sequence());
            for (int q = 0; q < sums.length; q++) {
                double value = row.value(q);
                if (!Double.isNaN(value)) {
                    sums[q].addWithDecimals(value);
                }
            }
        });
        latestSoFar = Math.max(latestSoFar, times[1]);
        int start = out.position();
        out.putLong(covered + csv.length).putLong(times[0]).putLong(times[1]).putLong(lastSequence[0]).putLong(latestSoFar)
                .putInt(checksum(csv.buf, 0, csv.length));
        for (Summary each : sums) {
            out.putShort((short) each.count).putShort((short) each.decimals)
                    .putDouble(each.sum).putDouble(each.least).putDouble(each.greatest);
        }
        out.putInt(checksum(out.array(), start, recordLength - Integer.BYTES));
    }

    private void write(ByteBuffer out) throws IOException {
        out.flip();
        int n = out.limit() / recordLength;
        long at = HEADER + records * recordLength;
        while (out.hasRemaining()) {
            at += channel.write(out, at);
        }
        records += n;
        out.clear();
    }

    /** How many of the first records the visitor does not want. A question about the last days thus reads nothing of the years before. */
    long unwanted(Search.Visitor visitor) throws IOException {
        long low = 0;
        long high = records;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (visitor.wants(Long.MIN_VALUE, loadWhole(middle).latestSoFar())) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private Entry loadWhole(long record) throws IOException {
        load(record);
        if (!isWhole(entry.from, 0)) {
            throw new Damaged();
        }
        return entry;
    }

    /** Hands over all records, in the order of the file. */
    void forEach(Sink sink) throws IOException {
        forEach(0, sink);
    }

    /** The same without the first so many. */
    void forEach(long skipped, Sink sink) throws IOException {
        int atOnce = Math.max(1, READ_AT_ONCE / recordLength);
        ByteBuffer in = ByteBuffer.allocate(atOnce * recordLength);
        long start = skipped == 0 ? csv.headerLength : loadWhole(skipped - 1).end();
        for (long first = skipped; first < records; first += atOnce) {
            int n = (int) Math.min(atOnce, records - first);
            in.clear().limit(n * recordLength);
            while (in.hasRemaining()) {
                if (channel.read(in, HEADER + first * recordLength + in.position()) < 0) {
                    throw new IOException("the index became shorter while it was read");
                }
            }
            for (int i = 0; i < n; i++) {
                entry.from = in;
                entry.at = i * recordLength;
                if (!isWhole(in, entry.at)) {
                    throw new Damaged();
                }
                long end = entry.end();
                sink.record(start, entry);
                start = end;
            }
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
