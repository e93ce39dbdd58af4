package sensornet.monitor.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.feed.TestRecord.payload;

import ch.qos.logback.classic.Level;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.base.LogLines;
import sensornet.feed.RecordFeed;
import sensornet.feed.TestRecord;
import sensornet.process.Await;

class ReadingLinesTest {
    private final LogLines log = new LogLines(ReadingLines.LOGGER, Level.TRACE);
    private TestRecord record;
    private RecordFeed feed;
    private ReadingLines lines;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        record = new TestRecord(directory);
        feed = record.feed(() -> 0);
    }

    @AfterEach
    void close() throws IOException {
        lines.close();
        feed.close();
        record.close();
        log.close();
    }

    private void join(long held, long last) {
        lines = new ReadingLines(feed, held, false);
        lines.onView(last + 1);
    }

    private void commit(int rows, String values) throws IOException {
        record.commit(IntStream.range(0, rows).mapToObj(i -> payload("s", i, values)).toArray(String[]::new));
        feed.wake();
    }

    private void assertLogged(String... expected) {
        Await.until("the lines have come", () -> log.all().size() >= expected.length);
        assertEquals(List.of(expected), log.all());
        log.clear();
    }

    @Test
    @Tag("long")
    void fetchedRowsAreLoggedAsACountAndNewRowsWithTheirValues() throws IOException {
        commit(5, "1||");
        commit(1, "-20.50|41|1013.2");
        join(2, 5);
        assertLogged("Earlier rows fetched from the group: 3", "#6 s -20.50 °C, 41 %, 1013.2 hPa");
        lines.onView(7);
        commit(1, "|||co2_ppm=412|door_open=1");
        assertLogged("#7 s co2 412 ppm, door open 1");
    }

    @Test
    @Tag("long")
    void burstOf201RowsIsLoggedAsOneLineButABurstOf200IsLoggedRowByRow() throws IOException {
        commit(ReadingLines.MAX_AT_ONCE + 1, "1||");
        join(0, 0);
        assertLogged("201 rows came too fast to show, numbers 1 to 201");
        commit(ReadingLines.MAX_AT_ONCE, "2||");
        assertLogged(IntStream.rangeClosed(202, 401).mapToObj(i -> "#" + i + " s 2 °C").toArray(String[]::new));
    }

    @Test
    void rowsAreLoggedAgainWithTheirNewSequenceNumbersAfterAMerge() throws IOException {
        commit(2, "1||");
        join(0, 0);
        assertLogged("#1 s 1 °C", "#2 s 1 °C");
        record.cut(1);
        commit(2, "7||");
        assertLogged("Two groups have merged, so the rows from number 2 on come again, in the order of the whole group",
                "#2 s 7 °C", "#3 s 7 °C");
    }
}
