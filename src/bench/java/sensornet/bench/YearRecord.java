package sensornet.bench;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import sensornet.journal.StoreOp;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.store.RealDisk;
import sensornet.store.Store;

/**
 * The data directory of a host that has recorded 20 sensors each minute, the same in every run. All have a temperature, a quarter also a
 * humidity, and a tenth a battery. It is written through the store, since a peer would take minutes to compress it after a flood.
 */
final class YearRecord {
    static final Instant START = Instant.parse("2025-01-01T00:00:00Z");
    static final List<String> SENSORS = IntStream.range(0, 20).mapToObj(i -> "probe-" + i).toList();
    private static final Identity HOST = new Identity("attic", 0x5e4502a1b2c3d4e5L);
    private static final int MINUTES_AT_ONCE = 500;

    private YearRecord() {
    }

    static void write(Path directory, Instant start, int minutes) throws IOException {
        AtomicLong nanos = new AtomicLong(); // by the real clock this is a flood, and nothing would be compressed
        Store store = new Store(new RealDisk(Files.createDirectories(directory)), true, false, nanos::get, System::currentTimeMillis);
        store.open();
        store.execute(new StoreOp.Mark(new ViewMark(new ViewId(1, HOST), 1)), null);
        Random random = new Random(1);
        for (int minute = 0; minute < minutes; minute++) {
            long first = 1L + minute * SENSORS.size();
            Run run = new Run(HOST, first, SENSORS.size(), readings(start.plusSeconds(60L * minute), random));
            store.execute(new StoreOp.Append(new Entries(first, run)), null);
            if (minute % MINUTES_AT_ONCE == 0 || minute == minutes - 1) {
                store.execute(new StoreOp.Commit(run.lastN()), null);
                store.sync();
                nanos.addAndGet(1_000_000_000);
                store.deliver(MINUTES_AT_ONCE * SENSORS.size());
            }
        }
        while (store.deliver(Short.MAX_VALUE)) {
            continue; // until everything old is sealed
        }
        store.close();
    }

    private static byte[] readings(Instant minute, Random random) {
        String time = minute.toString();
        StringJoiner run = new StringJoiner(";");
        for (int i = 0; i < SENSORS.size(); i++) {
            run.add("DATA|" + SENSORS.get(i) + "|" + time + "|" + BigDecimal.valueOf(300L * i - 3_000 + random.nextInt(300), 2)
                    + "|" + (i % 4 == 0 ? BigDecimal.valueOf(400 + random.nextInt(200), 1) : "")
                    + "|" + (i % 10 == 0 ? "|battery_v=" + BigDecimal.valueOf(2_900 + random.nextInt(200), 3) : ""));
        }
        return run.toString().getBytes(StandardCharsets.US_ASCII);
    }
}
