package sensornet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.tls.GroupKey;

@EnabledOnOs(value = OS.LINUX, disabledReason = "is for the Debian package")
class UpgradeCheckTest {
    private static final String PEER = "sensornet-peer@attic.service";
    private static final String BRIDGE = "sensornet-mqtt.service";
    private static final String OPTIONS = "etc/sensornet/peer.env";

    @TempDir
    Path root;

    @BeforeEach
    void install() throws IOException {
        write("usr/lib/systemd/system/sensornet-peer@.service", Files.readString(Path.of("scripts/sensornet-peer@.service")));
        write(OPTIONS, "PEER_SENSOR=none\n");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    private List<String> refusals(String... units) throws IOException {
        return UpgradeCheck.refusals(root, List.of(units));
    }

    @ParameterizedTest
    @CsvSource({"PEER_KEEP_FOR=400, PEER_KEEP_FOR=400 means, PEER_KEEP_FOR=400d", "PEER_KEEP_FOR=12m, 12min, PEER_KEEP_FOR=12min",
        "PEER_BIND=192.0.2.1, PEER_KEY_FILE=none, PEER_KEY_FILE=none",
        "PEER_NOTIFY=ntfy://u:hunter2@box/t?reply=yes&dark=45m, tls=no, PEER_NOTIFY=ntfy://u:hunter2@box/t?tls=no"})
    void refusalNamesTheFileAndTheLineUntilItIsChanged(String line, String advice, String fix) throws IOException {
        write(OPTIONS, line + "\n");
        for (List<String> found : List.of(refusals(PEER), refusals())) {
            assertThat(found).singleElement().asString().contains(OPTIONS, line.split("=")[0], advice).doesNotContain("hunter2");
        }
        write("etc/sensornet/attic.env", fix + "\n");
        assertThat(refusals(PEER)).isEmpty();
        assertThat(refusals(PEER, "sensornet-peer@cellar.service")).singleElement().asString().contains("@cellar");
    }

    @Test
    void missingOrUnreadableKeyFileStopsTheUpgradeOnlyIfThePeerIsInUse() throws IOException {
        write(OPTIONS, "PEER_KEY_FILE=" + root.resolve("group.key") + "\n");
        assertThat(refusals()).isEmpty();
        assertThat(refusals(PEER)).singleElement().asString().contains("does not exist");
        GroupKey.random().write(root.resolve("group.key"));
        assertThat(refusals(PEER)).singleElement().asString().contains("the service cannot read", "chgrp sensornet");
        write("etc/systemd/system/" + PEER + ".d/key.conf", "[Service]\nLoadCredential=key:/root/key\n");
        assertThat(refusals(PEER)).isEmpty();
    }

    @Test
    void allRefusalsAreNamedAtOnceIncludingAMailServerWithoutTls() throws IOException {
        try (ServerSocket smtp = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofPlatform().daemon().start(() -> greetWithoutStartTls(smtp));
            // This spelling of the loopback address counts as another machine.
            write(OPTIONS, "PEER_BIND=192.0.2.1\nPEER_KEEP_FOR=400\nPEER_NOTIFY=a=ntfy://u:hunter2@box/a,b=ntfy://u:hunter2@box/b,"
                    + "office=mailto://u:hunter2@[::ffff:127.0.0.1]:" + smtp.getLocalPort() + "\n");
            assertThat(refusals(PEER)).singleElement().asString().hasLineCount(6).doesNotContain("hunter2")
                    .contains("PEER_BIND=", "PEER_KEEP_FOR=", "=a=ntfy", "=b=ntfy").containsPattern("=office=mailto.*mode=insecure");
        }
        write(OPTIONS, "PEER_NOTIFY=mailto://u:p@[::ffff:127.0.0.1]:1\n");
        assertThat(refusals(PEER)).as("a server that is down").isEmpty();
    }

    private static void greetWithoutStartTls(ServerSocket server) {
        try (Socket client = server.accept()) {
            client.getOutputStream().write("220 hello\r\n250 hello\r\n221 bye\r\n".getBytes(StandardCharsets.US_ASCII));
            client.getInputStream().readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void optionsInADropInCount() throws IOException {
        String dropIn = "etc/systemd/system/sensornet-peer@.service.d/override.conf";
        write(dropIn, "[Service]\nEnvironment=A=b \"PEER_KEEP_FOR=400\"\n");
        assertThat(refusals(PEER)).singleElement().asString().contains(dropIn);
        write(dropIn, """
                [Service]
                Environment="MORE=--keep-for 12m"
                ExecStart=
                ExecStart=/usr/bin/nice /usr/bin/peer --peer-id %i \\
                # The owner's comment.
                    --sensor 'exec:date +%%s' $MORE
                """);
        assertThat(refusals(PEER)).singleElement().asString().contains("--keep-for 12m means");
    }

    @Test
    void bridgeWithAPasswordNeedsTlsOrAnExplicitChoice() throws IOException {
        String shipped = Files.readString(Path.of("docs/systemd", BRIDGE));
        write("etc/systemd/system/" + BRIDGE, shipped.replace(" --broker-tls ", " "));
        assertThat(refusals(BRIDGE)).singleElement().asString().contains("etc/systemd/system/" + BRIDGE, "--broker-tls=false");
        for (String unit : List.of(shipped, shipped.replace(" --broker-tls ", " --broker-tls=false "),
                shipped.replace("broker.lan --broker-tls ", "localhost "))) {
            write("etc/systemd/system/" + BRIDGE, unit);
            assertThat(refusals(BRIDGE)).isEmpty();
        }
    }

    @Test
    void otherCommandsAndProgramsAreNotRun() throws IOException {
        write("etc/systemd/system/key.service", "[Service]\nExecStart=/usr/bin/peer key --output " + root.resolve("key") + "\n");
        write("etc/systemd/system/other.service", "[Service]\nExecStart=/bin/sh -c '/usr/bin/peer --keep-for 400'\n");
        assertThat(refusals("key.service", "other.service")).isEmpty();
        assertThat(root.resolve("key")).doesNotExist();
    }
}
