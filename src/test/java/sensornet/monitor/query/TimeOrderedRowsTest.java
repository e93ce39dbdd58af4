package sensornet.monitor.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimeOrderedRowsTest {
    private static final long START = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private static final String HEADER = "sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa";
    private static final int ROWS = 3_000;

    @TempDir
    private Path dir;
    private int beats;

    /** The value of each row is its sequence number. */
    private long[] write(IntToLongFunction times, int firstRow, String moreColumns) throws IOException {
        long[] all = IntStream.range(0, ROWS).mapToLong(times).toArray();
        StringBuilder text = new StringBuilder(HEADER + moreColumns + "\n");
        for (int i = firstRow; i < ROWS; i++) {
            text.append(i + 1).append(',').append(Instant.ofEpochMilli(START + all[i])).append(",s,").append(i + 1)
                    .append(moreColumns.isEmpty() ? ",,\n" : ",,,\n");
        }
        Files.writeString(dir.resolve("s.csv"), text);
        return all;
    }

    private TimeOrderedRows open(long from, long to, long lastSequence, int memory) {
        return new TimeOrderedRows(Histories.of(dir),
                new TimeOrderedRows.Question("s", List.of("temperature_c"), START + from, START + to, lastSequence), memory, () -> beats++);
    }

    private static List<Integer> take(TimeOrderedRows rows, int most) throws IOException {
        List<Integer> values = new ArrayList<>();
        while (values.size() < most) {
            TimedRow row = rows.next();
            if (row == null) {
                break;
            }
            values.add(Integer.valueOf(row.digits(0)));
        }
        return values;
    }

    @Test
    @Tag("long")
    void rowsAreReturnedOnceInTimeOrderForAnyFileOrderAndMemoryLimit() throws IOException {
        Random random = new Random(7);
        List<IntToLongFunction> orders = List.of(i -> i * 1_000L, i -> -i * 1_000L, i -> random.nextInt(3_000_000), i -> 5,
                i -> random.nextInt(4), i -> i % 700 * 1_000L, i -> i % 50 == 0 ? -START + i : i * 1_000L, i -> i / 400 * 1_000L);
        for (int order = 0; order < orders.size(); order++) {
            Files.deleteIfExists(dir.resolve("s.times"));
            long[] times = write(orders.get(order), 0, "");
            for (int memory : new int[] {400, 20_000, 1 << 20}) {
                long from = memory == 20_000 ? -START : times[random.nextInt(ROWS)];
                long to = memory == 400 ? from + 200_000 : START;
                int last = memory == 400 ? ROWS / 5 : ROWS;
                List<Integer> expected = IntStream.range(0, last).filter(i -> times[i] >= from && times[i] < to).boxed()
                        .sorted(Comparator.comparingLong(i -> times[i])).map(i -> i + 1).toList();
                assertEquals(expected, take(open(from, to, last, memory), ROWS + 1), "order " + order + ", memory " + memory);
            }
        }
    }

    @Test
    void skippingToATimeOmitsExactlyTheRowsBeforeThatTime() throws IOException {
        Random random = new Random(11);
        List<IntToLongFunction> orders = List.of(i -> i * 1_000L, i -> random.nextInt(3_000_000), i -> i / 400 * 400_000L);
        for (IntToLongFunction order : orders) {
            Files.deleteIfExists(dir.resolve("s.times"));
            long[] times = write(order, 0, "");
            for (int memory : new int[] {600, 20_000, 1 << 20}) {
                List<Integer> left = new ArrayList<>(IntStream.rangeClosed(1, ROWS).boxed()
                        .sorted(Comparator.comparingLong(number -> times[number - 1])).toList());
                TimeOrderedRows rows = open(0, START, ROWS, memory);
                for (long time = 0; !left.isEmpty(); time += random.nextInt(4) * 400_000L + random.nextInt(2) * 30_000L) {
                    long wanted = time;
                    rows.skipTo(START + time);
                    left.removeIf(number -> times[number - 1] < wanted);
                    List<Integer> next = left.subList(0, Math.min(10, left.size()));
                    assertEquals(next, take(rows, 10), "memory " + memory + ", at " + time);
                    next.clear();
                }
            }
        }
    }

    @Test
    void skippingToTheLastRowReadsOnlyOneMoreFileBlock() throws IOException {
        write(i -> i * 1_000L, 0, "");
        TimeOrderedRows rows = open(0, START, ROWS, 1 << 20);
        rows.next();
        beats = 0;
        rows.skipTo(START + (ROWS - 1) * 1_000L);
        assertEquals(List.of(ROWS), take(rows, 2));
        assertEquals(1, beats);
    }

    @Test
    void rowIsReturnedFromACsvFileWithOver200Columns() throws IOException {
        StringBuilder header = new StringBuilder(HEADER);
        IntStream.range(0, 200).forEach(i -> header.append(",temperature_of_shelf_").append(i));
        Files.writeString(dir.resolve("s.csv"), header + "\n1," + Instant.ofEpochMilli(START) + ",s,7,," + ",".repeat(200) + "\n");
        assertEquals(List.of(7), take(open(0, START, 1, 1 << 20), 2));
    }

    @Test
    @Tag("long")
    void allRowsAreReturnedInOrderWithATinyMemoryLimit() throws IOException {
        write(i -> i * 1_000L, 0, "");
        assertEquals(IntStream.rangeClosed(1, ROWS).boxed().toList(), take(open(0, START, ROWS, 600), ROWS + 1));
    }

    @Test
    void rewritingTheFileDuringAReadLosesAndRepeatsNoRow() throws IOException {
        write(i -> i * 1_000L, 0, "");
        TimeOrderedRows rows = open(0, START, ROWS, 1 << 20);
        List<Integer> values = take(rows, 700);
        write(i -> i * 1_000L, 500, "");
        values.addAll(take(rows, 900));
        write(i -> i * 1_000L, 500, ",co2_ppm");
        values.addAll(take(rows, ROWS));
        assertEquals(IntStream.rangeClosed(1, ROWS).boxed().toList(), values);
    }

    @Test
    void fileInReverseTimeOrderIsReadInASinglePass() throws IOException {
        write(i -> -i * 1_000L, 0, "");
        assertEquals(ROWS, take(open(-START, START, ROWS, 200_000), ROWS + 1).size());
        assertTrue(beats <= Files.size(dir.resolve("s.csv")) / 16_384 + 2, beats + " blocks were read");
    }
}
