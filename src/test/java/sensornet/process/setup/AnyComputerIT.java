package sensornet.process.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FreePorts;
import sensornet.Peer;
import sensornet.base.host.SystemFailure;
import sensornet.cli.PeerCommand;
import sensornet.process.Commands;
import sensornet.process.Jar;
import sensornet.process.Lan;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** Peers on one computer that is not the usual Linux, or that a program starts. */
class AnyComputerIT {
    @RegisterExtension
    final Peers peers = new Peers();

    private static String[] on(Lan lan, String... command) {
        return Stream.concat(lan.host(1).command().stream(), Stream.of(command)).toArray(String[]::new);
    }

    private static void drop(Lan lan, String hook, String match) {
        Commands.assumeWorks(on(lan, "nft", "add table ip t; add chain ip t c { type filter hook " + hook + " priority 0; };"
                + " add rule ip t c " + match + " drop"));
    }

    private PeerProcess start(String id, PeerProcess.Launch launch, String... options) {
        return peers.startAt(peers.dir().resolve("data"), id, launch, List.of(options));
    }

    /** As on macOS. A broadcast that is dropped at the input vanishes; at the output, sending it fails. */
    @ParameterizedTest
    @ValueSource(strings = {"input", "output"})
    void peersAndStatusCommandFindTheGroupWhenLoopbackBroadcastsAreDropped(String hook) {
        try (Lan lan = new Lan(1)) {
            lan.ip(1, "link del $");
            drop(lan, hook, "ip daddr 127.255.255.255");
            PeerProcess first = start("a", lan.host(1));
            Peers.awaitOneGroup(List.of(first, start("b", lan.host(1))));
            String status = Commands.output(on(lan, Jar.command("status")));
            assertTrue(status.contains("2 members"), status);
            assertFalse(first.logged("cannot broadcast") || first.logged("cannot find each other"));
            assertTrue(first.logged("--show-election") && first.logged("Rows go to " + peers.dir().resolve("data/a").toAbsolutePath()));
        }
    }

    @Test
    void peerThatReceivesNoDatagramsLogsThatPeersCannotFindEachOther() {
        try (Lan lan = new Lan(1)) {
            drop(lan, "input", "udp dport 9999");
            start("a", lan.host(1)).awaitLogged("cannot find each other");
        }
    }

    @Test
    void peerRecordsAReadingThatAnEmbeddingProgramSuppliesThroughSystemIn() throws IOException {
        PeerProcess peer = start("a", PeerProcess.Launch.of("-cp", System.getProperty("java.class.path"), Supplier.class.getName()),
                "--sensor", "stdin", "--join-timeout", "100ms", "--broadcast-port", Integer.toString(FreePorts.next()));
        assertEquals(1, Peers.awaitSameRows(1, List.of(peer)).readings("a").size());
    }

    @Test
    void literalQuotesInACommandLineArgumentAreNotStripped() {
        String said = Commands.output("sh", "-c", "! " + Jar.inShell() + " verify \"$0\"", "'attic'");
        assertTrue(said.contains("no directory 'attic'"), said);
    }

    /** Chinese texts in ASCII: "refused" and "timed out" are both four question marks. */
    @Test
    void errorMessageGarbledByTheLocaleIsNotTakenForConnectionRefused() {
        Commands.assumeWorks("test", "-e", "/usr/share/locale/zh_CN/LC_MESSAGES/libc.mo");
        Commands.assumeWorks("localedef", "-i", "C", "-f", "ANSI_X3.4-1968", peers.dir().resolve("zh_CN").toString());
        Commands.run("env", "LOCPATH=" + peers.dir(), "LC_ALL=zh_CN", "LANGUAGE=zh_CN", PeerProcess.javaCommand(),
                "-cp", System.getProperty("java.class.path"), TimedOut.class.getName());
    }

    static final class TimedOut {
        private TimedOut() {
        }

        public static void main(String[] args) {
            assertFalse(SystemFailure.REFUSED.isCauseOf(new ConnectException("????")));
        }
    }

    static final class Supplier {
        private Supplier() {
        }

        public static void main(String[] args) {
            System.setIn(new BufferedInputStream(new ByteArrayInputStream("temperature=4\n".getBytes(StandardCharsets.UTF_8))));
            new PeerCommand(config -> Peer.run(config, "embedded"), System.out, System.err).execute(List.of(args), Map.of());
        }
    }
}
