package sensornet.process.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.monitor.notify.StandIn;
import sensornet.process.Commands;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.SmallDisk;

/** A host that a service manager starts again and again. */
class RestartLoopIT {
    @RegisterExtension
    final Peers peers = new Peers();

    private PeerProcess start(Path data, StandIn webhook, String joinTimeout) {
        return peers.startAt(data, "attic", List.of("--join-timeout", joinTimeout, "--sensor", "stdin", "--broadcast-port",
                "" + peers.broadcastPort(), "--notify", "http://" + webhook.address() + "/"));
    }

    private static long lastMessages(StandIn webhook, String words) {
        return webhook.requests().stream().filter(got -> got.body().contains(words)).count();
    }

    @Test
    void repeatedStartupFailureFromADuplicatePeerIdIsNotifiedOnce() throws IOException {
        try (StandIn webhook = new StandIn()) {
            Peers.awaitOneGroup(List.of(start(peers.dir().resolve("data"), webhook, "500ms")));
            for (int i = 0; i < 2; i++) {
                // It waits for the refusal. If it led a group by then, either of the two might have to go.
                assertEquals(1, start(peers.dir().resolve("clone"), webhook, "50s").exitCode());
                assertEquals(1, lastMessages(webhook, "A second computer at"));
            }
        }
    }

    @Test
    void repeatedShutdownFromAFullDiskIsNotifiedOnce() throws IOException {
        try (SmallDisk disk = new SmallDisk(peers.dir().resolve("small")); StandIn webhook = new StandIn()) {
            for (int i = 0; i < 2; i++) {
                PeerProcess peer = start(disk.dir(), webhook, "500ms");
                Peers.awaitOneGroup(List.of(peer));
                disk.fill();
                peer.feed(Readings.lines("s" + i, 1, 500));
                assertEquals(1, peer.exitCode());
                assertEquals(1, lastMessages(webhook, "stops recording and watching"));
                disk.makeRoom();
            }
        }
    }

    @Test
    void restartDelayDoublesUpToACapAndResetsAfterALongRun() throws IOException {
        Commands.assumeWorks("test", "-r", "/proc/uptime");
        Path pauses = peers.dir().resolve("pauses");
        Path starts = peers.dir().resolve("starts");
        assertTrue(Files.writeString(peers.dir().resolve("sleep"), "#!/bin/sh\necho $1 >>'" + pauses + "'\n").toFile().setExecutable(true));
        Runnable failingStart = () -> Commands.tryToRun("env", "PATH=" + peers.dir() + ":" + System.getenv("PATH"),
                "JAVA_HOME=" + peers.dir(), "SENSORNET_STARTS=" + starts, "scripts/peer");
        IntStream.range(0, 9).forEach(i -> failingStart.run());
        Files.writeString(starts, "9 -600\n");
        failingStart.run();
        assertEquals(List.of("10", "20", "40", "80", "80", "80"), Files.readAllLines(pauses));
    }
}
