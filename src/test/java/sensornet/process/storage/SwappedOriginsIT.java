package sensornet.process.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.WrittenRows;

/** Tests that a host rejoins after a repair has attributed two of its journal's readings to each other's origin. */
class SwappedOriginsIT {
    private static final int ORIGIN_FIELD = 4;

    @RegisterExtension
    final Peers peers = new Peers();

    /** The merge cuts only the second reading. Host b resubmits it under the counter that the repaired host has given the first. */
    @Test
    void repairedHostRejoinsAndHasEachOfItsOwnRowsOnce() throws IOException {
        PeerProcess a = start("a");
        PeerProcess b = start("b");
        PeerProcess repaired = start("repaired");
        Peers.awaitOneGroup(List.of(a, b, repaired));
        record(a, 1, 1, 1, List.of(a, b, repaired));
        stop(a);
        Peers.awaitOneGroup(List.of(b, repaired));
        record(b, 1, 1, 2, List.of(b, repaired));
        record(repaired, 1, 3, 5, List.of(b, repaired));
        stop(b);
        record(repaired, 4, 6, 8, List.of(repaired));
        stop(repaired);
        swapFirstTwoOrigins(file("journal"));

        a = start("a");
        record(a, 2, 30, 30, List.of(a));
        b = start("b");
        Peers.awaitSameRows(34, List.of(a, b));
        repaired = start("repaired");
        Peers.awaitOneGroup(List.of(a, b, repaired));
        record(repaired, 7, 7, 38, List.of(a, b, repaired));

        assertTrue(repaired.logged("fetching everything again"), repaired::describe);
        Await.until("all kept readings are resubmitted", () -> !Files.exists(file("kept-1")) && !Files.exists(file("kept-2")));
        WrittenRows rows = Peers.awaitSameRows(38, List.of(a, b, repaired));
        assertEquals(Readings.rows(1, 30), rows.readings("a"));
        assertEquals(Readings.rows(1, 1), rows.readings("b"));
        assertEquals(Readings.rows(1, 7), rows.readings("repaired"));
    }

    private PeerProcess start(String id) {
        return peers.start(id, "--keep-data");
    }

    private static void stop(PeerProcess host) {
        host.terminate();
        assertEquals(0, host.exitCode());
    }

    private Path file(String name) {
        return peers.dir().resolve("data").resolve("repaired").resolve(name);
    }

    private static void record(PeerProcess host, int from, int to, int rowsInAll, List<PeerProcess> group) throws IOException {
        host.feed(Readings.lines(host.id(), from, to));
        Peers.awaitSameRows(rowsInAll, group);
    }

    private static void swapFirstTwoOrigins(Path journal) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(journal));
        List<String> entries = lines.stream().filter(line -> line.matches("\\w+ E .*")).limit(2).toList();
        lines.set(lines.indexOf(entries.get(0)), withOriginOf(entries.get(1), entries.get(0)));
        lines.set(lines.indexOf(entries.get(1)), withOriginOf(entries.get(0), entries.get(1)));
        Files.writeString(journal, String.join("\n", lines) + "\n");
    }

    private static String withOriginOf(String other, String line) {
        List<String> fields = new ArrayList<>(List.of(line.split(" ")));
        fields.set(ORIGIN_FIELD, other.split(" ")[ORIGIN_FIELD]);
        String text = String.join(" ", fields.subList(1, fields.size()));
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return "%08x %s".formatted(crc.getValue(), text);
    }
}
