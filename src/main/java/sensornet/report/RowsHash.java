package sensornet.report;

import java.io.IOException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import sensornet.csvfile.CsvName;
import sensornet.export.table.NamedSensor;
import sensornet.export.table.RecordView;
import sensornet.query.PassingDigest;
import sensornet.query.RowDigest;
import sensornet.query.TimeOrderedRows;

/** The hash of a report's own rows. It takes whole minutes, so that awk can compare timestamps as text whatever digits they have. */
final class RowsHash {
    private static final long MINUTE = 60_000;

    private final RecordView record;
    private final long from;
    private final long to;
    private final StringBuilder files = new StringBuilder();
    private MessageDigest digest = Fingerprint.newDigest();

    RowsHash(RecordView record, ReportPeriod period) {
        this.record = record;
        from = Math.floorDiv(period.from(), MINUTE) * MINUTE;
        to = Math.floorDiv(period.to() + MINUTE - 1, MINUTE) * MINUTE;
    }

    /** For the first id of the sensor that is added next. Most have only one. */
    PassingDigest begin(NamedSensor sensor) {
        return new PassingDigest(digest, record.history(), rowsOf(sensor.ids().get(0)));
    }

    /** @param begun what {@link #begin} gave, whether a reader has fed it or not */
    void add(NamedSensor sensor, PassingDigest begun) throws IOException {
        digest = begun.finish(record.heartbeat());
        for (String id : sensor.ids().subList(1, sensor.ids().size())) {
            RowDigest.update(digest, record.history(), rowsOf(id), record.heartbeat());
        }
        sensor.ids().forEach(id -> files.append(" ./").append(CsvName.of(id)));
    }

    private TimeOrderedRows.Question rowsOf(String id) {
        return new TimeOrderedRows.Question(id, List.of(), from, to, record.lastSequence());
    }

    /** @param why this is not the hash of {@code verify} */
    Fingerprint fingerprint(String why) {
        return new Fingerprint("this report's rows up to sequence " + record.lastSequence(), HexFormat.of().formatHex(digest.digest()),
                why + " In the data directory of any host of the group, or of a backup, this command prints the same hash:",
                "awk -F, '$1 <= " + record.lastSequence() + " && $2 >= \"" + minute(from) + "\" && $2 < \"" + minute(to) + "\"'" + files
                        + " | sed 's/,*$//' | sha256sum");
    }

    private static String minute(long time) {
        return Instant.ofEpochMilli(time).toString().replaceFirst(":00Z$", "");
    }
}
