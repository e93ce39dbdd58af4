package sensornet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

@FullTier
class SkipLogTest {
    @TempDir
    Path dir;

    /** Maven does not run nested classes like this one. */
    static class Sample {
        @Test
        void aborted() {
            abort("needs\na broker");
        }

        @Test
        @Disabled("needs Windows")
        void disabled() {
        }
    }

    @Test
    void abortedAndDisabledTestsAreLoggedWithTheirReasons() throws IOException {
        Path log = dir.resolve("skips");
        LauncherConfig config = LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build();
        LauncherFactory.create(config).execute(LauncherDiscoveryRequestBuilder.request().selectors(selectClass(Sample.class)).build(),
                new SkipLog(log.toString()));
        assertThat(Files.readAllLines(log)).containsExactlyInAnyOrder("Sample#aborted\tneeds a broker", "Sample#disabled\tneeds Windows");
    }

    @Test
    void listenerIsRegisteredWithJUnit() {
        assertThat(ServiceLoader.load(TestExecutionListener.class)).hasAtLeastOneElementOfType(SkipLog.class);
    }

    @ParameterizedTest
    @CsvSource({"PageIT, 0, 0", "PageIT, 1, 1", "HeldFilesTest, 1, 0", "BadUsageTest#another, 1, 1"})
    void everySkipIsListedAndOnlyAnUnexpectedOneFailsAStrictRun(String test, String strict, int exitCode) throws Exception {
        Needs.unix("bash");
        Path log = Files.writeString(dir.resolve("skips"), test + "\tneeds a tool\n");
        Process script = new ProcessBuilder("env", "STRICT=" + strict, "bash", ".ci/list-skips", log.toString()).start();
        assertThat(new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).contains(test, "needs a tool");
        assertEquals(exitCode, script.waitFor());
    }
}
