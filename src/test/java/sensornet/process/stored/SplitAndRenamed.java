package sensornet.process.stored;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import sensornet.process.Await;
import sensornet.process.Peers;
import sensornet.process.stored.Expectation.Match;
import sensornet.replication.store.directory.RenameMark;

/**
 * A host that was renamed after two splits. It has left the id {@code freezer} to another host, and a second probe that sends to its URL
 * has left the id {@code fridge}.
 */
final class SplitAndRenamed implements Scenario {
    /** Without a notification channel, the host whose id sorts last leaves a sensor's id. */
    static final String FORMER_ID = "lab9";
    /** The host that keeps the id {@code freezer}. The owner retires it at the end. */
    static final String OTHER_ID = "lab2";
    static final Question RETIRED = Question.of("/alarms", ".retired", "value");

    @Override
    public String name() {
        return "renamed";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return release.isAtLeast("0.16.0");
    }

    @Override
    public void write(Recording recording) throws IOException {
        StoredHost other = recording.start(OTHER_ID, List.of());
        StoredHost former = recording.start(FORMER_ID, List.of());
        Peers.awaitOneGroup(List.of(other.process(), former.process()));
        Await.until("both ids are split", () -> {
            recordFreezer(other, -80);
            recordFreezer(former, -35);
            former.send("fridge", "{'id':'a1','temp':4}");
            former.send("fridge", "{'id':'b2','temp':12}");
            String sensors = former.get("/sensors");
            return sensors.contains("freezer-" + FORMER_ID) && sensors.contains("fridge-b2");
        });
        other.stop();
        Peers.awaitOneGroup(List.of(former.process()));
        former.post("/retire", "{'host':'" + OTHER_ID + "'}");
        former.stop();

        // Setup leaves this file, and the peer completes the rename.
        RenameMark mark = new RenameMark(recording.data().resolve(StoredHost.ID));
        Files.writeString(mark.file(), FORMER_ID + "\n");
        StoredHost host = recording.start(StoredHost.ID, List.of());
        Await.until("the rename is complete", () -> !Files.exists(mark.file()));
        host.await("/alarms", "'retired':[^]]*" + FORMER_ID);

        recording.expect(host, Match.EXACTLY, RETIRED);
        recording.expect(host, Match.AT_LEAST, Question.of("/sensors?sort=name", ".sensors", "name ids"));
        recording.expect(host, Match.EXACTLY, Question.input("{'sensor':'freezer','temperature':-36}"));
        host.stop();
    }

    private static void recordFreezer(StoredHost host, int celsius) {
        try {
            host.record(List.of("DATA|freezer||" + celsius + "||"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
