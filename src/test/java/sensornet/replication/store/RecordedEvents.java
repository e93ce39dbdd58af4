package sensornet.replication.store;

import java.util.ArrayList;
import java.util.List;
import sensornet.model.Base;
import sensornet.replication.journal.StoreEvents;

/** Collects what a store answers. */
public class RecordedEvents implements StoreEvents {
    final List<CutResult> cuts = new ArrayList<>();
    final List<ReadResult> reads = new ArrayList<>();
    final List<KeptResult> kepts = new ArrayList<>();
    final List<String> failures = new ArrayList<>();
    public final List<Long> aged = new ArrayList<>();
    public final List<Long> trimmed = new ArrayList<>();
    public long expiredBeforeToday;
    Base base;
    volatile long stored;

    @Override
    public void onStored(long operations) {
        stored = operations;
    }

    @Override
    public void onCut(CutResult result) {
        cuts.add(result);
    }

    @Override
    public void onRead(ReadResult result) {
        reads.add(result);
    }

    @Override
    public void onAged(long upTo) {
        aged.add(upTo);
    }

    @Override
    public void onExpiryDay(long expiredBefore) {
        expiredBeforeToday = expiredBefore;
    }

    @Override
    public void onTrimmed(long upTo) {
        trimmed.add(upTo);
    }

    @Override
    public void onBase(Object tag, Base answer) {
        base = answer;
    }

    @Override
    public void onKept(KeptResult result) {
        kepts.add(result);
    }

    @Override
    public void onStoreFailed(String reason) {
        synchronized (failures) {
            failures.add(reason);
        }
    }

    public CutResult lastCut() {
        return cuts.get(cuts.size() - 1);
    }

    public ReadResult lastRead() {
        return reads.get(reads.size() - 1);
    }

    public KeptResult lastKept() {
        return kepts.get(kepts.size() - 1);
    }
}
