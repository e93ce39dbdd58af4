package sensornet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.base.Counters;
import sensornet.client.HttpText;
import sensornet.client.ReadingProgress;
import sensornet.feed.CommittedReading;
import sensornet.feed.JournalViews;
import sensornet.feed.RecordFeed;
import sensornet.feed.Replay;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.query.CsvReadings;
import sensornet.monitor.query.Histories;
import sensornet.monitor.query.SensorHistory;
import sensornet.monitor.query.SensorTable;
import sensornet.replication.journal.JournalSnapshot;
import sensornet.replication.journal.JournalState;
import sensornet.replication.journal.Positions;
import sensornet.replication.journal.StoreEvents;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.Store;
import sensornet.replication.store.Stores;
import sensornet.replication.store.directory.RealDisk;

/** A journal that changes while it is read. */
class RecordReplayTest implements StoreEvents {
    private static final Identity A = new Identity("a", 1);
    private static final Identity B = new Identity("b", 2);

    @TempDir
    Path all;

    private Path dir;
    private Store store;
    private JournalState journal;
    private JournalViews views;
    /** At which question for the views the merge comes. */
    private int mergeAt;
    private int asked;

    @BeforeEach
    void open() throws IOException {
        dir = Files.createTempDirectory(all, "peer");
        store = Stores.on(new RealDisk(dir), true);
        journal = new JournalState(store.open(0).log());
        views = null;
        asked = 0;
        mergeAt = 0;
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    private void view(long epoch, Identity leader) throws IOException {
        ViewMark mark = new ViewMark(new ViewId(epoch, leader), journal.last() + 1);
        journal.mark(mark);
        store.execute(new StoreOp.Mark(mark), this);
    }

    /** In runs of two, as far as there are two. */
    private void append(Identity origin, int count) throws IOException {
        for (int left = count; left > 0; left -= 2) {
            String one = "DATA|s|2026-01-01T00:00:00Z|1||";
            byte[] payloads = (left == 1 ? one : one + ";" + one).getBytes(StandardCharsets.US_ASCII);
            Entries entries = new Entries(journal.last() + 1, new Run(origin, journal.lastOf(origin) + 1, Math.min(2, left), payloads));
            journal.append(entries);
            store.execute(new StoreOp.Append(entries, false), this);
        }
        store.execute(new StoreOp.Commit(journal.last()), this);
        store.sync();
    }

    /** Its readings get other numbers, behind those of another group. */
    private void merge() throws IOException {
        store.execute(new StoreOp.Cut(0, null), this);
        view(1, A);
        append(A, 6);
        view(3, A);
        append(B, 10);
    }

    private JournalViews views() {
        if (++asked == mergeAt) {
            try {
                merge();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
        if (views == null || views.trimmed() != journal.trimmed() || views.resets() != journal.resets() || !views.tag().equals(journal.tag())) {
            views = new JournalViews(journal.trimmed(), journal.resets(), journal.tag(), journal.views());
        }
        return views;
    }

    @Test
    @Tag("long")
    void everyReadingComesWheneverTheMergeDoes() throws IOException {
        for (int most : List.of(1, 100)) {
            for (int at = 1; at <= 9; at++) {
                for (boolean reconnects : List.of(true, false)) {
                    close();
                    open();
                    view(1, B);
                    append(B, 10);
                    mergeAt = at;
                    assertEquals(16, readAll(most, reconnects).size(), "merge at " + at + ", batches of " + most + ", reconnects: " + reconnects);
                }
            }
        }
    }

    private ReadingsHandler handler(LongSupplier delivered, BooleanSupplier inView, LongSupplier nanos) {
        SensorHistory history = Histories.of(dir);
        CsvReadings files = new CsvReadings(history);
        return new ReadingsHandler(new RecordFeed(dir, this::views, delivered, files), history,
                new SensorTable(files, () -> { }), () -> Catalog.EMPTY, inView, nanos);
    }

    private TreeSet<String> readAll(int most, boolean reconnects) throws IOException {
        ReadingProgress progress = new ReadingProgress();
        TreeSet<String> seen = new TreeSet<>();
        Replay replay = new Replay(dir, this::views, Positions.START);
        for (int i = 0; i < 30; i++) {
            replay.settle();
            for (CommittedReading item : replay.read(journal.last(), most)) {
                assertEquals(progress.isNew(item.origin(), item.counter()), seen.add(item.origin() + " " + item.counter()));
                progress.note(item.origin(), item.counter());
                progress.reached(replay.positionOf(item));
            }
            if (reconnects && progress.position() != null) {
                replay.close();
                replay = new Replay(dir, this::views, progress.position());
            }
        }
        replay.close();
        return seen;
    }

    /** The client has read up to 10 on the other side of a partition, where the first view lasted longer than here. */
    @Test
    void viewThatBeginsBetweenSettleAndReadDoesNotHideItsFirstReadings() throws IOException {
        view(1, A);
        append(A, 4);
        try (Replay replay = new Replay(dir, this::views, new Positions(journal.views()).of(10))) {
            assertEquals(-1, replay.settle());
            view(2, B);
            append(B, 8);
            assertEquals(List.of(), replay.read(12, 100));
            assertEquals(List.of(), replay.read(12, 100));
            assertEquals(4, replay.settle());
            assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L), replay.read(12, 100).stream().map(CommittedReading::counter).toList());
        }
    }

    @Test
    void aNumberThatIsWaitedForIsNoChangeWhenTheNextViewBegins() throws IOException {
        view(1, A);
        append(A, 10);
        try (Replay replay = Replay.from(dir, this::views, 10, 15)) {
            assertEquals(-1, replay.settle());
            view(2, A);
            append(A, 10);
            assertEquals(-1, replay.settle());
            assertEquals(15, replay.read(20, 2).get(0).sequence());
        }
    }

    @Override
    public void onTrimmed(long upTo) {
        journal.reset(new JournalSnapshot(upTo, journal.last(), journal.committed(), 1, Map.of(), journal.views()));
    }

    /** The first view has left with its readings, so its positions mean nothing any more. */
    @Test
    void whatHasLeftIsPassedOverFromEveryPosition() throws IOException {
        view(1, A);
        append(A, 10);
        String first = new Positions(views().marks()).of(3);
        view(2, A);
        append(A, 10);
        String second = new Positions(views().marks()).of(17);
        store.execute(new StoreOp.Trim(14), this);
        while (Stores.deliver(store, 100)) {
            assertTrue(Stores.hasBacklog(store));
        }
        assertEquals(14, journal.trimmed());
        assertEquals(15, firstAfter(Positions.START));
        assertEquals(15, firstAfter(first));
        assertEquals(18, firstAfter(second));
        try (Replay replay = Replay.from(dir, this::views, 20, 3)) {
            assertEquals(-1, replay.settle());
            assertEquals(15, replay.read(20, 2).get(0).sequence());
        }
    }

    /**
     * A merge has put readings in front of this position that the reader does not have, and they have left. Otherwise nobody would know
     * that they are missing.
     */
    @Test
    void whatHasLeftBeforeItCouldBeReadIsSaidEvenAfterAMerge() throws IOException {
        view(1, B);
        append(B, 10);
        String old = new Positions(views().marks()).of(10);
        merge();
        store.execute(new StoreOp.Trim(8), this);
        while (Stores.deliver(store, 100)) {
            assertTrue(Stores.hasBacklog(store));
        }
        assertEquals(8, journal.trimmed());
        try (HttpFront front = new HttpFront(InetAddress.getLoopbackAddress(), 0, null, null, new Counters())) {
            front.serve("/readings", handler(journal::last, () -> true, System::nanoTime));
            front.start();
            String text = new HttpText(null).get(front.address(), "/readings?identity&after=" + old, 10_000, 10_000);
            assertEquals(List.of("#changed 8", "#from 9"), text.lines().filter(line -> line.startsWith("#"))
                    .map(line -> line.replaceAll("(#\\w+ \\d+) .*", "$1")).toList(), text);
            assertEquals(8, text.lines().filter(line -> line.contains(",b/2,")).count(), text);
        }
    }

    /** A peer that was started with an empty directory copies the record first. Who began with its end must not get all of it then. */
    @Test
    void aPeerThatIsCatchingUpDoesNotSendEverythingAgain() throws IOException {
        view(1, A);
        append(A, 10);
        String position = new Positions(views().marks()).of(10);
        close();
        open();
        boolean[] inView = {false};
        try (HttpFront front = new HttpFront(InetAddress.getLoopbackAddress(), 0, null, null, new Counters())) {
            front.serve("/readings", handler(journal::last, () -> inView[0], System::nanoTime));
            front.start();
            IOException refused = assertThrows(IOException.class,
                    () -> new HttpText(null).get(front.address(), "/readings?identity&after=" + position, 10_000, 10_000));
            assertTrue(refused.getMessage().contains("503: this peer is looking for its group"), refused.getMessage());
            view(1, A);
            append(A, 12);
            inView[0] = true;
            assertEquals(3, new HttpText(null).get(front.address(), "/readings?identity&after=" + position, 10_000, 10_000).lines().count());
        }
    }

    /** A long record, of which little is wanted: what a client does not get for half a minute, it asks for again, from the beginning. */
    @Test
    void whatIsFoundEarlyInALongRecordIsSentBeforeItsEnd() throws Exception {
        view(1, A);
        String run = "DATA|often|2026-01-01T00:00:00Z|1||;".repeat(499) + "DATA|seldom|2026-01-01T00:00:00Z|1||";
        for (int i = 0; i < 160; i++) {
            Entries entries = new Entries(journal.last() + 1, new Run(A, journal.lastOf(A) + 1, 500, run.getBytes(StandardCharsets.US_ASCII)));
            journal.append(entries);
            store.execute(new StoreOp.Append(entries, false), this);
        }
        store.execute(new StoreOp.Commit(journal.last()), this);
        store.sync();
        AtomicLong seconds = new AtomicLong();
        AtomicInteger questions = new AtomicInteger();
        CountDownLatch got = new CountDownLatch(1);
        boolean[] inTime = {false};
        ReadingsHandler handler = handler(() -> {
            if (questions.incrementAndGet() == 20) { // the disk is slow
                try {
                    inTime[0] = got.await(10, TimeUnit.SECONDS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
            return journal.last();
        }, () -> true, () -> seconds.incrementAndGet() * 1_000_000_000L);
        try (HttpFront front = new HttpFront(InetAddress.getLoopbackAddress(), 0, null, null, new Counters())) {
            front.serve("/readings", handler);
            front.start();
            try (HttpText.Stream stream = new HttpText(null).open(front.address(), "/readings?sensor=seldom", 20_000)) {
                assertTrue(stream.body().read() >= 0);
                got.countDown();
                String rest = new String(stream.body().readAllBytes(), StandardCharsets.US_ASCII);
                assertEquals(160, rest.lines().filter(line -> line.contains(",seldom,")).count());
                assertFalse(rest.contains("\n\n"), "a file that other programs can read");
            }
        }
        assertTrue(questions.get() > 20 && inTime[0], "nothing was sent after " + questions + " questions");
    }

    private long firstAfter(String position) throws IOException {
        try (Replay replay = new Replay(dir, this::views, position)) {
            assertEquals(-1, replay.settle(), "no merge");
            return replay.read(20, 2).get(0).sequence();
        }
    }

    @Override
    public void onCut(CutResult result) {
        journal.reset(result.state());
    }

    @Override
    public void onStored(long operations) {
    }

    @Override
    public void onRead(ReadResult result) {
    }

    @Override
    public void onKept(KeptResult result) {
    }

    @Override
    public void onStoreFailed(String reason) {
        throw new AssertionError(reason);
    }
}
