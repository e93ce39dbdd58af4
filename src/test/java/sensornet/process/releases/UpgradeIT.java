package sensornet.process.releases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Feeder;
import sensornet.process.Jar;
import sensornet.process.OldRelease;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.Streams;
import sensornet.process.WrittenRows;

/** Peers of the release before, which cannot read further quantities, beside present ones. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs broadcast on loopback, for earlier releases")
class UpgradeIT {
    private static final int READINGS_A_SECOND_EACH = 200;
    private static final String TIME = "2024-01-01T00:00:00Z";

    @RegisterExtension
    final Peers peers = new Peers();
    private final Map<String, Feeder> present = new LinkedHashMap<>();

    @Test
    void aGroupIsUpgradedHostByHostUnderLoad() throws IOException {
        PeerProcess.Launch old = OldRelease.V0_1_0.launch();
        List<PeerProcess> group = new ArrayList<>(Stream.of("p1", "p2", "p3").map(id -> start(id, old)).toList());
        Peers.awaitOneGroup(group);
        Map<String, Feeder> before = feed(group);
        for (int i = 0; i < 3; i++) {
            Streams.awaitMoreRows(group, READINGS_A_SECOND_EACH);
            replace(group, i, PeerProcess.Launch.PLAIN);
            String sensor = "after-" + group.get(i).id();
            present.put(sensor, new Feeder(group.get(i), sensor, READINGS_A_SECOND_EACH));
            group.get(i).feed(List.of("DATA|air|" + TIME + "|2" + i + "|||co2_ppm=40" + i));
            awaitAir(group, i + 1);
        }
        group.get(0).awaitLogged("until these peers run this release, too: p2, p3");

        present.values().forEach(Feeder::stop);
        Await.until("everybody shows all readings that present peers took", () -> group.stream().allMatch(p ->
                present.entrySet().stream().allMatch(e -> p.csv().rowCount(e.getKey()) == e.getValue().fed())));
        WrittenRows csv = group.get(0).csv();
        present.forEach((sensor, feeder) -> assertEquals(Readings.rows(1, feeder.fed()), csv.readings(sensor)));
        before.forEach((sensor, feeder) -> assertBeginning(feeder, csv.readings(sensor)));
        Jar.Ended verified = Jar.run("verify", group.get(0).dataDir().toString());
        assertEquals(0, verified.code(), verified.out() + verified.err());
        assertEquals(List.of(TIME + ",air,20,,,", TIME + ",air,21,,,", TIME + ",air,22,,,402"), air(group.get(1)));
    }

    /**
     * The release before goes on with a journal that it has begun. One that the present release has begun it takes for damaged: it moves
     * it aside and fetches the record from the others.
     */
    @Test
    void aGroupGoesBackHostByHostUnderLoad() throws IOException {
        PeerProcess.Launch old = OldRelease.V0_1_0.launch();
        List<PeerProcess> group = new ArrayList<>(List.of(start("p1", old), start("p2", PeerProcess.Launch.PLAIN),
                start("p3", PeerProcess.Launch.PLAIN)));
        Peers.awaitOneGroup(group);
        group.get(0).feed(Readings.lines("first", 1, READINGS_A_SECOND_EACH));
        Await.until("the first readings", () -> group.get(0).csv().rowCount() == READINGS_A_SECOND_EACH);
        replace(group, 0, PeerProcess.Launch.PLAIN);
        Map<String, Feeder> before = feed(group);
        for (int i = 0; i < 3; i++) {
            Streams.awaitMoreRows(group, READINGS_A_SECOND_EACH);
            replace(group, i, old);
            assertEquals(i > 0, group.get(i).logged("the journal was damaged at byte 0"));
            String sensor = "after-" + group.get(i).id();
            present.put(sensor, new Feeder(group.get(i), sensor, READINGS_A_SECOND_EACH));
        }
        Streams.awaitMoreRows(group, READINGS_A_SECOND_EACH);

        present.values().forEach(Feeder::stop);
        Await.until("everybody shows all readings that the last peers took", () -> group.stream().allMatch(p ->
                present.entrySet().stream().allMatch(e -> p.csv().rowCount(e.getKey()) == e.getValue().fed())));
        for (PeerProcess peer : group) {
            WrittenRows csv = peer.csv();
            csv.assertComplete();
            assertEquals(Readings.rows(1, READINGS_A_SECOND_EACH), csv.readings("first"));
            present.forEach((sensor, feeder) -> assertEquals(Readings.rows(1, feeder.fed()), csv.readings(sensor)));
            before.forEach((sensor, feeder) -> assertBeginning(feeder, csv.readings(sensor)));
            csv.assertSameBytes(group.get(0).csv(), "at " + peer.id());
        }
    }

    /** Returns when there are readings of each. */
    private static Map<String, Feeder> feed(List<PeerProcess> group) {
        Map<String, Feeder> feeders = new LinkedHashMap<>();
        group.forEach(p -> feeders.put("before-" + p.id(), new Feeder(p, "before-" + p.id(), READINGS_A_SECOND_EACH)));
        Await.until("readings of each peer", () -> feeders.keySet().stream()
                .allMatch(sensor -> group.get(0).csv().rowCount(sensor) >= READINGS_A_SECOND_EACH));
        return feeders;
    }

    /** The last one is killed, and the others are stopped. */
    private void replace(List<PeerProcess> group, int i, PeerProcess.Launch launch) {
        if (i < 2) {
            group.get(i).terminate();
            group.get(i).exitCode();
        } else {
            group.get(i).kill9();
        }
        group.set(i, start(group.get(i).id(), launch));
        Peers.awaitOneGroup(group);
    }

    private static void assertBeginning(Feeder feeder, List<String> there) {
        feeder.close();
        assertTrue(there.size() >= READINGS_A_SECOND_EACH);
        assertEquals(Readings.rows(1, there.size()), there, "nothing lost in between, and nothing doubled");
    }

    private PeerProcess start(String id, PeerProcess.Launch launch) {
        List<String> options = new ArrayList<>(Peers.QUICK);
        options.addAll(List.of("--broadcast-port", "" + peers.broadcastPort(), "--sensor", "stdin", "--keep-data"));
        return peers.startAt(peers.dir().resolve("data"), id, launch, options);
    }

    private static void awaitAir(List<PeerProcess> group, int rows) {
        Await.until(rows + " rows of air", () -> group.stream().allMatch(p -> p.csv().rowCount("air") == rows));
    }

    /** The rows without their sequence numbers. */
    private static List<String> air(PeerProcess peer) {
        return new String(peer.csv().bySensor().get("air"), StandardCharsets.UTF_8).lines().skip(1)
                .map(line -> line.substring(line.indexOf(',') + 1)).toList();
    }
}
