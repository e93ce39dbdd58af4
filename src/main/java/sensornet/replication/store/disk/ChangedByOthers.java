package sensornet.replication.store.disk;

import java.io.IOException;

/** Another program has written into, or cut, a file that this peer is writing. */
public final class ChangedByOthers extends IOException {
    public ChangedByOthers(String name) {
        super("the file " + name + " was changed by another program");
    }
}
