package sensornet.process.stored;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import sensornet.process.Await;
import sensornet.process.stored.Expectation.Match;

/**
 * A run with a real and a mock sensor, and without {@code --keep-data}. The current build continues its data only if it can read the group
 * and the mock sensor's id from the file {@code last-run}.
 */
final class ContinuedRun implements Scenario {
    private static final String MOCK = "demo";

    @Override
    public String name() {
        return "continued";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return release.isAtLeast("0.16.0");
    }

    @Override
    public boolean keepsData() {
        return false;
    }

    @Override
    public List<String> options() {
        return List.of("--sensor", MOCK + "=mock", "--sensor-interval", "1h");
    }

    @Override
    public void write(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, options());
        Await.until("the mock sensor has a row", () -> host.process().csv().rowCount(MOCK) == 1);
        host.record(List.of("DATA|attic|2025-06-10T06:00:00Z|20.5||"));
        host.post("/alarms/add", "{'rule':'attic above 40'}");
        recording.expect(host, Match.EXACTLY, Question.text("/readings?identity&sensor=attic"));
        recording.expect(host, Match.EXACTLY, Question.of("/alarms", ".rules", "rule"));
        // The current build adds one mock reading when it starts.
        recording.expect(Match.EXACTLY, Question.of("/readings?format=csv&sensor=" + MOCK, "csv", "sensor_id"), List.of(MOCK, MOCK));
        host.stop();
        assertThat(host.directory().resolve("last-run")).exists();
    }
}
