package sensornet;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * In the quick tier, Maven sends all that the unit tests print to files, since many provoke errors on purpose. This says now and then that
 * the tests go on, and shows a failure with the place of that test's output. JUnit loads this extension for every test class.
 */
public final class TestProgress implements TestWatcher {
    /** The directory of those files; null if Maven shows the output. */
    private static final String REPORTS = System.getProperty("progress.reports");
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    /** Maven takes over {@code System.err}, and passes on what a test's process writes here. */
    private static final PrintStream CONSOLE = new PrintStream(new FileOutputStream(FileDescriptor.err), true);
    /** So a slow machine does not fill the screen. */
    private static final int MOST_LINES = 20;
    private static final int MOST_FRAMES = 8;

    private static long toldAt = System.nanoTime();
    private static int lines;
    private static int passed;

    @Override
    public void testSuccessful(ExtensionContext context) {
        passed++;
        if (REPORTS != null && lines < MOST_LINES && System.nanoTime() - toldAt > INTERVAL.toNanos()) {
            toldAt = System.nanoTime();
            lines++;
            CONSOLE.printf("%d more tests have passed, the last in %s%n", passed, context.getRequiredTestClass().getName());
            passed = 0;
        }
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        if (REPORTS != null) {
            String name = context.getRequiredTestClass().getName();
            CONSOLE.printf("%s has failed: %s%n", name, cause);
            Stream.of(cause.getStackTrace()).filter(frame -> frame.getClassName().startsWith("sensornet.")).limit(MOST_FRAMES)
                    .forEach(frame -> CONSOLE.println("    at " + frame));
            CONSOLE.printf("The whole trace is in %s, and what it printed in %s%n", Path.of(REPORTS, "TEST-" + name + ".xml"),
                    Path.of(REPORTS, name + "-output.txt"));
        }
    }
}
