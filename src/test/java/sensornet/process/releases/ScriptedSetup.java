package sensornet.process.releases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import sensornet.monitor.notify.StandIn;
import sensornet.process.Jar;
import sensornet.process.Peers;

/** Pipes answers into the setup of one release, and records what they select. It starts no peer. */
final class ScriptedSetup {
    /** The answers of the first setup: the host, its sensor, a channel, a summary and a ping. A bar stands for Enter. */
    private static final String FIRST = "host1|Freezer1|above -15|25m|no|URL|yes|no|yes|07:30 UTC|URL/ping";
    /** Each run begins with a menu item. The last "no" of item 1 declines Bluetooth, on a machine that has it. */
    private static final List<String> MENU = List.of("1|f2=exec:true|Fridge2|outside 2..8||no", "2", "3", "4||hook1=URL/hook",
            "5|09:15 UTC", "6|lo", "10|2|f3=exec:false|yes", "7|2|yes", "8|2|yes", "9", "12|none|yes", "13|Anna|45m", "14|1|yes",
            "11||no|yes");

    private ScriptedSetup() {
    }

    /** Returns, for each run, the options in peer.env, whether the key changed, and the commands that are left to the user. */
    static List<String> play(Peers peers, ReleaseProgram program) throws IOException {
        Path dir = Files.createTempDirectory(peers.dir(), "setup").toAbsolutePath();
        Files.writeString(dir.resolve("peer.env"), "PEER_DATA_DIR=" + dir.resolve("data") + "\nPEER_GROUP=lab\nPEER_BROADCAST_PORT="
                + peers.broadcastPort() + "\nPEER_BIND=127.0.0.1\nPEER_SENSOR=f1=mock\n");
        List<String> parts = new ArrayList<>();
        String key = "";
        try (StandIn server = new StandIn()) {
            for (String answers : Stream.concat(Stream.of(FIRST), MENU.stream()).toList()) {
                String input = answers.replace("URL", "http://" + server.address()).replace('|', '\n') + '\n';
                String screen = setup(program, dir, input);
                Stream.concat(Files.readAllLines(dir.resolve("peer.env")).stream().filter(line -> !line.matches("#.*|")),
                        screen.lines().filter(line -> line.startsWith("  peer ")))
                        .map(line -> line.replace(dir.toString(), "DIR").replace(server.address(), "ADDRESS"))
                        .forEach(line -> parts.add(answers + ": " + line.replaceAll("sensornet-\\w{20}", "TOPIC")));
                String previousKey = key;
                key = Files.readString(dir.resolve("group.key"));
                parts.add(answers + ": " + (key.equals(previousKey) ? "same key" : "new key"));
            }
        }
        return parts;
    }

    /** Fails unless setup exits with 0. */
    private static String setup(ReleaseProgram program, Path dir, String input) throws IOException {
        Jar.Ended ended = program.runWithInput(input, "setup", "--no-start", "--config-dir", dir.toString());
        assertEquals(0, ended.code(), ended::toString);
        return ended.out();
    }
}
