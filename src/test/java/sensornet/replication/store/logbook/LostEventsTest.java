package sensornet.replication.store.logbook;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.logbook.Events.churn;
import static sensornet.replication.logbook.Events.churnTexts;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.EventLog;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.LostEvents;
import sensornet.replication.logbook.MemoryLogbooks;
import sensornet.replication.store.MemoryDisk;

/** A startup finds damage in a file with 20 events of one origin. The loss stays recorded until those same events come back (G12). */
@FullTier
class LostEventsTest {
    private static final int EVENTS = 20;
    private static final int SECTOR = 512;

    private final MemoryDisk disk = new MemoryDisk();
    private byte[] whole;

    @BeforeEach
    void writeEvents() throws IOException {
        try (LogbookFile file = new LogbookFile(disk)) {
            file.append(churnTexts(1, 1, EVENTS));
        }
        whole = disk.content(LogbookFile.NAME);
    }

    private static List<LogbookEvent> eventsOf(long origin) {
        return LongStream.rangeClosed(1, EVENTS).mapToObj(n -> churn(origin, n)).toList();
    }

    /** Starts with this file, receives the events from another host, and returns whether a loss is still recorded. */
    private boolean reportsLoss(byte[] content, List<LogbookEvent> received) throws IOException {
        disk.put(LogbookFile.NAME, content);
        MemoryLogbooks logbooks = new MemoryLogbooks(() -> 0);
        List.of("origin1", "origin2").forEach(logbooks::host); // These hosts use up the origins of the test's events.
        MemoryLogbooks.Host host = logbooks.host("a");
        EventLog log = new EventLog();
        try (LogbookFile file = new LogbookFile(disk)) {
            LostEvents lost = new LostEvents(file::matchesDamagedLine);
            List<LogbookEvent> onDisk = new ArrayList<>();
            file.open(event -> log.recover(event) && onDisk.add(event), bytes -> List.of(lost.recordLoss(bytes, "a", log.state(), 99, 0)));
            onDisk.forEach(host::take);
            lost.clearWhenRecovered(host);
            received.forEach(host::take);
            logbooks.settle();
        }
        return !host.all(LostEvents.KIND).isEmpty();
    }

    private byte[] filled(int from, int to, int value) {
        byte[] bytes = whole.clone();
        Arrays.fill(bytes, from, to, (byte) value);
        return bytes;
    }

    private int startOf(int counter) {
        return new String(whole, US_ASCII).indexOf(" 1-" + counter + "|") - 8;
    }

    @Test
    void damagedByteInTheLastEventsIsMadeGoodOnlyByThoseEvents() throws IOException {
        for (int at = startOf(EVENTS - 1); at < whole.length; at++) {
            for (int value : List.of(whole[at] ^ 2, 0xFF)) {
                byte[] damaged = filled(at, at + 1, value);
                assertTrue(reportsLoss(damaged, eventsOf(2)), "other events, byte " + at);
                assertFalse(reportsLoss(damaged, eventsOf(1)), "the lost events, byte " + at);
            }
        }
    }

    @Test
    void blankSectorIsMadeGoodOnlyByTheEventsThatFillItsGap() throws IOException {
        byte[] damaged = filled(SECTOR, 2 * SECTOR, 0);
        assertTrue(reportsLoss(damaged, eventsOf(2)));
        assertFalse(reportsLoss(damaged, eventsOf(1)));
    }

    @Test
    void blankFirstEventsOfAnOriginAreMadeGoodByThoseEvents() throws IOException {
        byte[] damaged = filled(startOf(1), startOf(4) - 1, 0);
        assertTrue(reportsLoss(damaged, eventsOf(2)));
        assertFalse(reportsLoss(damaged, eventsOf(1)));
    }

    @Test
    void longerEventFromAnEarlierLossDoesNotHideANewLoss() throws IOException {
        String text = new String(filled(whole.length - 5, whole.length - 4, '?'), US_ASCII);
        byte[] withoutThird = (text.substring(0, startOf(3)) + text.substring(startOf(4))).getBytes(US_ASCII);
        assertEquals(Edit.Action.PUT, churn(1, 3).action());
        assertTrue(reportsLoss(withoutThird, List.of(churn(1, 3))));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 0xFF, 0xAA})
    void overwrittenLastSectorIsALoss(int value) throws IOException {
        assertTrue(reportsLoss(filled(whole.length / SECTOR * SECTOR, whole.length, value), List.of()));
    }

    /** The running peer has not noticed the bad sector, and the power fails while it appends the next event. */
    @Test
    void blankLastSectorFollowedByAnInterruptedWriteIsALoss() throws IOException {
        int confirmed = startOf(EVENTS);
        for (int sector : List.of(0, (confirmed - 1) / SECTOR * SECTOR)) {
            for (int end = confirmed + 1; end < whole.length; end++) {
                byte[] damaged = Arrays.copyOf(filled(sector, confirmed, 0), end);
                assertTrue(reportsLoss(damaged, List.of()), "blank from " + sector + ", truncated at " + end);
            }
        }
    }

    @Test
    void writeThatAPowerFailureInterruptedIsNoLoss() throws IOException {
        for (int at = startOf(EVENTS); at < whole.length - 1; at++) {
            assertFalse(reportsLoss(Arrays.copyOf(whole, at), List.of()), "truncated at " + at);
            if (at % SECTOR != 0) {
                assertFalse(reportsLoss(filled(at, whole.length, 0), List.of()), "zeros from " + at);
                assertFalse(reportsLoss(filled(at, whole.length, 0xFF), List.of()), "erased from " + at);
            }
        }
    }
}
