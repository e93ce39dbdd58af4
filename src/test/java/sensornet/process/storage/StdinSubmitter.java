package sensornet.process.storage;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import sensornet.PeerFailure;
import sensornet.embed.EmbeddedPeer;
import sensornet.process.PeerProcess;

/** A program with an embedded peer. It submits a reading for each sensor id on stdin, and closes the peer at the end of the input. */
final class StdinSubmitter {
    static final PeerProcess.Launch LAUNCH = PeerProcess.Launch.of("-cp",
            PeerProcess.JAR + File.pathSeparator + Path.of("target", "test-classes"), StdinSubmitter.class.getName());

    private StdinSubmitter() {
    }

    public static void main(String[] options) throws IOException, InterruptedException, PeerFailure {
        try (EmbeddedPeer peer = EmbeddedPeer.start(options);
                BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            peer.onView(view -> System.out.println("members " + view.members()));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                String sensor = line;
                peer.submit(sensor, Map.of("temperature_c", 1)).thenRun(() -> System.out.println("completed " + sensor));
            }
        }
    }
}
