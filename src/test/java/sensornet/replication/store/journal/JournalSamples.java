package sensornet.replication.store.journal;

import java.io.IOException;
import sensornet.model.Entries;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.RecordedEvents;
import sensornet.replication.store.Store;
import sensornet.replication.store.StoreFixture;
import sensornet.replication.store.Stores;
import sensornet.replication.store.disk.Disk;

/** Data directories for tests of other packages. */
public final class JournalSamples {
    private JournalSamples() {
    }

    /** Removes the oldest readings. */
    public static void trim(Disk disk, long upTo) throws IOException {
        Store store = Stores.on(disk, true);
        store.open(0);
        store.execute(new StoreOp.Trim(upTo), new RecordedEvents());
        store.sync();
        while (Stores.hasBacklog(store)) {
            Stores.deliver(store, 100);
        }
        store.close();
    }

    /** Readings of s1, then of s2, all of them committed and shown. */
    public static void write(Disk disk, int ofFirst, int ofSecond) throws IOException {
        Store store = Stores.on(disk, true);
        RecordedEvents events = new RecordedEvents();
        store.open(0);
        store.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)), events);
        for (int n = 1; n <= ofFirst + ofSecond; n++) {
            String payload = StoreFixture.payload(n <= ofFirst ? "s1" : "s2", n);
            store.execute(new StoreOp.Append(new Entries(n, StoreFixture.run(StoreFixture.A, n, payload)), false), events);
        }
        store.execute(new StoreOp.Commit(ofFirst + ofSecond), events);
        store.sync();
        Stores.deliver(store, ofFirst + ofSecond);
        store.close();
    }
}
