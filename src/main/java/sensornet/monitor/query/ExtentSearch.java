package sensornet.monitor.query;

import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import sensornet.domain.series.Extent;
import sensornet.replication.csvfile.CsvBlocks;
import sensornet.replication.csvfile.CsvRow;

/**
 * Finds when a file's readings begin and end within a time span. Reads only the blocks in which the span or a quantity may begin or end.
 * Not thread-safe.
 */
final class ExtentSearch {
    private final CsvBlocks csv;
    private final long from;
    private final long to;
    /** For each quantity, an upper bound on the time of its first value. The bound is exact when the search ends. */
    private final long[] began;
    private long latest = Long.MIN_VALUE;

    ExtentSearch(CsvBlocks csv, long from, long to) {
        this.csv = csv;
        this.from = from;
        this.to = to;
        began = new long[csv.quantities.size()];
        Arrays.fill(began, Long.MAX_VALUE);
    }

    /** Returns the extent, or empty if the span has no values. {@code index} is null if the file is too short to be indexed. */
    Optional<Extent> read(BlockIndex index) throws IOException {
        if (index != null) {
            index.forEach((start, block) -> {
                for (int q = 0; q < began.length && isWithin(block); q++) {
                    if (block.count(q) > 0) {
                        see(q, block.latest());
                    }
                }
            });
            index.forEach((start, block) -> {
                if (isWithin(block) ? mayHoldFirstValue(block) : block.latest() >= from && block.earliest() < to) {
                    csv.read(start, (int) (block.end() - start));
                    csv.forEach(this::add);
                }
            });
        }
        Search.readFrom(csv, index == null ? csv.headerLength : index.covered(), () -> csv.forEach(this::add));
        Map<String, Long> found = new LinkedHashMap<>();
        for (int q = 0; q < began.length; q++) {
            if (began[q] != Long.MAX_VALUE) {
                found.put(csv.quantities.get(q), began[q]);
            }
        }
        return found.values().stream().min(Long::compare).map(earliest -> new Extent(earliest, latest, found));
    }

    private boolean isWithin(BlockIndex.Entry block) {
        return block.earliest() >= from && block.latest() < to;
    }

    private boolean mayHoldFirstValue(BlockIndex.Entry block) {
        for (int q = 0; q < began.length; q++) {
            if (block.earliest() < began[q] && block.count(q) > 0) {
                return true;
            }
        }
        return false;
    }

    private void add(CsvRow row) {
        long time = row.time();
        for (int q = 0; q < began.length && time >= from && time < to; q++) {
            if (!Double.isNaN(row.value(q))) {
                see(q, time);
            }
        }
    }

    private void see(int quantity, long time) {
        began[quantity] = Math.min(began[quantity], time);
        latest = Math.max(latest, time);
    }
}
