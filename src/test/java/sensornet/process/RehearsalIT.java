package sensornet.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RehearsalIT {
    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void memberRunsTheProtocolWarmUpAndAJoinerWithADifferentQuorumExitsWithOneErrorLine() {
        Path loaded = peers.dir().resolve("classes");
        PeerProcess first = peers.startAt(peers.dir().resolve("data"), "z",
                new PeerProcess.Launch(List.of(), List.of("-Xmx64m", "-Xlog:class+load:file=\"" + loaded + "\"")),
                Stream.concat(Peers.QUICK.stream(), Stream.of("--broadcast-port", "" + peers.broadcastPort())).toList());
        Peers.awaitOneGroup(List.of(first));
        Await.until("it has rehearsed", () -> {
            try {
                return Files.readString(loaded).contains("sensornet.protocol.Rehearsal$Stage");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        PeerProcess refused = peers.start("a", "--quorum", "2");
        assertEquals(1, refused.exitCode());
        assertEquals(1, refused.stderr().size());
    }
}
