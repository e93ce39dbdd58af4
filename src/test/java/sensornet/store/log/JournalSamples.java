package sensornet.store.log;

import java.io.IOException;
import sensornet.journal.StoreOp;
import sensornet.model.Entries;
import sensornet.store.Disk;
import sensornet.store.RecordedEvents;
import sensornet.store.Store;
import sensornet.store.StoreFixture;
import sensornet.store.Stores;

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
