package sensornet.bridge.kafka;

import java.io.IOException;
import sensornet.bridge.common.Attempts;
import sensornet.bridge.common.BridgeOptions;
import sensornet.bridge.common.GroupReader;
import sensornet.bridge.common.LastWords;
import sensornet.bridge.common.ProgressLine;
import sensornet.bridge.common.TakenOver;
import sensornet.bridge.common.TargetFailure;
import sensornet.cli.common.UsageException;
import sensornet.client.ReadingProgress;

/**
 * Sends readings to Kafka, each exactly once. The progress is committed together with the readings, so any bridge can continue.
 * One that starts takes over at once, because the one before may have died. The one that loses its turn stands by.
 */
final class KafkaBridge {
    private final KafkaTarget target;
    private final GroupReader reader;
    private final boolean once;
    private final ProgressLine line;
    private final String self = BridgeOptions.name();
    private volatile boolean lostTurn;
    private volatile KafkaOutput output;

    /** @param once whether to end at the end of the record, and at the first failure */
    KafkaBridge(KafkaTarget target, GroupReader reader, boolean once, ProgressLine line) {
        this.target = target;
        this.reader = reader;
        this.once = once;
        this.line = line;
    }

    /** Returns at the end of the record, if it is to end there. */
    void run() throws UsageException, IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::leave, "bridge-end"));
        Attempts attempts = new Attempts(once, line);
        attempts.run(() -> {
            boolean done;
            do {
                done = takeTurn(attempts);
            } while (!done);
        });
    }

    /** Returns false if another bridge has taken over. */
    private boolean takeTurn(Attempts attempts) throws UsageException, IOException {
        try (KafkaTopics topics = new KafkaTopics(target); KafkaProgress progress = new KafkaProgress(target)) {
            topics.prepare();
            if (lostTurn) {
                progress.standBy(topics.progressEnd(), self, line::tell);
            }
            reader.awaitPeer();
            send(topics, progress, attempts);
            return true;
        } catch (TakenOver e) {
            if (once) {
                throw e;
            }
            lostTurn = true;
            line.tell(e.getMessage());
            return false;
        }
    }

    private void send(KafkaTopics topics, KafkaProgress before, Attempts attempts) throws UsageException, IOException {
        try (KafkaSession session = new KafkaSession(target, self)) {
            KafkaProgress.Sign last = before.last(topics.progressEnd());
            ReadingProgress progress = last == null ? new ReadingProgress() : parse(last.progress());
            KafkaOutput sink = new KafkaOutput(session, target.topic(), target.group(), progress, line);
            sink.begin();
            output = sink;
            attempts.accepted();
            lostTurn = false;
            line.begin(progress.sequence());
            reader.read(progress, false, sink);
            sink.close();
        } finally {
            output = null;
            line.end();
        }
    }

    private ReadingProgress parse(String text) throws TargetFailure {
        try {
            return ReadingProgress.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TargetFailure("the topic " + target.progressTopic() + " on " + target + " has a record of " + target.group()
                    + " that no bridge wrote (" + e.getMessage() + "): choose another --topic", true, e);
        }
    }

    /** The process ends. A broker that does not answer must not hold it up: what is not committed, the next bridge sends. */
    private void leave() {
        KafkaOutput open = output;
        LastWords.say(() -> {
            if (open != null) {
                open.close();
            }
        });
        line.clear();
    }
}
