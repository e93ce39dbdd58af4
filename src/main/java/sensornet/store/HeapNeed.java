package sensornet.store;

import java.io.IOException;
import sensornet.csvfile.CsvName;

/**
 * Refuses a directory with more sensors than the heap can take. It counts beforehand, because the service ends at the first
 * {@code OutOfMemoryError} without a word of advice, and systemd would start it again and again.
 */
final class HeapNeed {
    /** A start holds at least so much for each sensor. */
    private static final long LEAST_BYTES = 640;
    /** With so much for each sensor, the peer also runs and answers questions. */
    private static final long AMPLE_BYTES = 2_048;

    private HeapNeed() {
    }

    /** @throws IOException one line that names the way out */
    static void check(Disk disk, long heapBytes) throws IOException {
        long sensors = disk.count(CsvName.SUFFIX);
        if (sensors * LEAST_BYTES > heapBytes) {
            throw new IOException("data directory " + disk + " holds " + sensors + " sensors, too many for a heap of " + (heapBytes >> 20)
                    + " MB: start with java -Xmx" + (sensors * AMPLE_BYTES >> 20)
                    + "m (for the service, set JAVA_OPTS in peer.env); --max-sensors "
                    + "limits the number of sensors, and --keep-for lets old ones expire; nothing was changed");
        }
    }
}
