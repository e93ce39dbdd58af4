package sensornet.domain.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sensornet.base.json.JsonReader;
import sensornet.client.Answer;
import sensornet.client.PeerClient;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

/** Fuzz target: another host's report. Any fields can be read, and what was read reaches a command unchanged. */
public final class ReportFuzz {
    private ReportFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        Logbook logbook = new MemoryLogbooks(() -> 0).host("a");
        logbook.append("", Edit.put(HostReports.KIND, "b", Map.of("f00", new String(input, StandardCharsets.UTF_8))));
        FindingList list = new FindingList(new HostReports(logbook).of("b"));
        assertEquals(list, PeerClient.findings(new Answer((Map<?, ?>) JsonReader.read(list.json()))));
    }

    public static List<byte[]> seeds() {
        return Stream.of("k\nadvice\n\n\"text\"\n", "k\nlater\ns\nt\nr\nmore", "k").map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }
}
