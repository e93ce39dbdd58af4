package sensornet.sim;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import sensornet.client.ReadingProgress;
import sensornet.replication.journal.JournalState;
import sensornet.replication.journal.Positions;

/**
 * Programs that read what the peers have delivered, as {@code tail} does: each from any living peer, on any side of a partition,
 * some rows at a time. Some are killed and go on from an older state. Each must get each reading exactly once, counted from the
 * state that it goes on from. No counter tells a reader that it has had a reading under another origin, so such a one may come twice.
 */
final class Readers {
    private static final int READERS = 1;
    private static final String ONCE = "readers-get-each-once";

    private final Simulation sim;
    private final Rng rng;
    private final List<Reader> readers = new ArrayList<>();

    /** What a reader knows, and what it has had, now and when it last wrote that down. */
    private static final class Reader {
        private ReadingProgress progress = new ReadingProgress();
        private BitSet had = new BitSet();
        private String saved = progress.text();
        private BitSet hadThen = new BitSet();

        private void save() {
            saved = progress.text();
            hadThen = (BitSet) had.clone();
        }

        private void restart() {
            progress = ReadingProgress.parse(saved);
            had = (BitSet) hadThen.clone();
        }
    }

    Readers(Simulation sim, Rng rng) {
        this.sim = sim;
        this.rng = rng;
    }

    void begin() {
        for (int i = 0; i < READERS; i++) {
            Reader reader = new Reader();
            readers.add(reader);
            next(reader, rng.spread(50, 2_000));
        }
    }

    private void next(Reader reader, long meanMs) {
        sim.clock.after(rng.between(1, 2 * meanMs) * SimClock.MS, () -> {
            read(reader, rng.pick(sim.hosts), rng.spread(1, 500));
            if (rng.chance(0.3)) {
                reader.save();
            } else if (rng.chance(0.1)) {
                sim.happened("readers killed", 1);
                reader.restart();
            }
            next(reader, meanMs);
        });
    }

    /** What a peer's answer to {@code /readings?after=POSITION} does, at one instant. */
    private void read(Reader reader, SimHost host, long most) {
        SimPeer peer = host.peer();
        JournalState state = peer == null || host.paused() ? null : peer.protocol().journal();
        if (state == null) {
            return;
        }
        String position = reader.progress.position() == null ? Positions.START : reader.progress.position();
        Positions positions = new Positions(state.views());
        long common = positions.common(position);
        if (common < Positions.number(position)) {
            sim.happened("readers in another history", 1);
        }
        long to = Math.min(common + most, Math.min(host.journal().last(), peer.store().deliveredUpTo()));
        for (long seq = Math.max(common, host.journal().trimmed()) + 1; seq <= to; seq++) {
            take(reader, host, host.journal().at(seq));
        }
        if (to > common) {
            reader.progress.reached(positions.of(to));
        }
    }

    private void take(Reader reader, SimHost host, int reading) {
        Ledger.Reading r = sim.ledger.reading(reading);
        boolean isNew = reader.progress.isNew(r.origin().toString(), r.n());
        if (isNew == reader.had.get(sim.ledger.whole(reading)) && !sim.ledger.hasLeft(reading)
                && !(isNew && sim.ledger.hadStandIn(reading))) {
            throw new Violation(ONCE, "a reader of " + host + (isNew ? " gets " + r + " again" : " drops " + r + ", which it never had"));
        }
        reader.had.set(sim.ledger.whole(reading)); // perhaps it has had the one without its further quantities
        reader.progress.note(r.origin().toString(), r.n());
    }

    /** All is well again, and every peer has the same: whoever is asked, nothing may be missing. */
    void finish() {
        for (Reader reader : readers) {
            SimHost host = rng.pick(sim.hosts);
            read(reader, host, Integer.MAX_VALUE);
            for (int seq = 1; seq <= host.journal().last(); seq++) {
                if (!reader.had.get(sim.ledger.whole(host.journal().at(seq))) && !sim.ledger.hasLeft(host.journal().at(seq))) {
                    throw new Violation(ONCE, "a reader never got " + sim.ledger.reading(host.journal().at(seq)) + ", row " + seq + " of "
                            + host + ", and is at " + reader.progress.position());
                }
            }
        }
    }
}
