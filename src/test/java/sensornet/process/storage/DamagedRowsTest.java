package sensornet.process.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.InProcessPeer;
import sensornet.base.LogLines;
import sensornet.process.Await;
import sensornet.replication.store.csv.CsvFiles;
import sensornet.replication.store.csv.FileWatch;

/** A CSV file is damaged under a whole peer, and keeps its length. */
@Tag("long")
class DamagedRowsTest {
    private static final String REFUSED =
            "503 the file freezer.csv differs from the record, and is being rebuilt from the journal: try again in a moment\n";
    private static final String EXPORT = "/export?time-zone=UTC";
    private static final String REPORT = "/report?month=2025-01&time-zone=UTC&format=csv";
    /** Their export is longer than what an answer holds back. */
    private static final int ROWS = 20_000;

    @TempDir
    Path dir;

    private static List<String> rows(String sensor, String day, int count) {
        Instant first = Instant.parse(day + "T00:00:00Z");
        return IntStream.range(0, count).mapToObj(i -> "DATA|" + sensor + "|" + first.plusSeconds(60L * i) + "|-20.61||").toList();
    }

    private Path file() {
        return dir.resolve("data/a/freezer.csv");
    }

    private String content() {
        try {
            return Files.readString(file(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void overwrite(long at, byte[] bytes) throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(file().toFile(), "rw")) {
            out.seek(at);
            out.write(bytes);
        }
    }

    /** Turns -20.61 into -00.61 in the last row before that share of the file. */
    private void flipBit(double share) throws IOException {
        String text = content();
        overwrite(text.lastIndexOf("-20.61", (int) (share * text.length())) + 1, new byte[] {'0'});
    }

    private static void assertRefusedAndThenRight(InProcessPeer peer, String path, String right) {
        String first = peer.get(path);
        assertTrue(first.equals(REFUSED), () -> "answered " + first.substring(0, Math.min(300, first.length())));
        awaitRight(peer, path, right);
    }

    private static void awaitRight(InProcessPeer peer, String path, String right) {
        Await.until("the file is rebuilt", () -> {
            String answer = peer.get(path);
            assertTrue(answer.equals(REFUSED) || answer.equals(right),
                    () -> "answered " + answer.substring(0, Math.min(600, answer.length())));
            return answer.equals(right);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {REPORT, "/series?sensor=freezer&all", "/query?sensor=freezer&points=1000"})
    void flippedBitInACsvFileGives503UntilRebuiltAndIsLoggedOnce(String path) throws IOException {
        try (LogLines told = new LogLines(CsvFiles.class); LogLines watch = new LogLines(FileWatch.class);
                InProcessPeer peer = InProcessPeer.ready(dir)) {
            peer.record(rows("freezer", "2025-01-01", ROWS));
            String right = peer.get(path);
            String sound = content();
            flipBit(0.5);
            assertRefusedAndThenRight(peer, path, right);
            assertTrue(sound.equals(content()));
            assertEquals(1, told.all().size(), told.all()::toString);
            assertThat(told.all().get(0)).contains("freezer.csv is damaged");
            assertThat(watch.all()).noneMatch(line -> line.contains("another program"));
        }
    }

    /** As a spreadsheet does: the file keeps its length. */
    private void sortNewestFirst() throws IOException {
        List<String> lines = new ArrayList<>(content().lines().toList());
        Collections.reverse(lines.subList(1, lines.size()));
        overwrite(0, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void csvFileSortedByAUserIsRebuiltWithoutADiskFindingOrOrphanedRows() throws IOException {
        String right;
        try (LogLines told = new LogLines(CsvFiles.class); InProcessPeer peer = InProcessPeer.ready(dir, "--keep-data")) {
            peer.record(rows("freezer", "2025-01-01", 213));
            right = peer.get(EXPORT);
            sortNewestFirst();
            assertRefusedAndThenRight(peer, EXPORT, right);
            assertTrue(told.all().size() == 1 && told.all().get(0).contains("To sort or edit rows, use a copy"), told.all()::toString);
            assertThat(peer.get("/findings")).doesNotContain("disk_damaged");
        }
        sortNewestFirst();
        String sorted = content();
        try (InProcessPeer peer = InProcessPeer.ready(dir, "--keep-data")) {
            assertEquals(right, peer.get(EXPORT));
            assertThat(peer.get("/findings")).doesNotContain("disk_damaged");
            assertFalse(Files.exists(file().resolveSibling("orphaned-rows-1")));
            assertEquals(sorted, Files.readString(file().resolveSibling("freezer.replaced")));
        }
    }

    @Test
    void csvFileSavedWithSemicolonsIsRebuiltWithoutADiskDamageFinding() throws IOException {
        try (InProcessPeer peer = InProcessPeer.ready(dir)) {
            peer.record(rows("freezer", "2025-01-01", 213));
            String right = peer.get(EXPORT);
            overwrite(0, content().replace(',', ';').getBytes(StandardCharsets.US_ASCII));
            assertRefusedAndThenRight(peer, EXPORT, right);
            assertThat(peer.get("/findings")).doesNotContain("disk_damaged");
        }
    }

    @Test
    void zeroedBlockLateInACsvFileGives503InsteadOfAPartialExport() throws IOException {
        try (InProcessPeer peer = InProcessPeer.ready(dir)) {
            peer.record(rows("freezer", "2025-01-01", ROWS));
            String right = peer.get(EXPORT);
            assertEquals(ROWS + 1, right.lines().count());
            overwrite(Files.size(file()) * 9 / 10, new byte[4096]);
            assertRefusedAndThenRight(peer, EXPORT, right);
        }
    }

    @Test
    void damageInTheNewestRowOfAnUnindexedCsvFileIsDetectedAndRepaired() throws IOException {
        try (InProcessPeer peer = InProcessPeer.ready(dir)) {
            peer.record(rows("freezer", "2025-01-01", 3));
            String right = peer.get("/series?sensor=freezer");
            flipBit(1);
            String first = peer.get("/series?sensor=freezer");
            assertEquals(REFUSED, first);
            awaitRight(peer, "/series?sensor=freezer", right);
        }
    }

    @Test
    void reportGives503WhileAnotherSensorsFileIsDamagedAndHasItsOriginalHashAfterRepair() throws IOException {
        try (InProcessPeer peer = InProcessPeer.ready(dir)) {
            peer.record(rows("freezer", "2024-01-01", 3_000));
            peer.record(rows("hall", "2025-01-01", 3));
            String path = "/report?month=2025-01&time-zone=UTC&sensor=hall";
            String hash = peer.get(path).replaceFirst("(?s).*(sha256 of 1..3003: .*?[0-9a-f]{64}).*", "$1");
            assertThat(hash).startsWith("sha256");
            assertThat(peer.get(EXPORT)).startsWith("200"); // builds the index, whose thread could find the damage first
            flipBit(0.5);
            assertTrue(peer.get(path).equals(REFUSED));
            Await.until("the same hash", () -> peer.get(path).contains(hash));
        }
    }

    @Test
    void damageWhileStoppedIsRepairedAtStartupAndLaterDamageIsStillDetected() throws IOException {
        String right;
        try (InProcessPeer peer = InProcessPeer.ready(dir, "--keep-data")) {
            peer.record(rows("freezer", "2025-01-01", ROWS));
            right = peer.get(REPORT);
        }
        flipBit(0.5);
        for (int start = 0; start < 2; start++) { // the first rebuilds the file, the second only reads it
            try (InProcessPeer peer = InProcessPeer.ready(dir, "--keep-data")) {
                assertEquals(right, peer.get(REPORT));
                flipBit(0.3);
                assertRefusedAndThenRight(peer, REPORT, right);
            }
        }
    }
}
