package sensornet.monitor.query;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sensornet.replication.csvfile.CsvBlocks;

/** Lists the blocks of a sensor's file with their time ranges. Uses the time index, and scans any rows not yet indexed. */
final class FileBlocks {
    private static final long SLICE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Whole lines of the file, whose times lie between {@code earliest} and {@code latest}, both inclusive. */
    record Block(long start, int length, long earliest, long latest) {
        Block joinedWith(Block next) {
            return new Block(start, length + next.length, Math.min(earliest, next.earliest), Math.max(latest, next.latest));
        }
    }

    /** Receives the blocks in file order. */
    interface Visitor {
        void block(Block block) throws IOException;
    }

    private FileBlocks() {
    }

    /**
     * Passes every block of the sensor's file to a visitor. Builds the index first if it is missing.
     *
     * @param visitors supplies a new visitor for each attempt, because the visit restarts if the index is damaged
     * @return the visitor that has seen all blocks
     * @throws java.nio.file.NoSuchFileException if the sensor has no readings
     */
    static <V extends Visitor> V visit(SensorHistory history, String sensor, Heartbeat heartbeat, Supplier<V> visitors) throws IOException {
        return with(history, sensor, heartbeat, (csv, index) -> visit(csv, index, visitors.get()));
    }

    /** Builds the file's index if needed, and runs {@code work}. Passes a null index if the file is too short to be indexed. */
    static <T> T with(SensorHistory history, String sensor, Heartbeat heartbeat, SensorHistory.Work<T> work) throws IOException {
        do {
            heartbeat.beat();
        } while (!history.prepare(sensor, System.nanoTime() + SLICE_NANOS));
        if (!history.isShort(sensor)) {
            return history.withWhole(sensor, System.nanoTime() + REST_NANOS, work);
        }
        try (CsvBlocks csv = history.open(sensor)) {
            return work.on(csv, null);
        }
    }

    /** Visits the indexed blocks, then the rest of the file. {@code index} is null if the file is too short to be indexed. */
    private static <V extends Visitor> V visit(CsvBlocks csv, BlockIndex index, V visitor) throws IOException {
        if (index != null) {
            visitIndexed(index, visitor);
        }
        long end = csv.size();
        for (long at = index == null ? csv.headerLength : index.covered(); at < end; at += csv.length) {
            csv.read(at, (int) Math.min(csv.buf.length, end - at));
            if (csv.length == 0) {
                break;
            }
            visitor.block(summarize(csv, at));
        }
        return visitor;
    }

    /** Visits the indexed blocks, joining short ones to save reads. A joined block still fits into the read buffer. */
    private static void visitIndexed(BlockIndex index, Visitor visitor) throws IOException {
        Block[] joined = {null};
        index.forEach((start, entry) -> {
            Block next = new Block(start, (int) (entry.end() - start), entry.earliest(), entry.latest());
            if (joined[0] != null && (joined[0].length > CsvBlocks.BLOCK || next.length > CsvBlocks.BLOCK)) {
                visitor.block(joined[0]);
                joined[0] = null;
            }
            joined[0] = joined[0] == null ? next : joined[0].joinedWith(next);
        });
        if (joined[0] != null) {
            visitor.block(joined[0]);
        }
    }

    private static Block summarize(CsvBlocks csv, long start) {
        long[] times = {Long.MAX_VALUE, Long.MIN_VALUE};
        csv.forEach(row -> {
            times[0] = Math.min(times[0], row.time());
            times[1] = Math.max(times[1], row.time());
        });
        return new Block(start, csv.length, times[0], times[1]);
    }
}
