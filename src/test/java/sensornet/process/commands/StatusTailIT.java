package sensornet.process.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.base.json.JsonReader;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.Streams;
import sensornet.process.WrittenRows;

/** {@code status} and {@code tail} find peers by themselves and tell what those are doing. */
class StatusTailIT {
    @RegisterExtension
    final Peers peers = new Peers();

    private Jar.Ended status(String... more) {
        List<String> args = new ArrayList<>(List.of("status", "--broadcast-port", "" + peers.broadcastPort()));
        args.addAll(List.of(more));
        return Jar.run(args.toArray(String[]::new));
    }

    @Test
    void statusShowsAllPeersOfTheGroupAndItsExitCodeWhetherTheyAreWell() throws IOException {
        Jar.Ended none = status();
        assertEquals(1, none.code());
        assertTrue(none.err().contains("no peer of group sensors answers"), none.err());
        assertEquals("", none.out());

        List<PeerProcess> three = peers.startAll("a", "b", "c");
        PeerProcess leader = Peers.awaitOneGroup(three);
        leader.feed(Readings.lines("s", 1, 7));
        Peers.awaitSameRows(7, three);
        Jar.Ended well = status();
        assertEquals(0, well.code(), well.out() + well.err());
        assertTrue(well.out().contains("leader " + leader.id() + ", 3 members"), well.out());
        for (PeerProcess p : three) {
            assertTrue(well.out().contains("http://" + p.httpAddress() + "/"), well.out());
        }
        assertTrue(well.out().lines().anyMatch(l -> l.matches("s +7 .*")), well.out());

        leader.kill9();
        PeerProcess next = Peers.awaitOneGroup(Peers.without(three, leader));
        Jar.Ended less = status();
        assertEquals(3, less.code(), less.out() + less.err());
        assertTrue(less.out().contains("failed and still missing: " + leader.id()), less.out());

        Map<?, ?> json = (Map<?, ?>) JsonReader.read(status("--format", "json", "--peer", next.httpAddress()).out());
        Map<?, ?> only = (Map<?, ?>) ((List<?>) json.get("peers")).get(0);
        assertEquals(next.id(), ((Map<?, ?>) only.get("peer")).get("id"));
    }

    @Test
    void tailGoesOnWithAnotherPeerWhenItsOwnIsKilledAndPrintsEachReadingOnce() throws IOException, InterruptedException {
        List<PeerProcess> three = peers.startAll("a", "b", "c");
        Peers.awaitOneGroup(three);
        Streams streams = new Streams(three, 200);
        Streams.awaitMoreRows(three, 100);
        Process tail = Jar.start("tail", "--follow", "--broadcast-port", "" + peers.broadcastPort());
        ConcurrentLinkedQueue<String> lines = new ConcurrentLinkedQueue<>();
        Thread reader = new Thread(() -> read(tail.inputReader(), lines), "tail-reader");
        reader.start();
        try {
            Await.until("tail prints", () -> lines.size() > 200);
            three.get(0).kill9(); // the first that is found, in the order of ids
            List<PeerProcess> two = Peers.without(three, three.get(0));
            Peers.awaitOneGroup(two);
            Streams.awaitMoreRows(two, 200);
            int fed = streams.stop(two);
            WrittenRows csv = Peers.awaitSame("what was fed", two,
                    files -> files.readings("s-b").size() + files.readings("s-c").size() == fed);
            Await.until("tail has printed all " + csv.rowCount(), () -> lines.size() >= csv.rowCount() + 1);
            List<String> numbers = lines.stream().map(l -> l.substring(0, l.indexOf(','))).toList();
            List<String> expected = new ArrayList<>(List.of("sequence"));
            for (int i = 1; i <= csv.rowCount(); i++) {
                expected.add("" + i);
            }
            assertEquals(expected, numbers.subList(0, csv.rowCount() + 1));
            Jar.Ended rest = Jar.run("tail", "--from", "" + (csv.rowCount() - 1), "--peer", two.get(0).httpAddress());
            assertEquals(0, rest.code(), rest.err());
            assertEquals(lines.stream().skip(csv.rowCount() - 1).toList(), rest.out().lines().toList());
        } finally {
            tail.destroyForcibly();
            reader.join();
        }
    }

    /** Two peers that did not know each other record alone; then one joins the other and its readings get other numbers. */
    @Test
    void tailPrintsEachReadingOnceAcrossAMergeAndGoesOnWhereItStopped() throws IOException {
        int elsewhere = Peers.freeTcpPort();
        PeerProcess a = peers.startAt(peers.dir().resolve("data"), "a", alone(elsewhere));
        PeerProcess b = peers.start("b", "--keep-data");
        a.feed(Readings.lines("of-a", 1, 5));
        b.feed(Readings.lines("of-b", 1, 8));
        Peers.awaitSameRows(5, List.of(a));
        Peers.awaitSameRows(8, List.of(b));
        String file = peers.dir().resolve("sent").toString();
        List<String> printed = new ArrayList<>(tail(a, file));
        assertEquals(6, printed.size(), "a header and five readings");
        assertEquals(List.of(), tail(a, file));
        String later = peers.dir().resolve("sent-from-4").toString();
        assertEquals(List.of("4", "5"), tail(a, later, "--from", "4").stream().map(l -> l.substring(0, l.indexOf(','))).toList());
        a.terminate();
        a.exitCode();
        PeerProcess again = peers.start("a", "--keep-data");
        Peers.awaitOneGroup(List.of(again, b));
        again.feed(Readings.lines("of-a", 6, 7));
        Peers.awaitSameRows(15, List.of(again, b));
        printed.addAll(tail(b, file));
        assertEquals(List.of("of-a 2", "of-b 8"), tail(again, later, "--from", "4").stream().map(l -> l.split(",")[2]).sorted()
                .collect(Collectors.groupingBy(id -> id, TreeMap::new, Collectors.counting())).entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue()).toList(), "each once that came after the third");
        again.feed(Readings.lines("of-a", 8, 8));
        Peers.awaitSameRows(16, List.of(again, b));
        printed.addAll(tail(again, file));
        List<String> values = printed.stream().skip(1).map(l -> l.substring(l.indexOf(',') + 1)).sorted().toList();
        assertEquals(Jar.run("tail", "--peer", b.httpAddress()).out().lines().skip(1).map(l -> l.substring(l.indexOf(',') + 1))
                .sorted().toList(), values);
        assertEquals(16, values.size());
    }

    @Test
    void anyNumberOfSensorsCanBeAskedFor() throws IOException {
        PeerProcess a = peers.start("a");
        a.feed(Readings.lines("s39", 1, 3));
        a.feed(Readings.lines("other", 1, 3));
        Peers.awaitSameRows(6, List.of(a));
        List<String> line = new ArrayList<>(List.of("tail", "--peer", a.httpAddress()));
        for (int i = 0; i < 40; i++) {
            line.addAll(List.of("--sensor", "s" + i, "--sensor", "x".repeat(60) + i));
        }
        Jar.Ended ended = Jar.run(line.toArray(String[]::new));
        assertEquals(0, ended.code(), ended.err());
        assertEquals(List.of("1", "2", "3"), ended.out().lines().skip(1).map(l -> l.substring(0, l.indexOf(','))).toList());
    }

    private static List<String> alone(int broadcastPort) {
        List<String> options = new ArrayList<>(Peers.QUICK);
        options.addAll(List.of("--broadcast-port", "" + broadcastPort, "--keep-data", "--sensor", "stdin"));
        return options;
    }

    private static List<String> tail(PeerProcess peer, String file, String... more) {
        Jar.Ended ended = Jar.run(Stream.concat(Stream.of("tail", "--peer", peer.httpAddress(), "--resume", file), Stream.of(more))
                .toArray(String[]::new));
        assertEquals(0, ended.code(), ended.err());
        return ended.out().lines().toList();
    }

    @Test
    void whatTailPrintsCanBeRecordedAgain() throws IOException {
        PeerProcess a = peers.start("a");
        Peers.awaitOneGroup(List.of(a));
        a.feed(List.of("DATA|attic|2026-01-01T00:00:00Z|20.10|40|", "DATA|hall|2026-01-01T00:00:00Z|21.0|||co2_ppm=612|light_lux=7",
                "DATA|attic|2026-01-01T00:01:00Z||41.0|", "DATA|roof|2026-01-01T00:01:00Z||||rain_mm=0.20"));
        Await.until("four readings", () -> PeerHttp.get(a, "/readings?from=4").length() > 4);
        Jar.Ended csv = Jar.run("tail", "--peer", a.httpAddress());
        assertEquals(0, csv.code(), csv.err());
        PeerProcess b = peers.start("b", "--group", "other");
        b.feed(csv.out().lines().toList());
        Await.until("the same four", () -> PeerHttp.get(b, "/readings?from=4").length() > 4);
        assertEquals(csv.out(), Jar.run("tail", "--peer", b.httpAddress()).out());
        assertEquals(List.of("4"), Jar.run("tail", "--peer", a.httpAddress(), "--since", "2026-01-01T00:01Z", "--quantity", "rain_mm").out()
                .lines().skip(1).map(l -> l.substring(0, l.indexOf(','))).toList());
        Jar.Ended refused = Jar.run("tail", "--peer", a.httpAddress(), "--since", "yesterday");
        assertEquals(2, refused.code());
        assertTrue(refused.err().contains("--since must be a time such as"), refused.err());
    }

    private static void read(BufferedReader in, ConcurrentLinkedQueue<String> lines) {
        try {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                lines.add(line);
            }
        } catch (IOException e) {
            lines.add("broken," + e);
        }
    }
}
