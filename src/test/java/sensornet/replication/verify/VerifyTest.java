package sensornet.replication.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.Needs;
import sensornet.base.file.FileChanges;
import sensornet.model.History;
import sensornet.model.Identity;
import sensornet.model.ViewId;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.store.Store;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.replication.store.journal.JournalSamples;
import sensornet.replication.store.journal.PromiseFile;
import sensornet.replication.verify.Verify.Verdict;

class VerifyTest {
    private static final String HEADER = String.join(",", CsvHeader.COMMON) + "\n";

    @TempDir
    Path dir;

    @Test
    void directoriesWithTheSameRowsAreIdenticalAndTheHashIsThatOfTheRowsInOrder() throws Exception {
        Needs.unix("symbolic links");
        Path a = record("a", 10, 3);
        Path b = record("b", 10, 3);
        Files.createDirectory(b.resolve("old.csv"));
        Files.createSymbolicLink(b.resolve("gone.csv"), dir.resolve("no/such/file"));
        Verdict v = verify(a, b);
        assertTrue(v.identical(), v.toString());
        assertEquals(10, v.upTo());
        StringBuilder rows = new StringBuilder();
        for (int i = 1; i <= 10; i++) {
            rows.append(row(i, 3).replace(",,\n", "\n"));
        }
        assertEquals(sha256(rows.toString()), v.found().get(0).sha256());
        assertEquals(v.found().get(0).sha256(), v.found().get(1).sha256());
        assertEquals(3, v.found().get(0).sensors());
    }

    @Test
    void aShorterRecordIsComparedUpToItsEndUnlessMoreIsAskedFor() throws IOException {
        Path a = record("a", 10, 3);
        Path b = record("b", 7, 3);
        Verdict v = verify(a, b);
        assertTrue(v.identical());
        assertEquals(7, v.upTo());
        Verdict more = Verify.run(List.of(a, b), 10, (done, all) -> { });
        assertFalse(more.identical());
        assertEquals(8, more.first().sequence());
        assertNull(more.first().rowB());
        assertEquals(List.of("sequences 8 to 10 are missing"), more.found().get(1).problems());
    }

    /** Fifty rows of one sensor, forty of another after them. */
    private Path stoppedPeer() throws IOException {
        Path peer = dir.resolve("p");
        try (DataDirectory directory = DataDirectory.lock(peer)) {
            JournalSamples.write(directory.disk(), 50, 40);
        }
        Files.delete(peer.resolve("lock"));
        return peer;
    }

    @Test
    void rowsThatTheJournalHasAndTheFilesLackAreAProblem() throws Exception {
        Path peer = stoppedPeer();
        assertTrue(verify(peer).identical());
        Files.delete(peer.resolve("s2.csv"));
        Verdict v = verify(peer);
        assertTrue(v.identical(), "a killed peer leaves its last rows in the journal");
        assertEquals("the CSV files end at sequence 50 and the journal at 90; starting the peer with --keep-data adds the missing rows",
                v.found().get(0).remark());
        assertTrue(Verify.run(List.of(peer), 50, (done, all) -> { }).identical(), "nobody asked for more");
        Files.delete(peer.resolve("s1.csv"));
        assertEquals(List.of("the journal goes up to sequence 90, but the CSV files have no rows;"
                + " starting the peer with --keep-data writes them again"), verify(peer).found().get(0).problems());
    }

    /** A backup whose CSV files are whole. */
    @Test
    void aDamagedJournalIsAProblemAndNoneIsSaid() throws Exception {
        Path peer = stoppedPeer();
        Path file = peer.resolve("journal");
        byte[] sound = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(sound, sound.length - 3));
        assertEquals(List.of(), verify(peer).found().get(0).problems(), "it was copied while it was written");
        byte[] damaged = sound.clone();
        damaged[sound.length / 2] ^= 1;
        Files.write(file, damaged);
        String problem = verify(peer).found().get(0).problems().get(0);
        assertTrue(problem.startsWith("the journal is damaged after sequence "), problem);
        Files.delete(file);
        assertTrue(verify(peer).identical());
        assertThat(verify(peer).found().get(0).remark()).startsWith("there is no journal");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void remarkOnAMissingJournalPredictsWhetherStartupRestoresIt(boolean hasPromise) throws Exception {
        Path peer = stoppedPeer();
        try (DataDirectory directory = DataDirectory.lock(peer)) {
            new PromiseFile(directory.disk()).write(new ViewId(1, new Identity("p", 1)), History.FULL, 1);
        }
        Files.delete(peer.resolve("journal"));
        if (!hasPromise) {
            Files.delete(peer.resolve(PromiseFile.NAME));
        }

        String remark = verify(peer).found().get(0).remark();

        assertThat(remark).contains(hasPromise ? "usually restores it" : "so starting the peer with --keep-data moves the CSV rows");
        try (DataDirectory directory = DataDirectory.lock(peer)) {
            Store store = new Store(directory.disk(), true, System::nanoTime, System::currentTimeMillis, null);
            store.open(0);
            store.close();
        }
        assertEquals(hasPromise, Files.notExists(peer.resolve("orphaned-rows-1")));
    }

    @Test
    void rowsThatHaveLeftAreNotCompared() throws Exception {
        List<Path> peers = List.of(dir.resolve("p"), dir.resolve("q"), dir.resolve("r"));
        for (int i = 0; i < 3; i++) {
            try (DataDirectory directory = DataDirectory.lock(peers.get(i))) {
                JournalSamples.write(directory.disk(), 50, 40);
                JournalSamples.trim(directory.disk(), 20 + 10 * i);
            }
            Files.delete(peers.get(i).resolve("lock"));
        }
        Verdict v = Verify.run(peers, 0, (done, all) -> { });
        assertTrue(v.identical(), v.toString());
        assertEquals(41, v.from());
        assertEquals(List.of(21L, 31L, 41L), v.found().stream().map(Verify.Found::first).toList());
        String rows = Files.readString(peers.get(2).resolve("s1.csv")).substring(HEADER.length())
                + Files.readString(peers.get(2).resolve("s2.csv")).substring(HEADER.length());
        assertEquals(sha256(rows), v.found().get(0).sha256());
        assertEquals(1, v.found().stream().map(Verify.Found::sha256).distinct().count());

        Path file = peers.get(0).resolve("s1.csv");
        Files.writeString(file, Files.readString(file).replaceFirst("\n21,.*", ""));
        assertEquals(List.of("sequence 21 is missing"), verify(peers.get(0)).found().get(0).problems());
        Verdict apart = verify(peers.get(2), record("short", 10, 3));
        assertFalse(apart.identical(), "nothing in common");
        assertNull(apart.first());
    }

    @Test
    void oneChangedDigitIsFoundAndShown() throws IOException {
        Path a = record("a", 9, 2);
        Path b = record("b", 9, 2);
        Path file = b.resolve("s0.csv");
        Files.writeString(file, Files.readString(file).replace("4,t4,s0,4.5", "4,t4,s0,4.6"));
        Verdict v = verify(a, b);
        assertFalse(v.identical());
        assertEquals(4, v.first().sequence());
        assertEquals("4,t4,s0,4.5", v.first().rowA());
        assertEquals("4,t4,s0,4.6", v.first().rowB());
        assertEquals(1, v.differing());
    }

    /** The second peer is further, and its file has a column that came after what is compared. */
    @Test
    void aColumnThatCameLaterChangesNothingBeforeIt() throws Exception {
        Path a = Files.createDirectory(dir.resolve("a"));
        Path b = Files.createDirectory(dir.resolve("b"));
        Files.writeString(a.resolve("s.csv"), HEADER + "1,t1,s,1,,\n2,t2,s,2,,5\n");
        Files.writeString(b.resolve("s.csv"), HEADER.strip() + ",co2_ppm\n1,t1,s,1,,,\n2,t2,s,2,,5,\n3,t3,s,3,,,612\n");
        Verdict v = verify(a, b);
        assertTrue(v.identical(), v.toString());
        assertEquals(sha256("1,t1,s,1\n2,t2,s,2,,5\n"), v.found().get(0).sha256());
        assertEquals(v.found().get(0).sha256(), v.found().get(1).sha256());
        assertEquals(sha256("1,t1,s,1\n2,t2,s,2,,5\n3,t3,s,3,,,612\n"), verify(b).found().get(0).sha256());
        Files.writeString(a.resolve("s.csv"), HEADER.strip() + ",voc_ppb\n1,t1,s,1,,,\n2,t2,s,2,,5,\n3,t3,s,3,,,612\n");
        assertEquals(List.of("s.csv: column 7 is co2_ppm, but in " + a + " it is voc_ppb"), verify(a, b).found().get(1).problems());
        Files.writeString(a.resolve("s.csv"), HEADER.strip() + ",co2_ppm\n1,t1,s,1,,\n");
        assertEquals("s.csv line 2 is not a row of this sensor: 1,t1,s,1,,", verify(a).found().get(0).problems().get(0));
    }

    @Test
    void aFileThatGetsAColumnWhileItIsReadIsReadOnBehindTheSameRow() throws IOException {
        Needs.unix("a rename onto an open file");
        Path file = Files.writeString(dir.resolve("s.csv"), HEADER + "1,t1,s,1,,\n2,t2,s,2,,\n");
        try (OpenFiles files = new OpenFiles()) {
            Cursor cursor = new Cursor(file, files, 16);
            assertTrue(cursor.next() && cursor.next());
            cursor.highest = cursor.seq;
            Files.writeString(dir.resolve("wide"), HEADER.strip() + ",co2_ppm\n1,t1,s,1,,,\n2,t2,s,2,,,\n3,t3,s,3,,,612\n");
            FileChanges.PATIENT.replace(dir.resolve("wide"), file);
            assertTrue(cursor.look());
            assertEquals(1, cursor.seq, "still the present row");
            assertTrue(cursor.next());
            assertEquals(2, cursor.seq);
            assertTrue(cursor.next());
            assertEquals(3, cursor.seq);
            assertFalse(cursor.next());
        }
    }

    @Test
    void gapsDuplicatesDisorderAndDamageAreProblems() throws IOException {
        assertProblem("sequence 3 is missing", file -> file.replace("3,t3,s0,3.5,,\n", ""));
        assertProblem("s0.csv line 4: sequence 2 comes after 3",
                file -> file.replace("2,t2,s0,2.5,,\n3,t3,s0,3.5,,\n", "3,t3,s0,3.5,,\n2,t2,s0,2.5,,\n"), "sequence 2 is missing");
        assertProblem("s0.csv line 4: sequence 2 is there twice",
                file -> file.replace("2,t2,s0,2.5,,\n", "2,t2,s0,2.5,,\n2,t2,s0,2.5,,\n"));
        assertProblem("s0.csv: the first line should be the header, but is seq,timestamp,sensor_id,temperature_c,humidity_pct,"
                + "pressure_hpa; its rows are not read", file -> file.replace("sequence", "seq"));
        assertProblem("s0.csv: the first line should be the header, but is 1,t1,s0,1.5,,; its rows are not read",
                file -> file.substring(file.indexOf('\n') + 1), "sequence 1 is missing");
        assertProblem("s0.csv line 3 is not a row of this sensor: 2,t2,s1,2.5,,",
                file -> file.replace("2,t2,s0", "2,t2,s1"), "sequence 2 is missing");
        assertProblem("s0.csv line 3 is not a row of this sensor: 02,t2,s0,2.5,,",
                file -> file.replace("\n2,t2", "\n02,t2"), "sequence 2 is missing");
        assertProblem("s0.csv ends in the middle of a row", file -> file + "5,t5,");
    }

    @Test
    void aNumberInTwoFilesIsADuplicate() throws IOException {
        Path a = record("a", 4, 1);
        Files.writeString(a.resolve("x.csv"), HEADER + "2,t2,x,1,,\n");
        assertEquals(List.of("sequence 2 is in x.csv and also in another file"), verify(a).found().get(0).problems()
                .stream().map(p -> p.replace("s0.csv", "x.csv")).toList());
    }

    @Test
    void aCopyOfACsvFileUnderAnotherNameIsOneProblemAndNotOneForEachRow() throws IOException {
        Path a = record("a", 40, 1);
        Files.copy(a.resolve("s0.csv"), a.resolve("Copy of s0.csv"));
        assertEquals(List.of("Copy of s0.csv has the rows of sensor s0, so they are not read: is it a copy, or was it renamed?"),
                verify(a).found().get(0).problems());
        assertEquals(40, verify(a).found().get(0).rows());
    }

    private interface Change {
        String in(String file);
    }

    private void assertProblem(String problem, Change change, String... others) throws IOException {
        Path a = record("a", 4, 1);
        Path file = a.resolve("s0.csv");
        Files.writeString(file, change.in(Files.readString(file)));
        Verdict v = verify(a);
        List<String> expected = new ArrayList<>(List.of(problem));
        expected.addAll(List.of(others));
        assertEquals(expected.stream().sorted().toList(), v.found().get(0).problems().stream().sorted().toList());
        assertFalse(v.identical());
    }

    @Test
    void whatIsNoDataDirectoryIsAnError() throws IOException {
        assertTrue(assertThrows(IOException.class, () -> verify(dir.resolve("none"))).getMessage().startsWith("there is no directory"));
        Path empty = Files.createDirectory(dir.resolve("empty"));
        assertTrue(assertThrows(IOException.class, () -> verify(empty)).getMessage().contains("not the data directory of a peer"));
        Path file = Files.writeString(dir.resolve("file"), "");
        assertTrue(assertThrows(IOException.class, () -> verify(file)).getMessage().contains("is a file"));
        Files.writeString(empty.resolve("journal"), "");
        assertTrue(verify(empty).identical());
        assertTrue(verify(empty, empty).identical(), "a group without readings");
        assertFalse(verify(record("full", 3, 1), empty).identical(), "an empty backup is no backup");
    }

    @Test
    @Tag("long")
    void thousandsOfSensorsAreMergedWithFewFilesOpen() throws IOException {
        Path a = record("a", 20_000, 3_000);
        Verdict v = verify(a, record("b", 20_000, 3_000));
        assertTrue(v.identical(), v.toString());
        assertEquals(20_000, v.found().get(0).rows());
        assertEquals(3_000, v.found().get(1).sensors());
    }

    @Test
    void rowsThatARunningPeerIsInTheMiddleOfWritingAreWaitedFor() throws Exception {
        Path a = record("a", 6, 2);
        DataDirectory running = DataDirectory.lock(a);
        // As in the middle of a flush: 7 and 9 are there, 8 is a new sensor's and comes later, 10 is half written.
        Files.writeString(a.resolve("s1.csv"), row(7, 2) + row(9, 2) + "11,t1", StandardOpenOption.APPEND);
        Thread writer = new Thread(() -> {
            try {
                Files.writeString(a.resolve("late.csv"), HEADER + "8,t8,late,1,,\n");
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        });
        Verdict[] v = new Verdict[1];
        Thread reader = new Thread(() -> {
            try {
                v[0] = verify(a);
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        });
        reader.start();
        writer.start();
        writer.join();
        reader.join();
        running.close();
        assertTrue(v[0].identical(), v[0].toString());
        assertEquals(9, v[0].upTo());
        assertFalse(verify(a).identical(), "nobody will complete the last row");
    }

    /** A new sensor's file is empty for a moment before its header comes. */
    @Test
    void aFileThatWasStillEmptyAtTheFirstLookIsReadFromItsHeader() throws Exception {
        Path a = record("a", 6, 2);
        Path late = Files.createFile(a.resolve("late.csv"));
        try (DataDirectory running = DataDirectory.lock(a); OpenFiles files = new OpenFiles()) {
            DirectoryRecord record = new DirectoryRecord(a, files, 1024);
            Files.writeString(late, HEADER + "7,t7,late,1,,\n");
            while (record.next(7)) {
                assertEquals(List.of(), record.problems());
            }
            assertEquals(7, record.rows(), () -> record.problems().toString());
        }
    }

    /** A backup: s1.csv was copied before s2.csv, the journal after both, and s3.csv last. */
    @Test
    void filesThatWereCopiedOneAfterTheOtherAreWholeUpToTheFirstEnd() throws Exception {
        Path peer = dir.resolve("p");
        try (DataDirectory directory = DataDirectory.lock(peer)) {
            JournalSamples.write(directory.disk(), 50, 40);
        }
        Path first = peer.resolve("s1.csv");
        String rows = Files.readString(first);
        Files.writeString(first, rows.substring(0, rows.indexOf("\n46,") + 9)); // in the middle of row 46
        Files.writeString(peer.resolve("s3.csv"), HEADER + "91,2026-01-01T00:00:00Z,s3,1,,\n");
        Verdict v = verify(peer);
        assertTrue(v.identical(), v.toString());
        assertEquals(45, v.upTo());
        assertFalse(v.found().get(0).running(), "the pid in the lock file is that of the peer that was copied");
        assertEquals("the CSV files end at sequence 45 and the journal at 90;"
                + " starting the peer with --keep-data adds the missing rows", v.found().get(0).remark());
        Files.writeString(first, rows.replaceFirst("\n45,.*", ""));
        assertEquals(List.of("sequence 45 is missing"), verify(peer).found().get(0).problems());
    }

    private static Verdict verify(Path... directories) throws IOException {
        return Verify.run(List.of(directories), 0, (done, all) -> { });
    }

    /** Rows 1..n, of the sensors in turn. */
    private Path record(String name, int n, int sensors) throws IOException {
        Path path = Files.createDirectories(dir.resolve(name));
        StringBuilder[] files = new StringBuilder[sensors];
        for (int i = 0; i < sensors; i++) {
            files[i] = new StringBuilder(HEADER);
        }
        for (int seq = 1; seq <= n; seq++) {
            files[seq % sensors].append(row(seq, sensors));
        }
        for (int i = 0; i < sensors; i++) {
            Files.writeString(path.resolve("s" + i + ".csv"), files[i]);
        }
        return path;
    }

    private static String row(int seq, int sensors) {
        return seq + ",t" + seq + ",s" + seq % sensors + "," + seq + ".5,,\n";
    }

    private static String sha256(String text) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.US_ASCII)));
    }
}
