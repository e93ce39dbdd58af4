package sensornet.listen;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.payload.Payload;
import sensornet.sensor.limit.Refusal;
import sensornet.shared.threads.PeerSharing;
import sensornet.submit.ReadingBatch;
import sensornet.submit.Submitted;
import sensornet.submit.Submitter;

/**
 * Group commit for requests: one thread takes all uploads that wait, leaves out repeats, submits the rest together, and tells their
 * senders when every member has them. A round begins after the one before is in the record, so a repeat always finds its first copy.
 *
 * <p>An upload whose sender got 503 is dropped if it has not been submitted and can be repeated: the repeat may go to another host, and
 * both would submit at the moment at which the group is back. All other uploads are kept, as far as there is room. Any thread.
 *
 * <p>A shared upload waits here for this host's turn, and its sender with it. By then another host's row is committed, or this host
 * submits its own copy. So success never rests on what another host has merely received.
 */
final class UploadQueue implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UploadQueue.class);
    private static final int MAX_BYTES = 8 << 20;
    /** What an upload takes beside its payloads. */
    private static final int OVERHEAD = 512;
    /** Bounds the memory for checking and comparing readings. */
    private static final int BATCH_BYTES = 512 * 1024;
    /** A round outlasts its requests, so that what is kept gets through a long stall. */
    private static final Duration ROUND_PATIENCE = Duration.ofHours(1);
    private static final long IDLE_SECONDS = 2;

    /** An upload that waits, and the means to tell its sender how it ended. */
    private static final class Ticket {
        private final Upload upload;
        private final ListenSettings port;
        private final boolean isShared;
        private final long arrived = PeerSharing.now();
        private final int weight;
        private final CountDownLatch done = new CountDownLatch(1);
        private volatile boolean isAbandoned;
        private volatile Rejection failure;

        Ticket(Upload upload, ListenSettings port, boolean hasGroup) {
            this.upload = upload;
            this.port = port;
            isShared = hasGroup && port.mayShare() && IntStream.range(0, upload.size()).anyMatch(i -> port.isShared(upload.sensor(i)));
            weight = Math.min(MAX_BYTES, OVERHEAD + upload.compact());
        }
    }

    /** Readings of several uploads, on their way to one call of the submitter. */
    private final class SharedBatch {
        private final boolean mayRepeat;
        private final List<Ticket> owners = new ArrayList<>();
        /** Each with a separator behind it. */
        private byte[] payloads = new byte[0];
        private int length;
        private int withoutTime;

        SharedBatch(boolean mayRepeat) {
            this.mayRepeat = mayRepeat;
        }

        void add(Ticket owner, int index) {
            int end = length + owner.upload.length(index);
            if (end >= payloads.length) {
                int expected = Math.min(BATCH_BYTES + Payload.MAX_LENGTH, 2 * length + owner.weight);
                payloads = Arrays.copyOf(payloads, Math.max(end + 1, expected));
            }
            owner.upload.copy(index, payloads, length);
            payloads[end] = Payload.SEPARATOR;
            length = end + 1;
            withoutTime += owner.upload.ownTime(index) == Upload.NO_OWN_TIME ? 1 : 0;
            owners.add(owner);
        }

        void submit() throws IOException, InterruptedException {
            if (owners.isEmpty()) {
                return;
            }
            byte[] joined = Arrays.copyOf(payloads, length - 1);
            Submitted result = mayRepeat ? submitter.submitNew(ReadingBatch.parse(joined), ROUND_PATIENCE)
                    : submitter.submitChecked(joined, ROUND_PATIENCE);
            require(result.isConfirmed());
            times.recorded(Math.max(0, result.taken() - withoutTime));
            for (Refusal refusal : result.refused()) {
                Ticket owner = owners.get(refusal.index());
                if (owner.failure == null) {
                    owner.failure = new Rejection(400, refusal.message() + "; readings of the sensors that are admitted were recorded");
                }
            }
            length = 0;
            withoutTime = 0;
            owners.clear();
        }
    }

    private final Submitter submitter;
    private final LatestTimes times;
    private final RecalibratedRepeats recalibrated;
    private final PeerSharing sharing;
    private final Runnable awaitFollowers;
    private final BlockingQueue<Ticket> waiting = new LinkedBlockingQueue<>();
    private final Semaphore room = new Semaphore(MAX_BYTES);
    /** An upload that waits for room takes memory as well, so only one may. */
    private final Semaphore waitingForRoom = new Semaphore(1);
    private final RateLimitedLog trouble = new RateLimitedLog(LOG);
    private final Thread thread;

    /** @param awaitFollowers returns when {@code sharing}, which may be null, has been told what is committed */
    UploadQueue(Submitter submitter, LatestTimes times, RecalibratedRepeats recalibrated, PeerSharing sharing, Runnable awaitFollowers) {
        this.sharing = sharing;
        this.awaitFollowers = awaitFollowers;
        this.recalibrated = recalibrated;
        this.submitter = submitter;
        this.times = times;
        thread = Threads.start("uploads", this::run);
    }

    /**
     * Returns when every member has the readings.
     *
     * @param deadline as {@link System#nanoTime}
     * @throws Rejection otherwise
     */
    void record(Upload upload, ListenSettings port, long deadline) {
        Ticket ticket = new Ticket(upload, port, sharing != null);
        try {
            if (!awaitRoom(ticket, deadline)) {
                throw new Rejection(503, "too many readings wait for the group, and these were not taken: send them again");
            }
            waiting.add(ticket);
            if (ticket.done.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                if (ticket.failure != null) {
                    throw ticket.failure;
                }
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        ticket.isAbandoned = upload.canBeRepeated();
        if (ticket.isAbandoned && waiting.remove(ticket)) {
            room.release(ticket.weight);
        }
        throw new Rejection(503, "the group has not confirmed the readings in time: send them again; those with their own time are"
                + " recorded once");
    }

    private boolean awaitRoom(Ticket ticket, long deadline) throws InterruptedException {
        if (room.tryAcquire(ticket.weight)) {
            return true;
        }
        if (!waitingForRoom.tryAcquire()) {
            return false;
        }
        try {
            return room.tryAcquire(ticket.weight, deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } finally {
            waitingForRoom.release();
        }
    }

    private void run() {
        try {
            while (true) {
                Ticket first = waiting.poll(IDLE_SECONDS, TimeUnit.SECONDS);
                if (first == null) {
                    times.forget(); // an open segment of the journal would keep its space when it expires
                    first = waiting.take();
                }
                List<Ticket> round = new ArrayList<>(List.of(first));
                Thread.sleep(untilTurn(first));
                for (Ticket next : List.copyOf(waiting)) {
                    if (untilTurn(next) > 0) {
                        break; // none overtakes: a repeat that dedup has emptied must not be answered before its first copy
                    }
                    if (waiting.remove(next)) {
                        round.add(next);
                    }
                }
                finish(round);
            }
        } catch (InterruptedException e) {
            times.forget();
        }
    }

    private long untilTurn(Ticket ticket) {
        return ticket.isShared ? Math.max(0, ticket.arrived + sharing.holdMs() - PeerSharing.now()) : 0;
    }

    private void finish(List<Ticket> round) throws InterruptedException {
        try {
            submit(round);
        } catch (IOException | RuntimeException | OutOfMemoryError e) { // this thread has to outlive it, or the port is dead
            times.forget();
            trouble.warn("round", "Readings of " + round.size() + " requests of devices may not be recorded: " + e);
            round.forEach(ticket -> ticket.failure = new Rejection(503, "this host cannot record the readings now: send them again"));
        }
        for (Ticket ticket : round) {
            room.release(ticket.weight);
            ticket.done.countDown();
        }
    }

    private void submit(List<Ticket> round) throws IOException, InterruptedException {
        boolean isShared = round.stream().anyMatch(ticket -> ticket.isShared);
        if (isShared || round.stream().anyMatch(ticket -> ticket.upload.latest() != Upload.NO_OWN_TIME)) {
            // What another host had confirmed before these requests came is in this journal, but perhaps not yet in the files.
            require(submitter.awaitRecord(ROUND_PATIENCE));
            times.catchUp();
        }
        if (isShared) {
            awaitFollowers.run();
        }
        SharedBatch fresh = new SharedBatch(false);
        SharedBatch doubtful = new SharedBatch(true);
        for (Ticket ticket : round) {
            if (!ticket.isAbandoned) {
                addReadings(ticket, fresh, doubtful);
            }
        }
        fresh.submit();
        doubtful.submit();
    }

    /**
     * Adds the readings of an upload to the batches, and submits those whenever they are full.
     *
     * @param fresh for readings that are surely no repeats
     * @param doubtful for those that have to be compared with the record first
     */
    private void addReadings(Ticket ticket, SharedBatch fresh, SharedBatch doubtful) throws IOException, InterruptedException {
        Upload upload = ticket.upload;
        boolean hasDoubt = false; // it lasts to the end of the upload, so that its readings keep their order
        BitSet repeats = null;
        for (int i = 0; i < upload.size(); i++) {
            if (upload.ownTime(i) == Upload.NO_OWN_TIME) {
                addUnlessAnotherHostHasIt(ticket, i, fresh);
            } else {
                boolean isNew = times.claim(upload.sensor(i), upload.ownTime(i), upload.latest());
                if (!isNew && !hasDoubt) {
                    hasDoubt = true;
                    repeats = recalibrated.in(upload);
                }
                if (!hasDoubt) {
                    fresh.add(ticket, i);
                } else if (!repeats.get(i)) {
                    doubtful.add(ticket, i);
                }
            }
            if (fresh.length + doubtful.length > BATCH_BYTES) {
                fresh.submit();
                doubtful.submit();
            }
        }
    }

    /** Not for a reading with its own time: that is compared with the record, and equal values at another time are news. */
    private void addUnlessAnotherHostHasIt(Ticket ticket, int index, SharedBatch batch) {
        if (ticket.isShared && ticket.port.isShared(ticket.upload.sensor(index))) {
            Duration dedup = ticket.port.dedup(ticket.upload.sensor(index));
            boolean isRecorded = sharing.tryToCancel(ticket.upload.payload(index), ticket.arrived, dedup);
            if (isRecorded) {
                return;
            }
        }
        batch.add(ticket, index);
    }

    private static void require(boolean isConfirmed) throws IOException {
        if (!isConfirmed) {
            throw new IOException("the group has confirmed nothing for " + ROUND_PATIENCE.toMinutes() + " minutes");
        }
    }

    /** Uploads that still wait are lost. None of them was answered with success. */
    @Override
    public void close() {
        thread.interrupt();
    }
}
