package sensornet.process.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import sensornet.process.stored.Expectation.Match;
import sensornet.sensor.device.FakeSysfs;

/** The wired probes of the {@link LabScenario}. One is named by an option, and one is added on the dashboard. */
final class LabProbes {
    private static final String BY_OPTION = "28-0000075d1a01";
    private static final String ADDED = "28-0000075d1a02";

    private final Recording recording;
    private final Path sysfs;

    LabProbes(Recording recording) throws IOException {
        this.recording = recording;
        sysfs = Files.createDirectories(recording.folder().resolve("sys"));
        new FakeSysfs(sysfs).hwmon(0, BY_OPTION, "w1_slave_temp", "temp1_input", "4000");
        new FakeSysfs(sysfs).hwmon(1, ADDED, "w1_slave_temp", "temp1_input", "5000");
    }

    /** Returns the beginning of a command that sees these probes in {@code /sys}, instead of the machine's own devices. */
    List<String> wrapper() {
        return List.of("unshare", "--map-root-user", "--mount", "sh", "-ec", "mount --bind \"$0\" /sys; exec \"$@\"", sysfs.toString());
    }

    List<String> options() {
        return List.of("--sensor", "hwmon:" + BY_OPTION, "--sensor-interval", "1h", "--sensor", "radio=follow:sleep 600",
                "--sensor-option", "radio:shared=true");
    }

    void play(StoredHost host) {
        if (recording.since("0.12.0")) {
            host.await("/probes", ADDED);
            host.post("/probes/add", "{'serial':'" + ADDED + "','host':'" + StoredHost.ID + "'}");
            host.await("/readings", ADDED);
        }
    }

    void expect(StoredHost host) throws IOException {
        if (recording.since("0.12.0")) {
            recording.expect(host, Match.EXACTLY, Question.of("/probes", ".added", "serial host id replaces"));
        }
    }
}
