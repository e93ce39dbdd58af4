package sensornet.bench;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.Store;
import sensornet.replication.store.Stores;
import sensornet.replication.store.directory.RealDisk;

/**
 * The data directory of one of three hosts that have recorded 20 sensors each minute, the same in every run. The readings came one by one.
 * All have a temperature, a quarter also a humidity, and a tenth a battery. It is written through the store, since a peer would take
 * minutes to compress it after a flood.
 */
final class YearRecord {
    static final Instant START = Instant.parse("2025-01-01T00:00:00Z");
    static final List<String> SENSORS = IntStream.range(0, 20).mapToObj(i -> "probe-" + i).toList();
    private static final List<Identity> HOSTS = List.of(new Identity("attic", 0x5e4502a1b2c3d4e5L),
            new Identity("cellar", 0x1f0e2d3c4b5a6978L), new Identity("shed", 0x7a6b5c4d3e2f1001L));
    private static final int MINUTES_AT_ONCE = 500;

    /** In which order the hosts send their readings. */
    enum Order {
        /** Each host reads its wired probes, one after the other. */
        IN_TURN,
        /** As by Bluetooth: each reading comes from another host than the one before. */
        INTERLEAVED;

        int host(int sensor, long sequence) {
            return this == IN_TURN ? sensor * HOSTS.size() / SENSORS.size() : (int) (sequence % HOSTS.size());
        }
    }

    private YearRecord() {
    }

    /** Generating a year takes up to a minute, so all contenders get copies of one original. */
    static void write(Path directory, Instant start, int minutes, Order order) throws IOException {
        Path original = Bench.dir.resolve("history-" + start.getEpochSecond() + "-" + minutes + "-" + order);
        if (Files.notExists(original)) {
            generate(original, start, minutes, order);
        }
        Files.createDirectories(directory.getParent());
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(original.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static void generate(Path directory, Instant start, int minutes, Order order) throws IOException {
        AtomicLong nanos = new AtomicLong(); // by the real clock this is a flood, and nothing would be compressed
        Store store = new Store(new RealDisk(Files.createDirectories(directory)), true, nanos::get, System::currentTimeMillis, null);
        store.open(0);
        store.execute(new StoreOp.Mark(new ViewMark(new ViewId(1, HOSTS.get(0)), 1)), null);
        Random random = new Random(1);
        long[] sent = new long[HOSTS.size()];
        long last = 0;
        for (int minute = 0; minute < minutes; minute++) {
            String time = start.plusSeconds(60L * minute).toString();
            for (int sensor = 0; sensor < SENSORS.size(); sensor++) {
                int host = order.host(sensor, ++last);
                Run run = new Run(HOSTS.get(host), ++sent[host], 1, reading(sensor, time, random));
                store.execute(new StoreOp.Append(new Entries(last, run), false), null);
            }
            if (minute % MINUTES_AT_ONCE == 0 || minute == minutes - 1) {
                store.execute(new StoreOp.Commit(last), null);
                store.sync();
                nanos.addAndGet(1_000_000_000);
                while (Stores.deliver(store, Short.MAX_VALUE)) {
                    continue; // sealing all at the end would leave a shorter growing file than a real host has
                }
            }
        }
        store.close();
    }

    private static byte[] reading(int i, String time, Random random) {
        String payload = "DATA|" + SENSORS.get(i) + "|" + time + "|" + BigDecimal.valueOf(300L * i - 3_000 + random.nextInt(300), 2)
                + "|" + (i % 4 == 0 ? BigDecimal.valueOf(400 + random.nextInt(200), 1) : "")
                + "|" + (i % 10 == 0 ? "|battery_v=" + BigDecimal.valueOf(2_900 + random.nextInt(200), 3) : "");
        return payload.getBytes(StandardCharsets.US_ASCII);
    }
}
