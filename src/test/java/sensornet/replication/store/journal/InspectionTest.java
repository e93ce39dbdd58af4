package sensornet.replication.store.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.StoreFixture;

/** What can be said of a journal without opening it as a peer does. */
class InspectionTest {
    @TempDir
    Path dir;

    @Test
    void damagedLinesDoNotCountAndACommitMarkIsNoReading() throws IOException {
        StoreFixture f = new StoreFixture();
        f.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        f.append(1, StoreFixture.run(StoreFixture.A, 1, 3));
        f.commit(2);
        f.append(4, StoreFixture.run(StoreFixture.A, 4, 5));
        f.store.sync();
        byte[] journal = f.disk.content("journal");
        Files.write(dir.resolve("journal"), journal);
        assertEquals(new Inspection(0, 5, 2, 2), Inspection.of(dir));
        journal[journal.length - 5] ^= 1;
        Files.write(dir.resolve("journal"), journal);
        assertEquals(new Inspection(0, 3, 2, 2), Inspection.of(dir));
    }

    @Test
    void whatHasLeftIsKnownUnlessTheJournalIsOlder() throws IOException {
        StoreFixture f = new StoreFixture();
        f.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        f.append(1, StoreFixture.run(StoreFixture.A, 1, 5));
        f.commit(5);
        byte[] older = f.disk.content("journal");
        f.append(6, StoreFixture.run(StoreFixture.A, 6, 9));
        f.commit(9);
        f.execute(new StoreOp.Trim(9));
        f.finish();
        f.copyTo(dir);
        assertEquals(new Inspection(9, 9, 9, 9), Inspection.of(dir));
        Files.write(dir.resolve("journal"), older);
        assertEquals(new Inspection(0, 5, 5, 5), Inspection.of(dir));
    }
}
