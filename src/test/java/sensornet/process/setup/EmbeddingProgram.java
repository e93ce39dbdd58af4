package sensornet.process.setup;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import sensornet.Peer;
import sensornet.cli.PeerCommand;

/** A program that runs a peer as a library, and exits with 7 at the end of its input. */
final class EmbeddingProgram {
    private EmbeddingProgram() {
    }

    public static void main(String[] args) throws IOException {
        PeerCommand command = new PeerCommand(config -> Peer.run(config, "embedded"), System.out, System.err);
        new Thread(() -> command.execute(List.of(args), Map.of())).start();
        System.in.readAllBytes();
        System.exit(7);
    }
}
