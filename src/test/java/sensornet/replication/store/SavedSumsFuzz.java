package sensornet.replication.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.replication.journal.StoreOp;

/** Fuzz target: a {@code checked-pages} of any bytes, which ends in the right checksum. A start ends, and leaves the rows as they are. */
public final class SavedSumsFuzz {
    private static final String SUMS = "checked-pages";
    private static final String FILE = "s1.csv";
    private static final int ROWS = 600;
    private static final Map<String, byte[]> SOUND = sound();

    private SavedSumsFuzz() {
    }

    private static Store start(MemoryDisk disk) throws IOException {
        Store store = new Store(new CheckedDisk(disk, Path.of("unused"), () -> 0), true, () -> 0, () -> 0, null, 20_000);
        store.open(0);
        return store;
    }

    private static Map<String, byte[]> sound() {
        try {
            MemoryDisk disk = new MemoryDisk();
            Store store = start(disk);
            String[] payloads = IntStream.range(0, ROWS).mapToObj(i -> StoreFixture.payload("s1", i)).toArray(String[]::new);
            for (StoreOp op : List.of(new StoreOp.Mark(StoreFixture.mark(1, 1)),
                    new StoreOp.Append(new Entries(1, StoreFixture.run(new Identity("a", 1), 1, payloads)), false),
                    new StoreOp.Commit(ROWS))) {
                store.execute(op, new RecordedEvents());
            }
            store.sync();
            for (boolean more = true; more; ) {
                more = Stores.deliver(store, ROWS);
            }
            store.close();
            return disk.backup();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void fuzzerTestOneInput(byte[] input) {
        CRC32C crc = new CRC32C();
        crc.update(SOUND.get("checked"));
        crc.update(input);
        MemoryDisk disk = new MemoryDisk();
        SOUND.forEach((name, content) -> disk.put(name, content.clone()));
        disk.put(SUMS, ByteBuffer.allocate(input.length + Integer.BYTES).put(input).putInt((int) crc.getValue()).array());
        try {
            start(disk).close();
        } catch (IOException e) {
            throw new AssertionError("a start failed", e);
        }
        if (!Arrays.equals(SOUND.get(FILE), disk.content(FILE))) {
            throw new AssertionError("the rows have changed");
        }
    }

    public static List<byte[]> seeds() {
        byte[] sums = Arrays.copyOf(SOUND.get(SUMS), SOUND.get(SUMS).length - Integer.BYTES);
        return List.of(sums, Arrays.copyOf(sums, sums.length - 1), new byte[sums.length], ByteBuffer.wrap(sums.clone()).putInt(-1).array(),
                ByteBuffer.wrap(sums.clone()).putInt(Integer.MAX_VALUE).array());
    }
}
