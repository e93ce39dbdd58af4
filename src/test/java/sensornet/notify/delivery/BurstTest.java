package sensornet.notify.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.alarm.Notice;
import sensornet.alarm.Notice.State;

/** Hundreds of messages wait for one webhook. */
class BurstTest {
    private static final int MESSAGES = 400;

    private final SendingGroup group = SendingGroup.ofThree(ChannelSpec.of("hook", ChannelSpec.Kind.WEBHOOK, 0));

    private List<String> hand(State state) {
        group.requestMs = 1;
        List<String> texts = IntStream.range(0, MESSAGES).mapToObj(i -> "s" + i).toList();
        group.hand(texts.stream().map(id -> new Notice(id, state, 0, "s* above 1", id, "", null, 0, id, "")).toArray(Notice[]::new));
        return texts;
    }

    @Test
    @Tag("long")
    void theLogbookIsNotReadAgainForEachMessage() {
        Set<DeliveryState> reads = new HashSet<>();
        group.service = (host, send) -> {
            reads.add(group.nodes.get(host).state);
            return SendResult.SENT;
        };
        List<String> texts = hand(State.RAISED);
        group.run(MESSAGES);
        assertEquals(texts, group.received("hook"));
        assertTrue(reads.size() <= MESSAGES / 10, reads.size() + " reads");
    }

    @Test
    @Tag("long")
    void aFailureInTheMiddlePassesTheTurnAndNothingIsLostOrDoubled() {
        group.service = (host, send) -> host.equals("a") && group.now > 110 ? SendResult.failed("503") : SendResult.SENT;
        List<String> texts = hand(State.RAISED);
        group.run(2_000);
        assertEquals(texts, group.received("hook"));
        assertEquals(1, group.tries.stream().filter(t -> !t.result().isSent()).count());
    }

    @Test
    void anAcknowledgementStopsTheVeryNextReminder() {
        List<String> texts = hand(State.REMINDER);
        group.run(10);
        List<String> begun = group.received("hook");
        group.hushed.addAll(texts);
        group.run(2_000);
        assertEquals(begun, group.received("hook"));
    }
}
