package sensornet.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.Needs;
import sensornet.cli.Subcommand;
import sensornet.cli.Subcommands;
import sensornet.cli.UsageException;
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

    @Test
    void aProbeKeepsItsIdAndOffsetAndItsReplacementGetsNeither() throws Exception {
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
            assertFalse(peer.get("/readings?sensor=a").matches("(?s).*,a,[0-9].*"));
            Await.until("the replacement is named", () -> peer.get("/findings").contains("probe_unwatched"));
            run(peer, new NameCommand(), "a-28-00000000000c", "Freezer");
            Await.until("it is watched", () -> !peer.get("/findings").contains("probe_unwatched"));
        }
        assertEquals(Optional.of("a-28-00000000000c"),
                KnownProbes.in(dir.resolve("data/a")).idOf(SensorSpec.parse("hwmon:28-00000000000c", "a-7"), "a"));
    }
}
