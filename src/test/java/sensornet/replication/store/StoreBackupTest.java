package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import sensornet.model.History;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.disk.DiskFile;

/**
 * A copy of the files of a running peer, made in any order and a piece at a time, is a sound data directory: its record is the one
 * that the peer had at some moment while it was copied.
 */
class StoreBackupTest {
    private static final int SEEDS = 200;
    private final List<String> payloads = new ArrayList<>();
    private final Random random = new Random();
    private final StoreFixture f = new StoreFixture();
    private long committed;

    StoreBackupTest() throws IOException {
    }

    @Test
    void aCopyOfTheFilesOfARunningPeerIsARecordThatItHad() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                StoreBackupTest fresh = new StoreBackupTest();
                fresh.random.setSeed(seed);
                fresh.copyWhileItRuns();
            } catch (IOException | RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private void copyWhileItRuns() throws IOException {
        f.execute(new StoreOp.Promised(StoreFixture.mark(1, 1).id(), History.FULL, 1));
        f.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        for (int i = 0; i < 40; i++) {
            step();
        }
        long atLeast = committed;
        MemoryDisk copy = new MemoryDisk();
        List<String> names = new ArrayList<>(f.disk.list());
        Collections.shuffle(names, random);
        for (String name : names) {
            if (f.disk.exists(name)) { // otherwise cp says that it has vanished
                copy(name, copy);
            }
        }
        StoreFixture restored = new StoreFixture(copy);
        long before = restored.recovered.log().trimmed();
        long last = Math.min(restored.recovered.log().last(), restored.recovered.proven());
        assertTrue(last >= atLeast && last <= payloads.size(), "last " + last + " of " + atLeast + ".." + payloads.size());
        List<String> had = new ArrayList<>(payloads.subList(0, (int) last));
        List<String> found = restored.payloads(1 << 20);
        payloads.stream().skip(last).filter(found::contains).forEach(had::add); // rows that came after the journal was copied
        assertEquals(had.subList((int) before, had.size()), found);
        assertEquals(StoreFixture.hash(had), restored.recovered.log().hash());
        assertEquals(StoreFixture.expectedCsv(had, before, restored.recovered.log().committed()), restored.actualCsv());
    }

    private void copy(String name, MemoryDisk copy) throws IOException {
        byte[] content = new byte[1 << 16];
        int size = 0;
        try (DiskFile file = f.disk.open(name)) {
            for (int n = 0; n >= 0; n = file.read(size, content, size, 1 + random.nextInt(2_000))) {
                size += n;
                step();
            }
        }
        copy.put(name, Arrays.copyOf(content, size));
    }

    private void step() throws IOException {
        switch (random.nextInt(8)) {
            case 0, 1, 2, 3 -> {
                String payload = StoreFixture.payload("s" + random.nextInt(3), payloads.size())
                        + (random.nextInt(9) == 0 ? "|q" + random.nextInt(6) + "=1" : "");
                payloads.add(payload);
                f.append(payloads.size(), StoreFixture.run(StoreFixture.A, payloads.size(), payload));
            }
            case 4, 5 -> {
                f.execute(new StoreOp.Commit(payloads.size()));
                f.store.sync();
                committed = payloads.size();
            }
            case 6 -> {
                if (committed > 20 && random.nextInt(5) == 0) {
                    f.execute(new StoreOp.Trim(committed - 20));
                }
            }
            default -> Stores.deliver(f.store, 1 + random.nextInt(10));
        }
    }
}
