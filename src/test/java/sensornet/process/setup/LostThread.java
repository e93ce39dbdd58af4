package sensornet.process.setup;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import sensornet.cli.PeerCommand;

/** A peer with a defect: one of its threads ends when the peer is in a group. The first argument is the log file. */
final class LostThread {
    private LostThread() {
    }

    public static void main(String[] args) throws Exception {
        new Thread(() -> PeerCommand.main(List.of(args).subList(1, args.length).toArray(String[]::new)), "peer").start();
        Path log = Path.of(args[0]);
        while (!Files.exists(log) || !Files.readString(log).contains("Updated group view")) {
            Thread.sleep(50);
        }
        new Thread(() -> {
            throw new IllegalStateException("a defect");
        }, "lost").start();
    }
}
