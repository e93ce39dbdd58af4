package sensornet.process.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Commands;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.WrittenRows;

/** The directory of a running peer is copied with {@code cp -r}, and comes back in each of the ways that the user guide names. */
class BackupIT {
    @RegisterExtension
    final Peers peers = new Peers();

    private Path backup;

    private void restore(String id) throws IOException {
        Path data = peers.dir().resolve("data").resolve(id);
        Commands.run("rm", "-rf", data.toString());
        Files.createDirectories(data.getParent());
        Commands.run("cp", "-r", backup.toString(), data.toString());
    }

    private PeerProcess start(String id) {
        return peers.start(id, "--keep-data");
    }

    @Test
    void aBackupBringsBackOnePeerAnotherPeerOrTheWholeGroup() throws IOException {
        PeerProcess a = start("a");
        PeerProcess b = start("b");
        Peers.awaitOneGroup(List.of(a, b));
        a.feed(Readings.lines("s", 1, 1_000));
        Peers.awaitSameRows(1_000, List.of(a, b));
        a.feed(Readings.lines("s", 1_001, 20_000));
        backup = peers.dir().resolve("backup");
        Commands.run("cp", "-r", a.dataDir().resolve("a").toString(), backup.toString());
        Jar.Ended sound = Jar.run("verify", backup.toString());
        assertEquals(0, sound.code(), sound.out());
        Peers.awaitSameRows(20_000, List.of(a, b));

        // The same id: the peer lived on after the backup, and the others have what came then.
        a.kill9();
        restore("a");
        b.feed(Readings.lines("t", 1, 100));
        a = start("a");
        Peers.awaitOneGroup(List.of(a, b));
        Peers.awaitSameRows(20_100, List.of(a, b));

        // Another id: a further peer, which has to fetch less.
        restore("c");
        PeerProcess c = start("c");
        Peers.awaitOneGroup(List.of(a, b, c));
        Peers.awaitSameRows(20_100, List.of(a, b, c));

        // Everything is lost, and two of three hosts get the same backup.
        PeerProcess.kill9(List.of(a, b, c));
        restore("a");
        restore("b");
        Commands.run("rm", "-rf", c.dataDir().resolve("c").toString());
        List<PeerProcess> all = List.of(start("a"), start("b"), start("c"));
        Peers.awaitOneGroup(all);
        all.get(1).feed(Readings.lines("u", 1, 10));
        WrittenRows rows = Peers.awaitSame("the new readings", all, csv -> csv.rowCount("u") == 10);
        int kept = rows.rowCount("s");
        assertTrue(kept >= 1_000, "kept " + kept);
        assertEquals(Readings.rows(1, kept), rows.readings("s"));
    }
}
