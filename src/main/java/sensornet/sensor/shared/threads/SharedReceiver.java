package sensornet.sensor.shared.threads;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Threads;
import sensornet.feed.CommittedReading;
import sensornet.model.payload.Payload;
import sensornet.sensor.shared.HeldCopies;
import sensornet.sensor.shared.MessageKey;
import sensornet.sensor.shared.SeenRow;
import sensornet.sensor.source.PayloadBuffer;
import sensornet.sensor.source.ReadingSink;
import sensornet.sensor.source.Reception;
import sensornet.sensor.source.SensorSource;
import sensornet.sensor.source.SourceSetup;

/**
 * Wraps a shared source that sends by itself, such as a radio receiver, and deduplicates its readings with {@link HeldCopies}. The thread
 * {@code sensor-<id>-held} submits the readings whose hold time has passed.
 */
final class SharedReceiver implements SensorSource {
    private static final Logger LOG = LoggerFactory.getLogger(SharedReceiver.class);

    private final SourceSetup setup;
    private final SensorSource source;
    private final PeerSharing group;
    /** Guarded by this, like {@link #stopping}. */
    private final HeldCopies<byte[]> held;
    private boolean stopping;
    /** Held while submitting, to keep readings in order and to block the source while the group accepts no more. */
    private final Lock submitting = new ReentrantLock();
    private final PayloadBuffer out = new PayloadBuffer();
    private volatile Thread releaser;
    private volatile boolean hasHeard;

    SharedReceiver(String self, SourceSetup setup, SensorSource source, PeerSharing group) {
        this.setup = setup;
        this.source = source;
        this.group = group;
        held = new HeldCopies<>(self);
    }

    @Override
    public void run(ReadingSink sink) throws InterruptedException, IOException {
        releaser = Threads.start("sensor-" + setup.sensor() + "-held", () -> releaseWhenDue(sink));
        source.run((payloads, count) -> {
            hasHeard = true;
            submit(hold(payloads), sink);
        });
    }

    /** Holds back the readings of shared sensors, and returns the other readings. */
    private List<byte[]> hold(byte[] payloads) {
        long now = PeerSharing.now();
        List<byte[]> unshared = new ArrayList<>();
        for (String payload : new String(payloads, StandardCharsets.ISO_8859_1).split(";")) {
            List<String> fields = fields(payload);
            String sensor = fields.get(Payload.SENSOR);
            byte[] reading = payload.getBytes(StandardCharsets.ISO_8859_1);
            if (!setup.options().isShared(sensor, setup.sensor())) {
                unshared.add(reading);
                continue;
            }
            MessageKey key = key(fields);
            synchronized (this) {
                held.heard(key, fields.get(Payload.TIME), reading, now);
                notifyAll();
            }
            group.heard(setup, sensor);
        }
        return unshared;
    }

    static List<String> fields(String payload) {
        return List.of(payload.substring("DATA|".length()).split("\\|", -1));
    }

    static MessageKey key(List<String> fields) {
        Map<String, String> values = new HashMap<>();
        for (int i = Payload.TEMPERATURE; i < fields.size(); i++) {
            String field = fields.get(i);
            int equals = field.indexOf(Payload.EQUALS);
            if (!field.isEmpty()) {
                values.put(equals < 0 ? CommittedReading.USUAL.get(i - Payload.TEMPERATURE) : field.substring(0, equals),
                        field.substring(equals + 1));
            }
        }
        return MessageKey.of(fields.get(Payload.SENSOR), Reception.measured(values));
    }

    private void submit(List<byte[]> unshared, ReadingSink sink) throws InterruptedException {
        submitting.lockInterruptibly();
        try {
            List<byte[]> readings = new ArrayList<>(unshared);
            synchronized (this) {
                readings.addAll(held.release(PeerSharing.now()));
            }
            out.putAll(readings, sink);
        } finally {
            submitting.unlock();
        }
    }

    private void releaseWhenDue(ReadingSink sink) {
        try {
            boolean isRunning;
            do {
                isRunning = awaitDue();
                submit(List.of(), sink);
            } while (isRunning);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The peer is shutting down.
        }
    }

    /** Waits until a held reading is due. Returns false if the peer is shutting down. */
    private synchronized boolean awaitDue() throws InterruptedException {
        for (long now = PeerSharing.now(); !stopping && held.due() > now; now = PeerSharing.now()) {
            wait(held.due() == Long.MAX_VALUE ? 0 : held.due() - now);
        }
        return !stopping;
    }

    /** See {@link HeldCopies#committed}. */
    synchronized boolean committed(SeenRow row, MessageKey key, long now) {
        return held.committed(row, key, now);
    }

    synchronized void receivers(List<String> ranked) {
        held.receivers(ranked);
        notifyAll();
    }

    /** Submits all held readings, and stops holding new ones. Returns false if the outbox does not accept them in time. */
    boolean flush(long millis) {
        synchronized (this) {
            stopping = true;
            held.stop();
            notifyAll();
        }
        Thread thread = releaser;
        if (thread != null) {
            Threads.join(millis, thread);
        }
        return thread == null || !thread.isAlive();
    }

    @Override
    public void stop() {
        source.stop();
        Thread thread = releaser;
        if (thread != null) {
            thread.interrupt();
        }
        synchronized (this) {
            LOG.info("Sensor {}: {} readings were recorded by other hosts, and dropped here", setup.sensor(), held.cancelled());
        }
    }

    @Override
    public boolean hasMeasured() {
        return hasHeard;
    }

    @Override
    public String trouble() {
        return source.trouble();
    }

    @Override
    public long omitted() {
        return source.omitted();
    }
}
