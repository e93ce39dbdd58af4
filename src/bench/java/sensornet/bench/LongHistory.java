package sensornet.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.replication.journal.Recovered;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.Store;
import sensornet.replication.store.Stores;
import sensornet.replication.store.directory.RealDisk;

/**
 * How much disk a long history takes, and how long a start with it: ten sensors at three hosts, a reading every 15 s from each,
 * one at a time. The directory must be empty, or have the rows of an earlier run.
 *
 * <pre>java -Xmx128m -cp target/peer.jar src/bench/java/sensornet/bench/LongHistory.java DIRECTORY ROWS</pre>
 */
public final class LongHistory {
    private static final int SENSORS = 10;
    private static final int BATCH = 500;
    private static final Identity[] HOSTS = {new Identity("attic", 0x5e4502a1b2c3d4e5L), new Identity("cellar", 0x5e450217f3a94c0bL),
        new Identity("greenhouse", 0x5e45029d03e5516aL)};

    private final double[][] values = new double[SENSORS][3];
    private final long[] counters = new long[HOSTS.length];
    private final Random random = new Random(1);

    private LongHistory() {
        for (double[] each : values) {
            each[0] = 15 + random.nextDouble() * 10;
            each[1] = 40 + random.nextDouble() * 20;
            each[2] = 1000 + random.nextDouble() * 20;
        }
    }

    private Entries reading(long seq) {
        int sensor = (int) (seq % SENSORS);
        double[] v = values[sensor];
        v[0] += random.nextGaussian() / 20;
        v[1] += random.nextGaussian() / 5;
        v[2] += random.nextGaussian() / 20;
        String payload = String.format(Locale.ROOT, "DATA|sensor-%d|%s|%.2f|%.2f|%.2f", sensor,
                Instant.ofEpochMilli(1_767_225_600_000L + seq * 1_500 + random.nextInt(20)), v[0], v[1], v[2]);
        int host = sensor % HOSTS.length;
        return new Entries(seq, new Run(HOSTS[host], ++counters[host], 1, payload.getBytes(StandardCharsets.US_ASCII)));
    }

    private void write(Path directory, long rows) throws IOException {
        Store store = Stores.on(new RealDisk(directory), true);
        if (store.open(0).log().last() == 0) {
            store.execute(new StoreOp.Mark(new ViewMark(new ViewId(1, HOSTS[0]), 1)), null);
            for (long seq = 1; seq <= rows; seq++) {
                store.execute(new StoreOp.Append(reading(seq), false), null);
                if (seq % BATCH == 0 || seq == rows) {
                    store.execute(new StoreOp.Commit(seq), null);
                    store.sync();
                    Stores.deliver(store, BATCH);
                }
            }
        }
        while (Stores.deliver(store, 32_768)) {
            // until everything old is sealed
        }
        store.close();
    }

    private static long size(Path directory, String name) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches(name)).mapToLong(file -> file.toFile().length()).sum();
        }
    }

    public static void main(String[] args) throws IOException {
        Path directory = Files.createDirectories(Path.of(args[0]));
        long began = System.nanoTime();
        new LongHistory().write(directory, Long.parseLong(args[1]));
        double csv = size(directory, ".*\\.csv");
        System.out.printf(Locale.ROOT, "written in %.1f s; CSV %.0f MB, sealed %.3f and growing journal %.3f of that%n",
                (System.nanoTime() - began) / 1e9, csv / 1e6, size(directory, "sealed-.*") / csv, size(directory, "journal") / csv);
        began = System.nanoTime();
        Recovered found = Stores.on(new RealDisk(directory), true).open(0);
        System.out.printf(Locale.ROOT, "opened in %.2f s: %d entries%n", (System.nanoTime() - began) / 1e9, found.log().last());
    }
}
