package sensornet.process.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.DevicePort;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.WrittenRows;

/**
 * Cuts the power of three hosts with the default options, each on its own ext4 file system. Each confirmation gets its own power failure,
 * because a later flush would also save what came before it.
 */
class PowerFailureIT {
    private static final String DATA = "lab/data";
    private static final String RULE = "uploaded above 1000";

    @RegisterExtension
    final Peers peers = new Peers();
    private final Map<String, LoopDisk> disks = new LinkedHashMap<>();
    /** The sensors that have one confirmed row each, in order. */
    private final List<String> confirmed = new ArrayList<>();
    private DevicePort listener;
    private PeerProcess embedded;
    private PeerProcess reader;

    @AfterEach
    void unmount() {
        disks.values().forEach(LoopDisk::close);
    }

    @Test
    void everythingThatWasConfirmedIsThereOnceAfterAllHostsLosePower() throws IOException {
        for (String id : List.of("a", "b", "c")) {
            disks.put(id, new LoopDisk(peers.dir().resolve("disk-" + id)));
        }
        Files.createSymbolicLink(peers.dir().resolve("data"), disks.get("a").dir().resolve(DATA)); // Commands find their token there.
        startGroup(); // This run creates the data directories, and two levels above them.
        assertEquals(200, listener.post("/in/uploaded", "temp=1"));
        assertRowSurvives("uploaded");

        Path file = Files.writeString(peers.dir().resolve("logger.csv"), "timestamp,temperature_c\n2026-01-01T00:00:00Z,1\n");
        ask("import", file.toString(), "--sensor", "imported");
        assertRowSurvives("imported");

        embedded.feed(List.of("submitted"));
        Await.until("submit completes", () -> embedded.console().contains("completed submitted"));
        assertRowSurvives("submitted");

        reader.feed(Readings.lines("shown", 1, 1));
        Await.until("any host shows the row", () -> all().stream().anyMatch(peer -> peer.csv().rowCount("shown") == 1));
        assertRowSurvives("shown");

        ask("alarm", "add", RULE);
        assertRowsSurvive();
        assertThat(ask("alarm", "list")).containsOnlyOnce(RULE);
    }

    private void assertRowSurvives(String sensor) throws IOException {
        confirmed.add(sensor);
        assertRowsSurvive();
    }

    private void assertRowsSurvive() throws IOException {
        PeerProcess.kill9(all());
        for (LoopDisk disk : disks.values()) {
            disk.cutPower();
        }
        startGroup();
        assertEquals(confirmed, Peers.awaitSameRows(confirmed.size(), all()).rows().stream().map(WrittenRows.Row::sensor).toList());
    }

    private void startGroup() throws IOException {
        int port = Peers.freeTcpPort();
        listener = new DevicePort(start("a", PeerProcess.Launch.PLAIN, "own=listen:" + port), port);
        embedded = start("b", StdinSubmitter.LAUNCH, "none");
        reader = start("c", PeerProcess.Launch.PLAIN, "stdin");
        Await.until("the embedded peer has joined", () -> embedded.console().contains("members [a, b, c]"));
        Await.until("the daemons have joined", () -> List.of(listener.peer(), reader).stream()
                .allMatch(peer -> peer.lastView() != null && peer.lastView().members().size() == disks.size()));
    }

    private PeerProcess start(String id, PeerProcess.Launch launch, String source) {
        return peers.startAt(disks.get(id).dir().resolve(DATA), id, launch,
                List.of("--sensor", source, "--broadcast-port", "" + peers.broadcastPort()));
    }

    private List<PeerProcess> all() {
        return List.of(listener.peer(), embedded, reader);
    }

    private String ask(String... words) {
        Jar.Ended ended = peers.ask(listener.peer(), words);
        assertEquals(0, ended.code(), ended.out());
        return ended.out();
    }
}
