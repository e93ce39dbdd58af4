package sensornet.sensor.shared.threads;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import sensornet.sensor.shared.PollTurn;
import sensornet.sensor.shared.SeenRow;
import sensornet.sensor.shared.UnsharedSensors;
import sensornet.sensor.source.PayloadBuffer;
import sensornet.sensor.source.PolledSource;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.ReadingSink;
import sensornet.sensor.source.SensorSource;
import sensornet.sensor.source.SourceSetup;

/** Polls a shared source at the times that {@link PollTurn} chooses. */
final class SharedPoller implements SensorSource {
    /** How long the first poll waits to learn who else has the source. */
    private static final long JOIN_WAIT_MS = 3_000;

    private final SourceSetup setup;
    private final PolledSource.Poll poll;
    private final PeerSharing group;
    /** Guarded by this, like {@link #knowsGroup}. */
    private final PollTurn turn;
    private boolean knowsGroup;
    private volatile boolean hasAnswered;

    SharedPoller(String self, SourceSetup setup, PolledSource.Poll poll, PeerSharing group) {
        this.setup = setup;
        this.poll = poll;
        this.group = group;
        turn = new PollTurn(self, setup.sensor(), setup.interval().toMillis(), PeerSharing.now());
    }

    @Override
    public void run(ReadingSink sink) throws InterruptedException, IOException {
        PayloadBuffer out = new PayloadBuffer();
        List<String> sensors = isShared(setup.sensor()) ? List.of(setup.sensor()) : List.of();
        UnsharedSensors unshared = new UnsharedSensors();
        awaitGroup();
        while (true) {
            long began = awaitTurn(unshared.needPolling());
            List<Reading> readings = poll.read(setup.clock().instant());
            List<PollTurn.Polled> shared = readings.stream().filter(reading -> isShared(reading.sensor()))
                    .map(reading -> new PollTurn.Polled(reading.sensor(), reading.timestamp())).toList();
            if (!readings.isEmpty()) {
                hasAnswered = true;
                unshared.polled(readings.stream().map(Reading::sensor).filter(id -> !isShared(id)).collect(Collectors.toSet()));
                sensors = shared.stream().map(PollTurn.Polled::sensor).distinct().toList();
            }
            boolean isNeeded = finish(readings.isEmpty(), shared, began);
            // An empty poll without an error does not mean that the source is down: dedup may have dropped a repeated value.
            group.polled(setup, sensors, !hasAnswered || (isFailing() && poll.trouble() != null));
            out.putAll(readings.stream().filter(r -> isNeeded || !isShared(r.sensor())).map(Reading::payload).toList(), sink);
        }
    }

    private boolean isShared(String sensor) {
        return setup.options().isShared(sensor, setup.sensor());
    }

    private synchronized void awaitGroup() throws InterruptedException {
        long until = PeerSharing.now() + JOIN_WAIT_MS;
        for (long left = JOIN_WAIT_MS; !knowsGroup && left > 0; left = until - PeerSharing.now()) {
            wait(left);
        }
    }

    /** Waits until the next poll is due, and returns the current steady time. */
    private synchronized long awaitTurn(boolean ignoreTurn) throws InterruptedException {
        while (true) {
            long now = PeerSharing.now();
            long due = ignoreTurn ? turn.nextInterval() : turn.due();
            if (due <= now) {
                return now;
            }
            wait(due - now);
        }
    }

    private synchronized boolean finish(boolean failed, List<PollTurn.Polled> shared, long began) {
        if (failed) {
            turn.failed(began, PeerSharing.now());
            return false;
        }
        return turn.polled(shared, group::isPolledElsewhere, began, PeerSharing.now());
    }

    private synchronized boolean isFailing() {
        return turn.isFailing();
    }

    synchronized void committed(SeenRow row, long now) {
        if (turn.committed(row, now)) {
            notifyAll();
        }
    }

    /** See {@link PollTurn#expect}. */
    synchronized void expect(List<String> polledByAny, Set<String> polledHere) {
        turn.expect(polledByAny, polledHere);
    }

    /** @param caughtUp whether this host has the declarations of the others */
    synchronized void pollers(List<String> ranked, boolean caughtUp) {
        turn.pollers(ranked);
        knowsGroup |= caughtUp;
        notifyAll();
    }

    @Override
    public void stop() {
        poll.stop();
    }

    @Override
    public boolean hasMeasured() {
        return hasAnswered;
    }

    @Override
    public String trouble() {
        return poll.trouble();
    }

    @Override
    public long omitted() {
        return poll.omitted();
    }
}
