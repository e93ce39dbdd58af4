package sensornet.sim;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.LongSupplier;
import sensornet.replication.journal.Recovered;
import sensornet.replication.journal.StoreEvents;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.MemoryDisk;

/** A host's disk: outlives the processes that open a store on it. */
interface SimDisk {

    /** The store of one process, as {@link sensornet.replication.store.Store}. */
    interface OpenStore {
        Recovered open() throws IOException;

        void deliverAhead(List<StoreOp> batch, int maxRows) throws IOException;

        void execute(StoreOp op, StoreEvents events) throws IOException;

        void sync() throws IOException;

        long executed();

        boolean deliver(int maxRows) throws IOException;

        long deliveredUpTo();

        void close() throws IOException;
    }

    /**
     * @param honoursFlushes see {@link Plan#honoursFlushes}
     * @param longHistory whether old entries are sealed within a run, as if there were very many
     * @param nanos of the simulated time
     * @param clock milliseconds since 1970, as the host has them
     */
    OpenStore store(boolean keepData, boolean honoursFlushes, boolean longHistory, LongSupplier nanos, LongSupplier clock);

    /** After that many further changes nothing reaches the disk any more: the process dies there. */
    void stopAfter(long changes);

    void crash(MemoryDisk.Loss loss, Rng rng);

    /** Only so many bytes fit on it any more; {@code Long.MAX_VALUE} = plenty. */
    void fillUp(long bytes);

    /** Somebody deletes the CSV files while no process runs. */
    void deleteCsvFiles();

    /** All files by name, as a backup copies them while no process runs. */
    Map<String, byte[]> backup();

    void restore(Map<String, byte[]> backup);

    /** How often a file or the directory has been forced. */
    long flushes();

    /** How often the stores on this disk have reported damage. */
    int findings();

    /** The CSV files by name. */
    SortedMap<String, byte[]> csvFiles();
}
