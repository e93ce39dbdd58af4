package sensornet.monitor.notify.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.notice.Notice.State;

/** Hundreds of messages wait for one webhook. */
class BurstTest {
    private static final int MESSAGES = 400;
    private static final int SLOW_MS = 60;

    private final SendingGroup group = SendingGroup.ofThree(ChannelSpec.of("hook", ChannelSpec.Kind.WEBHOOK, 0));

    private List<String> hand(State state) {
        group.requestMs = 1;
        List<String> texts = IntStream.range(0, MESSAGES).mapToObj(i -> "s" + i).toList();
        group.hand(texts.stream().map(id -> new Notice(id, state, 0, "s* above 1", id, "", null, 0, id, "")).toArray(Notice[]::new));
        return texts;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, SLOW_MS})
    @Tag("long")
    void theLogbookIsNotReadAgainForEachMessage(int requestMs) {
        Set<DeliveryState> reads = new HashSet<>();
        group.service = (host, send) -> {
            reads.add(group.nodes.get(host).state);
            return SendResult.SENT;
        };
        List<String> texts = hand(State.RAISED);
        group.requestMs = requestMs;
        group.run((long) MESSAGES * requestMs);
        assertEquals(texts, group.received("hook"));
        assertTrue(reads.size() <= MESSAGES / 10, reads.size() + " reads");
    }

    @Test
    @Tag("long")
    void anotherHostTakesOverAFailedBurstWithoutLossOrDuplicates() {
        group.service = (host, send) -> host.equals("a") && group.now > 110 ? SendResult.failed("503") : SendResult.SENT;
        List<String> texts = hand(State.RAISED);
        group.run(2_000);
        assertEquals(texts, group.received("hook"));
        assertEquals(1, group.tries.stream().filter(t -> !t.result().isSent()).count());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 300})
    @Tag("long")
    void aSlowBurstDelaysNeitherANewAlarmNorAnEscalationOnAnotherChannel(int delayMs) {
        SendingGroup lone = new SendingGroup();
        lone.start("a", ChannelSpec.of("hook", ChannelSpec.Kind.WEBHOOK, 0), ChannelSpec.of("siren", ChannelSpec.Kind.WEBHOOK, delayMs));
        lone.requestMs = SLOW_MS;
        lone.hand(IntStream.range(0, MESSAGES).mapToObj(i -> alarmTo("hook", "s" + i)).toArray(Notice[]::new));
        lone.run(2L * SLOW_MS);
        lone.hand(alarmTo("siren", "new"));
        lone.run(delayMs);
        assertEquals(List.of("new"), lone.received("siren"));
    }

    @Test
    @Tag("long")
    void hostStopsSendingASlowBurstWhenAnotherHostTakesOver() {
        beginSlowBurst();
        long offerOfB = group.any().logbook.get(ChannelOffer.KIND, "b").orElseThrow().clock();
        group.nodes.get("b").logbook.append("", Turn.working("b", offerOfB).edit(Turn.KIND, "hook"));
        group.tries.clear();
        group.run(2L * SLOW_MS);
        assertEquals(Set.of("b"), Set.copyOf(group.senders()));
    }

    @Test
    @Tag("long")
    void personAddedDuringASlowBurstAppearsInTheDeliveryStateImmediately() {
        beginSlowBurst();
        group.any().logbook.append("maria", new Person("Anna", 0, "salt", "owner").edit(""));
        group.run(0);
        assertEquals(Set.of("Anna"), group.any().state.people().keySet());
    }

    @Test
    @Tag("long")
    void channelAddedByAnotherHostDuringASlowBurstAppearsInTheDeliveryStateImmediately() {
        beginSlowBurst();
        group.start("c", ChannelSpec.of("siren", ChannelSpec.Kind.WEBHOOK, 0));
        assertEquals(Set.of("hook", "siren"), group.any().state.channelNames());
    }

    @Test
    @Tag("long")
    void standbyHostSeesEveryDeliveryDuringASlowBurst() {
        beginSlowBurst();
        SendingGroup.Node standby = group.nodes.get("b");
        assertThat(standby.state.records).isNotEmpty().hasSameSizeAs(standby.logbook.all(SendRecord.KIND));
    }

    /** Runs until host a reuses its state only because nothing has changed. */
    private void beginSlowBurst() {
        hand(State.RAISED);
        group.requestMs = SLOW_MS;
        group.run(2L * SLOW_MS);
    }

    private static Notice alarmTo(String channel, String id) {
        return new Notice(id, State.RAISED, 0, "s* above 1", id, "", null, 0, id, channel);
    }

    @Test
    @Tag("long")
    void acknowledgementDuringABurstOfRemindersStopsAllUnsentReminders() {
        hand(State.RAISED);
        group.run(2_000);
        group.tries.clear();
        List<String> texts = hand(State.REMINDER);
        group.run(10);
        List<String> begun = group.received("hook");
        assertThat(begun).hasSizeBetween(1, MESSAGES - 1);
        group.hushed.addAll(texts);
        group.run(2_000);
        assertEquals(begun, group.received("hook"));
    }
}
