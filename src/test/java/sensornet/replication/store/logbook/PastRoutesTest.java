package sensornet.replication.store.logbook;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.replication.logbook.Events;
import sensornet.replication.store.directory.RealDisk;

/** A question that goes round the index still gives the right answer, only slowly. Here it fails, on an event that cannot be decoded. */
class PastRoutesTest {
    @Test
    void httpQueriesDoNotDecodeOldUnrelatedLogbookEvents(@TempDir Path dir) throws IOException {
        Path data = Files.createDirectories(dir.resolve("data/a"));
        List<String> events = Events.churnTexts(1, 1, 2_000);
        try (LogbookFile file = new LogbookFile(new RealDisk(data))) {
            file.append(events);
        }
        try (InProcessPeer peer = InProcessPeer.ready(dir, "--keep-data")) {
            peer.record(List.of("{\"sensor\": \"freezer\", \"temperature\": -20.5}"));
            try (RandomAccessFile file = new RandomAccessFile(data.resolve(LogbookFile.NAME).toFile(), "rw")) {
                file.seek(LogbookLines.line(LogbookLines.HEADER).length);
                file.write(LogbookLines.line(events.get(0).replace("|put|", "|pot|")));
            }
            assertAnswers(peer, "/report", "</html>");
            assertAnswers(peer, "/summary/text", "\"title\"");
            assertAnswers(peer, "/alarms/history", "\"alarms\"");
            assertAnswers(peer, "/calibrations?history", "[");
            assertAnswers(peer, "/logbook?kind=example&last=1", "freezer-1000");
        }
    }

    private static void assertAnswers(InProcessPeer peer, String path, String part) {
        String answer = peer.get(path);
        assertTrue(answer.startsWith("200") && answer.contains(part), path + ": " + answer);
    }
}
