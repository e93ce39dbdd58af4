package sensornet.query;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import sensornet.base.Internal;
import sensornet.csvfile.CsvBlocks;
import sensornet.csvfile.CsvRow;
import sensornet.query.FileBlocks.Block;

/**
 * Reads one sensor's rows in the order of time, although its file is in the order of arrival. It needs bounded memory, no temporary
 * file, and no open file between calls, so thousands can be read side by side.
 *
 * <p>A plan holds the next blocks by their earliest time. A batch holds the next rows: those up to the latest time of the plan's first
 * block, from every block that has any. Where blocks do not overlap, each is read once. Where they do and the batch overflows, its later
 * half is dropped and read again. Not thread-safe.
 */
public final class TimeOrderedRows {
    private static final int BYTES_A_BLOCK = 80;
    /** Blocks that all span one moment, 1.6 GB of rows. Each has to be in the plan. */
    private static final int MAX_OVERLAPPING = 100_000;
    private static final int MAX_REPLANS = 5;

    /**
     * @param from milliseconds since 1970
     * @param to the same, exclusive
     * @param lastSequence rows with a higher number are left out, so that an answer is of one moment
     */
    public record Question(String sensor, List<String> quantities, long from, long to, long lastSequence) {
    }

    /** @param next no row of the block that is still to come is earlier */
    private record Pending(Block block, long next) {
    }

    private final SensorHistory history;
    private final Question question;
    private final Heartbeat heartbeat;
    private final int memory;
    private final PriorityQueue<Pending> plan = new PriorityQueue<>(Comparator.comparingLong(Pending::next));
    /** The plan has every block with a row before this time that is still to come. */
    private long horizon;
    private List<TimedRow> batch = List.of();
    private int position;
    /** The end of the newest batch; null before the first. */
    private TimedRow last;
    /** Earlier rows are not wanted. */
    private long start;
    private Consumer<TimedRow> onlooker = row -> { };

    /** @param memory about how many bytes it may take */
    public TimeOrderedRows(SensorHistory history, Question question, int memory, Heartbeat heartbeat) {
        this.history = history;
        this.question = question;
        this.memory = memory;
        this.heartbeat = heartbeat;
        horizon = question.from;
        start = question.from;
    }

    /** Whether it gives all rows of that question. */
    boolean includes(Question other) {
        return question.sensor.equals(other.sensor) && question.from <= other.from && question.to >= other.to
                && question.lastSequence == other.lastSequence;
    }

    /** @param other gets whatever {@link #next} returns */
    void showTo(Consumer<TimedRow> other) {
        onlooker = other;
    }

    /** Leaves out the rows before that time, and does not read their blocks. A new reader would go through the whole index again. */
    @Internal
    public void skipTo(long time) {
        start = Math.max(start, time);
        while (position < batch.size() && batch.get(position).time() < time) {
            position++;
        }
    }

    /** Null after the last row. */
    public TimedRow next() throws IOException {
        boolean hasRow = position < batch.size();
        if (!hasRow) {
            hasRow = fill();
        }
        TimedRow row = hasRow ? batch.get(position++) : null;
        onlooker.accept(row);
        return row;
    }

    /** Reads until the batch has rows. False if there are no more. */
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

    /** Keeps all blocks that have begun, and as many of those that begin next as there is room for. */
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
            if (later.size() > Math.max(1, memory / 2 / BYTES_A_BLOCK)) {
                end = later.remove().earliest();
            }
            if (begun.size() > MAX_OVERLAPPING) {
                throw new IOException("the rows of sensor " + question.sensor + " are too far out of order to be sorted here");
            }
        }
    }

    /** False if the file is no longer the one that was planned. */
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
            long remaining = next.cut != null && each.block.latest() >= next.limit ? next.limit : each.next;
            if (remaining != Long.MAX_VALUE) {
                plan.add(new Pending(each.block, remaining));
            }
        }
        batch = next.rows;
        position = 0;
        last = batch.isEmpty() ? last : batch.get(batch.size() - 1);
        return true;
    }

    /** Collects the rows after {@link #last}, up to a limit that falls when they do not fit. */
    private final class Batch {
        private final CsvBlocks csv;
        private final int[] columns;
        private final List<TimedRow> rows = new ArrayList<>();
        private final long from = resumeAt();
        /** Inclusive. */
        private long limit;
        /** After an overflow, the last row that was kept. */
        private TimedRow cut;
        private long bytes;
        /** Of the block that was read last. */
        private long earliest;
        private long latest;
        private long firstBeyond;

        Batch(CsvBlocks csv, long limit) {
            this.csv = csv;
            this.limit = limit;
            columns = question.quantities.stream().mapToInt(csv.quantities::indexOf).toArray();
        }

        /** False if other rows stand in the block's place. */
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
                boolean isBeforeCut = cut == null || TimedRow.compare(row, cut) < 0;
                if (row.sequence() <= question.lastSequence && isUnread && isBeforeCut) {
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
                cut = rows.get(rows.size() - 1);
                limit = cut.time();
                bytes = rows.stream().mapToLong(TimedRow::bytes).sum();
            }
        }
    }
}
