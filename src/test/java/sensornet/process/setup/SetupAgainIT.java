package sensornet.process.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import sensornet.FreePorts;
import sensornet.cli.setup.JoinLine;
import sensornet.process.Await;
import sensornet.process.TerminalSession;
import sensornet.tls.GroupKey;

/** Setup and doctor beside a peer that was started before its files changed. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs the id of the boot")
class SetupAgainIT extends SetupSite {
    private static final String STALE = "has not loaded the current ";

    private void startHost(String options) throws IOException {
        try (TerminalSession setup = change("a", "--yes --bind 127.0.0.1 --sensor mock " + options)) {
            finish("a", setup);
        }
    }

    private String run(String options) throws IOException {
        try (TerminalSession setup = setup("--yes " + options)) {
            setup.awaitExit(0);
            return setup.screen();
        }
    }

    private void assertOnlyTheFirstSetupRestarts() throws IOException {
        try (TerminalSession setup = change("a", "--yes")) {
            assertThat(finish("a", setup)).contains("No files were changed");
        }
        assertThat(doctor()).doesNotContain(STALE);
        assertThat(run("")).doesNotContain("Starting");
    }

    /** The file's time is that of a host without a clock. */
    private void edit(String name, String text) throws IOException {
        Files.setLastModifiedTime(Files.writeString(etc.resolve(name), text), FileTime.fromMillis(0));
    }

    @Test
    void setupAfterNoStartRestartsThePeerWithTheNewSensor() throws IOException {
        startHost("");
        run("--no-start --sensor 'freezer=exec:echo temp=-20'");
        assertThat(doctor()).contains(STALE + "PEER_SENSOR: restart the peer with sudo systemctl restart sensornet-peer@a");
        assertOnlyTheFirstSetupRestarts();
        Await.until("the new sensor is recorded", () -> Files.exists(etc.resolve("data/a/freezer.csv")));
    }

    @Test
    void editedKeyTokenAndVariablesAreNoticedButACommentIsNot() throws IOException {
        startHost("--sensor-interval 1s --sensor listen:" + FreePorts.next()
                + " --sensor-option token-file=" + etc.resolve("device-token"));
        Files.writeString(etc.resolve("peer.env"), "# A comment.\n", StandardOpenOption.APPEND);
        assertThat(run("")).doesNotContain("Starting");
        edit("group.key", Files.readString(etc.resolve("group.key")) + JoinLine.keyFile(List.of(GroupKey.random())));
        edit("device-token", "another-token-for-the-devices\n");
        edit("peer.env", Files.readString(etc.resolve("peer.env")).replace("PEER_SENSOR_INTERVAL=1s", "BROKER_PASSWORD=hunter2"));
        assertThat(doctor()).doesNotContain("hunter2").contains(STALE + "BROKER_PASSWORD, PEER_SENSOR_INTERVAL, "
                + etc.resolve("device-token") + ", " + etc.resolve("group.key") + ":");
        assertOnlyTheFirstSetupRestarts();
        Path loaded = etc.resolve("data/a/loaded-options");
        assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(loaded)));
        assertThat(Files.readString(loaded)).doesNotContain("hunter2");
    }

    /** If the running peer could not record its options, the file is that of an earlier process. */
    @Test
    void serviceWithUnknownOptionsIsRestartedBySetupButNotReportedByDoctor() throws IOException {
        startHost("");
        byte[] earlier = Files.readAllBytes(etc.resolve("data/a/loaded-options"));
        startHost("--sensor-interval 1s");
        Files.write(etc.resolve("data/a/loaded-options"), earlier);
        assertThat(doctor()).doesNotContain(STALE);
        assertOnlyTheFirstSetupRestarts();
    }

    @Test
    void withoutAServiceSetupAsksForARestartOnlyIfThePeerIsKnownToBeOutdated() throws IOException {
        startHost("");
        Files.writeString(etc.resolve("systemctl"), "#!/bin/sh\nexit 1\n");
        assertThat(run("")).doesNotContain("restart the peer yourself");
        run("--no-start --sensor-interval 1s");
        assertThat(run("")).contains("restart the peer yourself");
        Files.delete(etc.resolve("data/a/loaded-options"));
        assertThat(run("")).doesNotContain("restart the peer yourself");
    }

    @Test
    void setupAfterARenameWithNoStartStopsTheServiceOfTheOldName() throws IOException {
        startHost("");
        run("--no-start --peer-id b --copy=false");
        Files.writeString(etc.resolve("systemctl"), Files.readString(etc.resolve("systemctl")).replace("sh\n", "sh\necho $* >>calls\n"));
        Files.createFile(etc.resolve("broken"));
        try (TerminalSession setup = setup("--yes")) {
            setup.awaitExit(1);
        }
        assertThat(Files.readAllLines(etc.resolve("calls"))).containsSubsequence("stop sensornet-peer@a", "restart sensornet-peer@b");
    }
}
