package sensornet.process.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.client.HttpText;
import sensornet.client.PeerClient;
import sensornet.domain.health.Finding;
import sensornet.domain.health.FindingList;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.replication.store.journal.SealedFiles;

/** G12 with real processes: flipped bits, a sector that cannot be read, and slow writes. */
class WornCardIT {
    private static final int ROWS = 800_000;
    private static final Duration PATIENCE = Duration.ofSeconds(180);

    @RegisterExtension
    final Peers peers = new Peers();

    private Path file(String host, String name) {
        return peers.dir().resolve("data").resolve(host).resolve(name);
    }

    private static void flipBit(Path path, long at) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(at);
            int sound = file.read();
            file.seek(at);
            file.write(sound ^ 2);
        }
    }

    private List<Path> sealed(String host) {
        return SealedFiles.among(List.of(file(host, "").toFile().list())).stream().map(part -> file(host, part.name())).toList();
    }

    private static List<String> subjects(PeerProcess asked, String kind) {
        try {
            return new PeerClient(new HttpText(null), asked.httpAddress(), 30_000).get(FindingList.PATH, PeerClient::findings).all()
                    .stream().filter(each -> each.kind().equals(kind)).map(Finding::subject).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean holds(Path file, String text) {
        try {
            return Files.exists(file) && Files.readString(file).contains(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the growing file no longer has the entries of the first two sealed ones. */
    private boolean dependsOnSealed(String host) {
        try (Stream<String> lines = Files.lines(file(host, "journal"))) {
            String[] base = lines.limit(20).filter(line -> line.contains(" B ")).findAny().orElse("crc B 0").split(" ");
            List<SealedFiles.Part> parts = SealedFiles.among(List.of(file(host, "").toFile().list()));
            return parts.size() >= 2 && Long.parseLong(base[2]) >= parts.get(1).last();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void noRowIsLostWhenTwoHostsHaveDamageInDifferentOlderJournalFiles() throws IOException {
        List<PeerProcess> both = List.of(peers.start("a", "--keep-data"), peers.start("b", "--keep-data"));
        Peers.awaitOneGroup(both);
        for (int from = 1; from <= ROWS; from += 50_000) {
            both.get(from / 50_000 % 2).feed(Readings.lines("freezer-in-the-cellar", from, from + 49_999));
        }
        Path rows = file("a", "freezer-in-the-cellar.csv");
        both.get(0).feed(Readings.lines("end-a", 1, 1));
        both.get(1).feed(Readings.lines("end-b", 1, 1));
        Await.until("all is recorded and sealed", PATIENCE, () -> Stream.of("a", "b")
                .allMatch(host -> holds(file(host, "end-a.csv"), "Z,") && holds(file(host, "end-b.csv"), "Z,") && dependsOnSealed(host)));
        PeerProcess.kill9(both);
        Path before = Files.copy(rows, peers.dir().resolve("before"));
        flipBit(sealed("a").get(0), Files.size(sealed("a").get(0)) / 2);
        flipBit(sealed("b").get(1), Files.size(sealed("b").get(1)) / 2);

        List<PeerProcess> again = List.of(peers.start("a", "--keep-data"), peers.start("b", "--keep-data"));
        Peers.awaitOneGroup(again);
        Await.until("both are named", PATIENCE, () -> subjects(again.get(0), "disk_damaged").equals(List.of("a", "b")));
        again.get(1).terminate();
        assertEquals(0, again.get(1).exitCode());
        again.get(0).terminate();
        assertEquals(0, again.get(0).exitCode());

        PeerProcess last = WornCard.start(peers, "a", Peers.QUICK, "BAD_INODE=" + Files.getAttribute(sealed("a").get(1), "unix:ino"),
                "BAD_AT=8192");
        last.awaitLogged("is repaired from the CSV files");
        Peers.awaitOneGroup(List.of(last, peers.start("c", "--keep-data")), PATIENCE);
        for (String host : List.of("a", "b", "c")) {
            Path copy = file(host, rows.getFileName().toString());
            Await.until(host + " has all rows", PATIENCE, () -> copy.toFile().length() == before.toFile().length());
            assertEquals(-1, Files.mismatch(before, copy), host);
            assertFalse(Files.exists(file(host, "orphaned-rows-1")), host);
        }
    }

    @Test
    void singleHostRepairsItsJournalAndAJoinerWithCopiedRowsAddsNoDuplicates() throws IOException {
        PeerProcess host = peers.start("a", "--keep-data");
        for (int rows = 9; rows <= 81; rows += 9) {
            host.feed(Readings.lines("freezer", rows - 8, rows));
            Peers.awaitSameRows(rows, List.of(host));
        }
        int rows = 81;
        for (int at : new int[] {3, 40, 200}) {
            host.kill9();
            flipBit(file("a", "journal"), at);
            host = peers.start("a", "--keep-data");
            host.feed(Readings.lines("freezer", ++rows, rows));
            Peers.awaitSameRows(rows, List.of(host));
            assertEquals(List.of("a"), subjects(host, "disk_damaged"));
        }
        host.kill9();
        Files.write(file("a", "journal"), new byte[4_096]);
        host = peers.start("a", "--keep-data");
        host.awaitLogged("has got " + rows + " further readings back");
        Path copy = Files.createDirectory(peers.dir().resolve("data").resolve("copy"));
        for (String name : List.of("promised", "keep-data", "freezer.csv")) {
            Files.copy(file("a", name), copy.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
        PeerProcess joiner = peers.start("copy", "--keep-data");
        Peers.awaitOneGroup(List.of(host, joiner));
        Peers.awaitSameRows(rows, List.of(host, joiner));
        Await.until("nothing is kept", () -> !Files.exists(file("copy", "kept-1")) && !Files.exists(file("a", "kept-1")));
        joiner.feed(Readings.lines("freezer", rows + 1, rows + 1));
        Peers.awaitSameRows(rows + 1, List.of(host, joiner));
    }

    @Test
    void runningLeaderRepairsItsDamagedJournalAndLogbookWhenTheyAreRead() throws IOException {
        PeerProcess leader = peers.start("b", "--keep-data");
        leader.feed(Readings.lines("freezer", 1, 81));
        Peers.awaitSameRows(81, List.of(leader));
        assertEquals(0, Jar.run("alarm", "add", "freezer above 1000", "--data-dir", peers.dir().resolve("data").toString(), "--peer",
                leader.httpAddress()).code());
        flipBit(file("b", "journal"), 300);
        flipBit(file("b", "logbook"), Files.readString(file("b", "logbook")).indexOf("above"));
        try (InputStream stream = URI.create("http://" + leader.httpAddress() + "/readings?from=1&format=csv").toURL().openStream()) {
            assertEquals(82, new String(stream.readAllBytes(), StandardCharsets.UTF_8).lines().count());
            leader.awaitLogged("the journal was damaged, and is repaired");
        }
        PeerProcess joiner = peers.start("a");
        Peers.awaitSameRows(81, List.of(leader, joiner));
        Await.until("the new host has the rule",
                () -> Jar.run("alarm", "list", "--peer", joiner.httpAddress()).out().contains("above 1000"));
        assertTrue(leader.logged("the logbook was damaged"));
        Await.until("the card is named", () -> subjects(joiner, "disk_damaged").equals(List.of("b")));
    }

    @Test
    void slowDiskOnTheLeaderIsReportedAsAFindingAndDoesNotChangeGroupMembership() throws IOException {
        Path slow = peers.dir().resolve("slow");
        PeerProcess leader = WornCard.start(peers, "b", List.of(), "SLOW_WHILE=" + slow, "SLOW_MS=3000");
        Peers.awaitOneGroup(List.of(leader));
        PeerProcess member = peers.startPlain("a", List.of("--sensor", "mock", "--sensor-interval", "1s"));
        Peers.awaitOneGroup(List.of(leader, member));
        Await.until("rows come", () -> member.csv().rowCount() > 0);
        assertEquals(List.of(), subjects(member, "disk_slow"));
        int views = member.views().size();
        Files.createFile(slow);
        Await.until("the card is named", PATIENCE, () -> subjects(member, "disk_slow").equals(List.of("b")));
        int rows = member.csv().rowCount();
        Await.until("rows come for longer than the heartbeat timeout", PATIENCE, () -> member.csv().rowCount() > rows + 30);
        assertEquals(views, member.views().size());
        Files.delete(slow);
        Await.until("it is quick again", () -> subjects(member, "disk_slow").isEmpty());
    }
}
