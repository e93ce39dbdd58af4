package sensornet.process.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import sensornet.process.stored.Expectation.Match;
import sensornet.tls.GroupKey;

/** A group with a key, in which Anna has a named link, and Ben's was revoked. */
final class NamedLinks implements Scenario {
    /** The file beside the stored directory that has Anna's token on its first line, and Ben's on the second. */
    static final String TOKENS = "tokens-for-the-test";

    @Override
    public String name() {
        return "links";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return release.isAtLeast("0.14.0");
    }

    @Override
    public void write(Recording recording) throws IOException {
        GroupKey.random().write(Files.createDirectories(recording.data()).resolve(StoredHost.KEY_FILE));
        StoredHost host = recording.start(StoredHost.ID, List.of());
        host.record(List.of("DATA|attic|2025-06-10T06:00:00Z|20.5||"));
        List<String> tokens = List.of(addLink(host, "Anna"), addLink(host, "Ben"));
        host.post("/links/remove", "{'name':'Ben'}");
        recording.expect(host, Match.EXACTLY, Question.of("/links", ".links", "name since by"));
        host.stop();
        Files.write(recording.data().resolve(TOKENS), tokens);
    }

    private static String addLink(StoredHost host, String name) {
        String response = host.post("/links/add", "{'name':'" + name + "','page':'http://127.0.0.1:8080'}");
        return response.replaceAll("(?s).*#change=([\\w.~-]+).*", "$1");
    }
}
