package sensornet.monitor.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static sensornet.feed.TestRecord.payload;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.feed.RecordFeed;
import sensornet.feed.TestRecord;
import sensornet.monitor.query.SensorTable.Last;

/** Current values on a real store, while it runs and right after a restart. */
class CurrentValuesTest {
    private static final long SECOND = 1_000;
    private static final long HOUR = 3_600 * SECOND;
    private static final long DAY = 24 * HOUR;

    private final List<RecordFeed> feeds = new ArrayList<>();
    private long now = System.currentTimeMillis();
    private TestRecord record;
    private SensorTable running;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        record = new TestRecord(directory);
        running = started();
    }

    @AfterEach
    void close() throws IOException {
        feeds.forEach(RecordFeed::close);
        record.close();
    }

    private SensorTable started() {
        RecordFeed feed = record.feed(() -> now);
        feeds.add(feed);
        SensorTable table = new SensorTable(new CsvReadings(record.history()), feed::catchUp);
        feed.add(table);
        feed.catchUp();
        return table;
    }

    private static String values(SensorTable table) {
        return table.sensors().get(0).line().split(",", 4)[3];
    }

    private void assertShown(String values) {
        assertEquals(values, values(running));
        assertEquals(values, values(started()), "after a restart");
    }

    private Instant quietSince(SensorTable table) {
        return table.sensors().get(0).quietSince(Instant.ofEpochMilli(now));
    }

    @Test
    void olderRowsNeverReplaceTheCurrentValue() throws IOException {
        record.commit(payload("fridge", now - 2 * SECOND, "4.1||"), payload("fridge", now - SECOND, "4.2||"));
        for (int rows : List.of(3, 50, 5_000)) {
            record.commit(IntStream.range(0, rows).mapToObj(i -> payload("fridge", now - 30 * DAY + i * SECOND, "9|50|")).toList());
            assertShown("4.2,,");
            assertNull(quietSince(running));
            assertNull(quietSince(started()));
        }
    }

    @Test
    void futureDatedValueIsReplacedByTheNextReadingAndStaysReplacedWhenOldRowsArrive() throws IOException {
        record.commit(payload("s", now - SECOND, "1||"), payload("s", now + 365 * DAY, "2||"), payload("s", now, "3||"));
        assertShown("3,,");
        record.commit(IntStream.range(0, 2_000).mapToObj(i -> payload("s", now - DAY + i, "9||")).toList());
        assertShown("3,,");
    }

    @Test
    void sensorWhoseClockStepsBackKeepsUpdatingAndIsSilentOnlyOnceItStops() throws IOException {
        record.commit(payload("s", now, "0||"));
        for (int i = 1; i <= 4; i++) {
            running.sensors();
            now += 15 * SECOND;
            record.commit(payload("s", now - HOUR, i + "||"));
        }
        assertEquals("4,,", values(running));
        assertNull(quietSince(running));
        now += 100 * SECOND;
        assertNotNull(quietSince(running));
    }

    @Test
    void rowsReplayedByAMergeDoNotRevertTheCurrentValue() throws IOException {
        record.commit(payload("s", now - 2, "1||"), payload("s", now - 1, "2||"));
        running.sensors();
        record.cut(0);
        record.commit(payload("t", now, "7||"), payload("s", now - 2, "1||"));
        assertEquals("2,,", values(running));
        record.commit(payload("s", now - 1, "2||"));
        assertEquals(3, running.sensors().get(0).sequence());
    }

    @Test
    void valueMissingFromTheNewestReadingsIsShownForOnlyAFewIntervals() throws IOException {
        record.commit(payload("s", now - 8 * HOUR - 10 * SECOND, "1|49|"), payload("s", now - 8 * HOUR, "1|50|"));
        record.commit(payload("s", now - 200 * SECOND, "2||"));
        assertShown("2,,");
        record.commit(payload("s", now - 190 * SECOND, "3||1000"), payload("s", now - 180 * SECOND, "4||"));
        assertShown("4,,1000");
        record.commit(IntStream.range(0, 5).mapToObj(i -> payload("s", now - (170 - 10 * i) * SECOND, "5||")).toList());
        assertShown("5,,");
    }

    @Test
    void rarelyReportedQuantityStaysVisibleBetweenItsReadings() throws IOException {
        record.commit(IntStream.range(0, 60).mapToObj(i -> payload("s", now - (60 - i) * 5 * SECOND,
                i % 20 == 0 ? "|||energy_kwh=" + i : "|||power_w=" + i)).toList());
        assertEquals(",,,40,59", values(running));
    }

    @Test
    void sensorsThatReportOnTimeAreNeverShownAsSilent() throws IOException {
        for (int round = 0; round < 6; round++) {
            now += 10 * SECOND;
            record.commit(IntStream.range(0, 300).mapToObj(i -> payload("s" + i, now, "1||")).toList());
            List<Last> all = running.sensors();
            assertEquals(300, all.stream().filter(last -> last.quietSince(Instant.ofEpochMilli(now)) == null).count());
        }
    }

    @Test
    void sensorDisappearsWhenItsLastRowExpires() throws IOException {
        record.commit(payload("old", now - DAY, "1||"), payload("young", now, "2||"));
        running.sensors();
        record.expire(1);
        assertEquals(List.of("young"), running.sensors().stream().map(Last::id).toList());
    }

    @Test
    void importedRowIsTheCurrentValueOnlyIfTheSensorHasNoLiveReadings() throws IOException {
        feeds.get(0).imported((sensor, millis) -> millis % 2 == 0);
        now += now % 2;
        record.commit(payload("s", now - 10, "1||"), payload("s", now - 20, "2||"));
        assertEquals("1,,", values(running));
        record.commit(payload("s", now - 5, "3||"), payload("s", now, "4||"));
        assertEquals("3,,", values(running));
    }
}
