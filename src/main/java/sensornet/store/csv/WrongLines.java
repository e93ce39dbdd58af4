package sensornet.store.csv;

import java.io.IOException;
import sensornet.csvfile.CsvLine;
import sensornet.payload.Scan;
import sensornet.store.Disk;
import sensornet.store.DiskFile;
import sensornet.store.file.LineScanner;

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
