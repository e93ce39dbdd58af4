package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;

/** Locates the public time series of docs/internals/evidence.md. They have their own licences, so they are not in the repository. */
final class RealSeries {
    private RealSeries() {
    }

    /** Skips the test unless {@code -Dseries.dir} is set. If it is set, a missing file fails the test that reads it. */
    static Path file(String name) {
        String dir = System.getProperty("series.dir", "");
        assumeTrue(!dir.isEmpty(), "needs the real time series in -Dseries.dir; see docs/internals/evidence.md");
        return Path.of(dir, name);
    }
}
