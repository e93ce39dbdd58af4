package sensornet.query;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import sensornet.csvfile.CsvBlocks;
import sensornet.csvfile.CsvRow;

/**
 * Answers one question from the index of a sensor. From the CSV file it reads only blocks that belong to several parts of
 * the answer, and the rows after the end of the index. Not thread-safe.
 */
final class Search {
    /** Takes the rows of some blocks. */
    interface Visitor {
        /** Whether to read a block whose times lie between these, both inclusive. Rows that no block holds yet always come. */
        boolean wants(long earliest, long latest) throws IOException;

        /** @param quantities the names of the row's values */
        void row(List<String> quantities, CsvRow row);
    }

    private final CsvBlocks csv;
    private final BlockIndex index;

    Search(CsvBlocks csv, BlockIndex index) {
        this.csv = csv;
        this.index = index;
    }

    /** Null if the question has no times and there are no readings to take them from. */
    Buckets answer(SensorHistory.Question question) throws IOException {
        if (question.quantity() != null && !csv.quantities.contains(question.quantity())) {
            throw new SensorHistory.NoSuchQuantity(question.quantity(), csv.quantities);
        }
        boolean isWhole = question.quantity() != null && question.from() != null && question.to() != null;
        Overview all = isWhole ? null : new Overview();
        int quantity = question.quantity() == null ? all.quantity() : csv.quantities.indexOf(question.quantity());
        long from = question.from() == null ? all.earliest : question.from();
        long to = question.to() == null ? all.latest + 1 : question.to();
        if (from >= to) {
            return null;
        }
        int points = (int) Math.min(question.points(), to - from); // a single reading has one time, and not a hundred equal ones
        return answer(new int[] {quantity}, from, to, points)[0];
    }

    /** Answers for several quantities in one pass. The parts of all begin at the same times. */
    Buckets[] answer(int[] quantities, long from, long to, int points) throws IOException {
        Buckets[] answers = new Buckets[quantities.length];
        Arrays.setAll(answers, i -> new Buckets(from, to, points));
        if (answers.length == 0) {
            return answers;
        }
        index.forEach((start, record) -> {
            if (answers[0].areTogether(record.earliest(), record.latest())) {
                for (int i = 0; i < answers.length; i++) {
                    record.addTo(answers[i].at(record.earliest()), quantities[i]);
                }
            } else if (record.latest() >= from && record.earliest() < to) {
                csv.read(start, (int) (record.end() - start));
                addRows(answers, quantities);
            }
        });
        readRest(() -> addRows(answers, quantities));
        return answers;
    }

    private void addRows(Buckets[] answers, int[] quantities) {
        csv.forEach(row -> {
            long time = row.time();
            for (int i = 0; i < answers.length && answers[i].contains(time); i++) {
                double value = row.value(quantities[i]);
                if (!Double.isNaN(value)) {
                    answers[i].at(time).add(value);
                }
            }
        });
    }

    /** The time of the earliest reading that is not before {@code least}; {@link Long#MAX_VALUE} if there is none. */
    long earliest(long least) throws IOException {
        long[] earliest = {Long.MAX_VALUE};
        Runnable look = () -> csv.forEach(row -> {
            if (row.time() >= least) {
                earliest[0] = Math.min(earliest[0], row.time());
            }
        });
        index.forEach((start, record) -> {
            if (record.earliest() >= least) {
                earliest[0] = Math.min(earliest[0], record.earliest());
            } else if (record.latest() >= least) {
                csv.read(start, (int) (record.end() - start));
                look.run();
            }
        });
        readRest(look);
        return earliest[0];
    }

    void visit(Visitor visitor) throws IOException {
        Runnable rows = () -> csv.forEach(row -> visitor.row(csv.quantities, row));
        index.forEach((start, record) -> { }); // a damaged index must show before any row is handed over, or rows would come twice
        index.forEach((start, record) -> {
            if (visitor.wants(record.earliest(), record.latest())) {
                csv.read(start, (int) (record.end() - start));
                rows.run();
            }
        });
        readRest(rows);
    }

    /** Reads the rows after the last record: less than two blocks, or a little more in a flood. */
    private void readRest(Runnable each) throws IOException {
        readFrom(csv, index.covered(), each);
    }

    static void readFrom(CsvBlocks csv, long start, Runnable each) throws IOException {
        long at = start;
        for (long end = csv.size(); at < end; at += csv.length) {
            csv.read(at, (int) Math.min(csv.buf.length, end - at));
            if (csv.length == 0) {
                return;
            }
            each.run();
        }
    }

    /** What a question that leaves something open means: a pass over the whole index. */
    private final class Overview {
        /** Of all readings; they need not be those of the first and the last row. */
        long earliest = Long.MAX_VALUE;
        long latest = Long.MIN_VALUE;
        private final Summary[] sums = new Summary[csv.quantities.size()];

        Overview() throws IOException {
            for (int q = 0; q < sums.length; q++) {
                sums[q] = new Summary();
            }
            index.forEach((start, record) -> {
                see(record.earliest(), record.latest());
                for (int q = 0; q < sums.length; q++) {
                    record.addTo(sums[q], q);
                }
            });
            readRest(() -> csv.forEach(row -> {
                see(row.time(), row.time());
                for (int q = 0; q < sums.length; q++) {
                    if (!Double.isNaN(row.value(q))) {
                        sums[q].add(row.value(q));
                    }
                }
            }));
        }

        private void see(long from, long to) {
            earliest = Math.min(earliest, from);
            latest = Math.max(latest, to);
        }

        /** The first one with values. */
        int quantity() {
            for (int q = 0; q < sums.length; q++) {
                if (sums[q].count > 0) {
                    return q;
                }
            }
            return 0;
        }
    }
}
