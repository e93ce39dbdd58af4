package sensornet.store.csv;

import java.io.IOException;
import sensornet.csvfile.CsvLine;
import sensornet.payload.Scan;
import sensornet.store.Disk;
import sensornet.store.DiskFile;
import sensornet.store.file.LineScanner;

/** Tells from the lines of a CSV file that differs from the record whether a spreadsheet has saved it. */
final class WrongLines {
    private WrongLines() {
    }

    /** No card does this: several rows are out of their place, or the first line has a row or a semicolon. */
    static boolean areEdited(Disk disk, String name) throws IOException {
        boolean isEdited = false;
        long[] before = new long[3]; // the numbers of the last rows, the oldest first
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
