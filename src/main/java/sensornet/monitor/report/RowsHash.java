package sensornet.monitor.report;

import java.io.IOException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import sensornet.monitor.export.NamedSensor;
import sensornet.monitor.export.RecordView;
import sensornet.monitor.query.PassingDigest;
import sensornet.monitor.query.RowDigest;
import sensornet.monitor.query.TimeOrderedRows;
import sensornet.replication.csvfile.CsvName;

/**
 * Hashes only the rows that a report covers. The period is widened to whole minutes, so that the awk command that reproduces the hash can
 * compare timestamps as text, whatever their precision.
 */
final class RowsHash {
    private static final long MINUTE = 60_000;
    /** Expiry can drop and reorder a file's extra columns. This awk action restores the layout that the variable {@code extra} names. */
    private static final String IN_HASHED_LAYOUT = " { row = extra ? $1 FS $2 FS $3 FS $4 FS $5 FS $6 : $0; n = split(extra, name);"
            + " for (i = 1; i <= n; i++) row = row FS (name[i] in at ? $(at[name[i]]) : \"\"); print row }"
            + " FNR == 1 { split(\"\", at); for (i = 7; i <= NF; i++) at[$i] = i }";

    private final RecordView record;
    private final long from;
    private final long to;
    private final StringBuilder files = new StringBuilder();
    /** The value of awk's variable {@code extra} after the last of the {@link #files}. */
    private String extra = "";
    private String action = "";
    private MessageDigest digest = Fingerprint.newDigest();

    RowsHash(RecordView record, ReportPeriod period) {
        this.record = record;
        from = Math.floorDiv(period.from(), MINUTE) * MINUTE;
        to = Math.floorDiv(period.to() + MINUTE - 1, MINUTE) * MINUTE;
    }

    /** Starts hashing the rows of the sensor's first id, which is usually its only id. Pass the result to {@link #add} next. */
    PassingDigest begin(NamedSensor sensor) {
        return new PassingDigest(digest, record.history(), rowsOf(sensor.ids().get(0)));
    }

    /** Hashes the rows of all the sensor's ids. {@code begun} is the result of {@link #begin}, whether or not a reader has fed it. */
    void add(NamedSensor sensor, PassingDigest begun) throws IOException {
        for (String id : sensor.ids()) {
            if (record.history().extent(id, from, to, () -> { }).isEmpty()) {
                continue; // The file is deleted once its older rows have expired, and awk would then fail.
            }
            if (id.equals(sensor.ids().get(0))) {
                digest = begun.finish(record.heartbeat());
            } else {
                RowDigest.update(digest, record.history(), rowsOf(id), record.heartbeat());
            }
            addFile(id);
        }
    }

    private void addFile(String id) throws IOException {
        List<String> columns = RowDigest.extraColumns(record.history(), id);
        String layout = columns.size() > 1 ? String.join(",", columns) : ""; // A single extra column cannot move.
        if (!layout.equals(extra)) {
            extra = layout;
            action = IN_HASHED_LAYOUT;
            files.append(" extra=").append(layout);
        }
        files.append(" ./").append(CsvName.of(id));
    }

    private TimeOrderedRows.Question rowsOf(String id) {
        return new TimeOrderedRows.Question(id, List.of(), from, to, record.lastSequence());
    }

    /** @param why the explanation, printed in the report, of why this hash differs from that of {@code peer verify} */
    Fingerprint fingerprint(String why) {
        return new Fingerprint("this report's rows up to sequence " + record.lastSequence(), HexFormat.of().formatHex(digest.digest()),
                why + " Until one of these rows expires, this command prints the same hash in the data directory of any host or backup:",
                "awk -F, '$1 <= " + record.lastSequence() + " && $2 >= \"" + minute(from) + "\" && $2 < \"" + minute(to) + "\""
                        + action + "'" + (files.isEmpty() ? " /dev/null" : files) + " | sed 's/,*$//' | sha256sum");
    }

    private static String minute(long time) {
        return Instant.ofEpochMilli(time).toString().replaceFirst(":00Z$", "");
    }
}
