package sensornet.sensor.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.SharedSensor;
import sensornet.sensor.shared.Declaration.Claim;
import sensornet.sensor.shared.Declaration.State;

/** The cases that the models do not reach. */
class SharedRulesTest {
    private static final MessageKey OPEN = new MessageKey("door|open=1");
    private static final List<PollTurn.Polled> TANK = List.of(new PollTurn.Polled("tank", "t"));

    private static HeldCopies<String> second() {
        HeldCopies<String> held = new HeldCopies<>("b");
        held.receivers(List.of("a", "b"));
        return held;
    }

    private static SeenRow row(String host, String sensor) {
        return new SeenRow(host, sensor, "2027-01-01T00:00:00.000Z", 0);
    }

    @Test
    void standbyReceiverStillSubmitsItsCopyIfTheMatchingRowIsFromItselfOrAnUnknownHost() {
        HeldCopies<String> held = second();
        held.heard(OPEN, "t", "copy", 0);
        held.committed(row("", "door"), OPEN, 10);
        held.committed(row("b", "door"), OPEN, 10);
        assertEquals(List.of(), held.release(999));
        assertEquals(List.of("copy"), held.release(1_000));
    }

    @Test
    void shutdownImmediatelySubmitsTheReadingsThatAwaitDeduplication() {
        HeldCopies<String> held = second();
        held.heard(OPEN, "t", "before", 0);
        held.stop();
        held.heard(OPEN, "t", "after", 1);
        assertEquals(List.of("before", "after"), held.release(1));
    }

    @Test
    void fullDeduplicationQueueSubmitsItsOldestReadingsEarlyAndInOrder() {
        HeldCopies<String> held = second();
        List<String> all = IntStream.range(0, 20_000).mapToObj(Integer::toString).toList();
        all.forEach(n -> held.heard(new MessageKey(n), "t", n, 0));
        List<String> early = held.release(0);
        assertTrue(early.size() > 10_000 && early.size() < all.size());
        assertEquals(all.subList(0, early.size()), early);
        assertEquals(all.subList(early.size(), all.size()), held.release(1_000));
    }

    @Test
    void messageKeysCompareNumbersByValueAndNotByNotation() {
        assertEquals(key("21.5"), key("21.500"));
        assertEquals(key("0"), key("-0.0"));
        assertFalse(key("9007199254740993").equals(key("9007199254740992")));
        assertFalse(key("1e99999999999").equals(key("2e99999999999")));
    }

    private static MessageKey key(String digits) {
        return MessageKey.of("s", new TreeMap<>(Map.of("x", digits)));
    }

    @Test
    void joiningHostDiscardsItsFirstPollIfTheSensorIsAlreadyPolled() {
        PollTurn turn = new PollTurn("b", "tank", 1_000, 0);
        assertFalse(turn.polled(TANK, sensor -> true, 0, 10));
        assertTrue(turn.polled(TANK, sensor -> true, turn.due(), turn.due() + 10));
    }

    @Test
    void pollSlowerThanTheIntervalExtendsTheTakeoverDeadline() {
        PollTurn turn = new PollTurn("b", "tank", 1_000, 0);
        turn.polled(TANK, sensor -> false, 0, 2_500);
        turn.committed(row("a", "tank"), 3_000);
        assertEquals(7_500, turn.due());
    }

    @Test
    void standbyTakesOverPollingIfOneOfTheSensorsGetsNoRows() {
        PollTurn turn = new PollTurn("b", "bus", 1_000, 0);
        List<PollTurn.Polled> both = List.of(TANK.get(0), new PollTurn.Polled("well", "t"));
        turn.polled(both, sensor -> true, 0, 0);
        turn.committed(row("a", "tank"), 1_000);
        assertEquals(1_500, turn.due());
        assertTrue(turn.polled(both, sensor -> true, 1_500, 1_510));
    }

    @Test
    void burstThatThisHostAlsoReceivedDoesNotMarkItsReceiverAsDown() {
        for (int sensors : List.of(1, 20)) {
            OwnClaims claims = new OwnClaims();
            List<String> burst = IntStream.range(0, 20).mapToObj(i -> "s" + i % sensors).toList();
            burst.forEach(id -> claims.heard("mqtt", id, "0", 0));
            burst.forEach(id -> claims.heardElsewhere(id, 3, 2 * HeldCopies.STEP_MS + 100));
            assertTrue(claims.claims(0).contains(claim("s0", State.OK)), claims.claims(0).toString());
            burst.forEach(id -> claims.heardElsewhere(id, 3, 60_000));
            assertTrue(claims.claims(0).contains(claim("s0", State.DOWN)), claims.claims(0).toString());
        }
    }

    @Test
    void receiverIsDownIfItMissesAllSensorsThatOtherHostsReceiveAndWeakIfItMissesOnlyOne() {
        OwnClaims claims = new OwnClaims();
        claims.heard("radio", "far", "0", -60_000);
        for (int i = 0; i < OwnClaims.MISSES; i++) {
            claims.heard("radio", "near", "0", 0);
            claims.heardElsewhere("far", 3, 0);
        }
        assertEquals(List.of(claim("near", State.OK), claim("far", State.FAINT)), claims.claims(0));
        OwnClaims restarted = new OwnClaims();
        restarted.resume(new Declaration(true, false, claims.claims(0)), 0);
        IntStream.range(0, OwnClaims.MISSES).forEach(i -> restarted.heardElsewhere("near", 3, 0));
        assertTrue(restarted.claims(0).contains(claim("near", State.DOWN)));
        assertTrue(restarted.heard("radio", "near", "0", 0));
        assertEquals(List.of(claim("near", State.OK), claim("far", State.FAINT)), restarted.claims(0));
        assertEquals(List.of(), restarted.claims(OwnClaims.FORGET_MS + 1));
    }

    @Test
    void receiverThatLosesItsOnlyBluetoothThermometerHasWeakReceptionAndIsNotDown() {
        OwnClaims claims = new OwnClaims();
        claims.heard("lab1", "ble-a4c13800ab01", "0", -60_000);
        IntStream.range(0, 2 * OwnClaims.MISSES).forEach(i -> claims.heardElsewhere("ble-a4c13800ab01", 3, 0));
        assertEquals(List.of(claim("ble-a4c13800ab01", State.FAINT)), claims.claims(0));
    }

    @Test
    void reportWarnsOfMissingDownOrMismatchedReceiversButNotOfWeakReception() {
        assertEquals(List.of(), report(claim("s", State.FAINT), "a", "b").warnings());
        assertEquals(List.of(), report(claim("s", State.FAINT), "a").warnings());
        assertEquals(List.of(), report(claim("other", State.OK), "a").warnings());
        assertEquals(List.of(new SharedSensor("s", false, List.of("a", "b"), List.of(), false)),
                report(claim("s", State.OK), "a", "b").sensors());
        assertThat(report(claim("s", State.OK), "a").warnings().get(0)).contains("only one host is left, a (b is missing)");
        assertThat(report(claim("s", State.DOWN), "a", "b").warnings().get(0)).contains("(b gets nothing)");
        assertThat(report(new Claim("s", false, State.OK, "1"), "a", "b").warnings().get(0)).contains("differ between a, b");
    }

    private static SharingReport report(Claim ofB, String... members) {
        return SharingReport.of(Map.of("a", new Declaration(true, false, List.of(claim("s", State.OK))),
                "b", new Declaration(true, false, List.of(ofB))), List.of(members), sensor -> false, id -> id);
    }

    private static Claim claim(String sensor, State state) {
        return new Claim(sensor, false, state, "0");
    }

    @Test
    @Tag("long")
    void largestSharedSensorListRoundTripsAndOneBadCharacterLosesAtMostTwoEntries() {
        Random random = new Random(1);
        for (int run = 0; run < 50; run++) {
            Declaration declaration = new Declaration(true, true, IntStream.range(100, 300).mapToObj(n -> new Claim("s".repeat(61) + n,
                    true, State.values()[random.nextInt(3)], "0123abcd")).toList());
            Map<String, String> fields = new TreeMap<>(declaration.edit("h".repeat(64)).fields());
            assertEquals(declaration, Declaration.of(fields));
            StringBuilder damaged = new StringBuilder(fields.get("sensors1"));
            damaged.setCharAt(random.nextInt(damaged.length()), (char) random.nextInt(128));
            fields.put("sensors1", damaged.toString());
            assertTrue(Declaration.of(fields).claims().size() >= Declaration.MAX_CLAIMS - 2);
        }
    }

    @Test
    void constantlyChangingSharedSensorListIsWrittenAboutOnceInTenMinutes() {
        WritePace pace = new WritePace();
        int writes = 0;
        for (long now = 0; now < 86_400_000; now += pace.remaining(now)) {
            pace.wrote(now);
            writes++;
        }
        assertEquals(144, writes, 15);
    }
}
