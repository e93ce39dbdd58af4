package sensornet.process.stored;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import sensornet.process.Peers;
import sensornet.process.ReleaseBuild;

/** The program behind {@code scripts/store-release.sh}. It runs under JUnit because {@link Peers} does, but Maven never runs it. */
public final class StoreRelease {
    private static final int STACK_LINES = 12;

    @RegisterExtension
    final Peers peers = new Peers();

    StoreRelease() {
    }

    /** Takes its arguments from the system properties {@code release.version}, {@code release.commit} and {@code release.scenarios}. */
    public static void main(String[] args) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(
                LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(StoreRelease.class)).build(), listener);
        TestExecutionSummary summary = listener.getSummary();
        summary.printFailuresTo(new PrintWriter(System.err, true, StandardCharsets.UTF_8), STACK_LINES);
        System.out.printf("Stored %d of %d directories of %s.%n", summary.getTestsSucceededCount(), summary.getTestsFoundCount(),
                release());
        boolean isComplete = summary.getTotalFailureCount() == 0 && summary.getTestsSucceededCount() == summary.getTestsFoundCount();
        System.exit(isComplete ? 0 : 1);
    }

    private static Release release() {
        return new Release(System.getProperty("release.version"));
    }

    static Stream<Named<Scenario>> scenarios() {
        String names = System.getProperty("release.scenarios", "");
        return Scenario.ALL.stream().filter(scenario -> scenario.isStoredFor(release()))
                .filter(scenario -> names.isEmpty() || List.of(names.split(" ")).contains(scenario.name()))
                .map(scenario -> Named.of(scenario.name(), scenario));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void store(Scenario scenario) throws IOException {
        String commit = System.getProperty("release.commit");
        Recording recording = new Recording(release(), scenario, new ReleaseBuild(commit).launch(), peers);
        Closeable servers = scenario.serve();
        try (servers) {
            scenario.write(recording);
        }
        recording.store(commit);
    }
}
