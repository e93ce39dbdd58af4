package sensornet.sensor.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts a and b poll one script with two probes, on a bus that answers one host at a time. Host a starts first, and so is active. */
class MissedSensorTest {
    private static final long INTERVAL = 1_000;
    private static final long POLL_MS = 200;
    private static final long STEP_MS = 10;

    private record Row(String host, String sensor, long at) {
    }

    private final class Host {
        final String id;
        final PollTurn turn;
        final Set<String> probes = new HashSet<>(Set.of("one", "two"));
        final List<Long> polls = new ArrayList<>();
        boolean isPolling;

        Host(String id, long start) {
            this.id = id;
            turn = new PollTurn(id, "bus", INTERVAL, start);
            turn.pollers(List.of("a", "b"));
            turn.expect(List.of("one", "two", "foreign"), Set.of());
        }

        void step(Host other) {
            if (isPolling && now >= lastPoll() + POLL_MS) {
                finishPoll();
            } else if (!isPolling && now >= turn.due()) {
                polls.add(now);
                isPolling = !other.isPolling;
                if (!isPolling) {
                    turn.failed(now, now);
                }
            }
        }

        private void finishPoll() {
            isPolling = false;
            List<PollTurn.Polled> readings = probes.stream().map(probe -> new PollTurn.Polled(probe, "t")).toList();
            if (turn.polled(readings, sensor -> id.equals("b"), lastPoll(), now)) {
                probes.forEach(probe -> commit(id, probe));
            }
        }

        long lastPoll() {
            return polls.get(polls.size() - 1);
        }
    }

    private final List<Row> rows = new ArrayList<>();
    private final Host a = new Host("a", 0);
    private final Host b = new Host("b", INTERVAL / 2);
    private long now;

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 200})
    void standbyTakesOverAProbeThatWasOnceOffForBothHosts(int intervalsOff) {
        run(5);
        Stream.of(a, b).forEach(host -> host.probes.remove("two"));
        run(intervalsOff);
        Stream.of(a, b).forEach(host -> host.probes.add("two"));
        run(3);
        assertBTakesOverTheSecondProbe();
    }

    @Test
    void standbyTakesOverAProbeThatItsFirstPollMissed() {
        b.probes.remove("two");
        run(5);
        b.probes.add("two");
        assertBTakesOverTheSecondProbe();
    }

    @Test
    void standbyTriesAgainIfItsTakeoverPollMissesTheProbe() {
        run(5);
        Stream.of(a, b).forEach(host -> host.probes.remove("two"));
        run(2);
        assertThat(b.polls).hasSize(2);
        b.probes.add("two");
        run(2);
        assertThat(rowsOf("two")).last().extracting(Row::host).isEqualTo("b");
    }

    @Test
    void healthyStandbyPollsOnlyAtStartupEvenIfAnotherSourceIsSlower() {
        for (int i = 0; i < 100; i++) {
            run(2);
            commit("a", "foreign");
        }
        assertThat(b.polls).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"a, false, 2", "b, false, 0", "a, true, 0"})
    void rowsOfAnotherSourceCauseAtMostTwoPollsWhenTheyStop(String recordingHost, boolean bPollsThatSource, int polls) {
        run(1);
        b.turn.expect(List.of("foreign"), bPollsThatSource ? Set.of("one", "two", "foreign") : Set.of("one", "two"));
        for (int i = 0; i < 20; i++) {
            run(1);
            commit(recordingHost, "foreign");
        }
        assertThat(b.polls).hasSize(1);
        run(200);
        assertThat(b.polls).hasSize(1 + polls);
    }

    @Test
    void standbyStopsPollingForAnotherSourceThatOftenMissesAReading() {
        for (int i = 0; i < 1_000; i++) {
            run(1);
            if (i % 10 != 9) {
                commit("a", "foreign");
            }
        }
        assertThat(b.polls).hasSizeLessThan(4);
    }

    @Test
    void strayIdCausesAFewPollsButASensorThatWasSeenTwiceIsPolledForGood() {
        UnsharedSensors unshared = new UnsharedSensors();
        for (String id : List.of("garbled", "own", "own")) {
            assertThat(unshared.needPolling()).isFalse();
            unshared.polled(Set.of(id));
            assertThat(unshared.needPolling()).isTrue();
            IntStream.range(0, 3).forEach(poll -> unshared.polled(Set.of()));
        }
        assertThat(unshared.needPolling()).isTrue();
    }

    @Test
    void attemptsForARemovedProbeBackOffAndDoubleNoRow() {
        run(5);
        Stream.of(a, b).forEach(host -> host.probes.remove("two"));
        run(995);
        assertThat(rowsOf("one")).hasSize(1_000).extracting(Row::host).containsOnly("a");
        assertThat(b.polls).hasSizeBetween(15, 25);

        b.probes.add("two");
        run(66);
        assertThat(rowsOf("two")).last().extracting(Row::host).isEqualTo("b");
        assertThat(rowsOf("two")).as("b now polls at every interval").last().matches(row -> row.at >= now - INTERVAL);
    }

    /** The rows of the removed probe were this host's own, which must not keep it polling. */
    @Test
    void formerlyActiveHostBacksOffForARemovedProbe() {
        run(5);
        Stream.of(a, b).forEach(host -> host.probes.remove("two"));
        run(100);
        a.isPolling = false;
        a.turn.failed(now, now + 2 * INTERVAL);
        commit("b", "one");
        run(10);
        int before = a.polls.size() + b.polls.size();
        run(100);
        assertThat(a.polls.size() + b.polls.size() - before).isLessThan(105);
    }

    private void assertBTakesOverTheSecondProbe() {
        rows.removeIf(row -> row.at < now - INTERVAL);
        a.probes.remove("two");
        run(20);
        List<Row> ofTwo = rowsOf("two");
        assertThat(ofTwo).hasSizeGreaterThan(18);
        assertThat(IntStream.range(1, ofTwo.size()).mapToLong(i -> ofTwo.get(i).at - ofTwo.get(i - 1).at))
                .allMatch(gap -> gap <= 3 * INTERVAL);
        assertThat(a.lastPoll()).as("a stands by").isLessThan(now - 15 * INTERVAL);
    }

    private List<Row> rowsOf(String sensor) {
        return rows.stream().filter(row -> row.sensor.equals(sensor)).toList();
    }

    private void commit(String host, String sensor) {
        rows.add(new Row(host, sensor, now));
        Stream.of(a, b).forEach(each -> each.turn.committed(new SeenRow(host, sensor, "t", now), now));
    }

    private void run(int intervals) {
        for (long end = now + intervals * INTERVAL; now < end; now += STEP_MS) {
            a.step(b);
            b.step(a);
        }
    }
}
