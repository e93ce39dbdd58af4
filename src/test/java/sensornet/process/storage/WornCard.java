package sensornet.process.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import sensornet.Needs;
import sensornet.process.Commands;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** Starts a real peer on a simulated SD card that is slow, or has a bad sector. */
final class WornCard {
    private WornCard() {
    }

    /** @param environment the faults, as the comment in worn-card.c describes them */
    static PeerProcess start(Peers peers, String id, List<String> options, String... environment) throws IOException {
        Needs.linux("LD_PRELOAD");
        Path source = peers.dir().resolve("worn-card.c");
        Path library = peers.dir().resolve("worn-card.so");
        try (InputStream text = WornCard.class.getResourceAsStream("/card/worn-card.c")) {
            Files.write(source, text.readAllBytes());
        }
        Commands.assumeWorks("cc", "--version");
        Commands.run("cc", "-O2", "-shared", "-fPIC", "-o", library.toString(), source.toString());
        Path card = peers.dir().resolve("data").resolve(id);
        List<String> env = Stream.concat(Stream.of("env", "LD_PRELOAD=" + library, "CARD=" + card), Stream.of(environment)).toList();
        Stream<String> own = Stream.of("--sensor", "stdin", "--keep-data", "--broadcast-port", "" + peers.broadcastPort());
        return peers.startAt(peers.dir().resolve("data"), id, new PeerProcess.Launch(env, PeerProcess.Launch.PLAIN.jvm()),
                Stream.concat(options.stream(), own).toList());
    }
}
