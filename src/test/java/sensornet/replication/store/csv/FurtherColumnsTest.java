package sensornet.replication.store.csv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.HEADER;
import static sensornet.replication.store.StoreFixture.payload;
import static sensornet.replication.store.StoreFixture.run;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.StoreFixture;
import sensornet.replication.store.Stores;
import sensornet.replication.store.journal.Row;

/** CSV files get a column with the first reading that has a further quantity, and lose it with that reading. */
class FurtherColumnsTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger("sensornet.replication.store");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final List<String> payloads = new ArrayList<>();
    private StoreFixture f;

    @BeforeEach
    void start() throws IOException {
        f = new StoreFixture();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN);
        logger.setAdditive(false);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(log);
        logger.setLevel(Level.OFF);
        logger.setAdditive(true);
    }

    private void put(String... readings) throws IOException {
        for (String reading : readings) {
            payloads.add(reading);
            f.append(payloads.size(), run(A, payloads.size(), reading));
        }
    }

    private void commit() throws IOException {
        f.commit(payloads.size());
    }

    private void assertFiles() {
        assertEquals(StoreFixture.expectedCsv(payloads, payloads.size()), f.actualCsv());
    }

    private void assertQuiet() {
        assertEquals("[]", log.list.toString());
    }

    @Test
    void columnsStandInTheOrderInWhichTheyCameAndEveryRowHasAll() throws IOException {
        put(payload("s1", 1), payload("s2", 2), payload("s1", 3) + "|co2_ppm=612|voc_ppb=7.0");
        commit();
        put(payload("s1", 4) + "|battery_v=2.90|co2_ppm=613");
        commit();
        assertEquals(HEADER.strip() + ",co2_ppm,voc_ppb,battery_v\n"
                + "1,2026-01-01T00:00:11Z,s1,1.50,,1013.2,,,\n"
                + "3,2026-01-01T00:00:13Z,s1,3.50,,1013.2,612,7.0,\n"
                + "4,2026-01-01T00:00:14Z,s1,4.50,,1013.2,613,,2.90\n", f.csv("s1"));
        assertEquals(HEADER + "2,2026-01-01T00:00:12Z,s2,2.50,,1013.2\n", f.csv("s2"));
        f.reopen();
        put(payload("s1", 5) + "|a=1", payload("s1", 6));
        commit();
        assertFiles();
        assertQuiet();
    }

    /** The process dies between any two changes of the disk, while a column comes and while a cut takes it away. */
    @Test
    void aCrashAtAnyStepIsRepairedInSilence() throws IOException {
        boolean finished = false;
        for (int changes = 0; !finished; changes++) {
            f = new StoreFixture();
            payloads.clear();
            for (int i = 1; i <= 50; i++) {
                put(payload("s1", i));
            }
            commit();
            f.disk.stopAfter(changes);
            try {
                put(payload("s1", 51) + "|co2_ppm=612", payload("s1", 52) + "|a=1");
                commit();
                f.execute(new StoreOp.Cut(51, null));
                payloads.remove(51);
                f.finish();
                finished = true;
            } catch (IOException e) {
                assertEquals("stopped", e.getMessage());
            }
            f.disk.crash(new Random(1), MemoryDisk.Loss.NONE);
            log.list.clear();
            f.reopen();
            assertEquals(StoreFixture.expectedCsv(f.payloads(1 << 20), f.recovered.log().committed()), f.actualCsv());
            log.list.removeIf(e -> e.getFormattedMessage().matches(".*power cut: the journal was torn[^;]*"));
            assertQuiet();
            assertFalse(f.disk.list().stream().anyMatch(name -> name.endsWith(".tmp")));
        }
        assertFiles();
    }

    @Test
    void rowsOfAllSensorsGoOnAfterALongFileIsCopiedPieceByPiece() throws IOException {
        for (int i = 1; i <= 100; i++) {
            put(payload("s1", i));
        }
        commit();
        put(payload("s1", 101) + "|co2_ppm=612", payload("s2", 102));
        f.execute(new StoreOp.Commit(102));
        f.store.sync();
        int pieces = 0;
        while (Stores.deliver(f.store, 2)) {
            assertEquals(pieces < 10 ? 100 : f.store.deliveredUpTo(), f.store.deliveredUpTo());
            pieces++;
        }
        assertTrue(pieces > 10, "pieces: " + pieces);
        assertFiles();
    }

    /** G10: a start adds all missing rows in one go, however many there are. */
    @Test
    void rowsDoNotWaitForAnotherColumnWithoutABound() throws IOException {
        put(payload("s1", 1));
        commit();
        byte[] wide = (payload("s1", 2) + "|co2_ppm=612").getBytes(StandardCharsets.US_ASCII);
        Row row = new Row();
        row.read(wide, 0, wide.length);
        CsvFiles files = new CsvFiles(f.disk, Integer.MAX_VALUE);
        for (int seq = 2; seq < 250_000; seq++) { // 12 MB
            files.reading(seq, row);
        }
        assertTrue(f.disk.content("s1.csv").length > 8 << 20);
    }

    @Test
    void afterARestartAFileWithItsColumnsIsNotCopiedAgain() throws IOException {
        for (int i = 1; i <= 100; i++) {
            put(payload("s1", i) + "|co2_ppm=612");
        }
        commit();
        f.reopen();
        put(payload("s1", 101) + "|co2_ppm=612");
        f.execute(new StoreOp.Commit(101));
        f.store.sync();
        Stores.deliver(f.store, 2);
        assertEquals(101, f.store.deliveredUpTo());
        assertFiles();
    }

    @Test
    void aCutWhileAFileIsCopiedLeavesTheRightRows() throws IOException {
        for (int i = 1; i <= 100; i++) {
            put(payload("s" + i % 2, i));
        }
        commit();
        put(payload("s1", 101) + "|co2_ppm=612", payload("s0", 102), payload("s1", 103));
        f.execute(new StoreOp.Commit(103));
        f.store.sync();
        assertTrue(Stores.deliver(f.store, 3));
        assertEquals(100, f.store.deliveredUpTo());
        f.execute(new StoreOp.Cut(102, null));
        payloads.remove(102);
        f.finish();
        assertFiles();
        f.execute(new StoreOp.Cut(100, null));
        assertTrue(Stores.hasBacklog(f.store), "the column is still to go");
        payloads.subList(100, 102).clear();
        put(payload("s1", 101) + "|voc_ppb=1");
        commit();
        assertFiles();
    }

    @Test
    void aColumnThatWasCutWhileAnotherCameIsReplacedAtTheStart() throws IOException {
        put(payload("s1", 1), payload("s1", 2) + "|co2_ppm=612");
        commit();
        byte[] old = (HEADER.strip() + ",co2_ppm\n1,2026-01-01T00:00:11Z,s1,1.50,,1013.2,\n").getBytes(StandardCharsets.UTF_8);
        f.execute(new StoreOp.Cut(1, null));
        payloads.remove(1);
        put(payload("s1", 2) + "|voc_ppb=1");
        commit();
        f.disk.put("s1.csv", old);
        f.reopen();
        assertFiles();
        assertQuiet();
    }

    @Test
    void columnsThatSomebodyMovedAreNoticed() throws IOException {
        put(payload("s1", 1) + "|co2_ppm=612|voc_ppb=7");
        commit();
        f.disk.put("s1.csv", f.csv("s1").replace("co2_ppm,voc_ppb", "voc_ppb,co2_ppm").replace("612,7", "7,612")
                .getBytes(StandardCharsets.UTF_8));
        f.reopen();
        assertFiles();
        assertTrue(log.list.toString().contains("s1.csv is damaged"), log.list.toString());
    }

    @Test
    void aFileHasAtMost256ColumnsAndTheRestIsCountedAndInTheJournal() throws IOException {
        for (int i = 0; i < 300; i += 4) {
            put(payload("s1", i) + String.format("|q%03d=1|q%03d=2|q%03d=3|q%03d=4", i, i + 1, i + 2, i + 3));
        }
        commit();
        assertEquals(256, f.csv("s1").lines().findFirst().orElse("").split(",").length);
        assertEquals(50, f.store.valuesWithoutColumn());
        assertFiles();
        assertEquals(payloads, f.payloads(1 << 20));
        assertEquals(1, log.list.size(), log.list.toString());
        f.reopen();
        assertFiles();
        assertEquals(1, log.list.size(), log.list.toString());
    }

    @Test
    @Tag("long")
    void valuesThatHadNoColumnGetOneWhenOldRowsLeave() throws IOException {
        f.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        for (int i = 0; i < 300; i++) {
            put(payload("s1", i) + String.format("|q%03d=%d", i, i));
        }
        commit();
        f.execute(new StoreOp.Trim(100));
        f.finish();
        assertEquals(StoreFixture.expectedCsv(payloads, 100, 300), f.actualCsv());
        assertTrue(f.csv("s1").endsWith(",299\n"));
        put(payload("s1", 1) + "|a=1");
        commit();
        assertEquals(StoreFixture.expectedCsv(payloads, 100, 301), f.actualCsv());
        f.reopen();
        assertEquals(StoreFixture.expectedCsv(payloads, 100, 301), f.actualCsv());
    }

    /** An earlier release drops such readings: it must refuse the directory, and only then. */
    @Test
    void theFormatIsRaisedWithTheFirstFurtherQuantity() throws IOException {
        put(payload("s1", 1));
        commit();
        f.reopen();
        assertFalse(f.text("journal").contains(" F 2\n"));
        put(payload("s1", 2) + "|co2_ppm=612", payload("s1", 3) + "|co2_ppm=613");
        f.store.sync();
        assertEquals(1, f.text("journal").split(" F 2\n", -1).length - 1);
        assertTrue(f.text("journal").indexOf(" F 2\n") < f.text("journal").indexOf("co2_ppm"));
        f.execute(new StoreOp.Cut(1, null));
        assertTrue(f.text("kept-1").substring(8).startsWith(" F 2\n"), f.text("kept-1"));
    }

    /** The copy must not take the place of what somebody has just put there. */
    @Test
    void aFileThatIsChangedWhileItIsCopiedIsKeptAndMadeAnew() throws IOException {
        for (int i = 1; i <= 100; i++) {
            put(payload("s1", i));
        }
        commit();
        put(payload("s1", 101) + "|co2_ppm=612");
        f.execute(new StoreOp.Commit(101));
        f.store.sync();
        for (int i = 0; i < 5; i++) {
            assertTrue(Stores.deliver(f.store, 2));
        }
        f.disk.put("s1.csv", "theirs".getBytes(StandardCharsets.US_ASCII));
        f.nanos += 2_000_000_000L;
        f.finish();
        f.nanos += 60_000_000_000L;
        f.finish();
        assertFiles();
        assertEquals("theirs", f.text("s1.replaced"));
    }
}
