package sensornet.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.feed.TestRecord.payload;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordFeedTest {
    private static final long DAY = 86_400_000;

    private final long now = System.currentTimeMillis();
    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
    private TestRecord record;
    private RecordFeed feed;

    private class Listener implements Follower {
        @Override
        public void reading(CommittedReading reading, Arrival arrival) {
            told.add(reading.sequence() + " " + reading.sensor() + " " + reading.digits("temperature_c") + " " + arrival.kind()
                    + (reading.origin().isEmpty() ? "" : " " + reading.host() + reading.counter()));
        }

        @Override
        public void rewoundTo(long sequence) {
            told.add("rewound " + sequence);
        }

        @Override
        public void expiredUpTo(long sequence) {
            told.add("expired " + sequence);
        }
    }

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        record = new TestRecord(directory);
        feed = record.feed(() -> now);
        feed.add(new Listener());
    }

    @AfterEach
    void close() throws IOException {
        feed.close();
        record.close();
    }

    private List<String> news() {
        feed.catchUp();
        List<String> all = new ArrayList<>();
        told.drainTo(all);
        return all;
    }

    private List<String> many(String sensor, int count, long first) {
        return IntStream.range(0, count).mapToObj(i -> payload(sensor, first + i, "9||")).toList();
    }

    @Test
    void listenerIsNotifiedOfNewReadingsLogTruncationAndExpiry() throws IOException {
        assertEquals(List.of(), news());
        record.commit(payload("s", now - 3, "1.0||"), payload("s", now - 2, "2.0||"), payload("s", now - 1, "3.0||"));
        assertEquals(List.of("1 s 1.0 LIVE a1", "2 s 2.0 LIVE a2", "3 s 3.0 LIVE a3"), news());
        record.cut(1);
        record.commit(payload("t", now - DAY, "7||"), payload("s", now - 2, "2.0||"), payload("s", now - 1, "3.0||"));
        assertEquals(List.of("rewound 1", "2 t 7 UNDATED a2", "3 s 2.0 OLD a3", "4 s 3.0 LIVE a4"), news());
        record.expire(2);
        record.commit(payload("s", now, "4||"));
        assertEquals(List.of("expired 2", "5 s 4 LIVE a5"), news());
    }

    @Test
    void rowsArrivingAfterTheirImportWasUndoneAreNotDelivered() throws IOException {
        UndoneImports undone = new UndoneImports(Map.of("s",
                List.of(new UndoneImports.Rows("i", now - 9, now, TestRecord.ORIGIN.toString(), 0, 1, ""))));
        feed.undone(() -> undone);
        assertEquals(List.of(), news());
        record.commit(payload("s", now - 3, "1.0||"), payload("s", now - 2, "2.0||"));
        assertEquals(List.of("2 s 2.0 LIVE a2"), news());
    }

    @Test
    void startupDeliversOnlyRecentReadingsInsteadOfTheWholeHistory() throws IOException {
        record.commit(many("s", 2_000, now - 2_000));
        List<String> start = news();
        assertEquals(Dispatcher.RECENT_READINGS, start.size());
        assertEquals("2000 s 9 LATE", start.get(start.size() - 1));
        record.commit(payload("s", now, "1||"));
        assertEquals(List.of("2001 s 1 LIVE a2001"), news());
    }

    @Test
    void burstFromOneSensorIsTrimmedToItsRecentReadingsAndASlowSensorLosesNoReading() throws IOException {
        news();
        record.commit(payload("slow", now - 1, "1||"), payload("slow", now, "2||"));
        record.commit(many("fast", RecordFeed.BURST, now - RecordFeed.BURST));
        List<String> news = news();
        assertEquals(List.of("1 slow 1 LIVE", "2 slow 2 LIVE"), news.stream().filter(line -> line.contains("slow")).toList());
        assertEquals(2 + Dispatcher.RECENT_READINGS, news.size());
        record.commit(payload("slow", now, "3||"));
        assertEquals(List.of("10003 slow 3 LIVE a10003"), news());
    }

    @Test
    void currentReadingFollowedByAFloodOfOldReadingsIsStillDelivered() throws IOException {
        news();
        record.commit(payload("s", now, "4.5||"));
        record.commit(many("s", RecordFeed.BURST, now - 30 * DAY));
        news();
        List<String> later = new ArrayList<>();
        for (int i = 0; i < 1_000 && later.isEmpty(); i++) {
            later.addAll(news());
        }
        assertEquals(List.of("1 s 4.5 LIVE"), later);
    }

    @Test
    void readingStillCountsAsCurrentAfterAnImportedRowWithANewerTimestamp() throws IOException {
        news();
        feed.imported((sensor, millis) -> millis == now);
        record.commit(payload("s", now, "1||"), payload("s", now - 5, "2||"));
        assertEquals(List.of("1 s 1 IMPORTED a1", "2 s 2 LIVE a2"), news());
    }

    @Test
    void blockedListenerDelaysNoCommitAndItsExceptionDoesNotStopTheFeed() throws Exception {
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> goOn = new CompletableFuture<Void>().completeOnTimeout(null, 60, TimeUnit.SECONDS);
        feed.add(new Listener() {
            @Override
            public void reading(CommittedReading reading, Arrival arrival) {
                goOn.join();
                throw new IllegalStateException("planted");
            }

            @Override
            public void caughtUp() {
                started.complete(null);
            }
        });
        feed.start();
        started.get(30, TimeUnit.SECONDS);
        record.commit(payload("s", now, "1||"));
        feed.wake();
        assertEquals("1 s 1 LIVE a1", told.poll(30, TimeUnit.SECONDS));
        record.commit(payload("s", now, "2||"));
        feed.wake();
        assertTrue(goOn.complete(null), "the commit has waited for the follower");
        assertEquals("2 s 2 LIVE a2", told.poll(30, TimeUnit.SECONDS));
    }
}
