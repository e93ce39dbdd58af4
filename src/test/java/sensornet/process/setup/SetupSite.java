package sensornet.process.setup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.Needs;
import sensornet.cli.setup.JoinLine;
import sensornet.process.Commands;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.TerminalSession;
import sensornet.process.WalkSite;

/** Runs setup in a terminal, for hosts on loopback. As in {@code WalkIT}, the test starts the peers in place of systemd. */
abstract class SetupSite {
    @RegisterExtension
    final Peers peers = new Peers();
    final Map<String, PeerProcess> running = new HashMap<>();
    Path etc;

    @BeforeEach
    void install() throws IOException {
        Needs.unix("a systemctl that is a script");
        Commands.assumeWorks("python3", "--version");
        Commands.assumeWorks("env", "--default-signal=INT", "true");
        install("a");
    }

    /** The other methods then mean that host. */
    void install(String host) throws IOException {
        etc = Files.createDirectories(peers.dir().toAbsolutePath().resolve("etc-" + host));
        SlowSystemctl.installIn(etc);
        Files.writeString(etc.resolve("peer.env"), "PEER_PEER_ID=" + host + "\nPEER_DATA_DIR=" + etc.resolve("data")
                + "\nPEER_BROADCAST_PORT=" + peers.broadcastPort() + "\n");
    }

    /** A test that runs in the background has inherited that Ctrl-C is ignored. */
    TerminalSession setup(String options) throws IOException {
        return terminal("setup", options);
    }

    TerminalSession terminal(String command, String options) throws IOException {
        return new TerminalSession(peers.dir(), "env", "--default-signal=INT", "sh", "-ec", "cd \"$0\"; PATH=$0:$PATH; exec "
                + Jar.inShell() + " " + command + " --config-dir \"$0\" " + options, etc.toString());
    }

    void firstSetup(String options) throws IOException {
        try (TerminalSession setup = setup("--yes --no-start --bind 127.0.0.1 --sensor mock " + options)) {
            setup.awaitExit(0);
        }
    }

    PeerProcess start(String host, TerminalSession setup) throws IOException {
        setup.await("Starting");
        if (running.containsKey(host)) {
            running.get(host).terminate();
            running.get(host).exitCode();
        }
        PeerProcess peer = peers.startAt(etc.resolve("data"), host, PeerProcess.Launch.by("sh", "-c", "set -a; . \"$0\"; exec \"$@\"",
                etc.resolve("peer.env").toString()), List.of());
        Files.delete(etc.resolve("restarting"));
        running.put(host, peer);
        return peer;
    }

    /** On that host, whose systemctl then waits for {@link #start}. */
    TerminalSession change(String host, String options) throws IOException {
        etc = etc.resolveSibling("etc-" + host);
        Files.createFile(etc.resolve("restarting"));
        return setup(options);
    }

    /** Returns what the screen has shown. */
    String finish(String host, TerminalSession setup) throws IOException {
        start(host, setup);
        setup.await(JoinLine.PREFIX).awaitExit(0);
        return setup.screen();
    }

    String join(String host, String screen, String options) throws IOException {
        try (TerminalSession setup = change(host, "--join --yes --bind 127.0.0.1 " + options)) {
            return finish(host, setup.answer("", WalkSite.first(JoinLine.PREFIX + "\\S+", screen)));
        }
    }

    String doctor() {
        try (TerminalSession doctor = terminal("doctor", "")) {
            doctor.awaitExit(3);
            return doctor.screen();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
