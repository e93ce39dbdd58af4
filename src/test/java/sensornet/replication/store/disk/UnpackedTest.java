package sensornet.replication.store.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import sensornet.replication.store.MemoryDisk;

class UnpackedTest {
    private static void add(ByteArrayOutputStream packed, int bytes) throws IOException {
        try (GZIPOutputStream out = new GZIPOutputStream(packed) {
            {
                def.setLevel(Deflater.NO_COMPRESSION); // so its length is that of the content, and a little
            }
        }) {
            out.write(new byte[bytes]);
        }
    }

    /** Somebody has put two archives together with {@code cat}. */
    @Test
    void aSecondPartIsReadWhereverTheFirstOneEnds() throws IOException {
        for (int first = 65_536 - 100; first < 65_536; first++) {
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            add(packed, first);
            add(packed, 1_000);
            MemoryDisk disk = new MemoryDisk();
            disk.put("a.gz", packed.toByteArray());
            try (Unpacked content = new Unpacked(disk.open("a.gz"))) {
                int found = 0;
                byte[] block = new byte[10_000];
                for (int n = 0; n >= 0; n = content.read(found, block, 0, block.length)) {
                    found += n;
                }
                assertEquals(first + 1_000, found);
            }
        }
    }
}
