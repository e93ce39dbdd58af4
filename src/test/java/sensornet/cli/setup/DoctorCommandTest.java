package sensornet.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.Needs;
import sensornet.cli.Subcommands;
import sensornet.cli.common.UsageException;
import sensornet.client.AlarmStatus;
import sensornet.domain.health.Finding;
import sensornet.domain.health.FindingList;
import sensornet.monitor.findings.ChannelFindings;
import sensornet.monitor.findings.MachineFindings;
import sensornet.process.Await;
import sensornet.sensor.program.BluetoothRadio;
import sensornet.tls.GroupKey;

class DoctorCommandTest {
    @TempDir
    Path dir;

    private List<String> doctor(String env) throws UsageException, IOException {
        Files.writeString(dir.resolve("peer.env"), env);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        assertEquals(3, Subcommands.execute(new DoctorCommand(Map.of(), dir.resolve("sys")),
                List.of("--config-dir", dir.toString(), "--data-dir", dir.resolve("data").toString()), print, print));
        return out.toString(StandardCharsets.UTF_8).lines().filter(line -> !line.contains("of the disk are free")).toList();
    }

    private static void assertFindings(List<String> found, String... expected) {
        for (String words : expected) {
            assertEquals(1, found.stream().filter(line -> line.contains(words)).count(), words + " in\n" + String.join("\n", found));
        }
        assertEquals(expected.length, found.size(), String.join("\n", found));
    }

    @Test
    void missingKeyFileIsNotAlsoReportedAsANetworkWithoutAKey() throws Exception {
        List<String> found = doctor("PEER_BIND=192.0.2.1\nPEER_SENSOR=none\nPEER_KEY_FILE=" + dir.resolve("missing") + "\n");
        assertEquals(1, found.stream().filter(line -> line.contains("cannot start")).count(), found::toString);
    }

    @Test
    void mapOptionThatSplitsAGatewayIntoSensorsIsNotReportedAsUnused() throws Exception {
        List<String> found = doctor("PEER_SENSOR=stdin\nPEER_SENSOR_OPTION=gw:map=label:name,bed:map=t2:temp\n");
        assertEquals(List.of("bed"), found.stream().filter(line -> line.contains("has no effect"))
                .map(line -> line.replaceFirst(".*--sensor-option (\\w+):.*", "$1")).toList(), found::toString);
    }

    @Test
    void configurationProblemsAreReportedEvenIfNoPeerIsRunning() throws Exception {
        Needs.unix("file modes");
        GroupKey.random().write(dir.resolve("key"));
        Files.setPosixFilePermissions(dir.resolve("key"), PosixFilePermissions.fromString("rw-r--r--"));
        Files.writeString(Files.createDirectories(dir.resolve("sys/devices/platform/soc/soc:firmware")).resolve("get_throttled"), "50000");
        List<String> found = doctor("""
                PEER_NOTIFI=ntfy://127.0.0.1:1/secret
                PEER_SENSOR=mock
                PEER_SENSOR=freezer=hwmon
                PEER_SENSOR_OPTION=frezer:temperature-offset=1
                export PEER_PING=http://127.0.0.1:1/secret
                peer_fsync=true
                PEER_PORT=4711 # for the firewall
                PEER_QUORUM=two
                PEER_BIND=eht0
                PEER_KEY_FILE=""" + dir.resolve("key"));
        assertFindings(found, "did you mean PEER_NOTIFY?", "twice, in lines 2 and 3", "the nearest is freezer", "remove the word export",
                "did you mean PEER_FSYNC?", "PEER_PORT=4711 #", "PEER_QUORUM=two", "'eht0'", "chmod o-rwx", "undervoltage",
                "no peer is running", "no channel", "all hosts are down");
        assertThat(found.toString()).doesNotContain("secret");
        assertFalse(Files.exists(dir.resolve("data")));
    }

    private static int exitCodeWithMailOn(String... hosts) {
        AlarmStatus.Channel mail = new AlarmStatus.Channel("mail", "mail", List.of(hosts), false);
        AlarmStatus alarms = new AlarmStatus(List.of(), List.of(mail), false, List.of());
        List<Finding> found = ChannelFindings.withDifferences(new FindingList(List.of()), List.of("a", "b", "c"), alarms).all();
        assertEquals(1, found.size());
        return DoctorCommand.exitCode(found);
    }

    @Test
    void exitCodeIs0IfTwoOfThreeHostsHaveAChannelAnd3IfOnlyOneHasIt() {
        assertEquals(0, exitCodeWithMailOn("a", "b"));
        assertEquals(3, exitCodeWithMailOn("a"));
    }

    @Test
    @Tag("long")
    void missingBluetoothAdapterIsReportedOnceAndOtherSensorsKeepRecording() throws Exception {
        Needs.linux("Bluetooth");
        assumeFalse(new BluetoothRadio(Path.of("/sys")).hasAdapter(), "it would use this machine's adapter");
        try (InProcessPeer peer = InProcessPeer.ready(dir, "--sensor", "bluetooth", "--sensor", "mock", "--sensor-interval", "100ms")) {
            Await.until("the group is told", () -> peer.get("/findings").contains("a cannot hear Bluetooth thermometers"));
            Await.until("the other sensor is recorded", () -> peer.get("/readings?format=json&from=20").startsWith("200 {"));
            List<String> found = doctor("PEER_SENSOR=bluetooth,mock");
            assertEquals(List.of("a cannot hear Bluetooth thermometers: there is no Bluetooth adapter: plug one in, or let another host"
                    + " listen"), found.stream().filter(line -> line.contains("adapter") || line.contains("says why")).toList());
        }
    }

    @Test
    @Tag("long")
    void missingBluetoothAdapterIsReportedWithoutARunningPeer() throws Exception {
        Needs.linux("Bluetooth");
        List<String> found = doctor("PEER_SENSOR=bluetooth");
        assertEquals(1, found.stream().filter(line -> line.contains("there is no Bluetooth adapter")).count(), found::toString);
    }

    @Test
    @Tag("long")
    void doctorLocatesARunningPeerByItsDataDirectoryAndPrintsItsFindings() throws Exception {
        try (InProcessPeer peer = InProcessPeer.ready(dir, "--notify", "siren=run:true")) {
            peer.record(List.of("{\"sensor\":\"freezer\",\"temperature\":-20}"));
            Await.until("it knows both", () -> peer.get("/alarms").contains("siren") && peer.get("/alarms").contains("freezer"));
            assertFindings(doctor("PEER_NOTIFY=siren=run:true,new=run:false"), "(random until you set --port)",
                    "no rule monitors a-freezer", "only a has channel siren", "all hosts are down", "channel new is in the options");
        }
    }

    @Test
    void clockEarlierThanTheBuildDateIsReported() {
        Instant built = Instant.parse("2026-12-01T00:00:00Z");
        assertThat(MachineFindings.clock("a", Instant.EPOCH, built).orElseThrow().line()).contains("1970");
        assertEquals(Optional.empty(), MachineFindings.clock("a", built.plusSeconds(1), built));
    }

    @Test
    void keyFileThatTheServiceCannotReadIsReportedWithAChgrpHint() throws IOException {
        Needs.unix("the owners of files");
        GroupKey.random().write(dir.resolve("key"));
        assertThat(HostFindings.readableByService(dir.resolve("key")).orElseThrow()).contains("chgrp sensornet");
    }

    @Test
    void dataDirectoryWhoseParentIsAFileIsReported() throws IOException {
        Path file = Files.createFile(dir.resolve("file"));
        assertThat(HostFindings.disk(file.resolve("data")).orElseThrow()).contains("is a file");
    }

    @Test
    void unnamedBluetoothThermometerAloneGivesExitCodeZero() {
        Finding unnamed = Finding.advice("bluetooth_unnamed", "", "", "");
        assertEquals(0, DoctorCommand.exitCode(List.of(unnamed)));
        assertEquals(3, DoctorCommand.exitCode(List.of(unnamed, Finding.advice(Finding.UNWATCHED, "Hall", "", ""))));
    }
}
