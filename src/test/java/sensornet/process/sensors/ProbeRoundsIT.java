package sensornet.process.sensors;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.WiredLab;
import sensornet.sensor.device.FakeSysfs;

/** A real peer whose probes answer only when the test writes their value into a pipe. */
@Tag("long")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ProbeRoundsIT {
    private static final String INPUT = "temp1_input";

    @RegisterExtension
    final Peers peers = new Peers();
    private final WiredLab lab = new WiredLab(peers);

    @Test
    void incompleteRoundIsHeldAndACleanStopRecordsIt() throws IOException {
        Path first = probe(1);
        Path second = probe(2);
        probe(3);
        PeerProcess host = start();
        answer(host, first, "f1");
        answer(host, second, "f2");
        assertThat(host.csv().rowCount()).isZero();

        WiredLab.stop(host);
        assertThat(host.csv().bySensor()).containsOnlyKeys("f1", "f2");
        assertThat(host.csv().rowCount()).isEqualTo(2);
    }

    @Test
    void healthyProbeIsRecordedWhileTheOthersStillHang() throws IOException {
        Path first = probe(1);
        probe(2);
        probe(3);
        PeerProcess host = start();
        answer(host, first, "f1");
        Peers.awaitSameRows(1, List.of(host));
    }

    private Path probe(int number) throws IOException {
        Path chip = new FakeSysfs(lab.sysfs("a")).probe(number, serial(number), -20_000);
        FakeSysfs.hanging(chip, INPUT);
        return chip;
    }

    private static String serial(int number) {
        return "28-0000075d1a0" + number;
    }

    private PeerProcess start() throws IOException {
        PeerProcess.Launch launch = PeerProcess.Launch.by(lab.on("a").toArray(String[]::new));
        PeerProcess host = peers.startAt(peers.dir().resolve("data"), "a", launch, List.of("--broadcast-port", "" + peers.broadcastPort(),
                "--join-timeout=500ms", "--sensor-interval=1h", "--sensor-option=time-limit=1h", "--sensor=f1=hwmon:" + serial(1),
                "--sensor=f2=hwmon:" + serial(2), "--sensor=f3=hwmon:" + serial(3)));
        Peers.awaitOneGroup(List.of(host));
        WiredLab.await(host, "/sources", "'f3'");
        return host;
    }

    private static void answer(PeerProcess host, Path probe, String id) {
        FakeSysfs.write(probe, INPUT, "-20000");
        WiredLab.await(host, "/sources", "'sensor':'" + id + "','first':'2");
    }
}
