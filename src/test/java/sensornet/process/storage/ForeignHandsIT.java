package sensornet.process.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Commands;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;

/** Somebody removes or changes what is in the data directory of a real peer. */
class ForeignHandsIT {
    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void whatIsRemovedUnderARunningPeerIsThereAgainWithTheNextRow() throws IOException {
        PeerProcess peer = peers.start("p", "--keep-data");
        Path data = peer.dataDir().resolve("p");
        peer.feed(Readings.lines("s", 1, 100));
        Peers.awaitSameRows(100, List.of(peer));

        Files.delete(data.resolve("s.csv"));
        peer.feed(Readings.lines("s", 101, 101));
        assertEquals(Readings.rows(1, 101), Peers.awaitSameRows(101, List.of(peer)).readings("s"));
        assertEquals(1, warnings(peer));

        Commands.run("rm", "-rf", data.toString());
        peer.feed(Readings.lines("s", 102, 102));
        assertEquals(Readings.rows(1, 102), Peers.awaitSameRows(102, List.of(peer)).readings("s"));
        assertEquals(2, warnings(peer));
        assertEquals(0, Jar.run("verify", data.toString()).code());

        peer.terminate();
        assertEquals(0, peer.exitCode());
        Files.delete(data.resolve("s.csv"));
        Jar.Ended verify = Jar.run("verify", data.toString());
        assertEquals(1, verify.code(), verify.out());
        assertTrue(verify.out().contains("the journal goes up to sequence 102, but the CSV files have no rows"), verify.out());
    }

    private static long warnings(PeerProcess peer) {
        return peer.log().stream().filter(l -> l.contains("WARN") && l.contains("removed or changed by another program"))
                .count();
    }

    @Test
    void dataOfALaterVersionEndsTheStartAndStaysAsItIs() throws IOException {
        PeerProcess peer = peers.start("p", "--keep-data");
        peer.feed(Readings.lines("s", 1, 10));
        Peers.awaitSameRows(10, List.of(peer));
        peer.terminate();
        assertEquals(0, peer.exitCode());
        Path data = peer.dataDir().resolve("p");
        CRC32C crc = new CRC32C();
        crc.update("K 1".getBytes(StandardCharsets.US_ASCII));
        Files.writeString(data.resolve("journal"), String.format("%08x K 1%n", crc.getValue()), StandardOpenOption.APPEND);
        String before = sums(data);
        for (String[] options : new String[][] {{"--keep-data"}, {}}) {
            PeerProcess refused = peers.start("p", options);
            assertEquals(1, refused.exitCode());
            assertEquals(1, refused.stderr().size(), refused::describe);
            assertTrue(refused.stderr().get(0).contains("was written by a later version"), refused::describe);
            assertEquals(before, sums(data));
        }
        assertEquals(2, Jar.run("verify", data.toString()).code());
    }

    private static String sums(Path data) throws IOException {
        StringBuilder sums = new StringBuilder();
        try (var files = Files.list(data)) {
            for (Path file : files.sorted().toList()) {
                sums.append(file).append(' ').append(Files.readString(file).hashCode()).append('\n');
            }
        }
        return sums.toString();
    }
}
