package sensornet.monitor.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.feed.RecordFeed;
import sensornet.feed.TestRecord;
import sensornet.monitor.query.SensorTable.Last;

/** Looks readings up in a real journal, whose readings all come from host a. */
class GroupJsonTest {
    private TestRecord journal;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        journal = new TestRecord(directory);
    }

    @AfterEach
    void close() throws IOException {
        journal.close();
    }

    private void commit(String sensor, int readings) throws IOException {
        journal.commit(LongStream.range(0, readings).mapToObj(millis -> TestRecord.payload(sensor, millis, "1||")).toList());
    }

    private void assertFinds(List<String> sensors, LongStream sequences) throws IOException {
        List<Last> current = sequences.mapToObj(sequence -> new Last("", sequence, "", List.of(), "", null)).toList();
        try (RecordFeed feed = journal.feed(() -> 0)) {
            assertEquals(sensors.stream().map(sensor -> '"' + sensor + "\":\"a\"").collect(Collectors.joining(",", "{", "}")),
                    GroupJson.readers(current, feed).replaceAll("\\s", ""));
        }
    }

    @Test
    void findsTheHostOfReadingsThatAreCloseOrFarApartInTheJournal() throws IOException {
        commit("attic", 1);
        commit("other", 10);
        commit("cellar", 1);
        commit("other", 2_000);
        commit("porch", 1);
        assertFinds(List.of("attic", "cellar", "porch"), LongStream.of(2_013, 1, 12));
    }

    @Test
    void omitsReadingsThatExpiredOrWereTruncatedFromTheJournal() throws IOException {
        assertFinds(List.of(), LongStream.of(0, 1));
        commit("attic", 2);
        commit("cellar", 2);
        commit("porch", 2);
        journal.expire(2);
        journal.cut(4);
        assertFinds(List.of("cellar"), LongStream.of(2, 4, 6));
    }

    @Test
    void sourceHostIsLookedUpOnlyForThe500NewestReadings() throws IOException {
        commit("attic", 1);
        commit("cellar", 1);
        commit("porch", 499);
        assertFinds(List.of("cellar", "porch"), LongStream.rangeClosed(1, 501));
    }
}
