package sensornet.replication.store;

import java.io.IOException;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.store.disk.Disk;

/**
 * Rejects a data directory with more sensors than fit into the heap. Without this check, the service would exit at the first
 * {@code OutOfMemoryError} with no advice, and systemd would restart it in a loop.
 */
final class HeapNeed {
    /** The minimum heap that startup needs per sensor. */
    private static final long MIN_BYTES_PER_SENSOR = 640;
    /** The recommended heap per sensor, which also lets the peer run and answer queries. */
    private static final long RECOMMENDED_BYTES_PER_SENSOR = 2_048;

    private HeapNeed() {
    }

    /** @throws IOException if the heap is too small, with a one-line message that explains the fix */
    static void check(Disk disk, long heapBytes) throws IOException {
        long sensors = disk.count(CsvName.SUFFIX);
        if (sensors * MIN_BYTES_PER_SENSOR > heapBytes) {
            throw new IOException("data directory " + disk + " holds " + sensors + " sensors, too many for a heap of " + (heapBytes >> 20)
                    + " MB: start with java -Xmx" + (sensors * RECOMMENDED_BYTES_PER_SENSOR >> 20)
                    + "m (for the service, set JAVA_OPTS in peer.env); --max-sensors "
                    + "limits the number of sensors, and --keep-for lets old ones expire; nothing was changed");
        }
    }
}
