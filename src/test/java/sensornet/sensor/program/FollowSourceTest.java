package sensornet.sensor.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sensornet.domain.health.Measuring;
import sensornet.sensor.Eventually;
import sensornet.sensor.Logged;
import sensornet.sensor.SensorOwner;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.Sensors;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.SensorOptions;

/** Real programs, followed by running sensors. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class FollowSourceTest {
    private static final String TIME = "2026-03-01T06:00:00.000Z";

    @TempDir
    Path dir;

    @Test
    void everyLineIsAReadingAtOnce() throws IOException {
        Path script = script("echo '{\"model\":\"X\",\"id\":7,\"temperature_C\":1.50}'", "echo 's,,2.50,,'", "exec sleep 1000");
        try (Measuring measuring = new Measuring(dir, List.of("radio=follow:" + script), "X-7:temperature-offset=-0.5")) {
            measuring.await("X-7|1.00||");
            measuring.await("s|2.50||");
        }
    }

    @Test
    void aProgramThatEndsIsStartedAgainLaterAndLater() throws Exception {
        List<Long> pauses = Collections.synchronizedList(new ArrayList<>());
        try (Logged log = new Logged()) {
            FollowSource source = new FollowSource("radio", "echo ,,1,,; echo rubbish; echo 'usb_claim error' >&2; exit 3", null,
                    Measuring.CLOCK, SensorOptions.NONE, FormerIds.NONE, ms -> {
                pauses.add(ms);
                if (pauses.size() == 8) {
                    throw new InterruptedException();
                }
            });
            List<String> taken = new ArrayList<>();
            try {
                source.run((b, n) -> taken.add(new String(b)));
            } catch (InterruptedException e) {
                assertEquals(List.of(1000L, 2000L, 4000L, 8000L, 16_000L, 32_000L, 60_000L, 60_000L), pauses);
            }
            assertEquals(8, taken.size());
            log.await("ended (exit code 3, stderr 'usb_claim error') after ");
            log.await(" s, 2 lines: 1 readings, 1 bad; it is started again in 1 s");
            log.await("WARN Sensor radio line 2 skipped: number of fields is 1");
            log.await("INFO Sensor radio: stderr: 'usb_claim error'");
        }
    }

    @Test
    void thePasswordOfAProgramThatEndedIsNotShown() {
        try (Logged log = new Logged()) {
            FollowSource source = new FollowSource("radio", "false -P horse", null, Measuring.CLOCK, SensorOptions.NONE, FormerIds.NONE, ms -> {
                throw new InterruptedException();
            });
            assertThrows(InterruptedException.class, () -> source.run((bytes, length) -> { }));
            log.await("'false' ended");
            assertTrue(source.trouble().startsWith("'false' ended"), source.trouble());
        }
    }

    /** What a program prints into a pipe comes in blocks that end anywhere. */
    @Test
    void aLineThatWasCutWhenItsProgramWasKilledIsNoReading() throws Exception {
        try (Logged log = new Logged()) {
            assertEquals(List.of("DATA|s|" + TIME + "|21.5|46|1013.2"), firstRun("printf 's,,21.5,46,1013.2\\ns,,21.5,46,10'; kill -9 $$"));
            log.await("WARN Sensor radio line 2 skipped: its end is missing, since the program failed or was ended in the middle of it");
            assertEquals(List.of("DATA|s|" + TIME + "|21.5|46|1013.2"), firstRun("printf 's,,21.5,46,1013.2'"), "it ended by itself");
        }
    }

    @Test
    void aProgramThatCannotBeStartedIsTriedAgain() throws Exception {
        try (Logged log = new Logged()) {
            assertEquals(List.of(), firstRun("no command can have a \0"));
            log.await("cannot be started: ");
            log.await("this is tried again in 1 s");
        }
    }

    private static List<String> firstRun(String command) throws Exception {
        FollowSource source = new FollowSource("radio", command, null, Measuring.CLOCK, SensorOptions.NONE, FormerIds.NONE, ms -> {
            throw new InterruptedException();
        });
        List<String> taken = new ArrayList<>();
        assertThrows(InterruptedException.class, () -> source.run((b, n) -> taken.addAll(List.of(new String(b).split(";")))));
        return taken;
    }

    @Test
    void aProgramThatRanWellForAWhileStartsAnew() {
        RestartDelay backoff = new RestartDelay();
        backoff.after(Duration.ZERO);
        backoff.after(Duration.ofSeconds(59));
        assertEquals(Duration.ofSeconds(4), backoff.after(Duration.ofSeconds(1)));
        assertEquals(Duration.ofSeconds(1), backoff.after(Duration.ofMinutes(1)));
        assertEquals(Duration.ofSeconds(2), backoff.after(Duration.ZERO));
    }

    @Test
    @Tag("long")
    void aProgramIsReadOnlyAsFastAsTheGroupTakes() throws Exception {
        Path progress = dir.resolve("progress");
        Path script = script("i=0", "while [ $i -lt 200000 ]; do i=$((i+1)); echo \",,$i,,\"; echo $i > " + progress + "; done");
        SensorSpec spec = SensorSpec.parse("radio=follow:" + script, "p");
        AtomicLong puts = new AtomicLong();
        Sensors sensors = Sensors.start(List.of(spec), Duration.ZERO, (b, n) -> {
            puts.incrementAndGet();
            new java.util.concurrent.CountDownLatch(1).await();
        }, new Sensors.World(null, Measuring.CLOCK, null, dir), SensorOwner.none());
        try {
            // A full pipe (64 KiB) and our buffer are all that can be under way: the program stands still.
            String[] last = {""};
            long[] since = {0};
            Eventually.until("the program stands still", () -> {
                String now = read(progress);
                if (now.isEmpty() || !now.equals(last[0])) {
                    last[0] = now;
                    since[0] = System.nanoTime();
                }
                return System.nanoTime() - since[0] > 1_000_000_000L;
            });
            assertEquals(1, puts.get());
            assertTrue(Long.parseLong(last[0]) < 60_000, last[0]);
        } finally {
            sensors.close();
        }
    }

    @Test
    @Tag("long")
    void aProgramThatHangsSilentlyIsEndedIfAUserSaysHowLongSilenceCanBe() throws IOException {
        Path script = script("echo ',,1,,'", "exec sleep 1000");
        try (Logged log = new Logged(); Measuring measuring = new Measuring(dir, List.of("radio=follow:" + script),
                "radio:time-limit=0.2s")) {
            log.await("has been silent for its time-limit of 200 ms and is ended");
            log.await("is started again in 1 s");
            Eventually.until("it is started again", () -> measuring.taken().size() == 2);
        }
    }

    @Test
    @Tag("long")
    void theWholeTreeOfProcessesEndsWithThePeerAlsoIfItDoesNotWantTo() throws IOException {
        Path script = script("trap '' TERM", "sleep 1000 &", "echo $! > " + dir + "/child", "echo \",,$$,,\"", "while true; do sleep 0.1; done");
        try (Logged log = new Logged()) {
            long pid;
            try (Measuring measuring = new Measuring(dir, List.of("radio=follow:" + script), "temperature-range=0..99999999")) {
                Eventually.until("it runs", () -> !measuring.taken().isEmpty());
                pid = Long.parseLong(measuring.taken().get(0).split("\\|")[1]);
            }
            long child = Long.parseLong(Files.readString(dir.resolve("child")).strip());
            for (long id : new long[]{pid, child}) {
                Eventually.until(id + " is gone", () -> ProcessHandle.of(id).map(p -> !p.isAlive()).orElse(true));
            }
            assertEquals(List.of(), log.lines());
        }
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file).strip() : "";
        } catch (IOException e) {
            return "";
        }
    }

    private Path script(String... lines) throws IOException {
        Path file = Files.writeString(dir.resolve("follow.sh"), "#!/bin/sh\n" + String.join("\n", lines) + "\n");
        assertTrue(file.toFile().setExecutable(true));
        return file;
    }
}
