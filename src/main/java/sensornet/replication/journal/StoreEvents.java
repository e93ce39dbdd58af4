package sensornet.replication.journal;

import java.util.List;
import sensornet.model.Base;
import sensornet.model.JournalRecord;
import sensornet.model.Run;

/** What the disk answers, in order. Called by the thread that runs the store, never while an operation is offered. */
public interface StoreEvents {
    /** At shutdown, a disk that has finished nothing for this long counts as hung. A worn SD card can need three seconds for a flush. */
    long HUNG_DISK_MS = 5_000;

    /**
     * The first {@code operations} operations ever offered, {@link StoreOp.Read} and {@link StoreOp.ReadBase} not counted, are carried out
     * and forced.
     */
    void onStored(long operations);

    /** A slow flush has ended, perhaps in the middle of an operation. So the disk does not hang. */
    default void onFlushed() {
    }

    /** Answer to {@link StoreOp.Cut}. */
    void onCut(CutResult result);

    /** Answer to {@link StoreOp.Read}. */
    void onRead(ReadResult result);

    /** Answer to {@link StoreOp.Age}: everything up to this entry is too old; 0 if nothing is. */
    default void onAged(long upTo) {
    }

    /** Precedes each {@link #onAged}: the daily limit on expiry counts the entries after this one. */
    default void onExpiryDay(long expiredBeforeToday) {
    }

    /** {@link StoreOp.Trim} is done, in the journal: it begins with entry {@code upTo + 1} now. */
    default void onTrimmed(long upTo) {
    }

    /** Answer to {@link StoreOp.ReadBase}; null if the journal begins with entry 1. */
    default void onBase(Object tag, Base base) {
    }

    /** Answer to {@link StoreOp.ReadKept}. */
    void onKept(KeptResult result);

    /** The disk is full, gone or broken; nothing more will be stored. One line for people. */
    void onStoreFailed(String reason);

    /**
     * @param state the journal after the cut
     * @param cutEntries how many entries were cut and kept
     * @param cutRows how many of them had been shown in CSV files
     * @param keptIn the file they went to, or null if there were none
     */
    record CutResult(JournalSnapshot state, long cutEntries, long cutRows, String keptIn) {
    }

    /**
     * @param records in journal order; an item of the view list stands before the first entry of its view
     * @param next the first sequence number that was not read
     * @param matches false if the asker's hash differs; then there are no records
     */
    record ReadResult(Object tag, long from, List<JournalRecord> records, long next, boolean matches) {
    }

    /**
     * @param next position for the next read
     * @param end whether everything kept has been read
     * @param leavesGaps some of these readings have a stand-in origin, or are left out for one. So their true origins lack them for good
     */
    record KeptResult(long position, List<Run> runs, long next, boolean end, boolean leavesGaps) {
    }
}
