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
 * @param isSorted more than a single row is out of its place, which a program does and a card does not
 * @param hasZeros as a power cut or a card leaves them, and no person
 * @param hasOwn there is a whole line that is no row behind the end of the journal
 */
record WrongLines(boolean isSorted, boolean hasZeros, boolean hasOwn) {
    /** @param last the last entry of the journal */
    static WrongLines of(Disk disk, String name, long offset, long last) throws IOException {
        boolean isSorted = false;
        boolean hasZeros = false;
        boolean hasOwn = false;
        long[] before = new long[3]; // the numbers of the last rows, the oldest first
        try (DiskFile file = disk.open(name).salvaged()) {
            for (LineScanner lines = new LineScanner(file, offset); lines.next(); ) {
                long seq = CsvLine.sequence(lines.buf, lines.from, lines.to);
                hasZeros |= Scan.indexOf(lines.buf, lines.from, lines.to, (byte) 0) < lines.to;
                hasOwn |= lines.complete && seq <= last;
                if (seq > 0) {
                    isSorted |= before[0] > before[2] && before[1] > seq;
                    before = new long[] {before[1], before[2], seq};
                }
            }
        }
        return new WrongLines(isSorted, hasZeros, hasOwn);
    }
}
