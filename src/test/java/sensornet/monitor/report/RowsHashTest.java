package sensornet.monitor.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.feed.RowMask;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.export.NamedSensor;
import sensornet.monitor.export.RecordView;
import sensornet.monitor.export.SensorRows;
import sensornet.monitor.query.Histories;
import sensornet.monitor.query.PassingDigest;
import sensornet.monitor.query.SensorHistory;
import sensornet.monitor.query.TimeOrderedRows;
import sensornet.monitor.query.TimedRow;

/** The hash that is taken in passing is that of the command at the report's foot, which knows only the lines of the files. */
class RowsHashTest {
    private static final long START = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private static final long MINUTE = 60_000;
    private static final int ROWS = 1_500;

    @TempDir
    private Path dir;
    private int beats;
    /** By the hash itself. */
    private int blocksRead;

    @Test
    @Tag("long")
    void hashMatchesTheCsvLinesForAnyRowOrderAndReaderPosition() throws IOException {
        Random random = new Random(3);
        List<IntToLongFunction> orders = List.of(i -> i * 7_000L, i -> i / 400 * MINUTE * 40, i -> (ROWS - i) * 7_000L,
                i -> (i == 700 ? 600 : i) * 7_000L, i -> random.nextInt(ROWS) * 7_000L);
        for (int i = 0; i < orders.size(); i++) {
            write("s" + i, orders.get(i), random);
        }
        for (int round = 0; round < 30; round++) {
            List<NamedSensor> sensors = List.of(sensor("s0"), sensor("s" + round % orders.size()), sensor("s1", "s3"), sensor("s0"));
            long from = START + random.nextInt(-600_000, 4_000_000);
            long to = from + random.nextInt(1, 12_000_000);
            long last = random.nextInt(ROWS / 2, 2 * ROWS);
            long stop = round % 3 == 0 ? to - random.nextInt(100_000) : Long.MAX_VALUE;
            assertEquals(ofLines(sensors, from, to, last), hash(Histories.of(dir), sensors, from, to, last, stop), "round " + round);
        }
    }

    @Test
    void fileIsRereadForHashingOnlyIfItsRowsAreOutOfTimeOrder() throws IOException {
        write("live", i -> i * 7_000L, new Random(1));
        write("late", i -> (i == 700 ? 600 : i) * 7_000L, new Random(1));
        hash(Histories.of(dir), List.of(sensor("live")), START, START + ROWS * 7_000L + 1, ROWS, Long.MAX_VALUE);
        assertEquals(0, blocksRead);
        hash(Histories.of(dir), List.of(sensor("late")), START, START + ROWS * 7_000L + 1, ROWS, Long.MAX_VALUE);
        assertTrue(blocksRead > 0);
    }

    /** As that of an id that has its name for only a part of the period. */
    @Test
    void hashCoversTheWholePeriodEvenIfTheReaderCoversOnlyAPart() throws IOException {
        write("s", i -> i * 7_000L, new Random(1));
        long end = START + 90 * MINUTE;
        RecordView record = new RecordView(Histories.of(dir), ROWS, Catalog.EMPTY, () -> { });
        for (long[] part : new long[][] {{START + MINUTE, end}, {START, end - MINUTE}}) {
            RowsHash hash = new RowsHash(record, ReportPeriod.of(START, end, ZoneOffset.UTC));
            PassingDigest digest = hash.begin(sensor("s"));
            TimeOrderedRows reader = digest.follow(new TimeOrderedRows(record.history(),
                    new TimeOrderedRows.Question("s", List.of(), part[0], part[1], ROWS), 1 << 20, record.heartbeat()));
            for (TimedRow row = reader.next(); row != null; row = reader.next()) {
                assertTrue(row.time() >= part[0] && row.time() < part[1]);
            }
            hash.add(sensor("s"), digest);
            assertEquals(ofLines(List.of(sensor("s")), START, end, ROWS), hash.fingerprint("").sha256());
        }
    }

    @Test
    void theRowsOfAnUndoneImportAreHashedToo() throws IOException {
        write("s", i -> i * 7_000L, new Random(1));
        RowMask mask = new RowMask() {
            @Override
            public boolean hides(long sequence, long time) {
                return sequence % 10 == 0;
            }

            @Override
            public int version() {
                return 1;
            }
        };
        List<NamedSensor> sensors = List.of(sensor("s"));
        assertEquals(ofLines(sensors, START, START + 90 * MINUTE, ROWS),
                hash(new SensorHistory(dir, id -> mask), sensors, START, START + 90 * MINUTE, ROWS, Long.MAX_VALUE));
    }

    /** Some rows have no value, and some end in commas. */
    private void write(String id, IntToLongFunction times, Random random) throws IOException {
        StringBuilder csv = new StringBuilder("sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa\n");
        for (int i = 1; i <= ROWS; i++) {
            csv.append(i + "," + Instant.ofEpochMilli(START + times.applyAsLong(i)) + "," + id + ","
                    + List.of("4.5,,", "4.25,60,", ",61,1013", ",,").get(random.nextInt(4)) + "\n");
        }
        Files.writeString(dir.resolve(id + ".csv"), csv);
    }

    private static NamedSensor sensor(String... ids) {
        return new NamedSensor(ids[0], List.of(ids), List.of("temperature_c"), START, START + ROWS * 7_000L, List.of(), null);
    }

    /** @param stop the reader goes no further */
    private String hash(SensorHistory history, List<NamedSensor> sensors, long from, long to, long last, long stop) throws IOException {
        RecordView record = new RecordView(history, last, Catalog.EMPTY, () -> beats++);
        RowsHash hash = new RowsHash(record, ReportPeriod.of(from, to, ZoneOffset.UTC));
        for (NamedSensor sensor : sensors) {
            PassingDigest digest = hash.begin(sensor);
            SensorRows rows = record.rowsAround(sensor, from, to, digest::follow);
            while (rows.time() < stop) {
                rows.advance();
            }
            int before = beats;
            hash.add(sensor, digest);
            blocksRead += beats - before;
        }
        return hash.fingerprint("").sha256();
    }

    private String ofLines(List<NamedSensor> sensors, long from, long to, long last) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (String id : sensors.stream().flatMap(sensor -> sensor.ids().stream()).toList()) {
            for (String line : Files.readAllLines(dir.resolve(id + ".csv")).subList(1, ROWS + 1)) {
                String[] cells = line.split(",");
                long minute = Instant.parse(cells[1]).toEpochMilli() / MINUTE;
                if (Long.parseLong(cells[0]) <= last && minute >= from / MINUTE && minute <= (to - 1) / MINUTE) {
                    lines.append(String.join(",", cells)).append('\n'); // split has dropped the empty cells at the end
                }
            }
        }
        return HexFormat.of().formatHex(Fingerprint.newDigest().digest(lines.toString().getBytes(StandardCharsets.US_ASCII)));
    }
}
