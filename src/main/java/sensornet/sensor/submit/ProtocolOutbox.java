package sensornet.sensor.submit;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import sensornet.replication.PeerProtocol;
import sensornet.replication.journal.JournalState;

/** The outbox of a running peer. */
public final class ProtocolOutbox implements OutboxPort {
    private static final long UNKNOWN = -1;

    private final PeerProtocol protocol;
    private final LongSupplier delivered;

    /** @param delivered supplies the last sequence number written to the CSV files */
    public ProtocolOutbox(PeerProtocol protocol, LongSupplier delivered) {
        this.protocol = protocol;
        this.delivered = delivered;
    }

    @Override
    public boolean tryPut(byte[] payloads, int count) {
        return protocol.tryPut(payloads, count);
    }

    @Override
    public BooleanSupplier barrier() {
        synchronized (protocol.group()) {
            return new Barrier(protocol.lastTaken());
        }
    }

    @Override
    public long committed() {
        synchronized (protocol.group()) {
            return protocol.group().journal().committed();
        }
    }

    private final class Barrier implements BooleanSupplier {
        private final long counter;
        /**
         * The sequence number to wait for: the journal's end when it was first seen to hold the readings. It does not advance with the
         * journal, since under heavy load the CSV files would never catch up.
         */
        private long sequence = UNKNOWN;
        private long resets;

        Barrier(long counter) {
            this.counter = counter;
        }

        @Override
        public boolean getAsBoolean() {
            synchronized (protocol.group()) {
                JournalState journal = protocol.group().journal();
                if (journal.resets() != resets) { // A merge may have renumbered the readings.
                    resets = journal.resets();
                    sequence = UNKNOWN;
                }
                if (sequence == UNKNOWN && protocol.group().active() && protocol.isInJournal(counter)) {
                    sequence = journal.last();
                }
                return sequence != UNKNOWN && journal.committed() >= sequence && delivered.getAsLong() >= sequence;
            }
        }
    }
}
