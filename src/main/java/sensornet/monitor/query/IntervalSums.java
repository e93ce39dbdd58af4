package sensornet.monitor.query;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import sensornet.domain.series.Totals;
import sensornet.replication.csvfile.CsvBlocks;
import sensornet.replication.csvfile.CsvRow;

/**
 * Aggregates one file's values over time intervals of any length. A block that lies within one interval is summed from the index, without
 * reading its rows. Not thread-safe.
 */
final class IntervalSums {
    private final CsvBlocks csv;
    private final long[] edges;
    private final long lastSequence;
    /** For each requested quantity, its index among the file's quantities, or -1 if the file lacks it. */
    private final int[] columns;
    private final Summary[][] sums;
    /** The index of the interval found last. The next row usually falls into the same interval. */
    private int interval;

    /** @param edges at least two ascending times: the start of each interval, then the end of the last interval */
    IntervalSums(CsvBlocks csv, List<String> quantities, long[] edges, long lastSequence) {
        this.csv = csv;
        this.edges = edges;
        this.lastSequence = lastSequence;
        columns = quantities.stream().mapToInt(csv.quantities::indexOf).toArray();
        sums = new Summary[edges.length - 1][columns.length];
        for (Summary[] ofInterval : sums) {
            Arrays.setAll(ofInterval, q -> new Summary());
        }
    }

    /** Returns the totals, indexed by interval and then by quantity. */
    List<List<Totals>> read(BlockIndex index, Heartbeat heartbeat) throws IOException {
        index.forEach((start, block) -> {
            boolean beginsInside = moveTo(block.earliest());
            if (beginsInside && block.latest() < edges[interval + 1] && block.lastSequence() <= lastSequence) {
                addBlock(block);
            } else if (block.latest() >= edges[0] && block.earliest() < edges[sums.length]) {
                heartbeat.beat();
                csv.read(start, (int) (block.end() - start));
                csv.forEach(this::addRow);
            }
        });
        Search.readFrom(csv, index.covered(), () -> csv.forEach(this::addRow));
        return Arrays.stream(sums).map(ofInterval -> Arrays.stream(ofInterval).map(Summary::totals).toList()).toList();
    }

    /** Selects the interval that contains the time. Returns false if there is no such interval. */
    private boolean moveTo(long time) {
        if (time < edges[0] || time >= edges[sums.length]) {
            return false;
        }
        if (time < edges[interval] || time >= edges[interval + 1]) {
            int found = Arrays.binarySearch(edges, time);
            interval = found >= 0 ? found : -found - 2;
        }
        return true;
    }

    private void addBlock(BlockIndex.Entry block) {
        for (int q = 0; q < columns.length; q++) {
            if (columns[q] >= 0) {
                block.addTo(sums[interval][q], columns[q]);
            }
        }
    }

    private void addRow(CsvRow row) {
        boolean isInside = moveTo(row.time());
        if (isInside && row.sequence() <= lastSequence) {
            for (int q = 0; q < columns.length; q++) {
                double value = columns[q] < 0 ? Double.NaN : row.value(columns[q]);
                if (!Double.isNaN(value)) {
                    sums[interval][q].addWithDecimals(value);
                }
            }
        }
    }
}
