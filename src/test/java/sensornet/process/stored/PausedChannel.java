package sensornet.process.stored;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import sensornet.process.stored.Expectation.Match;

/** A channel whose server has demanded a pause. This is the only delivery problem that outlasts a restart, and it is stored as text. */
final class PausedChannel implements Scenario {
    @Override
    public String name() {
        return "paused";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return release.isAtLeast("0.4.0");
    }

    @Override
    public List<String> options() {
        return List.of("--notify", "maria=" + FixedNtfy.LIMITED_URL + "?dark=45m");
    }

    @Override
    public Closeable serve() throws IOException {
        return new FixedNtfy();
    }

    @Override
    public void write(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, options());
        host.record(List.of("DATA|attic|2025-06-10T06:00:00Z|20.5||"));
        host.await("/logbook?kind=notify.turn", "dark=: HTTP 429");
        recording.expect(host, Match.EXACTLY, Question.of("/alarms", ".channels", "name kind"));
        host.stop();
    }
}
