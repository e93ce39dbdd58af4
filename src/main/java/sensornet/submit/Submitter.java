package sensornet.submit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import sensornet.model.Run;
import sensornet.payload.Payload;
import sensornet.sensor.limit.Refusal;
import sensornet.sensor.limit.SensorLimit;
import sensornet.submit.KnownReadings.Match;
import sensornet.submit.Submitted.Outcome;

/** Submits readings through the sensor limit, and waits until every member has them (G5) or the time is up. Any thread. */
public final class Submitter {
    private static final long LONGEST_PAUSE_MS = 20;

    private final OutboxPort outbox;
    private final SensorLimit limit;
    private final KnownReadings known;
    /** Held from the look into the record until the outbox has the readings, so that two requests never both find a reading new. */
    private final ReentrantLock turn = new ReentrantLock(true);

    public Submitter(OutboxPort outbox, SensorLimit limit, KnownReadings known) {
        this.outbox = outbox;
        this.limit = limit;
        this.known = known;
    }

    /** Submits every reading, also one that the record has. */
    public Submitted submit(ReadingBatch batch, Duration patience) throws InterruptedException {
        Attempt attempt = new Attempt(patience);
        attempt.put(batch, index -> true);
        return attempt.confirm();
    }

    /** The same for payloads that the caller has checked, joined by {@code ;}. They are not parsed again. */
    public Submitted submitChecked(byte[] payloads, Duration patience) throws InterruptedException {
        Attempt attempt = new Attempt(patience);
        attempt.put(payloads);
        return attempt.confirm();
    }

    /**
     * Submits the readings that the record lacks. It first waits for all that this peer has taken before, so a batch that timed out may be
     * sent again. Only a reading that another peer takes at the same moment can be recorded twice.
     */
    public Submitted submitNew(ReadingBatch batch, Duration patience) throws IOException, InterruptedException {
        Attempt attempt = new Attempt(patience);
        if (!turn.tryLock(patience.toNanos(), TimeUnit.NANOSECONDS)) {
            return attempt.result(Outcome.TIMED_OUT);
        }
        try {
            if (!attempt.await(outbox.barrier())) {
                return attempt.result(Outcome.TIMED_OUT);
            }
            List<Match> matches = known.match(batch);
            attempt.put(batch, index -> matches.get(index) != Match.KNOWN);
        } finally {
            turn.unlock();
        }
        return attempt.confirm();
    }

    /** Waits until this peer's files show the group's record and all that this peer has taken. False if the time ran out. */
    public boolean awaitRecord(Duration patience) throws InterruptedException {
        return new Attempt(patience).await(outbox.barrier());
    }

    /** One call. */
    private final class Attempt {
        private final long deadline;
        private final List<Refusal> refused = new ArrayList<>();
        private int taken;
        private int skipped;
        /** The outbox stayed full. Later readings are then held back too, so that those of a sensor keep their order. */
        private boolean stuck;

        Attempt(Duration patience) {
            deadline = System.nanoTime() + patience.toNanos();
        }

        void put(ReadingBatch batch, IntPredicate wanted) throws InterruptedException {
            ByteArrayOutputStream run = new ByteArrayOutputStream();
            List<Integer> places = new ArrayList<>();
            for (int i = 0; i < batch.size() && !stuck; i++) {
                if (!wanted.test(i)) {
                    skipped++;
                    continue;
                }
                byte[] payload = batch.payload(i);
                if (run.size() + 1 + payload.length > Run.MAX_BYTES) {
                    pass(run, places);
                }
                if (run.size() > 0) {
                    run.write(Payload.SEPARATOR);
                }
                run.writeBytes(payload);
                places.add(i);
            }
            pass(run, places);
        }

        private void pass(ByteArrayOutputStream run, List<Integer> places) throws InterruptedException {
            if (!places.isEmpty() && !stuck) {
                pass(run.toByteArray(), places::get);
            }
            run.reset();
            places.clear();
        }

        void put(byte[] payloads) throws InterruptedException {
            for (int from = 0, to; from < payloads.length && !stuck; from = to + 1) {
                to = Math.min(payloads.length, from + Run.MAX_BYTES);
                while (to < payloads.length && payloads[to] != Payload.SEPARATOR) {
                    to--;
                }
                int before = taken + refused.size();
                pass(Arrays.copyOfRange(payloads, from, to), index -> before + index);
            }
        }

        /** @param place from an index in the run to the one in the batch */
        private void pass(byte[] run, IntUnaryOperator place) throws InterruptedException {
            Duration left = Duration.ofNanos(Math.max(0, Math.min(deadline - System.nanoTime(), SensorLimit.PATIENCE.toNanos())));
            for (Refusal refusal : limit.submit(run, this::intoOutbox, left)) {
                refused.add(new Refusal(place.applyAsInt(refusal.index()), refusal.sensor(), refusal.reason()));
            }
        }

        private void intoOutbox(byte[] payloads, int count) throws InterruptedException {
            stuck = stuck || !await(() -> outbox.tryPut(payloads, count));
            taken += stuck ? 0 : count;
        }

        Submitted confirm() throws InterruptedException {
            return result(!stuck && (taken == 0 || await(outbox.barrier())) ? Outcome.CONFIRMED : Outcome.TIMED_OUT);
        }

        Submitted result(Outcome outcome) {
            return new Submitted(outcome, taken, skipped, refused);
        }

        /** Asks again and again: a signal from the store would cost every reading something, and few have somebody waiting. */
        boolean await(BooleanSupplier condition) throws InterruptedException {
            for (long asked = 0; !condition.getAsBoolean(); asked++) {
                if (System.nanoTime() - deadline >= 0) {
                    return false;
                }
                Thread.sleep(Math.min(LONGEST_PAUSE_MS, 1 + asked / 4));
            }
            return true;
        }
    }
}
