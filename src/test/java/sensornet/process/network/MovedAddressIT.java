package sensornet.process.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Feeder;
import sensornet.process.Lan;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.Streams;
import sensornet.process.WrittenRows;
import sensornet.tls.TestCa;

/** Addresses that come late, go away, change, or are several: what {@code --bind} leads to while a peer runs. */
class MovedAddressIT {
    private static final List<String> QUICK = List.of("--sensor", "stdin", "--broadcast-port", "9999", "--join-timeout",
            "500ms", "--election-timeout", "1s", "--heartbeat-interval", "500ms", "--heartbeat-timeout", "5s");

    @RegisterExtension
    final Peers peers = new Peers();

    private final List<Feeder> feeders = new ArrayList<>();
    private Lan lan;

    @AfterEach
    void removeTheNetwork() {
        feeders.forEach(Feeder::close);
        if (lan != null) {
            lan.close();
        }
    }

    private PeerProcess start(int host, String... options) {
        return peers.startAt(peers.dir().resolve("data"), "p" + host, lan.host(host),
                Stream.of(QUICK, List.of("--key-file=none"), List.of(options)).flatMap(List::stream).toList());
    }

    private List<PeerProcess> startThree() {
        lan = new Lan(3);
        List<PeerProcess> three = IntStream.rangeClosed(1, 3).mapToObj(i -> start(i, "--bind", Lan.INTERFACE)).toList();
        Peers.awaitOneGroup(three);
        return three;
    }

    private void feed(List<PeerProcess> to) {
        to.forEach(p -> feeders.add(new Feeder(p, Streams.sensor(p), 50)));
    }

    private void awaitAllReadings(List<PeerProcess> from) {
        int fed = feeders.stream().mapToInt(Feeder::stop).sum();
        WrittenRows csv = Peers.awaitSameRows(fed, from);
        for (int i = 0; i < from.size(); i++) {
            assertEquals(Readings.rows(1, feeders.get(i).fed()), csv.readings(Streams.sensor(from.get(i))));
        }
    }

    private static void awaitTogetherAt(String address, PeerProcess moved, List<PeerProcess> all) {
        moved.awaitLogged("to " + address);
        int views = moved.views().size();
        Await.until(moved.id() + " is in a view again", () -> moved.views().size() > views);
        Peers.awaitOneGroup(all);
    }

    @Test
    void aMemberWhoseAddressChangesIsBackInItsGroupWithAllReadings() {
        List<PeerProcess> all = startThree();
        feed(all);
        Streams.awaitMoreRows(all, 50);
        lan.ip(1, "addr del 10.77.0.1/24 dev $");
        lan.ip(1, "addr add 10.77.0.51/24 dev $"); // without "brd +", as people type it
        awaitTogetherAt("10.77.0.51", all.get(0), all);
        Streams.awaitMoreRows(all, 50);
        awaitAllReadings(all);
    }

    @Test
    void aLeaderWhoseAddressGoesAwayForAWhileSaysSoAndComesBackUnderAnother() {
        List<PeerProcess> all = startThree();
        PeerProcess leader = Peers.awaitOneGroup(all);
        int host = 1 + all.indexOf(leader);
        String page = leader.httpAddress();
        assertEquals("200 ready", lan.get(host, page, "/readyz"));
        feed(all);
        Streams.awaitMoreRows(all, 50);
        lan.ip(host, "addr flush dev $");
        Await.until("the peer says why it is not ready", Duration.ofSeconds(10), () -> lan.get(host, page, "/readyz")
                .startsWith("503 the address 10.77.0." + host + " is gone from " + Lan.INTERFACE));
        Peers.awaitOneGroup(Peers.without(all, leader));
        lan.ip(host, "addr add 10.77.0.60/24 brd + dev $");
        awaitTogetherAt("10.77.0.60", leader, all);
        Await.until("the peer is ready again", () -> lan.get(host, page, "/readyz").equals("200 ready"));
        awaitAllReadings(all);
    }

    @Test
    void twoPeersMayGetEachOthersAddresses() {
        List<PeerProcess> all = startThree();
        feed(all);
        Streams.awaitMoreRows(all, 50);
        lan.ip(1, "addr flush dev $");
        lan.ip(2, "addr flush dev $");
        lan.ip(1, "addr add 10.77.0.2/24 brd + dev $");
        lan.ip(2, "addr add 10.77.0.1/24 brd + dev $");
        all.get(0).awaitLogged("to 10.77.0.2");
        awaitTogetherAt("10.77.0.1", all.get(1), all);
        awaitAllReadings(all);
    }

    @Test
    void withTlsThePageMovesToo() {
        lan = new Lan(2);
        TestCa ca = new TestCa("group");
        List<PeerProcess> two = IntStream.rangeClosed(1, 2).mapToObj(i -> start(i, Stream.concat(
                Stream.of("--bind", Lan.INTERFACE), Stream.of(ca.store(peers.dir(), "p" + i).options()))
                .toArray(String[]::new))).toList();
        Peers.awaitOneGroup(two);
        assertTrue(two.get(0).httpAddress().startsWith("10.77.0.1:"));
        lan.ip(1, "addr flush dev $");
        lan.ip(1, "addr add 10.77.0.51/24 brd + dev $");
        awaitTogetherAt("10.77.0.51", two.get(0), two);
        assertTrue(two.get(0).httpAddress().startsWith("10.77.0.51:"));
    }

    @Test
    void anotherNetmaskIsAnotherBroadcastAddress() {
        lan = new Lan(2);
        PeerProcess first = start(1, "--bind", Lan.INTERFACE);
        Peers.awaitOneGroup(List.of(first));
        for (int host = 1; host <= 2; host++) {
            lan.ip(host, "addr flush dev $");
            lan.ip(host, "addr add 10.77.0." + host + "/16 brd + dev $");
        }
        first.awaitLogged("The broadcast address of this network is now 10.77.255.255");
        Peers.awaitOneGroup(List.of(first, start(2, "--bind", Lan.INTERFACE)));
    }

    @Test
    void aFixedAddressIsAwaitedHoweverLongItIsGone() {
        lan = new Lan(2);
        PeerProcess peer = start(1, "--bind", "10.77.0.1");
        Peers.awaitOneGroup(List.of(peer));
        lan.ip(1, "addr del 10.77.0.1/24 dev $");
        peer.awaitLogged("the address 10.77.0.1 is gone from " + Lan.INTERFACE);
        lan.ip(1, "addr add 10.77.0.1/24 brd + dev $");
        peer.awaitLogged("10.77.0.1 is back");
        PeerProcess other = start(2, "--bind", Lan.INTERFACE);
        Peers.awaitOneGroup(List.of(peer, other));
        lan.ip(1, "addr del 10.77.0.1/24 dev $");
        lan.ip(1, "addr add 10.77.0.9/24 brd + dev $");
        peer.awaitLogged("use --bind with an address that stays");
        Peers.awaitOneGroup(List.of(other));
        lan.ip(1, "addr flush dev $");
        lan.ip(1, "addr add 10.77.0.1/24 brd + dev $");
        Peers.awaitOneGroup(List.of(peer, other));
    }

    @Test
    void ofSeveralAddressesTheFirstIsTakenAndSaid() {
        lan = new Lan(2);
        lan.ip(2, "addr add 192.168.99.3/24 brd + dev $");
        lan.ip(2, "addr add 10.77.0.9/24 brd + dev $");
        PeerProcess one = start(1, "--bind", Lan.INTERFACE);
        PeerProcess two = start(2, "--bind", Lan.INTERFACE);
        two.awaitLogged("bound to 10.77.0.2, the first, and not to 192.168.99.3, 10.77.0.9");
        Peers.awaitOneGroup(List.of(one, two));
        lan.ip(2, "addr add 10.77.0.10/24 brd + dev $");
        lan.ip(2, "addr del 10.77.0.9/24 dev $");
        one.awaitLogged("Updated group view");
        assertFalse(two.logged("The address has changed"));
    }

    @Test
    void ipv6AddressesAreToldWithoutTheZoneOfThisMachine() {
        lan = new Lan(2);
        lan.ip(2, "link set $ down");
        lan.ip(2, "link set $ name enp1s0");
        lan.ip(2, "link set enp1s0 up");
        lan.ip(1, "addr flush dev $");
        lan.ip(2, "addr flush dev enp1s0");
        lan.ip(1, "addr add fd77::1/64 dev $");
        lan.ip(2, "addr add fd77::2/64 dev enp1s0");
        PeerProcess one = start(1, "--bind", Lan.INTERFACE, "--port", "4711");
        PeerProcess two = start(2, "--bind", "enp1s0", "--port", "4711", "--seed", "[fd77::1]:4711");
        Peers.awaitOneGroup(List.of(one, two));
        assertFalse(Stream.concat(one.log().stream(), two.log().stream()).anyMatch(l -> l.contains("%")));
    }

    @Test
    void aPageElsewhereWithAFixedPortDoesNotKeepAPeerFromMoving() {
        lan = new Lan(2);
        PeerProcess one = start(1, "--bind", Lan.INTERFACE, "--http-bind", "127.0.0.1", "--http-port", "8080");
        List<PeerProcess> both = List.of(one, start(2, "--bind", Lan.INTERFACE));
        Peers.awaitOneGroup(both);
        lan.ip(1, "addr flush dev $");
        lan.ip(1, "addr add 10.77.0.61/24 brd + dev $");
        awaitTogetherAt("10.77.0.61", one, both);
        assertEquals("200 ready", lan.get(1, "127.0.0.1:8080", "/readyz"));
    }

    /** An interface that is up has its link-local address at once, and the one of DHCP some seconds later. */
    @Test
    void anInterfaceThatHasNoAddressYetIsWaitedFor() throws IOException {
        lan = new Lan(2);
        PeerProcess one = start(1, "--bind", Lan.INTERFACE);
        lan.ip(2, "addr del 10.77.0.2/24 dev $");
        PeerProcess late = start(2, "--bind", Lan.INTERFACE);
        late.awaitLogged("interface " + Lan.INTERFACE + " has no address yet");
        late.feed(Readings.lines("s", 1, 20));
        Peers.awaitSameRows(20, List.of(late));
        assertTrue(lan.get(2, late.httpAddress(), "/readyz").startsWith("503 "));
        lan.ip(2, "addr add 10.77.0.2/24 brd + dev $");
        Peers.awaitOneGroup(List.of(one, late));
        Peers.awaitSameRows(20, List.of(one, late));
    }

    @Test
    void aNameThatIsLoopbackHereAndASeedThatIsNoNameAreSaidOnce() throws IOException {
        Path hosts = Files.writeString(peers.dir().resolve("hosts"), "127.0.0.1 localhost\n127.0.1.1 attic-pi\n");
        PeerProcess.Launch launch = PeerProcess.Launch.with("-Djdk.net.hosts.file=" + hosts);
        PeerProcess peer = peers.startAt(peers.dir().resolve("data"), "p1", launch, Stream.concat(QUICK.stream(),
                Stream.of("--bind", "attic-pi", "--broadcast-port", "" + peers.broadcastPort(), "--seed", "celar:4711",
                        "--join-timeout", "4s")).toList());
        Peers.awaitOneGroup(List.of(peer));
        assertEquals(1, peer.log().stream().filter(l -> l.contains("WARN") && l.contains("attic-pi is 127.0.1.1")).count());
        Files.writeString(hosts, "127.0.0.1 celar\n", StandardOpenOption.APPEND);
        peer.awaitLogged("The name celar can be resolved now");
        assertEquals(1, peer.log().stream().filter(l -> l.contains("WARN") && l.contains("celar")).count());
    }
}
