package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.base.file.FileChanges;
import sensornet.model.Entries;
import sensornet.model.Run;
import sensornet.model.payload.Payload;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.directory.RealDisk;
import sensornet.replication.store.journal.SealedFiles;
import sensornet.replication.store.journal.SealedPart;

class JournalFollowerTest {
    @TempDir
    Path dir;

    private final RecordedEvents events = new RecordedEvents();
    private final List<String> read = new ArrayList<>();
    private Store store;
    private long last;
    private long ofA;
    private long nanos;

    @BeforeEach
    void open() throws IOException {
        store = new Store(new RealDisk(dir), true, () -> nanos, System::currentTimeMillis, null, 2_000);
        store.open(0);
        store.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)), events);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    private void append(int count) throws IOException {
        Run run = StoreFixture.run(StoreFixture.A, ofA + 1, ofA + count);
        store.execute(new StoreOp.Append(new Entries(last + 1, run), false), events);
        last += count;
        ofA += count;
        store.execute(new StoreOp.Commit(last), events);
        store.sync();
        while (Stores.deliver(store, 1_000_000)) {
            // until the rows are in the files
        }
    }

    @Test
    void aJournalThatWasRemovedAndMadeAnewIsFollowedOn() throws IOException {
        append(5);
        try (JournalFollower follower = new JournalFollower(dir, 1)) {
            follow(follower, 5);
            FileChanges.PATIENT.delete(dir.resolve("journal"));
            nanos += 1_000_000_000;
            append(5);
            append(5);
            follow(follower, 15);
            assertEquals(15, read.size());
        }
    }

    private void follow(JournalFollower follower, long upTo) throws IOException {
        for (int i = 0; i < 1_000 && follower.next() <= upTo; i++) {
            follower.readParsed(upTo, 100, (seq, row) -> {
                Payload payload = row.payload();
                int from = payload.from(Payload.TEMPERATURE);
                read.add(seq + "=" + new String(payload.buf(), from, payload.to(Payload.TEMPERATURE) - from, StandardCharsets.US_ASCII));
            });
        }
    }

    private static List<String> rows(long from, long to) {
        List<String> rows = new ArrayList<>();
        for (long n = from; n <= to; n++) {
            rows.add(n + "=" + n + ".50");
        }
        return rows;
    }

    @Test
    void everyRowComesOnceFromAnyNumberOnAndAsItIsWritten() throws IOException {
        append(10);
        try (JournalFollower follower = new JournalFollower(dir, 4)) {
            follow(follower, 7);
            assertEquals(rows(4, 7), read, "only what the caller knows to be delivered, inside one run too");
            append(5);
            follow(follower, last);
            append(1);
            follow(follower, last);
        }
        assertEquals(rows(4, 16), read);
    }

    @Test
    void rowsThatAreNotHeldAnyMoreArePassedOver() throws IOException {
        append(10);
        try (JournalFollower follower = new JournalFollower(dir, 1); JournalFollower late = new JournalFollower(dir, 5)) {
            follow(follower, 2);
            store.execute(new StoreOp.Trim(7), events);
            append(5);
            follow(follower, last);
            assertEquals(rows(1, 10), read.subList(0, 10), "the file that it has open still has them");
            read.clear();
            follow(late, last);
        }
        read.clear();
        try (JournalFollower follower = new JournalFollower(dir, 5)) {
            follow(follower, last);
        }
        assertEquals(rows(8, 15), read);
    }

    @Test
    @Tag("long")
    void aNumberFarInsideALongJournalIsFound() throws IOException {
        findsAnyNumber();
    }

    /** Nothing is sealed yet. */
    @Test
    void aNumberFarInsideALongFileIsFoundByHalving() throws IOException {
        store.close();
        store = new Store(new RealDisk(dir), true, () -> nanos, System::currentTimeMillis, null, SealedPart.SIZE);
        store.open(0);
        findsAnyNumber();
        assertEquals(List.of(), SealedFiles.among(new RealDisk(dir).list()));
    }

    private void findsAnyNumber() throws IOException {
        for (int i = 0; i < 400; i++) {
            append(100);
        }
        for (long from : new long[] {1, 2, 100, 101, 19_999, 39_950, 40_000}) {
            read.clear();
            try (JournalFollower follower = new JournalFollower(dir, from)) {
                follow(follower, Math.min(last, from + 150));
            }
            assertEquals(rows(from, Math.min(last, from + 150)), read);
        }
    }

    @Test
    void aCutOfWhatWasNotHandedOverIsNoMatter() throws IOException {
        append(10);
        try (JournalFollower follower = new JournalFollower(dir, 1)) {
            follow(follower, 6);
            store.execute(new StoreOp.Cut(6, null), events);
            last = 6;
            ofA = 6;
            append(4);
            follow(follower, last);
        }
        assertEquals(rows(1, 10), read);
    }

    @Test
    void eachRowIsKnownByThePeerThatTookItAndItsCounter() throws IOException {
        append(3);
        store.execute(new StoreOp.Append(new Entries(4, StoreFixture.run(StoreFixture.B, 7, 8)), false), events);
        store.execute(new StoreOp.Commit(5), events);
        store.sync();
        try (JournalFollower follower = new JournalFollower(dir, 2)) {
            follower.readParsed(5, 100, (seq, row) -> read.add(follower.origin() + " " + follower.counter()));
            follower.readParsed(5, 100, (seq, row) -> read.add("again"));
        }
        assertEquals(List.of("a/a1 2", "a/a1 3", "b/ffffffffffffffb2 7", "b/ffffffffffffffb2 8"), read);
    }

    /** Only the peer itself moves damaged files aside. */
    @Test
    void aDamagedSealedFileIsAnErrorAndStaysWhereItIs() throws IOException {
        for (int i = 0; i < 100; i++) {
            append(2);
        }
        String name = SealedFiles.among(new RealDisk(dir).list()).get(1).name();
        byte[] content = Files.readAllBytes(dir.resolve(name));
        content[content.length / 3] ^= 4;
        Files.write(dir.resolve(name), content);
        try (JournalFollower follower = new JournalFollower(dir, 1)) {
            assertThrows(IOException.class, () -> follow(follower, last));
        }
        assertTrue(Files.exists(dir.resolve(name)));
    }

    @Test
    void aboutAsManyRowsComeAtATimeAsWereAskedFor() throws IOException {
        for (int i = 0; i < 10; i++) {
            append(5);
        }
        try (JournalFollower follower = new JournalFollower(dir, 1)) {
            follower.readParsed(last, 7, (seq, row) -> read.add(Long.toString(seq)));
            assertTrue(read.size() >= 7 && read.size() <= 12, read.size() + " rows");
            assertEquals(read.size() + 1, follower.next());
        }
    }
}
