package sensornet.monitor.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import sensornet.monitor.export.NamedSensor;
import sensornet.monitor.export.RecordView;
import sensornet.replication.verify.RecordHash;

/**
 * The hash in a report's footer. It normally matches that of {@code peer verify}, a SHA-256 of the whole history, which no index can speed
 * up, and which changes whenever old rows expire. If the history is large or expires, only the report's own rows are hashed, unless
 * {@code --full-hash} is given.
 *
 * @param subject what was hashed
 * @param check instructions for reproducing the hash
 * @param command the shell command that reproduces the hash
 */
record Fingerprint(String subject, String sha256, String check, String command) {
    /** The largest history that is hashed in full by default: about a million rows, which take half a second. */
    static final long MAX_FULL_HASH_BYTES = 64L << 20;
    private static final String ONLY_ROWS = ", so only this report's rows were hashed."
            + " Use --full-hash to hash the whole history, as peer verify does.";

    /** Returns the footer's explanation of why the whole history is not hashed by default, or empty if it is. */
    static Optional<String> whyOnlyRows(ReportSource source) throws IOException {
        if (RecordHash.bytes(source.directory()) > MAX_FULL_HASH_BYTES) {
            return Optional.of("The history is large" + ONLY_ROWS);
        }
        return source.hasRetention() ? Optional.of("Old rows expire in this group" + ONLY_ROWS) : Optional.empty();
    }

    static Fingerprint ofHistory(ReportSource source, List<NamedSensor> sensors, ReportPeriod period) throws IOException {
        RecordView record = source.record();
        long last = record.lastSequence();
        MessageDigest digest = newDigest();
        boolean isWhole = RecordHash.update(digest, source.directory(), source.firstSequence(), last, () -> {
            try {
                record.heartbeat().beat();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        if (isWhole) {
            return new Fingerprint(source.firstSequence() + ".." + last, HexFormat.of().formatHex(digest.digest()),
                    "On any host or backup whose history begins at sequence " + source.firstSequence()
                            + ", this command prints the same hash:",
                    "peer verify --up-to " + last + " DIRECTORY");
        }
        RowsHash rows = new RowsHash(record, period);
        for (NamedSensor sensor : sensors) {
            rows.add(sensor, rows.begin(sensor));
        }
        return rows.fingerprint("This host's history has missing or duplicate rows: run peer verify.");
    }

    static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
