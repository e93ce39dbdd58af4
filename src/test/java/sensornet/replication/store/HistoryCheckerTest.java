package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.B;
import static sensornet.replication.store.StoreFixture.mark;
import static sensornet.replication.store.StoreFixture.payload;
import static sensornet.replication.store.StoreFixture.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.journal.SealedFiles;

/** {@code scripts/check-history.py} reads what the store writes, and finds each kind of contradiction. */
@Tag("long")
class HistoryCheckerTest {
    private static final int READINGS = 120;

    @TempDir
    Path dir;

    @BeforeAll
    static void needsPython() {
        try {
            Assumptions.assumeTrue(new ProcessBuilder("python3", "--version").start().waitFor() == 0, "python3 does not work");
        } catch (IOException | InterruptedException e) {
            Assumptions.abort("python3 is missing");
        }
    }

    @Test
    void whatTheStoreWritesFitsTogether() throws Exception {
        StoreFixture one = record(READINGS);
        StoreFixture behind = record(READINGS / 2);
        assertTrue(one.disk.list().stream().anyMatch(SealedFiles::isName), "no sealed file: " + one.disk.list());
        StoreFixture trimmed = record(READINGS);
        trimmed.execute(new StoreOp.Trim(READINGS / 3));
        trimmed.finish();
        assertFound("", saved("one", one), saved("behind", behind), saved("trimmed", trimmed));
    }

    @Test
    void aChangedRowIsFound() throws Exception {
        Path two = saved("two", record(READINGS));
        Files.writeString(two.resolve("s1.csv"), Files.readString(two.resolve("s1.csv")).replace(",7.50,", ",7.51,"));
        assertFound("G6: ", saved("one", record(READINGS)), two);
    }

    @Test
    void anotherReadingAtTheSameNumberIsFound() throws Exception {
        StoreFixture one = record(READINGS);
        StoreFixture two = record(READINGS);
        one.append(READINGS + 1, run(B, 1, payload("s2", 1)));
        two.append(READINGS + 1, run(B, 1, payload("s2", 2)));
        assertFound("G1: ", saved("one", one), saved("two", two));
    }

    @Test
    void readingsThatAreThereTwiceOrNotInTheirOrderAreFound() throws Exception {
        StoreFixture twice = record(READINGS);
        twice.append(READINGS + 1, run(A, READINGS, READINGS));
        assertFound("G4: ", saved("twice", twice));
        StoreFixture gap = record(READINGS);
        gap.append(READINGS + 1, run(A, READINGS + 2, READINGS + 2));
        assertFound("G2: ", saved("gap", gap));
    }

    @Test
    void aRowThatWasShownTooEarlyIsFound() throws Exception {
        StoreFixture one = record(READINGS);
        one.append(READINGS + 1, run(B, 1, payload("s2", 1)));
        Path saved = saved("one", one);
        Files.writeString(saved.resolve("s2.csv"), StoreFixture.HEADER + (READINGS + 1) + ",2026-01-01T00:00:11Z,s2,1.50,,1013.2\n");
        assertFound("G5: ", saved);
    }

    @Test
    void whatWentInHasToBeThereOnce() throws Exception {
        Path one = saved("one", record(READINGS));
        List<String> fed = new ArrayList<>();
        for (int n = 1; n <= READINGS; n++) {
            fed.add(reading(n));
        }
        assertFound("", "--fed", file(fed), one);
        assertFound("G3: ", "--fed", file(List.of(reading(1), reading(READINGS + 1))), one);
        assertFound("G3: ", "--fed", file(List.of(reading(2), reading(1))), one);
        StoreFixture doubled = record(READINGS);
        doubled.append(READINGS + 1, run(B, 1, reading(5)));
        assertFound("G4: ", "--fed", file(fed), saved("doubled", doubled));
    }

    @Test
    void whatCameOutHasToBeThereOnce() throws Exception {
        Path one = saved("one", record(3));
        List<String> printed = new ArrayList<>(List.of("sequence,origin,n"));
        for (int n = 1; n <= 3; n++) {
            printed.add(n + "," + A + "," + n);
        }
        assertFound("", "--printed", file(printed), one);
        assertFound("once: ", "--printed", file(printed.subList(0, 3)), one);
        printed.add(printed.get(2));
        assertFound("once: ", "--printed", file(printed), one);
    }

    @Test
    void whatABridgeHasSentMayComeTwiceButNotBeMissing() throws Exception {
        Path one = saved("one", record(2));
        List<String> published = List.of("origin:" + A + " n:1", "origin:" + A + " n:1", "origin:" + A + " n:2");
        assertFound("", "--published", file(published), one);
        assertFound("once: ", "--published", file(published.subList(0, 2)), one);
    }

    @Test
    void aRowOfBeforeThatHasChangedIsFound() throws Exception {
        Path one = saved("one", record(READINGS));
        Path before = saved("before", record(READINGS / 2));
        assertFound("", "--earlier", before, one);
        Files.writeString(before.resolve("s1.csv"), Files.readString(before.resolve("s1.csv")).replace(",7.50,", ",7.51,"));
        assertFound("G7: ", "--earlier", before, one);
    }

    @Test
    void viewsThatDoNotAscendOrHaveTwoMemberListsAreFound() throws Exception {
        Path one = saved("one", record(3));
        String view = "Updated group view: view_id=2 leader=b members=[a, b]";
        Path log = file(List.of("Peer ID: a", view, view.replace("2", "3"), "Peer ID: a", view));
        assertFound("", "--log", log, one);
        assertFound("G9: ", "--log", file(List.of(view, view)), one);
        String higher = "Updated group view: view_id=2 leader=c members=[a, c]";
        assertFound("", "--log", file(List.of(view, higher)), one);
        assertFound("G9: ", "--log", file(List.of(higher, view)), one);
        String alone = view.replace("[a, b]", "[b]");
        assertFound("G9: ", "--log", log, "--log", file(List.of(alone)), one);
        assertFound("G9: ", "--log", log, "--log", file(List.of("Peer ID: b", alone)), one);
        assertFound("", "--log", log, "--log", file(List.of("Peer ID: b", alone, "Peer ID: b", view)), one); // it has lost its data
    }

    /** All by A, each in a run of its own, in a new view now and then; some with further quantities. */
    private static StoreFixture record(int readings) throws IOException {
        StoreFixture store = new StoreFixture();
        for (int n = 1; n <= readings; n++) {
            if (n % 10 == 1) {
                store.execute(new StoreOp.Mark(mark(1 + n / 10, n)));
            }
            store.append(n, run(A, n, reading(n)));
        }
        store.commit(readings);
        return store;
    }

    private static String reading(int n) {
        return payload("s1", n) + (n % 7 == 0 ? "|co2_ppm=" + n + (n > 60 ? "|wind_m_s=3" : "") : "");
    }

    private Path saved(String name, StoreFixture store) throws IOException {
        store.finish();
        Path saved = Files.createDirectories(dir.resolve(name));
        for (Map.Entry<String, byte[]> file : store.disk.backup().entrySet()) {
            Files.write(saved.resolve(file.getKey()), file.getValue());
        }
        return saved;
    }

    private Path file(List<String> lines) throws IOException {
        return Files.write(Files.createTempFile(dir, "lines", ""), lines);
    }

    /** @param guarantee how the one line begins that is printed; empty if nothing is wrong */
    private static void assertFound(String guarantee, Object... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("python3", "scripts/check-history.py"));
        for (Object argument : arguments) {
            command.add(argument.toString());
        }
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(guarantee.isEmpty() ? 0 : 1, process.waitFor(), output);
        List<String> lines = output.lines().filter(line -> !line.contains(": readings ")).toList();
        assertEquals(1, lines.size(), output);
        assertTrue(lines.get(0).startsWith(guarantee.isEmpty() ? "nothing contradicts" : guarantee), output);
    }
}
