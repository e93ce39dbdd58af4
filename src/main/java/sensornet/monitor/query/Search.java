package sensornet.monitor.query;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import sensornet.domain.choice.ChosenTitle;
import sensornet.replication.csvfile.CsvBlocks;
import sensornet.replication.csvfile.CsvRow;

/**
 * Answers one question from the index of a sensor. From the CSV file it reads only blocks that belong to several parts of
 * the answer, and the rows after the end of the index. Not thread-safe.
 */
final class Search {
    /** Takes the rows of some blocks. */
    interface Visitor {
        /**
         * Whether to read a block whose times lie between these, both inclusive. It may be asked about many blocks at once, and in any order.
         * Rows that no block holds yet always come.
         */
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

    /** The times of all readings, and the first quantity with values. */
    record Extent(long earliest, long latest, String quantity) {
    }

    /** @param column in the index; -1 for a derived quantity, for which every row is read */
    private record Line(int column, ToDoubleFunction<CsvRow> value, Buckets parts) {
    }

    Extent extent() throws IOException {
        Overview all = new Overview();
        return new Extent(all.earliest, all.latest, csv.quantities.isEmpty() ? "" : csv.quantities.get(all.quantity()));
    }

    /** Answers for several quantities in one pass, leaving out those that the file does not give. The parts of all begin at the same times. */
    Map<String, Buckets> answer(Selection selection, Set<String> quantities, long from, long to, int points) throws IOException {
        Map<String, Buckets> answers = new LinkedHashMap<>();
        List<Line> lines = new ArrayList<>();
        for (String name : Stream.concat(csv.quantities.stream(), selection.computed()).distinct().filter(quantities::contains).toList()) {
            int column = csv.quantities.indexOf(name);
            DoubleBinaryOperator formula = selection.derived().get(name);
            ChosenTitle title = selection.titles().get(name);
            int main = title == null ? -1 : ChosenTitle.COLUMNS.indexOf(title.column());
            answers.put(name, new Buckets(from, to, points));
            lines.add(new Line(column, column >= 0 ? row -> row.value(column) : title != null ? row -> title.asSent(row.value(main))
                    : row -> formula.applyAsDouble(row.value(0), row.value(1)), answers.get(name)));
        }
        if (lines.isEmpty()) {
            return answers;
        }
        boolean isIndexed = lines.stream().allMatch(line -> line.column() >= 0);
        index.forEach((start, record) -> {
            if (isIndexed && lines.get(0).parts().areTogether(record.earliest(), record.latest())
                    && !selection.excludes(record.earliest(), record.latest())) {
                for (Line line : lines) {
                    record.addTo(line.parts().at(record.earliest()), line.column());
                }
            } else if (record.latest() >= from && record.earliest() < to) {
                csv.read(start, (int) (record.end() - start));
                addRows(lines, selection);
            }
        });
        readRest(() -> addRows(lines, selection));
        return answers;
    }

    private void addRows(List<Line> lines, Selection selection) {
        csv.forEach(row -> {
            long time = row.time();
            if (lines.get(0).parts().contains(time) && !selection.excludes(time, time)) {
                for (Line line : lines) {
                    double value = line.value().applyAsDouble(row);
                    if (!Double.isNaN(value)) {
                        line.parts().at(time).add(value);
                    }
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
        long skipped = index.unwanted(visitor);
        index.forEach(skipped, (start, record) -> { }); // a damaged index must show before any row is handed over, or rows would come twice
        index.forEach(skipped, (start, record) -> {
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
