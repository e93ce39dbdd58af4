package sensornet.bridge.kafka;

import java.io.Closeable;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import sensornet.bridge.common.TargetFailure;

/** Reads how far the readings of a group were sent, and by which bridge. One thread. */
final class KafkaProgress implements Closeable {
    /** The only one of the topic. */
    static final int PARTITION = 0;
    /** An active bridge writes at least every nine seconds, and loses up to twenty if its peer hangs. */
    private static final long SILENCE_MS = 30_000;
    private static final long FIRST_SIGN_MS = 5_000;
    /** Records to look at first. Other groups may use the same topic, so there may be none of this one. */
    private static final long FIRST_LOOK = 1_000;
    private static final Duration POLL = Duration.ofMillis(200);

    private final KafkaTarget target;
    private final TopicPartition place;
    private final KafkaConsumer<String, String> consumer;

    /**
     * What a bridge wrote with the last transaction.
     *
     * @param bridge the name of the active one; empty if it has left
     */
    record Sign(String bridge, String progress) {
    }

    KafkaProgress(KafkaTarget target) throws TargetFailure {
        this.target = target;
        this.place = new TopicPartition(target.progressTopic(), PARTITION);
        try {
            consumer = new KafkaConsumer<>(target.consumer());
        } catch (KafkaException e) {
            throw KafkaTrouble.of(target, e);
        }
        consumer.assign(List.of(place));
    }

    /**
     * The last one that was committed; null if there is none.
     *
     * @param end the end of the topic, with what is not yet committed: another group may hold up what comes after its open
     *     transaction
     */
    Sign last(long end) throws TargetFailure {
        try {
            long begin = consumer.beginningOffsets(List.of(place)).get(place);
            for (long look = FIRST_LOOK; ; look *= 10) {
                long from = Math.max(begin, end - look);
                consumer.seek(place, from);
                Sign found = upTo(end);
                if (found != null || from == begin) {
                    return found;
                }
            }
        } catch (KafkaException e) {
            throw KafkaTrouble.of(target, e);
        }
    }

    private Sign upTo(long end) throws TargetFailure {
        Sign last = null;
        long patience = 2L * KafkaTarget.TRANSACTION_MS * 1_000_000;
        long since = System.nanoTime();
        for (long at = consumer.position(place); at < end; at = consumer.position(place)) {
            Sign next = poll();
            last = next == null ? last : next;
            if (consumer.position(place) > at) {
                since = System.nanoTime();
            } else if (System.nanoTime() - since > patience) {
                throw KafkaTrouble.of(target, new TimeoutException());
            }
        }
        return last;
    }

    /** The last one of those that have come; null for none. */
    private Sign poll() {
        Sign last = null;
        for (ConsumerRecord<String, String> each : consumer.poll(POLL)) {
            Header bridge = each.headers().lastHeader(KafkaSession.BRIDGE);
            if (target.group().equals(each.key()) && bridge != null) {
                last = new Sign(new String(bridge.value(), StandardCharsets.UTF_8), each.value());
            }
        }
        return last;
    }

    /**
     * Waits until the active bridge leaves, or has been silent for too long.
     *
     * @param end as for {@link #last}
     * @param self the bridge that waits; if the last sign is its own, the one that took over has yet to give its first
     */
    void standBy(long end, String self, Consumer<String> tell) throws TargetFailure {
        Sign sign = last(end);
        long until = later(sign == null || sign.bridge().equals(self) ? FIRST_SIGN_MS : SILENCE_MS);
        try {
            while ((sign == null || !sign.bridge().isEmpty()) && System.nanoTime() - until < 0) {
                if (sign != null && !sign.bridge().equals(self)) {
                    tell.accept("standing by: the bridge " + sign.bridge() + " is active");
                }
                Sign next = poll();
                if (next != null) {
                    sign = next;
                    until = later(SILENCE_MS);
                }
            }
        } catch (KafkaException e) {
            throw KafkaTrouble.of(target, e);
        }
    }

    /** Not the same moment for all that wait. */
    private static long later(long millis) {
        return System.nanoTime() + (millis + ThreadLocalRandom.current().nextLong(3_000)) * 1_000_000;
    }

    @Override
    public void close() {
        try {
            consumer.close();
        } catch (KafkaException e) {
            // Nothing depends on it.
        }
    }
}
