package sensornet.replication.store.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.store.StoreFixture.A;
import static sensornet.replication.store.StoreFixture.B;
import static sensornet.replication.store.StoreFixture.mark;
import static sensornet.replication.store.StoreFixture.payload;
import static sensornet.replication.store.StoreFixture.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import sensornet.model.Entries;
import sensornet.model.History;
import sensornet.model.Identity;
import sensornet.model.ViewId;
import sensornet.replication.journal.JournalSnapshot;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.StoreFixture;

/** A record on a disk in memory, and the ways in which a card spoils it. */
abstract class DamagedRecord {
    static final int SEEDS = 25;
    static final int UNSEALED = 1 << 20;

    StoreFixture f;
    List<String> all;
    List<String> origins;
    JournalSnapshot sound;
    Map<String, String> rows;

    enum Harm {
        BIT, ZEROS, GARBAGE, BAD_SECTOR
    }

    /** Runs of three origins with a sensor each, one with further quantities. The third starts anew now and then, with a new view. */
    void record(long seed, int sealed) throws IOException {
        Random random = new Random(seed);
        f = new StoreFixture(new MemoryDisk(), sealed);
        f.execute(new StoreOp.Promised(new ViewId(99, A), History.FULL, 1));
        Map<Identity, Long> counters = new HashMap<>();
        long last = 0;
        for (int i = 0; i < 240; i++) {
            if (i % 80 == 0) {
                f.execute(new StoreOp.Mark(mark(1 + i / 80, last + 1)));
            }
            int who = random.nextInt(3);
            Identity origin = List.of(A, B, new Identity("c", 1 + i / 80)).get(who);
            String[] payloads = LongStream.rangeClosed(last + 1, last + 1 + random.nextInt(3))
                    .mapToObj(n -> minutesApart("s" + who, n) + (who != 1 ? "" : n % 3 == 0 ? "|co2=4|lux=" + n : "|lux=1"))
                    .toArray(String[]::new);
            f.append(last + 1, run(origin, counters.getOrDefault(origin, 0L) + 1, payloads));
            counters.merge(origin, (long) payloads.length, Long::sum);
            last += payloads.length;
            f.commit(last);
        }
        remember();
    }

    /** A power failure cannot explain the loss of several such rows. */
    private static String minutesApart(String sensor, long n) {
        return payload(sensor, n).replace("T00:00:", String.format(Locale.ROOT, "T%02d:%02d:", n / 60, n % 60));
    }

    void remember() throws IOException {
        sound = f.reopen().log();
        f.finish();
        all = f.payloads(1 << 20);
        origins = origins();
        rows = f.actualCsv();
    }

    /** Of each reading. Reading it this way also shows that the counters ascend and every entry has a view. */
    List<String> origins() throws IOException {
        f.execute(new StoreOp.Read(sound.trimmed() + 1, 0, 1 << 20, null));
        List<String> each = new ArrayList<>();
        f.events.lastRead().records().stream().filter(Entries.class::isInstance).map(record -> ((Entries) record).run())
                .forEach(run -> LongStream.rangeClosed(run.firstN(), run.lastN()).forEach(n -> each.add(run.origin() + ":" + n)));
        return each;
    }

    void harm(Harm harm, String name, int at, Random random) {
        byte[] bytes = f.disk.content(name);
        spoil(harm, bytes, at, random);
        f.disk.put(name, bytes);
        if (harm == Harm.BAD_SECTOR) {
            f.disk.failSector(name, at);
        }
    }

    static void spoil(Harm harm, byte[] bytes, int at, Random random) {
        int end = Math.min(bytes.length, at + 1 + random.nextInt(600));
        switch (harm) {
            case BIT -> bytes[at] ^= (byte) (1 << random.nextInt(8));
            case ZEROS -> Arrays.fill(bytes, at, end, (byte) 0);
            case GARBAGE -> {
                for (int i = at; i < end; i++) {
                    bytes[i] ^= (byte) (1 + random.nextInt(255));
                }
            }
            default -> { }
        }
    }

    List<SealedFiles.Part> parts() {
        return SealedFiles.among(f.disk.list());
    }

    void assertNothingIsLost(String what) throws IOException {
        for (int start = 0; start < 2; start++) {
            JournalSnapshot now = f.reopen().log();
            f.finish();
            assertEquals(all.size(), now.last() - now.trimmed(), what);
            assertEquals(all, f.payloads(1 << 20), what);
            assertEquals(sound.hash(), now.hash(), what);
            assertEquals(rows, f.actualCsv(), what);
            List<String> found = origins();
            if (found.stream().anyMatch(origin -> origin.startsWith("0/"))) {
                IntStream.range(0, found.size()).filter(i -> !found.get(i).startsWith("0/"))
                        .forEach(i -> assertEquals(origins.get(i), found.get(i), what + ": an origin is guessed"));
            } else {
                assertEquals(sound.lastOf(), now.lastOf(), what);
                assertEquals(origins.stream().sorted().toList(), found.stream().sorted().toList(), what);
            }
        }
        assertEquals(List.of(), f.disk.list().stream().filter(name -> name.matches("(orphaned|damaged).*|.*tmp")).toList(), what);
    }
}
