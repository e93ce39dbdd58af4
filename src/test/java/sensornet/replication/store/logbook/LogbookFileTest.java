package sensornet.replication.store.logbook;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.logbook.Events.churnTexts;
import static sensornet.replication.store.logbook.LogbookFile.NAME;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.replication.logbook.EventLog;
import sensornet.replication.logbook.EventText;
import sensornet.replication.store.MemoryDisk;

class LogbookFileTest {
    private final MemoryDisk disk = new MemoryDisk();
    private final List<String> found = new ArrayList<>();

    private LogbookFile open() throws IOException {
        found.clear();
        EventLog log = new EventLog();
        LogbookFile file = new LogbookFile(disk);
        file.open(event -> log.recover(event) && found.add(EventText.encode(event)), bytes -> List.of());
        return file;
    }

    private byte[] withEvents(int count) throws IOException {
        open().append(churnTexts(1, 1, count));
        return disk.content(NAME);
    }

    @Test
    void logbookFileIsWrittenInTheReleasedFormat() throws IOException {
        assertEquals("""
                d8e9d60d logbook 1
                f5ab0c17 1-1|1|1700000000001|attic||put|example|freezer-1||summary=freezer-1+is+at+-12.5+%C2%B0C
                """, new String(withEvents(1), US_ASCII));
    }

    @Test
    void aPeerWithoutEventsHasNoFile() throws IOException {
        open().close();
        assertEquals(List.of(), disk.list());
    }

    @Test
    void eventsAreReadFromAnyPositionInChunksThatFitAMessage() throws IOException {
        List<String> all = churnTexts(1, 1, 2_000);
        open().append(all.subList(0, 100));
        LogbookFile file = open();
        file.append(all.subList(100, 2_000));
        for (int from : List.of(0, 1, 63, 64, 65, 100, 1_999)) {
            List<String> piece = file.read(from);
            assertEquals(all.subList(from, from + piece.size()), piece);
            assertTrue(!piece.isEmpty() && String.join(",", piece).length() < 50_000);
        }
    }

    @Test
    void fileTruncatedAtAnyByteKeepsAllCompleteEvents() throws IOException {
        byte[] whole = withEvents(3);
        for (int length = 0; length < whole.length; length++) {
            byte[] torn = Arrays.copyOf(whole, length);
            disk.put(NAME, torn);
            open().append(churnTexts(2, 1, 1));
            open();
            List<String> expected = churnTexts(1, 1, new String(torn, US_ASCII).chars().filter(c -> c == '\n').count() - 1);
            expected.addAll(churnTexts(2, 1, 1));
            assertEquals(expected, found);
            assertEquals(List.of(NAME), disk.list());
        }
    }

    @Test
    void appendedEventsSurviveAPowerFailureAtAnyStep() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            disk.crash(random, MemoryDisk.Loss.ALL);
            LogbookFile file = open();
            disk.stopAfter(round % 8);
            assertThrows(IOException.class, () -> {
                for (int n = 1; n < 20; n += 2) {
                    file.append(churnTexts(1, n, n + 1));
                }
            });
            disk.crash(random, MemoryDisk.Loss.UNFORCED);
            open();
            assertTrue(found.containsAll(churnTexts(1, 1, file.count())), "round " + round);
        }
    }

    @Test
    void aWriteThatFailedOnAFullDiskCanBeRepeated() throws IOException {
        LogbookFile file = open();
        file.append(churnTexts(1, 1, 1));
        disk.fillUp(100);
        assertThrows(IOException.class, () -> file.append(churnTexts(1, 2, 4)));
        assertEquals(1, file.count());
        disk.fillUp(Long.MAX_VALUE);
        file.append(churnTexts(1, 2, 4));
        open();
        assertEquals(churnTexts(1, 1, 4), found);
        assertEquals(List.of(NAME), disk.list());
    }

    @Test
    void damagedLineIsMovedToASeparateFileAndTheOtherEventsAreKept() throws IOException {
        String text = new String(withEvents(200), US_ASCII);
        disk.put(NAME, text.replace("|freezer-1||", "|freezer-7||").getBytes(US_ASCII));
        assertEquals(new LogbookScan(199, 1), LogbookScan.of(disk.open(NAME), event -> true));
        LogbookFile file = open();
        assertEquals(churnTexts(1, 2, 200), found);
        assertEquals(churnTexts(1, 151, 200), file.read(149));
        assertThat(new String(disk.content(LogbookFile.DAMAGED), US_ASCII)).contains("|freezer-7||");
        assertEquals(new LogbookScan(199, 0), LogbookScan.of(disk.open(NAME), event -> true));
    }

    private long lostOf(byte[] content) throws IOException {
        disk.put(NAME, content);
        long[] lost = {0};
        new LogbookFile(disk).open(new EventLog()::recover, bytes -> {
            lost[0] = bytes;
            return List.of();
        });
        return lost[0];
    }

    @Test
    void reportedLossEqualsTheDroppedBytesAndIsZeroForATornTail() throws IOException {
        byte[] whole = withEvents(12);
        for (int at = whole.length - 1; at >= 0; at -= at < 20 ? 1 : 17) {
            byte[] flipped = whole.clone();
            flipped[at] ^= (byte) (1 << at % 8);
            byte[] zeroed = whole.clone();
            Arrays.fill(zeroed, at / 512 * 512, Math.min(whole.length, at / 512 * 512 + 512), (byte) 0);
            for (byte[] damaged : List.of(flipped, zeroed)) {
                long lost = lostOf(damaged);
                assertEquals(whole.length - disk.length(NAME), lost, "byte " + at);
            }
            assertEquals(0, lostOf(Arrays.copyOf(whole, at)));
        }
    }

    @Test
    @Tag("long")
    void repairKeepsTheEventCountAndMovesNoSurvivingEventToALowerIndex() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            disk.restore(Map.of());
            List<String> texts = churnTexts(1, 1, 100 + random.nextInt(200));
            LogbookFile file = open();
            file.append(texts);
            List<String> left = new ArrayList<>();
            assertFalse(file.repair(event -> left.add("none")));
            for (int round = 0; round < 2; round++) {
                spoil(random);
                left.clear();
                assertTrue(file.repair(event -> left.add(EventText.encode(event))), "seed " + seed);
            }
            List<String> served = new ArrayList<>();
            while (served.size() < texts.size()) {
                served.addAll(file.read(served.size()));
            }
            assertEquals(texts.size(), served.size());
            assertThat(texts).containsAll(served);
            left.forEach(text -> assertTrue(served.lastIndexOf(text) >= texts.indexOf(text)));
            assertTrue(left.size() >= texts.size() - 100, "seed " + seed);
            left.addAll(churnTexts(2, 1, 1));
            file.append(churnTexts(2, 1, 1));
            assertEquals(churnTexts(2, 1, 1), file.read(texts.size()));
            assertFalse(file.repair(event -> { }));
            open();
            assertEquals(left, found);
        }
    }

    private void spoil(Random random) {
        byte[] bytes = disk.content(NAME);
        int at = random.nextInt(bytes.length);
        switch (random.nextInt(3)) {
            case 0 -> disk.failSector(NAME, at);
            case 1 -> Arrays.fill(bytes, at, Math.min(bytes.length, at + 1 + random.nextInt(1_000)), (byte) 0);
            default -> IntStream.of(at, Math.min(bytes.length - 1, at + 700)).distinct().forEach(each -> bytes[each] ^= 1);
        }
        disk.rot(NAME, bytes);
    }

    @Test
    void fileWithABadSectorOpensAndKeepsTheReadableEvents() throws IOException {
        withEvents(200);
        disk.failSector(NAME, 5_000);
        open();
        assertThat(found).hasSizeBetween(150, 199).containsAll(churnTexts(1, 150, 200));
        assertEquals(0, LogbookScan.of(disk.open(NAME), event -> true).damagedLines());
    }

    @Test
    void aFileOfALaterVersionIsRefusedAndNotChanged() {
        byte[] later = LogbookLines.line("logbook 2");
        disk.put(NAME, later);
        assertThat(assertThrows(IOException.class, this::open).getMessage()).contains("later version");
        assertArrayEquals(later, disk.content(NAME));
    }

    @Test
    void aFileThatSomebodyRemovesIsWrittenAgain() throws IOException {
        LogbookFile file = open();
        file.append(churnTexts(1, 1, 2));
        disk.remove(NAME);
        file.append(churnTexts(1, 3, 3));
        disk.remove(NAME);
        file.keepInPlace();
        open();
        assertEquals(churnTexts(1, 1, 3), found);
    }
}
