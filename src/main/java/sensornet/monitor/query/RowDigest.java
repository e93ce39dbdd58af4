package sensornet.monitor.query;

import java.io.IOException;
import java.security.MessageDigest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import sensornet.replication.csvfile.CsvBlocks;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.csvfile.CsvLine;
import sensornet.replication.csvfile.CsvRow;

/** Hashes a range of a sensor's rows in file order. Each row is hashed with its line feed and without trailing commas. */
public final class RowDigest {
    private static final long INDEX_NANOS = TimeUnit.SECONDS.toNanos(15);

    private RowDigest() {
    }

    /** Adds the selected rows to the digest. Whole rows are hashed, so the quantities in {@code rows} are ignored. */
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

    /** Returns the columns that follow the six fixed ones in the sensor's file, in the order in which they are hashed. */
    public static List<String> extraColumns(SensorHistory history, String sensor) throws IOException {
        try (CsvBlocks csv = history.open(sensor)) {
            CsvHeader header = CsvHeader.parse(csv.buf, 0, Math.max(0, csv.headerLength - 1), CsvHeader.MOST_FURTHER);
            return header == null ? List.of() : header.further();
        }
    }

    static void feed(MessageDigest digest, byte[] line, int from, int to) {
        digest.update(line, from, CsvLine.end(line, from, to) - from);
        digest.update((byte) '\n');
    }
}
