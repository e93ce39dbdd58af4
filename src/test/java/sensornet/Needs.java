package sensornet;

import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.condition.OS;

/** For fixtures: skips the test that uses one on a system that lacks something, and says what. */
public final class Needs {
    private Needs() {
    }

    /** Skips on every other system. */
    public static void linux(String what) {
        assumeTrue(OS.LINUX.isCurrentOs(), "needs Linux for " + what);
    }

    /** Skips on Windows. */
    public static void unix(String what) {
        assumeFalse(OS.WINDOWS.isCurrentOs(), "needs Linux or macOS for " + what);
    }
}
