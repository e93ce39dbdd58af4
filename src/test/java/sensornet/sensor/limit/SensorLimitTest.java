package sensornet.sensor.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.sensor.TakenReadings;
import sensornet.sensor.source.ReadingSink;

class SensorLimitTest {
    private static final long TICK = 100_000_000;

    @TempDir
    Path dir;
    private final AtomicLong nanos = new AtomicLong();
    private final TakenReadings taken = new TakenReadings();
    /** A group that records at once. */
    private final ReadingSink group = (payloads, count) -> {
        taken.put(payloads, count);
        Stream.of(new String(payloads, StandardCharsets.US_ASCII).split(";")).forEach(p -> file(p.split("\\|")[1]));
        nanos.addAndGet(20 * TICK);
    };

    @Test
    void newSensorsBeyondTheLimitAreRefusedAndExistingOnesKeepRecording() throws Exception {
        SensorLimit limit = limit(2, () -> true);
        assertNull(limit.warning());
        List<Refusal> refused = submit(limit, "a", "b", "c", "a", "d", "b");
        assertEquals(List.of("a", "b", "a", "b"), ids());
        assertEquals(List.of(2, 4), refused.stream().map(Refusal::index).toList());
        assertEquals(2, limit.counters().get("readings_over_max_sensors"));
        assertTrue(limit.warning().matches("2 readings .* most recently from d: .*--max-sensors 2.*--keep-for.*"), limit.warning());
        nanos.addAndGet(Duration.ofHours(25).toNanos());
        assertNull(limit.warning());
    }

    @Test
    void sensorsOfEarlierRunsAndOtherHostsCountTowardsTheLimitButAreAccepted() throws Exception {
        file("old");
        SensorLimit limit = limit(3, () -> true);
        submit(limit, "mine");
        file("theirs");
        submit(limit, "new");
        file("late");
        submit(limit, "late", "old", "theirs", "new");
        assertEquals(List.of("mine", "late", "old", "theirs"), ids());
    }

    @Test
    void expiredSensorNoLongerCountsTowardsMaxSensors() throws Exception {
        SensorLimit limit = limit(1, () -> true);
        submit(limit, "a");
        submit(limit, "b");
        Files.delete(dir.resolve("a.csv"));
        nanos.addAndGet(20 * TICK);
        submit(limit, "b", "c");
        submit(limit, "a");
        assertEquals(List.of("a", "b"), ids());
    }

    @Test
    void sensorWhoseCsvFileWasNeverSeenStopsCountingTowardsMaxSensorsAfterATimeout() throws Exception {
        SensorLimit limit = limit(1, () -> true);
        submit(limit, "a");
        Files.delete(dir.resolve("a.csv"));
        nanos.addAndGet(Admissions.PENDING_NANOS);
        submit(limit, "b");
        assertEquals(List.of("a", "b"), ids());
    }

    @Test
    void joiningPeerWaitsForTheHistoryBeforeAdmittingNewSensors() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        SensorLimit limit = limit(2, () -> {
            if (asked.incrementAndGet() == 3) {
                file("x");
                file("y");
            }
            return asked.get() >= 3;
        });
        submit(limit, "new", "y");
        assertEquals(List.of("y"), ids());
    }

    @Test
    void peerWithoutAGroupAdmitsSensorsUpToTheLimit() throws Exception {
        SensorLimit limit = limit(3, () -> false);
        assertEquals(1, limit.submit(batch("a", "b", "c", "d"), taken, Duration.ofMillis(300)).size());
        assertEquals(List.of("a", "b", "c"), ids());
    }

    @Test
    @Tag("long")
    void onlyAHundredNewIdsAreAdmittedBeforeASlowJoinCompletes() throws Exception {
        AtomicInteger askedAtHundred = new AtomicInteger();
        SensorLimit limit = new SensorLimit(dir, 300, () -> {
            boolean hasJoined = ids().size() >= 100 && askedAtHundred.incrementAndGet() >= 4;
            if (askedAtHundred.get() == 4) {
                IntStream.range(0, 300).forEach(i -> file("theirs" + i));
            }
            return hasJoined;
        }, () -> System.nanoTime() * 1000); // the patience ends after a single pause
        limit.before(taken).put(batch(IntStream.range(0, 110).mapToObj(i -> "s" + i).toArray(String[]::new)), 110);
        assertEquals(100, ids().size());
    }

    @Test
    void sensorsAddedConcurrentlyByAnotherHostCountTowardsTheLimit() throws Exception {
        AtomicInteger theirs = new AtomicInteger();
        ReadingSink busy = (payloads, count) -> {
            IntStream.range(0, count).forEach(i -> file("other" + theirs.incrementAndGet()));
            group.put(payloads, count);
        };
        limit(100, () -> true).submit(batch(IntStream.range(0, 200).mapToObj(i -> "s" + i).toArray(String[]::new)), busy,
                SensorLimit.PATIENCE);
        assertEquals(50, ids().size());
    }

    @Test
    void idExcludedFromRecordingIsRefusedAndDoesNotCountTowardsMaxSensorsIfNeverRecorded() throws Exception {
        SensorLimit limit = limit(2, () -> true);
        submit(limit, "tyre1");
        limit.stopRecording(id -> id.startsWith("tyre"));
        assertEquals(List.of(new Refusal(0, "tyre1", Refusal.Reason.RECORDING_STOPPED),
                new Refusal(1, "tyre2", Refusal.Reason.RECORDING_STOPPED)), submit(limit, "tyre1", "tyre2", "attic"));
        limit.stopRecording(id -> false);
        submit(limit, "tyre1");
        assertEquals(List.of("tyre1", "attic", "tyre1"), ids());
        assertNull(limit.warning());
    }

    @Test
    void batchWithOnlyKnownSensorsIsForwardedWithoutCopyingItsBuffer() throws Exception {
        file("a");
        file("b");
        byte[] batch = batch("a", "b", "a");
        List<byte[]> put = new ArrayList<>();
        limit(2, () -> true).before((payloads, count) -> put.add(payloads)).put(batch, 3);
        assertSame(batch, put.get(0));
    }

    @Test
    void acceptedReadingsKeepTheirOrderWhenOthersAreRefused() throws Exception {
        Random random = new Random(1);
        SensorLimit limit = limit(20_000, () -> true);
        limit.stopRecording(id -> id.hashCode() % 3 == 0);
        List<String> wanted = new ArrayList<>();
        for (int round = 0; round < 200; round++) {
            String[] ids = random.ints(1 + random.nextInt(8), 0, 40).mapToObj(i -> i + "x".repeat(i % 12)).toArray(String[]::new);
            Stream.of(ids).filter(id -> id.hashCode() % 3 != 0).forEach(wanted::add);
            limit.submit(batch(ids), taken, Duration.ZERO);
        }
        assertEquals(wanted, ids());
    }

    @Test
    void peerIsCaughtUpOnceItHasWrittenTheHistoryUpToItsJoin() {
        AtomicLong end = new AtomicLong(CaughtUp.NO_GROUP);
        AtomicLong written = new AtomicLong();
        CaughtUp caughtUp = new CaughtUp(end::get, written::get);
        assertFalse(caughtUp.getAsBoolean());
        end.set(100);
        assertFalse(caughtUp.getAsBoolean());
        end.set(500);
        written.set(100);
        assertTrue(caughtUp.getAsBoolean());
        end.set(CaughtUp.NO_GROUP);
        assertFalse(caughtUp.getAsBoolean());
    }

    private SensorLimit limit(int max, BooleanSupplier caughtUp) {
        return new SensorLimit(dir, max, caughtUp, () -> nanos.addAndGet(TICK));
    }

    private List<Refusal> submit(SensorLimit limit, String... ids) throws InterruptedException {
        return limit.submit(batch(ids), group, SensorLimit.PATIENCE);
    }

    private static byte[] batch(String... ids) {
        return Stream.of(ids).map(id -> "DATA|" + id + "|2026-03-01T06:00:00Z|1||").collect(Collectors.joining(";"))
                .getBytes(StandardCharsets.US_ASCII);
    }

    private List<String> ids() {
        return taken.payloads().stream().map(p -> p.split("\\|")[1]).toList();
    }

    private void file(String id) {
        try {
            Files.writeString(dir.resolve(id + ".csv"), "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
