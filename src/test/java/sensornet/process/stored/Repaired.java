package sensornet.process.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import sensornet.process.Await;
import sensornet.process.stored.Expectation.Match;

/** A directory in which the old release has repaired an edited CSV file and, where it reports that, a damaged logbook. */
final class Repaired implements Scenario {
    @Override
    public String name() {
        return "repaired";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return true;
    }

    @Override
    public void write(Recording recording) throws IOException {
        boolean reportsLoss = recording.since("0.6.0");
        StoredHost host = recording.start(StoredHost.ID, List.of());
        host.record(List.of("DATA|attic|2025-06-10T06:00:00Z|20.5||", "DATA|attic|2025-06-10T06:01:00Z|21.5||"));
        if (reportsLoss) {
            host.post("/alarms/add", "{'rule':'attic above 40'}");
            host.post("/alarms/add", "{'rule':'attic below 5'}");
        }
        host.stop();
        replace(host.directory().resolve("attic.csv"), "20.5", "99.9");
        if (reportsLoss) {
            Path logbook = host.directory().resolve("logbook");
            replace(logbook, "above+40", "above+41");
            // Some releases compare the file's time with that of events, and the file system does not use the host's clock.
            Files.setLastModifiedTime(logbook, FileTime.from(recording.now()));
        }

        StoredHost again = recording.start(StoredHost.ID, List.of());
        Await.until("the file is rebuilt", () -> again.process().csv().readings("attic").toString().contains("20.5"));
        recording.expect(again, Match.EXACTLY, Question.text("/readings"));
        if (reportsLoss) {
            again.await("/alarms", "'alarms':\\[\\{");
            recording.expect(again, Match.EXACTLY, Question.of("/alarms", ".rules", "rule"));
            recording.expect(again, Match.AT_LEAST, Question.of("/alarms", ".alarms", "alarm kind rule state"));
        }
        again.stop();
    }

    private static void replace(Path file, String text, String other) throws IOException {
        Files.writeString(file, Files.readString(file).replace(text, other));
    }
}
