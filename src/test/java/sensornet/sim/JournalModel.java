package sensornet.sim;

import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.replication.journal.StoreOp;

/** What a host's journal must hold, followed operation by operation as its store carries them out. */
final class JournalModel {
    private final Ledger ledger;
    private final String host;
    private final Map<Identity, Long> lastOf = new LinkedHashMap<>();
    private int[] rows = new int[64];
    private int last;
    private int committed;
    private int written;
    private int synced;
    /** Up to here the host no longer holds the entries; the model still knows them. */
    private int trimmed;
    private JournalModel adopting;
    private long adoptingUpTo;

    JournalModel(Ledger ledger, String host) {
        this.ledger = ledger;
        this.host = host;
    }

    JournalModel copy(String host) {
        JournalModel copy = new JournalModel(ledger, host);
        copy.lastOf.putAll(lastOf);
        copy.rows = rows.clone();
        copy.last = last;
        copy.committed = committed;
        copy.written = written;
        copy.trimmed = trimmed;
        copy.synced = written; // whoever made the copy has forced it
        return copy;
    }

    /** Checks contiguity, G2 and G4 while it appends. */
    void append(Entries entries) {
        if (entries.first() != last + 1) {
            throw new Violation("contiguity", host + " appends " + entries.first() + " after " + last);
        }
        int[] ids = ledger.lookUp(entries.run(), host + " journal " + entries.first());
        long expected = lastOf.getOrDefault(entries.run().origin(), 0L) + 1;
        if (entries.run().firstN() != expected && !ledger.haveLeft(entries.run().origin(), expected, entries.run().firstN())) {
            throw new Violation("G2-G4-counters", host + " appends " + entries.run().origin() + " #"
                    + entries.run().firstN() + " at seq " + entries.first() + ", expected #" + expected);
        }
        lastOf.put(entries.run().origin(), entries.run().lastN());
        if (last + ids.length > rows.length) {
            rows = Arrays.copyOf(rows, Math.max(rows.length * 2, last + ids.length));
        }
        System.arraycopy(ids, 0, rows, last, ids.length);
        last += ids.length;
    }

    void cut(long upTo) {
        long to = upTo < trimmed ? 0 : upTo; // a journal that begins later is gone as a whole
        trimmed = to == 0 ? 0 : trimmed;
        if (last > to) {
            last = (int) to;
            lastOf.clear();
            for (int i = 0; i < last; i++) {
                Ledger.Reading r = ledger.reading(rows[i]);
                lastOf.put(r.origin(), r.n());
            }
        }
        committed = Math.min(committed, last);
        written = Math.min(written, last);
        synced = Math.min(synced, last);
    }

    /** The journal begins after entry {@code upTo} now. */
    void trim(long upTo) {
        if (upTo > committed) {
            throw new Violation("contiguity", host + " trims up to " + upTo + " but has shown " + committed);
        }
        for (; trimmed < upTo; trimmed++) {
            ledger.left(rows[trimmed]);
        }
    }

    /** It becomes one that begins after the first {@code upTo} entries of that other one. */
    void adopt(JournalModel other, long upTo) {
        cut(0);
        rows = other.rows.clone();
        last = (int) upTo;
        lastOf.putAll(other.countersIn(upTo));
        committed = last;
        trimmed = last;
    }

    /** The highest counter of each origin in the first {@code upTo} entries. */
    Map<Identity, Long> countersIn(long upTo) {
        Map<Identity, Long> counters = new LinkedHashMap<>();
        for (int i = 0; i < upTo; i++) {
            counters.put(ledger.reading(rows[i]).origin(), ledger.reading(rows[i]).n());
        }
        return counters;
    }

    int trimmed() {
        return trimmed;
    }

    void commit(long upTo) {
        if (upTo > last) {
            throw new Violation("contiguity", host + " commits " + upTo + " but its journal ends at " + last);
        }
        committed = (int) Math.max(committed, upTo);
    }

    /** The store wrote everything; with {@code force} a power cut does not take it away any more. */
    void wrote(boolean force) {
        written = last;
        if (force) {
            synced = last;
        }
    }

    /** The process died in the middle of that operation: it may be on the disk, in part or in full. */
    void mayHaveExecuted(StoreOp op) {
        if (op instanceof StoreOp.Append append) {
            append(append.entries());
        } else if (op instanceof StoreOp.Cut cut) {
            written = (int) Math.min(written, cut.to());
            synced = (int) Math.min(synced, cut.to());
        }
    }

    /** The process died while it took another journal's beginning for its own: the next one finds that, or nothing. */
    void mayHaveAdopted(JournalModel other, long upTo) {
        adopting = other;
        adoptingUpTo = upTo;
        written = 0;
        synced = 0;
    }

    /** Where the journal on the disk begins, for a process that starts. */
    void begins(long foundTrimmed) {
        if (adopting != null && foundTrimmed == adoptingUpTo) {
            adopt(adopting, adoptingUpTo);
        }
        adopting = null;
        if (foundTrimmed > trimmed) {
            committed = Math.max(committed, (int) foundTrimmed);
            trim(foundTrimmed);
        }
        trimmed = (int) foundTrimmed;
    }

    /** What a power cut leaves for certain. */
    void powerCut() {
        written = synced;
    }

    /** Damage may have taken the entries after {@code seq}, although they were written. */
    void damagedAfter(int seq) {
        written = Math.min(written, seq);
        synced = Math.min(synced, seq);
    }

    private void noteLost(int upTo) {
        for (int i = upTo; i < last; i++) {
            ledger.lost(rows[i]);
        }
    }

    /** As found on the disk by a process that starts; if that disk honours flushes, it may rely on all of it from now on. */
    void recovered(int foundLast, int foundCommitted, boolean forced) {
        noteLost(foundLast);
        cut(foundLast);
        committed = foundCommitted;
        written = last;
        synced = forced ? last : Math.min(synced, last);
    }

    /** A start has given some of the entries other origins, or other numbers. */
    void repairedTo(JournalModel found) {
        noteLost(written);
        rows = found.rows.clone();
        last = found.last;
        lastOf.clear();
        lastOf.putAll(countersIn(last));
    }

    void clear() {
        noteLost(trimmed);
        trimmed = 0;
        cut(0);
        lastOf.clear();
    }

    /** The reading at {@code seq}, from 1 on; -1 if there is none. */
    int at(long seq) {
        return seq >= 1 && seq <= last ? rows[(int) seq - 1] : -1;
    }

    /** The readings that it holds or has held before they expired, each as its origin took it. */
    BitSet readings() {
        BitSet readings = new BitSet();
        IntStream.range(0, last).forEach(i -> readings.set(ledger.whole(rows[i])));
        return readings;
    }

    int last() {
        return last;
    }

    int committed() {
        return committed;
    }

    /** How far it is in the file: survives the end of the process. */
    int written() {
        return written;
    }

    /** How far it is forced to the disk. */
    int synced() {
        return synced;
    }

    /** Whether it has a reading under a stand-in origin that the other one has not at that place. */
    boolean hasStandInUnlike(JournalModel other) {
        return IntStream.rangeClosed(trimmed + 1, last).anyMatch(seq -> ledger.isStandIn(at(seq)) && at(seq) != other.at(seq));
    }

    /** How many entries at the beginning of both journals are the same. */
    int commonWith(JournalModel other) {
        int common = 0;
        while (common < Math.min(last, other.last) && rows[common] == other.rows[common]) {
            common++;
        }
        return common;
    }

    /** Null if equal, else where they differ. */
    String difference(JournalModel other) {
        int to = Math.min(last, other.last);
        for (int i = 0; i < to; i++) {
            if (rows[i] != other.rows[i]) {
                return "seq " + (i + 1) + ": " + host + " has " + ledger.reading(rows[i]) + ", " + other.host + " has "
                        + ledger.reading(other.rows[i]);
            }
        }
        return last == other.last ? null : host + " ends at " + last + ", " + other.host + " at " + other.last;
    }
}
