package sensornet.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Somebody else's program with our jar on its class path. Java compiles each from its source. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs signals")
class JavaProgramIT {
    @RegisterExtension
    final Peers peers = new Peers();
    private Process program;

    @AfterEach
    void stop() {
        program.destroyForcibly();
    }

    @Test
    void theExampleOfTheManualPrintsEachReadingOnceThoughItsPeerIsKilled() throws IOException {
        String page = Files.readString(Path.of("docs", "reference/java-api.md"));
        String version = Jar.run("--version").out().split(" ")[1];
        assertTrue(page.contains("<version>" + version + "</version>"), "the dependency is that of " + version);
        List<PeerProcess> two = peers.startAll("a", "b");
        Peers.awaitOneGroup(two);
        start(page.split("```java\n")[1].split("```")[0].replace("9999", "" + peers.broadcastPort()));

        two.get(1).feed(List.of("DATA|fridge||4.5||"));
        Await.until("it prints the first", () -> output().contains("1 fridge 4.5"));
        two.get(0).kill9();
        two.get(1).feed(List.of("DATA|fridge||5.0||"));
        Await.until("it prints the second", () -> output().contains("2 fridge 5.0"));
        assertEquals(List.of("1 fridge 4.5", "2 fridge 5.0"), output().lines().filter(line -> line.contains("fridge")).toList());
    }

    @Test
    void jarOnTheClassPathDoesNotSuppressAnotherProgramsLogOutput() throws IOException {
        start("""
                class Program {
                    public static void main(String[] args) {
                        org.slf4j.LoggerFactory.getLogger("mine").info("my own line");
                    }
                }""");
        Await.until("it has ended", () -> !program.isAlive());
        assertTrue(output().contains("my own line"), this::output);
    }

    @Test
    void commandPrintsLibraryErrorsButHidesLibraryWarningsAndKafkaErrors() throws IOException {
        start("""
                import org.slf4j.LoggerFactory;
                class Program {
                    public static void main(String[] args) {
                        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                            LoggerFactory.getLogger("library").warn("hidden");
                            LoggerFactory.getLogger("org.apache.kafka.clients").error("hidden");
                            LoggerFactory.getLogger("library").error("two\\nlines", new Exception("hidden"));
                        }));
                        sensornet.cli.PeerCommand.main(new String[] {"--version"});
                    }
                }""");
        Await.until("it has ended", () -> !program.isAlive());
        assertEquals(List.of("peer: two lines"), output().lines().skip(1).toList());
    }

    /** The program's hook ends only after that of the peer, which would have halted the process by then. */
    @Test
    void onSigtermEmbeddedPeerLeavesAndTheProgramsShutdownHookCompletes() throws IOException {
        start("""
                import java.util.*;
                class Program {
                    public static void main(String[] args) {
                        Thread main = Thread.currentThread();
                        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                            do {
                                Thread.yield();
                            } while (main.isAlive() || Thread.getAllStackTraces().keySet().stream()
                                    .anyMatch(t -> t.getName().equals("stop")));
                            System.out.println("my hook has ended");
                        }));
                        new sensornet.cli.PeerCommand(config -> sensornet.Peer.run(config, "mine"), System.out, System.err)
                                .execute(List.of(args), Map.of());
                    }
                }""", "--peer-id", "a", "--broadcast-port", "" + peers.broadcastPort(), "--join-timeout", "100ms");
        Await.until("the peer runs", () -> output().contains("Updated group view") && output().contains("Made-up readings"));
        program.destroy();
        Await.until("it has ended", () -> !program.isAlive());
        assertTrue(output().contains("Peer a has left the network") && output().contains("my hook has ended"), this::output);
    }

    private void start(String source, String... arguments) throws IOException {
        Files.writeString(peers.dir().resolve("Program.java"), source);
        List<String> command = new ArrayList<>(List.of(PeerProcess.javaCommand(), "-XX:TieredStopAtLevel=1", "-cp",
                PeerProcess.JAR.toAbsolutePath().toString(), "Program.java"));
        command.addAll(List.of(arguments));
        program = new ProcessBuilder(command).directory(peers.dir().toFile()).redirectErrorStream(true)
                .redirectOutput(peers.dir().resolve("out").toFile()).start();
    }

    private String output() {
        return LauncherIT.text(peers.dir().resolve("out"));
    }
}
