package sensornet.bridge.mqtt;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import sensornet.bridge.Attempts;
import sensornet.bridge.BridgeStatus;
import sensornet.bridge.GroupReader;
import sensornet.bridge.LastWords;
import sensornet.bridge.Pause;
import sensornet.bridge.ProgressLine;
import sensornet.bridge.Standby;
import sensornet.bridge.TargetFailure;
import sensornet.cli.UsageException;
import sensornet.client.ReadingProgress;

/**
 * Sends readings to a broker whenever it is this bridge's turn, and begins again when the connection was lost. The progress is
 * on the broker, so any bridge can continue.
 */
final class MqttBridge {
    /** The broker sends a retained message at once, if there is one. */
    private static final long RETAINED_MS = 2_000;
    private static final long ANSWER_MS = 10_000;
    /** A search for a peer that lasted longer than this: another bridge may have begun to send. */
    private static final long LONG_NANOS = 10_000_000_000L;

    private final MqttBroker broker;
    private final Topics topics;
    private final boolean discovery;
    private final GroupReader reader;
    private final boolean once;
    private final ProgressLine line;
    private final String self;
    /** The last progress that this process has seen: a broker may lose its retained messages. Null before the first connection. */
    private ReadingProgress known;
    private volatile MqttSession session;
    private volatile MqttOutput output;

    /**
     * @param self the name of this bridge; no other has it
     * @param once whether to end at the end of the record, and at the first failure
     */
    MqttBridge(MqttBroker broker, Topics topics, boolean discovery, GroupReader reader, boolean once, ProgressLine line, String self) {
        this.broker = broker;
        this.topics = topics;
        this.discovery = discovery;
        this.reader = reader;
        this.once = once;
        this.line = line;
        this.self = self;
    }

    /** Returns at the end of the record, if it is to end there. */
    void run() throws UsageException, IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::leave, "bridge-end"));
        Attempts attempts = new Attempts(once, line);
        attempts.run(() -> {
            awaitTurn(attempts);
            send(attempts);
        });
    }

    /** A bridge without a peer does not take its turn: it would keep those that have one from sending. */
    private void awaitTurn(Attempts attempts) throws UsageException, IOException {
        long since;
        do {
            new Standby(broker, topics, self, message -> {
                attempts.accepted(); // the broker does work, and this bridge must still be there when it is needed
                line.tell(message);
            }).await(!once);
            since = System.nanoTime();
            reader.awaitPeer();
        } while (System.nanoTime() - since > LONG_NANOS);
    }

    private void send(Attempts attempts) throws UsageException, IOException {
        String since = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        Publication will = Publication.retained(topics.status(), new BridgeStatus(false, self, since, 0).json());
        try (MqttSession connected = new MqttSession(broker, topics.activeClient(), will)) {
            session = connected;
            sign(connected, since, 0);
            ReadingProgress progress = progress(connected);
            known = ReadingProgress.parse(progress.text());
            attempts.accepted();
            line.begin(progress.sequence());
            MqttOutput sink = new MqttOutput(connected, topics, discovery ? new HomeAssistant(topics) : null, progress, line);
            output = sink;
            Thread signs = new Thread(() -> signs(connected, sink, since), "bridge-signs");
            signs.setDaemon(true);
            signs.start();
            try {
                reader.read(progress, true, sink);
                sink.close();
            } finally {
                line.end();
                signs.interrupt();
                known = ReadingProgress.parse(sink.settled());
            }
        }
    }

    private void sign(MqttSession connected, String since, long readings) throws TargetFailure {
        connected.send(Publication.retained(topics.status(), new BridgeStatus(true, self, since, readings).json()));
    }

    private void signs(MqttSession connected, MqttOutput sink, String since) {
        try {
            while (true) {
                Pause.ofMillis(Standby.SIGN_MS);
                if (sink.hasHeardWithin(Standby.SIGN_MS)) { // otherwise another bridge, with another peer, shall take over
                    sign(connected, since, sink.readings());
                }
            }
        } catch (IOException e) {
            // The connection has ended, and the sender notices that too.
        }
    }

    /**
     * Where to continue. What this process knows counts too, if the broker has lost its last messages; then the broker gets it
     * again, for the next bridge.
     */
    private ReadingProgress progress(MqttSession connected) throws IOException {
        String text = kept(connected);
        try {
            ReadingProgress progress = ReadingProgress.parse(text);
            if (known != null) {
                progress.addSeen(known);
                connected.send(Publication.retained(topics.progress(), progress.text()));
            }
            return progress;
        } catch (IllegalArgumentException e) {
            throw new IOException("the retained message " + topics.progress() + " on " + broker + " was not written by a bridge ("
                    + e.getMessage() + "): choose another --topic, or clear it (mosquitto_pub -r -n -t " + topics.progress() + ")", e);
        }
    }

    /**
     * The progress on the broker; if there is none, that of this process. If the broker let nobody read it, each bridge would
     * send all readings again, so this tries that too.
     */
    private String kept(MqttSession connected) throws IOException {
        BlockingQueue<String> heard = new ArrayBlockingQueue<>(1);
        // Under another name: a broker may keep from a client what the same client has published.
        try (MqttSession listener = new MqttSession(broker, Standby.clientName(), null)) {
            listener.subscribe(topics.progress(), heard::offer);
            String text = heard.poll(RETAINED_MS, TimeUnit.MILLISECONDS);
            if (text == null) {
                connected.send(new Publication(topics.progress(), (known != null ? known : new ReadingProgress()).text(), false, Map.of()));
                text = heard.poll(ANSWER_MS, TimeUnit.MILLISECONDS);
            }
            connected.check();
            listener.check();
            if (text == null) {
                throw new TargetFailure("the broker " + broker + " does not let this user read the topic " + topics.progress() + ", which says how"
                        + " far the readings were sent: allow it to read and write " + topics.prefix() + "/#", true, null);
            }
            return text;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** The process ends: what was sent is noted, so that the next bridge does not repeat it. */
    private void leave() {
        LastWords.say(() -> {
            try {
                if (output != null) {
                    output.close();
                }
            } finally {
                if (session != null) {
                    session.close();
                }
            }
        });
        line.clear();
    }
}
