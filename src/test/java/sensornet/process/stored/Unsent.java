package sensornet.process.stored;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import sensornet.process.Await;
import sensornet.process.stored.Expectation.Match;

/**
 * Readings that are not in the journal, and that the current build must submit. The host is killed just after a merge has moved its rows
 * to {@code kept-1}. It then runs below its quorum, and so saves its outbox in {@code parked-1}.
 */
final class Unsent implements Scenario {
    private static final int KEPT_ROWS = 20;
    private static final int PARKED_ROWS = 3;

    @Override
    public String name() {
        return "unsent";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return true;
    }

    @Override
    public void write(Recording recording) throws IOException {
        StoredHost alone = recording.start(StoredHost.ID, List.of());
        alone.record(lines("kept", KEPT_ROWS));
        alone.stop();
        StoredHost winner = recording.start("lab2", List.of());
        winner.record(lines("winner", 2 * KEPT_ROWS));
        killWhenItHasKeptRows(recording.launch(StoredHost.ID, List.of(), List.of()));
        winner.stop();

        StoredHost waiting = recording.launch(StoredHost.ID, List.of(), List.of("--quorum", "2"));
        waiting.process().feed(lines("parked", PARKED_ROWS));
        waiting.process().endInput();
        waiting.process().awaitLogged("stdin: end of input");
        waiting.stop();
        assertThat(waiting.directory().resolve("kept-1")).exists();
        assertThat(waiting.directory().resolve("parked-1")).exists();
        expectRows(recording, "kept", KEPT_ROWS);
        expectRows(recording, "parked", PARKED_ROWS);
    }

    /** The file exists for only some milliseconds, so this spins, and kills the process without starting a shell. */
    private static void killWhenItHasKeptRows(StoredHost host) {
        ProcessHandle process = ProcessHandle.of(host.process().pid()).orElseThrow();
        Path kept = host.directory().resolve("kept-1");
        Path cut = host.directory().resolve("cut");
        long deadline = System.nanoTime() + Await.PATIENCE.toNanos();
        while (!Files.exists(kept) && System.nanoTime() < deadline) {
            Thread.onSpinWait();
        }
        while (!Files.exists(cut) && Files.exists(host.directory().resolve("kept.csv")) && System.nanoTime() < deadline) {
            Thread.onSpinWait();
        }
        process.destroyForcibly();
        host.process().exitCode();
    }

    private static List<String> lines(String sensor, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(n -> "DATA|" + sensor + "|" + time(n) + "|" + n + "||").toList();
    }

    private static void expectRows(Recording recording, String sensor, int count) {
        recording.expect(Match.EXACTLY, Question.of("/readings?format=csv&sensor=" + sensor, "csv", "timestamp temperature_c"),
                IntStream.rangeClosed(1, count).mapToObj(n -> time(n) + " | " + n).toList());
    }

    private static String time(int n) {
        return Recording.START.minusSeconds(3_600 - n).toString();
    }
}
