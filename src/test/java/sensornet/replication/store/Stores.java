package sensornet.replication.store;

import java.io.IOException;
import sensornet.replication.store.disk.Disk;

/** Drives a {@link Store} on the test's own thread, in place of a {@link StoreThread}. */
public final class Stores {
    private Stores() {
    }

    /** Returns a store with the real clocks and without an archive. */
    public static Store on(Disk disk, boolean keepData) {
        return new Store(disk, keepData, System::nanoTime, System::currentTimeMillis, null);
    }

    /** Writes at most that many rows, and does one piece of the background work. Returns whether there is more to do. */
    public static boolean deliver(Store store, int maxRows) throws IOException {
        store.deliverRows(maxRows);
        store.tidy(maxRows, () -> false);
        return hasBacklog(store);
    }

    /** Returns whether {@link #deliver} has work. */
    public static boolean hasBacklog(Store store) {
        return store.hasBacklog(true);
    }
}
