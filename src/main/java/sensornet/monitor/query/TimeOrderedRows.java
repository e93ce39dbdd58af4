package sensornet.monitor.query;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import sensornet.monitor.query.FileBlocks.Block;
import sensornet.replication.csvfile.CsvBlocks;
import sensornet.replication.csvfile.CsvRow;

/**
 * Reads one sensor's rows in time order, although its file is in arrival order. It needs bounded memory, no temporary file, and no open
 * file between calls, so thousands of sensors can be read side by side.
 *
 * <p>The <i>plan</i> is a queue of the next blocks, ordered by earliest time. A <i>batch</i> holds the next rows from all blocks, up to the
 * latest time of the plan's first block. Blocks that do not overlap in time are read once. If a batch exceeds the memory limit, its later
 * half is dropped and read again afterwards. Not thread-safe.
 */
public final class TimeOrderedRows {
    private static final int BYTES_PER_BLOCK = 80;
    /** The maximum number of blocks (1.6 GB of rows) that may span the same moment. The plan has to hold all of them at once. */
    private static final int MAX_OVERLAPPING = 100_000;
    private static final int MAX_REPLANS = 5;

    /**
     * @param from the start of the time span, in milliseconds since 1970
     * @param to the exclusive end of the time span
     * @param lastSequence rows with a higher sequence number are skipped, so that the result is a consistent snapshot
     */
    public record Question(String sensor, List<String> quantities, long from, long to, long lastSequence) {
    }

    /** A block that still has to be read. None of its remaining rows is earlier than {@code next}. */
    private record Pending(Block block, long next) {
    }

    private final SensorHistory history;
    private final Question question;
    private final Heartbeat heartbeat;
    private final int memory;
    private final PriorityQueue<Pending> plan = new PriorityQueue<>(Comparator.comparingLong(Pending::next));
    /** The time up to which the plan is complete: it holds every block that has an unread row before this time. */
    private long horizon;
    private List<TimedRow> batch = List.of();
    private int position;
    /** The last row of the newest non-empty batch, or null before the first. */
    private TimedRow last;
    /** Rows before this time are skipped. */
    private long start;
    private Consumer<TimedRow> observer = row -> { };

    /** @param memory the approximate memory limit in bytes */
    public TimeOrderedRows(SensorHistory history, Question question, int memory, Heartbeat heartbeat) {
        this.history = history;
        this.question = question;
        this.memory = memory;
        this.heartbeat = heartbeat;
        horizon = question.from;
        start = question.from;
    }

    /** Returns whether this reader covers all rows of the other query. */
    boolean includes(Question other) {
        return question.sensor.equals(other.sensor) && question.from <= other.from && question.to >= other.to
                && question.lastSequence == other.lastSequence;
    }

    /** Sets an observer that receives every result of {@link #next}, including the final null. */
    void setObserver(Consumer<TimedRow> other) {
        observer = other;
    }

    /** Skips the rows before the given time without reading their blocks. Cheaper than a new reader, which rescans the index. */
    public void skipTo(long time) {
        start = Math.max(start, time);
        while (position < batch.size() && batch.get(position).time() < time) {
            position++;
        }
    }

    /** Returns the next row in time order, or null after the last row. */
    public TimedRow next() throws IOException {
        boolean hasRow = position < batch.size();
        if (!hasRow) {
            hasRow = fill();
        }
        TimedRow row = hasRow ? batch.get(position++) : null;
        observer.accept(row);
        return row;
    }

    /** Reads until the batch has rows. Returns false if no rows remain. */
    private boolean fill() throws IOException {
        int replans = 0;
        while (position == batch.size()) {
            boolean isPlanDone = plan.isEmpty() || plan.element().next >= horizon;
            if (isPlanDone && horizon >= question.to) {
                return false;
            }
            try {
                if (isPlanDone) {
                    planFrom(Math.max(start, horizon));
                } else if (plan.element().block.latest() < start) {
                    plan.remove();
                } else if (!readBatch()) { // expiry, a merge or a new column has moved the rows
                    if (++replans > MAX_REPLANS) {
                        throw new IOException("the file of sensor " + question.sensor + " keeps changing while it is read");
                    }
                    planFrom(resumeAt());
                }
            } catch (NoSuchFileException e) {
                throw new IOException("the file of sensor " + question.sensor + " disappeared while it was read", e);
            }
        }
        return true;
    }

    private long resumeAt() {
        return last == null ? start : Math.max(start, last.time());
    }

    private void planFrom(long from) throws IOException {
        plan.clear();
        Planner planner = FileBlocks.visit(history, question.sensor, heartbeat, () -> new Planner(from));
        horizon = planner.end;
        planner.begun.forEach(block -> plan.add(new Pending(block, from)));
        planner.later.forEach(block -> plan.add(new Pending(block, block.earliest())));
    }

    /** Collects all blocks that span the time {@code from}, and as many of the following blocks as fit in memory. */
    private final class Planner implements FileBlocks.Visitor {
        private final long from;
        private final List<Block> begun = new ArrayList<>();
        private final PriorityQueue<Block> later = new PriorityQueue<>(Comparator.comparingLong(Block::earliest).reversed());
        private long end = question.to;

        Planner(long from) {
            this.from = from;
        }

        @Override
        public void block(Block block) throws IOException {
            if (block.latest() < from || block.earliest() >= end) {
                return;
            }
            (block.earliest() <= from ? begun : later).add(block);
            if (later.size() > Math.max(1, memory / 2 / BYTES_PER_BLOCK)) {
                end = later.remove().earliest();
            }
            if (begun.size() > MAX_OVERLAPPING) {
                throw new IOException("the rows of sensor " + question.sensor + " are too far out of order to be sorted here");
            }
        }
    }

    /** Reads the next batch. Returns false if rows have moved in the file since the plan was made. */
    private boolean readBatch() throws IOException {
        List<Pending> read = new ArrayList<>();
        Batch next;
        try (CsvBlocks csv = history.open(question.sensor)) {
            next = new Batch(csv, Math.min(horizon - 1, plan.element().block.latest()));
            while (!plan.isEmpty() && plan.element().next <= next.limit) {
                heartbeat.beat();
                Block block = plan.remove().block;
                if (!next.read(block)) {
                    return false;
                }
                read.add(new Pending(block, next.firstBeyond));
            }
        }
        next.rows.sort(TimedRow::compare);
        for (Pending each : read) {
            long remaining = next.cutoff != null && each.block.latest() >= next.limit ? next.limit : each.next;
            if (remaining != Long.MAX_VALUE) {
                plan.add(new Pending(each.block, remaining));
            }
        }
        batch = next.rows;
        position = 0;
        last = batch.isEmpty() ? last : batch.getLast();
        return true;
    }

    /** Collects the rows after {@link #last} up to a time limit, which is lowered if the rows do not fit in memory. */
    private final class Batch {
        private final CsvBlocks csv;
        private final int[] columns;
        private final List<TimedRow> rows = new ArrayList<>();
        private final long from = resumeAt();
        /** The latest row time that the batch accepts, inclusive. */
        private long limit;
        /** After an overflow, the last row that was kept. */
        private TimedRow cutoff;
        private long bytes;
        /** The earliest row time in the block that was read last. The next two fields describe the same block. */
        private long earliest;
        private long latest;
        private long firstBeyond;

        Batch(CsvBlocks csv, long limit) {
            this.csv = csv;
            this.limit = limit;
            columns = question.quantities.stream().mapToInt(csv.quantities::indexOf).toArray();
        }

        /** Adds the block's matching rows. Returns false if the block's length or time range has changed since it was planned. */
        boolean read(Block block) throws IOException {
            earliest = Long.MAX_VALUE;
            latest = Long.MIN_VALUE;
            firstBeyond = Long.MAX_VALUE;
            csv.read(block.start(), block.length());
            csv.forEach(row -> take(block, row));
            return csv.length == block.length() && earliest == block.earliest() && latest == block.latest();
        }

        private void take(Block block, CsvRow stored) {
            long time = stored.time();
            earliest = Math.min(earliest, time);
            latest = Math.max(latest, time);
            if (time > limit) {
                firstBeyond = Math.min(firstBeyond, time);
            } else if (time >= from) {
                TimedRow row = new TimedRow(csv.buf, block.start(), stored, time, columns);
                boolean isUnread = last == null || TimedRow.compare(row, last) > 0;
                boolean isBeforeCutoff = cutoff == null || TimedRow.compare(row, cutoff) < 0;
                if (row.sequence() <= question.lastSequence && isUnread && isBeforeCutoff) {
                    add(row);
                }
            }
        }

        private void add(TimedRow row) {
            rows.add(row);
            bytes += row.bytes();
            if (bytes > memory && rows.size() > 1) {
                rows.sort(TimedRow::compare);
                rows.subList(rows.size() / 2, rows.size()).clear();
                cutoff = rows.getLast();
                limit = cutoff.time();
                bytes = rows.stream().mapToLong(TimedRow::bytes).sum();
            }
        }
    }
}
