package sensornet.process.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.process.Await;
import sensornet.process.Commands;
import sensornet.process.Jar;
import sensornet.process.Java;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** Somebody else's program with our jar on its class path. Java compiles each from its source. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs signals")
class JavaProgramIT {
    @RegisterExtension
    final Peers peers = new Peers();
    private final List<String> jvmOptions = new ArrayList<>();
    private Process program;

    @AfterEach
    void stop() {
        program.destroyForcibly();
    }

    @Test
    void readmeExamplePrintsItsViewAndItsReadingAndNoException() throws IOException {
        String version = Jar.run("--version").out().split(" ")[1];
        assertThat(Path.of("docs", "reference", "java-api.md")).content().contains("<version>" + version + "</version>");
        String example = Files.readString(Path.of("README.md")).split("```java\n")[1].split("```")[0]
                .replace("\"--group\"", "\"--broadcast-port\", \"" + peers.broadcastPort() + "\", \"--group\"");
        start("""
                import java.util.Map;
                import sensornet.embed.EmbeddedPeer;
                class Program {
                    public static void main(String[] args) throws Exception {
                """ + example + "}}");
        Await.until("it has ended", () -> !program.isAlive());
        assertEquals(0, program.exitValue(), this::output);
        assertThat(output().lines()).contains("attic leads [attic]", "1 freezer").noneMatch(line -> line.contains("Exception:"));
    }

    @Test
    void junitRecipeOfTheManualPasses() throws IOException {
        String page = Files.readString(Path.of("docs", "reference", "java-api.md"));
        String recipe = page.split("## Testing your program")[1].split("```java\n")[1].split("```")[0]
                .replace("\"--group\"", "\"--broadcast-port\", \"" + peers.broadcastPort() + "\", \"--group\"");
        start(System.getProperty("java.class.path"), """
                import static org.junit.jupiter.api.Assertions.assertEquals;
                import java.nio.file.Path;
                import java.util.*;
                import org.junit.jupiter.api.Test;
                import org.junit.jupiter.api.io.TempDir;
                import sensornet.embed.EmbeddedPeer;
                class Program {
                    public static void main(String[] args) throws Exception {
                        new Program().readingIsCommitted(Path.of("temporary"));
                    }
                """ + recipe + "}", List.of());
        Await.until("it has ended", () -> !program.isAlive());
        assertEquals(0, program.exitValue(), this::output);
    }

    @Test
    void classLoaderOfClosedPeersIsCollected() throws IOException {
        start(peers.dir(), Files.readString(Path.of("src/test/resources/RedeployingProgram.txt")),
                PeerProcess.JAR.toAbsolutePath().toString(), "" + peers.broadcastPort());
        Await.until("it has ended", Duration.ofMinutes(3), () -> !program.isAlive());
        assertThat(output().lines()).contains("kept loaders: 0", "last: 1", "last: 6");
    }

    @Test
    void afterAFullHeapAListenerContinuesWithoutAGapOrThePeerFails() throws IOException {
        jvmOptions.add("-Xmx64m");
        start(Files.readString(Path.of("src/test/resources/FullHeapProgram.txt")), "" + peers.broadcastPort());
        Await.until("it has a result", Duration.ofMinutes(3), () -> output().contains("result: ") || !program.isAlive());
        assertThat(output()).contains("result: ");
    }

    @ParameterizedTest
    @CsvSource({"peer.jar,peer", "peer-bridges.jar,peer.bridges"})
    void jarKeepsItsModuleNameAndLeavesTheXmlParserAndRootResourcesAlone(String name, String module) throws IOException {
        Path renamed = Files.copy(Path.of("target", name), peers.dir().resolve("renamed.jar"));
        assertThat(ModuleFinder.of(renamed).find(module)).isPresent();
        start(renamed, """
                import javax.xml.stream.*;
                class Program {
                    public static void main(String[] args) {
                        XMLInputFactory.newFactory().setProperty(javax.xml.XMLConstants.ACCESS_EXTERNAL_DTD, "");
                        System.out.println(XMLOutputFactory.newFactory().getClass().getModule());
                        System.out.println(XMLEventFactory.newFactory().getClass().getModule());
                        System.out.println(ClassLoader.getSystemResource("version.properties"));
                    }
                }""");
        Await.until("it has ended", () -> !program.isAlive());
        assertThat(output().lines()).containsExactly("module java.xml", "module java.xml", "null");
    }

    @Test
    void embeddedPeerNeedsNoLogbackAndLeavesTheJvmAsItFoundIt() throws IOException {
        Path jar = Files.copy(PeerProcess.JAR, peers.dir().resolve("without-logback.jar"));
        try (FileSystem zip = FileSystems.newFileSystem(jar); Stream<Path> files = Files.walk(zip.getPath("ch/qos/logback"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.delete(file);
            }
            Files.delete(zip.getPath("META-INF/services/org.slf4j.spi.SLF4JServiceProvider"));
        }
        start(jar, Files.readString(Path.of("src/test/resources/FiftyPeersProgram.txt")), "" + peers.broadcastPort(),
                "" + Peers.freeTcpPort());
        Await.until("it has ended", Duration.ofMinutes(3), () -> !program.isAlive());
        // Each of the 50 peers continues the data, and so receives one more reading than the one before.
        assertThat(output().lines()).contains("readings: 1275", "new threads: []", "new descriptors: 0", "new properties: []",
                "exception handler: null", "shutdown hooks: 0", "files: [data]");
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
        start(PeerProcess.JAR, source, arguments);
    }

    private void start(Path jar, String source, String... arguments) throws IOException {
        start(jar.toAbsolutePath().toString(), source, List.of(arguments));
    }

    private void start(String classPath, String source, List<String> arguments) throws IOException {
        Files.writeString(peers.dir().resolve("Program.java"), source);
        List<String> command = Java.command("--add-opens=java.base/java.lang=ALL-UNNAMED");
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", classPath, "Program.java"));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).directory(peers.dir().toFile()).redirectErrorStream(true);
        builder.environment().put("PEER_PORT", "invalid"); // No program here may read the daemon's variables.
        program = builder.redirectOutput(peers.dir().resolve("out").toFile()).start();
    }

    private String output() {
        return Commands.text(peers.dir().resolve("out"));
    }
}
