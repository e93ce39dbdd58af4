package sensornet.bridge.mqtt;

import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sensornet.bridge.common.BridgeStatus;

/**
 * Waits until no other bridge is active. That is only a courtesy: if two do become active at the same time, the broker ends the
 * connection of the first, because both use the same client name.
 */
public final class Standby {
    /** How often an active bridge says so. Its last will is missing if the broker died with it. */
    public static final long SIGN_MS = 10_000;
    private static final int MISSED_SIGNS = 3;
    private static final long FIRST_MS = 700;
    private static final int LOOK_MS = 200;

    private final MqttBroker broker;
    private final Topics topics;
    private final String self;
    private final long signMs;
    private final Consumer<String> tell;
    private final BlockingQueue<String> heard = new ArrayBlockingQueue<>(64);
    private String active;

    /** @param signMs how often the active bridge gives a sign */
    public Standby(MqttBroker broker, Topics topics, String self, long signMs, Consumer<String> tell) {
        this.signMs = signMs;
        this.broker = broker;
        this.topics = topics;
        this.self = self;
        this.tell = tell;
    }

    /**
     * @param wait false: to find another active bridge is a failure
     * @param progress receives the active bridge's progress messages, on another thread
     */
    public void await(boolean wait, Consumer<String> progress) throws IOException {
        try (MqttSession session = new MqttSession(broker, clientName(), null)) {
            session.subscribe(topics.progress(), progress);
            session.subscribe(topics.status(), heard::offer);
            long until = later(FIRST_MS);
            while (System.nanoTime() - until < 0) {
                session.check();
                BridgeStatus status = next();
                if (status == null || status.bridge() == null) {
                    continue;
                }
                if (status.online() && status.bridge().equals(self)) {
                    return; // the broker has not noticed yet that this one was away
                }
                if (status.online()) {
                    if (!wait && status.bridge().equals(active)) { // its first sign may be older than the last crash of the broker
                        throw new IOException("the bridge " + status.bridge() + " has been active since " + status.since()
                                + " and is sending the readings: stop it first, or leave out --once");
                    }
                    tell.accept((wait ? "standing by" : "waiting for another sign") + ": the bridge " + status.bridge() + " is active since "
                            + status.since());
                    active = status.bridge();
                    until = later(MISSED_SIGNS * signMs);
                } else if (active == null || active.equals(status.bridge())) {
                    until = later(0);
                }
            }
        }
    }

    /** For a client that only listens: no other has it. */
    public static String clientName() {
        return "sensornet" + Long.toString(ThreadLocalRandom.current().nextLong(1L << 60), 36);
    }

    /** Not the same moment for all that wait. */
    private static long later(long millis) {
        return System.nanoTime() + (millis + ThreadLocalRandom.current().nextLong(50, 600)) * 1_000_000;
    }

    private BridgeStatus next() throws IOException {
        try {
            String text = heard.poll(LOOK_MS, TimeUnit.MILLISECONDS);
            return text == null ? null : BridgeStatus.parse(text);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
