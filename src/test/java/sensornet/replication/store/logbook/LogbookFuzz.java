package sensornet.replication.store.logbook;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import sensornet.replication.logbook.EventLog;
import sensornet.replication.logbook.EventText;
import sensornet.replication.logbook.Events;
import sensornet.replication.store.MemoryDisk;

/**
 * Fuzz target: a logbook file. A line that begins with {@code !} gets its checksum, so that changes reach the parser of events. Any
 * bytes open, or are refused as a later version; what opens is whole afterwards, and is read for other peers as it was found.
 */
public final class LogbookFuzz {
    private LogbookFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (String line : new String(input, StandardCharsets.ISO_8859_1).split("(?<=\n)")) {
            content.writeBytes(line.startsWith("!") ? LogbookLines.line(line.substring(1).replace("\n", ""))
                    : line.getBytes(StandardCharsets.ISO_8859_1));
        }
        MemoryDisk disk = new MemoryDisk();
        disk.put(LogbookFile.NAME, content.toByteArray());
        EventLog log = new EventLog();
        List<String> found = new ArrayList<>();
        try (LogbookFile file = new LogbookFile(disk)) {
            file.open(event -> log.recover(event) && found.add(EventText.encode(event)), bytes -> List.of());
            List<String> read = new ArrayList<>();
            while (read.size() < file.count()) {
                assertHolds(read.addAll(file.read(read.size())), "nothing is read at " + read.size());
            }
            assertHolds(read.equals(found), "other events are read than were found");
            assertHolds(LogbookScan.of(disk.open(LogbookFile.NAME), event -> true).equals(new LogbookScan(log.end(), 0)), "not whole");
        } catch (IOException e) {
            assertHolds(e.getMessage().contains("later version"), e.toString());
        }
    }

    private static void assertHolds(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }

    public static List<byte[]> seeds() {
        Random random = new Random(1);
        String churn = "!logbook 1\n!" + String.join("\n!", Events.churnTexts(0xa1, 1, 4)) + "\n";
        return List.of(churn, churn + churn, "rubbish\n" + churn + "0123 torn", "!" + EventText.encode(Events.odd(random)),
                "!" + EventText.encode(Events.odd(random))).stream().map(text -> text.getBytes(StandardCharsets.US_ASCII)).toList();
    }
}
