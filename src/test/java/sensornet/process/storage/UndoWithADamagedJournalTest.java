package sensornet.process.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.cli.Subcommands;
import sensornet.cli.command.AlarmCommand;
import sensornet.cli.command.ImportCommand;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
import sensornet.process.Await;

/** A fridge's file is imported into the freezer, followed by the right file. A bit of the journal flips before the first is undone. */
@Tag("long")
class UndoWithADamagedJournalTest {
    private static final String EXPORT = "/export?sensor=freezer&to=2026-01-01T00:00:00Z";
    private static final String TRUE_VALUE = "-19.5";
    private static final int ROWS = 2_000;

    @TempDir
    Path dir;

    @Test
    void exportIsRefusedUntilTheRepairAndThenHasEveryTrueRow() throws IOException, UsageException {
        try (InProcessPeer peer = InProcessPeer.ready(dir, "--keep-data")) {
            undoAfterABitFlip(peer);
            Await.until("the journal is repaired", () -> {
                String answer = peer.get(EXPORT);
                if (answer.startsWith("503")) {
                    assertThat(answer).contains("cannot be read from the journal");
                    return false;
                }
                assertHasOnlyTheTrueRows(answer);
                return true;
            });
        }
        try (InProcessPeer peer = InProcessPeer.ready(dir, "--keep-data")) {
            assertHasOnlyTheTrueRows(peer.get(EXPORT));
        }
    }

    @Test
    void thawJustAfterTheUndoRaisesAnAlarm() throws IOException, UsageException {
        try (InProcessPeer peer = InProcessPeer.ready(dir, "--keep-data")) {
            peer.record(List.of("freezer,,-21,,"));
            run(new AlarmCommand(), peer, "add", "freezer above -15");
            undoAfterABitFlip(peer);
            peer.offer(List.of("freezer,,-2,,"));
            Await.until("the alarm is raised", () -> peer.get("/alarms").contains("freezer is at -2"));
        }
    }

    private void undoAfterABitFlip(InProcessPeer peer) throws IOException, UsageException {
        String wrongImport = importFile(peer, "4.25").replaceAll("(?s).*--undo (\\w+).*", "$1");
        importFile(peer, TRUE_VALUE);
        flipBitOfTheFirstTrueValue();
        run(new ImportCommand(), peer, "--undo", wrongImport);
    }

    private void flipBitOfTheFirstTrueValue() throws IOException {
        Path path = dir.resolve("data/a/journal");
        int at = Files.readString(path, ISO_8859_1).indexOf(TRUE_VALUE) + 1;
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(at);
            file.write('1' ^ 2);
        }
    }

    private static void assertHasOnlyTheTrueRows(String export) {
        assertThat(export.lines().skip(1).count()).isEqualTo(ROWS);
        assertThat(export.lines().skip(1)).allMatch(line -> line.contains(TRUE_VALUE));
    }

    private String importFile(InProcessPeer peer, String degrees) throws IOException, UsageException {
        Instant start = Instant.parse("2025-03-01T00:00:00Z");
        List<String> lines = IntStream.range(0, ROWS).mapToObj(i -> "DATA|freezer|" + start.plusSeconds(60L * i) + "|" + degrees + "||")
                .toList();
        return run(new ImportCommand(), peer, Files.write(dir.resolve("logger.txt"), lines).toString());
    }

    private String run(Subcommand command, InProcessPeer peer, String... words) throws IOException, UsageException {
        List<String> args = new ArrayList<>(List.of(words));
        args.addAll(List.of("--data-dir", dir.resolve("data").toString(), "--peer", "127.0.0.1:" + peer.httpPort()));
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, ISO_8859_1);
        assertThat(Subcommands.execute(command, args, out, out)).as("%s", text).isZero();
        return text.toString(ISO_8859_1);
    }
}
