package sensornet.replication.store.journal;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import sensornet.replication.store.disk.BytesKey;

/** Finds the first reading of a journal whose row is missing because the file of its sensor ends before it. */
public final class MissingRows {
    private final Map<BytesKey, Long> lastRows = new HashMap<>();
    private final BytesKey probe = new BytesKey();
    private final Payloads payloads = new Payloads();
    /** No file ends before this row. */
    private final long least;
    private long first = Long.MAX_VALUE;

    /** @param lastRows for each sensor that has a file the sequence number of its last row */
    public MissingRows(Map<String, Long> lastRows) {
        lastRows.forEach((sensor, last) -> this.lastRows.put(BytesKey.of(sensor), last));
        least = lastRows.values().stream().mapToLong(last -> last).min().orElse(Long.MAX_VALUE);
    }

    /** Looks at a run; they come in their order. */
    public void look(JournalLine line) throws IOException {
        if (first == Long.MAX_VALUE && line.last() > least) {
            payloads.forEach(line.first, line.buf, line.payloadFrom, line.payloadTo, line.first, line.last(), this::look);
        }
    }

    private void look(long seq, Row row) {
        Long last = row.isReading() ? lastRows.get(probe.set(row.buf(), row.idFrom(), row.idTo())) : null;
        if (last != null && last < seq) {
            first = Math.min(first, seq);
        }
    }

    /** The highest possible number if no row is missing. */
    public long first() {
        return first;
    }
}
