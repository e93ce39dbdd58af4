package sensornet.sim;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import sensornet.replication.journal.Recovered;
import sensornet.replication.journal.StoreEvents;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.Store;
import sensornet.replication.store.Stores;

/** The real store over a disk in memory. */
final class StoreOnDisk implements SimDisk {
    /** So few bytes that old entries are sealed within a run. */
    private static final int SEALED = 4_000;
    private final MemoryDisk disk;
    private Store newest;
    private int findings;

    StoreOnDisk(MemoryDisk disk) {
        this.disk = disk;
    }

    /** Changes bytes of the journal under the running store, and has a reader report that. */
    void rot(byte[] journal) {
        rot("journal", journal);
    }

    /** The same for any file. */
    void rot(String name, byte[] content) {
        disk.rot(name, content);
        newest.checkSoon();
    }

    /** A power failure in which {@link MemoryDisk} keeps the names, and loses all unflushed appends and truncations. */
    void undoUnflushedTruncations() {
        disk.crash(new RandomGenerator() {
            @Override
            public boolean nextBoolean() {
                return true;
            }

            @Override
            public long nextLong() {
                return 0;
            }
        }, MemoryDisk.Loss.UNFORCED);
    }

    @Override
    public long flushes() {
        return disk.flushes();
    }

    @Override
    public int findings() {
        return findings;
    }

    @Override
    public OpenStore store(boolean keepData, boolean honoursFlushes, boolean longHistory, LongSupplier nanos, LongSupplier clock) {
        Store store = new Store(disk, keepData, nanos, clock, null, longHistory ? SEALED : 8 << 20);
        store.onDamage(what -> findings++);
        newest = store;
        return new OpenStore() {
            @Override
            public Recovered open() throws IOException {
                return store.open(0);
            }

            @Override
            public void deliverAhead(List<StoreOp> batch, int maxRows) throws IOException {
                store.deliverAhead(batch, maxRows);
            }

            @Override
            public void execute(StoreOp op, StoreEvents events) throws IOException {
                store.execute(op, events);
            }

            @Override
            public void sync() throws IOException {
                if (honoursFlushes) {
                    store.sync();
                } else {
                    disk.withIgnoredFlushes(store::sync);
                }
            }

            @Override
            public long executed() {
                return store.executed();
            }

            @Override
            public boolean deliver(int maxRows) throws IOException {
                return Stores.deliver(store, maxRows);
            }

            @Override
            public long deliveredUpTo() {
                return store.deliveredUpTo();
            }

            @Override
            public void close() throws IOException {
                store.close();
            }
        };
    }

    @Override
    public void stopAfter(long changes) {
        disk.stopAfter(changes);
    }

    @Override
    public void crash(MemoryDisk.Loss loss, Rng rng) {
        disk.crash(rng.generator(), loss);
    }

    @Override
    public void fillUp(long bytes) {
        disk.fillUp(bytes);
    }

    @Override
    public void deleteCsvFiles() {
        for (String name : csvFiles().keySet()) {
            try {
                disk.delete(name);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Override
    public Map<String, byte[]> backup() {
        return disk.backup();
    }

    @Override
    public void restore(Map<String, byte[]> backup) {
        disk.restore(backup);
    }

    @Override
    public SortedMap<String, byte[]> csvFiles() {
        SortedMap<String, byte[]> files = new TreeMap<>();
        for (String name : disk.list()) {
            if (name.endsWith(".csv")) {
                files.put(name, disk.content(name));
            }
        }
        return files;
    }
}
