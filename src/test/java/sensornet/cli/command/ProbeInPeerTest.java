package sensornet.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.InProcessPeer;
import sensornet.Needs;
import sensornet.cli.Subcommands;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
import sensornet.cli.setup.KnownProbes;
import sensornet.process.Await;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.device.FakeSysfs;

/** Probes in a whole peer, from the device to the row and the finding. */
class ProbeInPeerTest {
    @TempDir
    Path dir;

    private InProcessPeer start(Path first, Path second) throws IOException {
        return InProcessPeer.ready(dir, "--keep-data", "--sensor-interval", "100ms", "--sensor", "hwmon:" + first,
                "--sensor", "hwmon:" + second, "--sensor-option", "a-2:temperature-offset=0.5");
    }

    private void run(InProcessPeer peer, Subcommand command, String... words) throws UsageException, IOException {
        List<String> args = new ArrayList<>(List.of(words));
        args.addAll(List.of("--data-dir", dir.resolve("data").toString(), "--peer", "127.0.0.1:" + peer.httpPort()));
        PrintStream out = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
        assertEquals(0, Subcommands.execute(command, args, out, out));
    }

    private static void awaitRow(InProcessPeer peer, String id, String degrees) {
        Await.until(id + " has " + degrees, () -> peer.get("/readings").contains("," + id + "," + degrees + ","));
    }

    /** Starts a peer that hears a Tasmota in that scale twice: with its old probes, and with one of them replaced. */
    private InProcessPeer hearing(String scale, int replaced, String... options) throws IOException {
        String line = "{`topic`:`tele/pantry/SENSOR`,`payload`:{`DS18B20-1`:{`Id`:`0000F2000011`,`Temperature`:14},"
                + "`DS18B20-2`:{`Id`:`0000F2000022`,`Temperature`:14},`TempUnit`:`" + scale + "`}}\n";
        String next = line.replace("" + replaced + replaced + "`,`Temperature`:14", "33`,`Temperature`:23");
        Path before = Files.writeString(dir.resolve("before"), line.replace('`', '"'));
        Path after = Files.writeString(dir.resolve("after"), next.replace('`', '"'));
        List<String> args = new ArrayList<>(List.of("--keep-data", "--sensor-interval", "100ms", "--sensor",
                "exec:cat '" + before + "' && cp '" + after + "' '" + before + "'"));
        args.addAll(List.of(options));
        return InProcessPeer.ready(dir, args.toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({"C,1,temperature_c,23", "F,1,temperature_c,-5.00", "C,2,ds18b20_2_temperature,23", "F,2,ds18b20_2_temperature_c,-5.00"})
    @Tag("long")
    void findingForAReplacedTasmotaProbeSuggestsAnOptionThatRestoresMonitoring(String scale, int replaced, String column, String degrees)
            throws Exception {
        Needs.unix("sh");
        String option;
        try (InProcessPeer peer = hearing(scale, replaced)) {
            Await.until("the new probe reports", () -> peer.get("/sensors").contains("probe_0000f2000033_temperature"));
            run(peer, new AlarmCommand(), "add", "tele.pantry.SENSOR " + column + " above 30");
            Await.until("it is named", () -> peer.get("/findings").contains("new probe 0000f2000033"));
            option = peer.get("/findings").replaceFirst("(?s).*peer setup --sensor-option (\\S+) .*", "$1");
        }
        try (InProcessPeer peer = hearing(scale, replaced, "--sensor-option", option)) {
            Await.until("it has the old column", () -> peer.get("/readings?format=json").contains('"' + column + "\":" + degrees));
            Await.until("it is watched", () -> !peer.get("/findings").contains("probe_unwatched"));
        }
    }

    @Test
    @Tag("long")
    void reorderedProbeKeepsItsIdAndOffsetWhileANewProbeGetsANewIdAndNoOffset() throws Exception {
        Needs.unix("symbolic links");
        FakeSysfs sysfs = new FakeSysfs(dir.resolve("sys"));
        Path dying = sysfs.hwmon(0, "28-00000000000a", "w1_slave_temp", "temp1_input", "-20000");
        Path staying = sysfs.hwmon(1, "28-00000000000b", "w1_slave_temp", "temp1_input", "4000");
        Path spare = sysfs.hwmon(2, "28-00000000000c", "w1_slave_temp", "temp1_input", "-22000");
        try (InProcessPeer peer = start(dying, staying)) {
            awaitRow(peer, "a", "-20.000");
            awaitRow(peer, "a-2", "4.500");
            Await.until("both probes are in the logbook", () -> peer.get("/logbook?kind=probe").split("is the probe").length > 2);
            run(peer, new NameCommand(), "a", "Freezer");
            run(peer, new AlarmCommand(), "add", "Freezer above -15");
            run(peer, new CalibrateCommand(), "a", "--offset", "1");
        }
        FakeSysfs.write(staying, "temp1_input", "6000");
        try (InProcessPeer peer = start(staying, spare)) {
            awaitRow(peer, "a-2", "6.500");
            awaitRow(peer, "a-28-00000000000c", "-22.000");
            assertThat(peer.get("/readings?sensor=a")).doesNotMatch("(?s).*,a,[0-9].*");
            Await.until("the replacement is named", () -> peer.get("/findings").contains("probe_unwatched"));
            run(peer, new NameCommand(), "a-28-00000000000c", "Freezer");
            Await.until("it is watched", () -> !peer.get("/findings").contains("probe_unwatched"));
        }
        assertEquals(Optional.of("a-28-00000000000c"),
                KnownProbes.in(dir.resolve("data/a")).idOf(SensorSpec.parse("hwmon:28-00000000000c", "a-7"), "a"));
    }
}
