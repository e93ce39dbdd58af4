package sensornet.process.stored;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import sensornet.process.stored.Expectation.Match;

/** People whose phones have stored their topics, which must therefore never change. */
final class People implements Scenario {
    @Override
    public String name() {
        return "people";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return release.isAtLeast("0.8.0");
    }

    @Override
    public List<String> options() {
        return List.of("--notify", "maria=" + FixedNtfy.URL);
    }

    @Override
    public Closeable serve() throws IOException {
        return new FixedNtfy();
    }

    @Override
    public void write(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, options());
        host.await("/people", "'bases':\\[[^]]");
        host.post("/people/add", "{'name':'Anna','after':'30m'}");
        host.post("/people/add", "{'name':'Jürgen','after':'0s'}");
        host.post("/people/set", "{'name':'Jürgen','new_code':true}");
        host.post("/people/add", "{'name':'Ben','after':'0s'}");
        host.post("/people/remove", "{'name':'Ben'}");
        recording.expect(host, Match.EXACTLY, Question.of("/people", ".people", "name after_seconds"));
        recording.expect(host, Match.EXACTLY, Question.of("/people/show {'name':'Anna'}", ".", "topic"));
        recording.expect(host, Match.EXACTLY, Question.of("/people/show {'name':'Jürgen'}", ".", "topic"));
        host.stop();
    }
}
