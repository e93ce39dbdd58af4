package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import sensornet.replication.store.disk.Disk;

class HeapNeedTest {
    private static Disk with(long sensors) {
        return new MemoryDisk() {
            @Override
            public long count(String suffix) {
                return sensors;
            }
        };
    }

    @Test
    void startupWithTooManySensorsFailsAndNamesTheRequiredHeapSize() {
        String line = assertThrows(IOException.class, () -> Stores.on(with(1L << 30), true).open(0)).getMessage();
        assertTrue(line.contains("start with java -Xmx"), line);
        line = assertThrows(IOException.class, () -> HeapNeed.check(with(192_000), 64 << 20)).getMessage();
        assertTrue(line.contains("192000 sensors") && line.contains("-Xmx375m"), line);
        assertDoesNotThrow(() -> HeapNeed.check(with(192_000), 375 << 20));
        assertDoesNotThrow(() -> HeapNeed.check(with(20_000), 64 << 20));
    }
}
