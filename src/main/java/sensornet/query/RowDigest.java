package sensornet.query;

import java.io.IOException;
import java.security.MessageDigest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import sensornet.csvfile.CsvLine;
import sensornet.csvfile.CsvRow;

/** Feeds a digest with some rows of a sensor in the order of its file: each with its line feed, and without the commas at its end. */
public final class RowDigest {
    private static final long INDEX_NANOS = TimeUnit.SECONDS.toNanos(15);

    private RowDigest() {
    }

    /** @param rows its quantities do not matter: rows are taken whole */
    public static void update(MessageDigest digest, SensorHistory history, TimeOrderedRows.Question rows, Heartbeat heartbeat)
            throws IOException {
        history.visit(rows.sensor(), System.nanoTime() + INDEX_NANOS, true, csv -> new Search.Visitor() {
            @Override
            public boolean wants(long earliest, long latest) throws IOException {
                boolean overlaps = latest >= rows.from() && earliest < rows.to();
                if (overlaps) {
                    heartbeat.beat();
                }
                return overlaps;
            }

            @Override
            public void row(List<String> quantities, CsvRow row) {
                long time = row.time();
                if (time >= rows.from() && time < rows.to() && row.sequence() <= rows.lastSequence()) {
                    feed(digest, csv.buf, row.from(0), row.to(row.fields() - 1));
                }
            }
        });
    }

    static void feed(MessageDigest digest, byte[] line, int from, int to) {
        digest.update(line, from, CsvLine.end(line, from, to) - from);
        digest.update((byte) '\n');
    }
}
