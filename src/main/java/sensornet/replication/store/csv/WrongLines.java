package sensornet.replication.store.csv;

import java.io.IOException;
import sensornet.model.payload.Scan;
import sensornet.replication.csvfile.CsvLine;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.journal.LineScanner;

/** Guesses whether a CSV file differs from the journal because someone saved it from a spreadsheet. */
final class WrongLines {
    private WrongLines() {
    }

    /**
     * Returns whether the file has changes that a failing SD card would not cause: several rows are out of order, or the first line is a
     * data row or contains a semicolon.
     */
    static boolean areEdited(Disk disk, String name) throws IOException {
        boolean isEdited = false;
        long[] before = new long[3]; // the last three sequence numbers, oldest first
        try (DiskFile file = disk.open(name).salvaged()) {
            for (LineScanner lines = new LineScanner(file, 0); lines.next(); ) {
                long seq = CsvLine.sequence(lines.buf, lines.from, lines.to);
                isEdited |= lines.offset == 0 && (seq > 0 || Scan.indexOf(lines.buf, lines.from, lines.to, (byte) ';') < lines.to);
                if (seq > 0) {
                    isEdited |= before[0] > before[2] && before[1] > seq;
                    before = new long[] {before[1], before[2], seq};
                }
            }
        }
        return isEdited;
    }
}
