package sensornet.sensor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sensornet.model.Run;
import sensornet.sensor.ProbeRounds.Probe;

/** Drives the rounds on virtual time. Each reading is just a name, and times are milliseconds. */
class ProbeRoundsTest {
    private static final long READ_MS = 800;

    private final List<String> runs = new ArrayList<>();
    private long nowMs;
    private boolean isOutboxFull;
    private ProbeRounds rounds = every(15);

    private ProbeRounds every(int seconds) {
        return new ProbeRounds(Duration.ofSeconds(seconds), UnaryOperator.identity(), (payloads, count) -> {
            String run = new String(payloads, StandardCharsets.US_ASCII);
            assertThat(run.split(";")).hasSize(count);
            return !isOutboxFull && runs.add(run);
        }, () -> TimeUnit.MILLISECONDS.toNanos(nowMs));
    }

    private List<Probe> join(int count) {
        return Stream.generate(rounds::join).limit(count).toList();
    }

    private void answer(long atMs, Probe probe, String reading) throws InterruptedException {
        nowMs = atMs;
        rounds.sink().put(reading.getBytes(StandardCharsets.US_ASCII), 1);
        rounds.onAnswer(probe, true);
    }

    private void fail(long atMs, Probe probe) {
        nowMs = atMs;
        rounds.onAnswer(probe, false);
    }

    private List<String> runsAt(long atMs) {
        nowMs = atMs;
        rounds.submitIfDue();
        return runs;
    }

    @Test
    void eachRoundIsOneRunAsSoonAsItsLastProbeAnswers() throws InterruptedException {
        List<Probe> probes = join(2);
        answer(800, probes.get(0), "a1");
        assertThat(runs).isEmpty();
        answer(1_600, probes.get(1), "b1");
        answer(15_800, probes.get(1), "b2");
        answer(16_600, probes.get(0), "a2");
        assertThat(runs).containsExactly("a1;b1", "b2;a2");
    }

    @Test
    void soleProbeIsNeverHeld() throws InterruptedException {
        answer(800, rounds.join(), "a");
        assertThat(runs).containsExactly("a");
    }

    @Test
    void readingThatTheFilterDropsIsNotSubmitted() throws InterruptedException {
        rounds = new ProbeRounds(Duration.ofSeconds(15), sink -> (payloads, count) -> { }, (payloads, count) -> runs.add("any"), () -> 0);
        answer(0, rounds.join(), "a");
        assertThat(runs).isEmpty();
    }

    @Test
    void failedReadCompletesTheRound() throws InterruptedException {
        List<Probe> probes = join(2);
        answer(800, probes.get(0), "a");
        fail(900, probes.get(1));
        assertThat(runs).containsExactly("a");
    }

    @Test
    void hungProbeDelaysOnlyOneRoundByFourSeconds() throws InterruptedException {
        Probe healthy = join(2).get(0);
        answer(800, healthy, "a1");
        assertThat(runsAt(4_799)).isEmpty();
        assertThat(runsAt(4_800)).containsExactly("a1");
        answer(15_800, healthy, "a2");
        assertThat(runs).containsExactly("a1", "a2");
    }

    @Test
    void probeThatTimesOutIsNotAwaitedUntilItAnswersInTime() throws InterruptedException {
        List<Probe> probes = join(2);
        answer(800, probes.get(0), "a1");
        fail(10_000, probes.get(1));
        answer(15_800, probes.get(0), "a2");
        answer(16_600, probes.get(1), "b2");
        answer(30_800, probes.get(0), "a3");
        answer(31_600, probes.get(1), "b3");
        assertThat(runs).containsExactly("a1", "a2", "b2", "a3;b3");
    }

    @Test
    void crowdedBusIsSubmittedBeforeTheNextRoundBegins() throws InterruptedException {
        List<Probe> probes = join(20);
        for (int i = 0; i < 16; i++) {
            answer((i + 1) * READ_MS, probes.get(i), "p" + i);
        }
        nowMs = 13_000;
        rounds.join();
        assertThat(runsAt(13_499)).isEmpty();
        assertThat(runsAt(13_500)).hasSize(1);
    }

    @Test
    void longIntervalHoldsForFifteenSecondsAtMost() throws InterruptedException {
        rounds = every(60);
        List<Probe> probes = join(30);
        for (int i = 0; i < 19; i++) {
            answer((i + 1) * READ_MS, probes.get(i), "p" + i);
        }
        assertThat(runsAt(15_799)).isEmpty();
        assertThat(runsAt(15_800)).hasSize(1);
    }

    @Test
    void probeAddedLaterMovesIntoTheRoundInSmallSteps() throws InterruptedException {
        nowMs = 4_000;
        Probe added = rounds.join();
        List<Long> reads = new ArrayList<>();
        while (reads.size() < 5) {
            reads.add(nowMs);
            answer(nowMs + READ_MS, added, "a");
            nowMs += TimeUnit.NANOSECONDS.toMillis(rounds.untilNextRead(added));
        }
        assertThat(reads).containsExactly(4_000L, 17_500L, 31_000L, 45_000L, 60_000L);
    }

    @Test
    void removedProbeIsNoLongerAwaited() throws InterruptedException {
        List<Probe> probes = join(2);
        answer(800, probes.get(0), "a1");
        rounds.leave(probes.get(1));
        assertThat(runs).containsExactly("a1");
    }

    @Test
    void fullOutboxKeepsTheReadingsInOrder() throws InterruptedException {
        List<Probe> probes = join(2);
        isOutboxFull = true;
        answer(800, probes.get(0), "a");
        answer(1_600, probes.get(1), "b");
        isOutboxFull = false;
        assertThat(runsAt(1_700)).containsExactly("a;b");
    }

    @Test
    void roundThatExceedsARunIsSplit() throws InterruptedException {
        List<Probe> probes = join(2);
        String half = "x".repeat(Run.MAX_BYTES / 2);
        answer(800, probes.get(0), half);
        answer(1_600, probes.get(1), half);
        assertThat(runs.stream().map(String::length)).containsExactly(half.length(), half.length());
    }

    @Test
    void stopSubmitsWhatIsHeldAndHoldsNothingMore() throws InterruptedException {
        List<Probe> probes = join(3);
        answer(800, probes.get(0), "a");
        rounds.stopHolding();
        answer(1_600, probes.get(1), "b");
        assertThat(runs).containsExactly("a", "b");
    }

    @Test
    void stopLogsTheReadingsThatTheOutboxRefuses() throws InterruptedException {
        answer(800, join(2).get(0), "a");
        isOutboxFull = true;
        try (Logged log = new Logged()) {
            rounds.stopHolding();
            assertThat(log.lines().toString()).contains("the last 1 readings of wired probes are not recorded");
        }
    }
}
