package sensornet.store.csv;

import java.io.IOException;
import sensornet.csvfile.CsvLine;
import sensornet.payload.Scan;
import sensornet.store.Disk;
import sensornet.store.DiskFile;
import sensornet.store.file.LineScanner;

/**
 * What the lines of a CSV file that differs from the record say of the cause.
 *
 * @param isEdited as by a spreadsheet and no card: several rows are out of their place, or the first line has a row or a semicolon
 * @param hasZeros as a power cut or a card leaves them, and no person
 * @param hasOwn there is a whole line that is no row behind the end of the journal
 */
record WrongLines(boolean isEdited, boolean hasZeros, boolean hasOwn) {
    /** @param last the last entry of the journal */
    static WrongLines of(Disk disk, String name, long offset, long last) throws IOException {
        boolean isEdited = false;
        boolean hasZeros = false;
        boolean hasOwn = false;
        long[] before = new long[3]; // the numbers of the last rows, the oldest first
        try (DiskFile file = disk.open(name).salvaged()) {
            for (LineScanner lines = new LineScanner(file, offset); lines.next(); ) {
                long seq = CsvLine.sequence(lines.buf, lines.from, lines.to);
                hasZeros |= Scan.indexOf(lines.buf, lines.from, lines.to, (byte) 0) < lines.to;
                hasOwn |= lines.complete && seq <= last;
                isEdited |= lines.offset == 0 && (seq > 0 || Scan.indexOf(lines.buf, lines.from, lines.to, (byte) ';') < lines.to);
                if (seq > 0) {
                    isEdited |= before[0] > before[2] && before[1] > seq;
                    before = new long[] {before[1], before[2], seq};
                }
            }
        }
        return new WrongLines(isEdited, hasZeros, hasOwn);
    }
}
