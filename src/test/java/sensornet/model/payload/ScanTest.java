package sensornet.model.payload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScanTest {

    @Test
    void findsAndCountsWhatAPlainLoopDoes() {
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = new byte[random.nextInt(40)];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = (byte) (random.nextInt(4) == 0 ? random.nextInt(256) : 0x0a + random.nextInt(2));
            }
            int from = random.nextInt(bytes.length + 1);
            int to = from + random.nextInt(bytes.length - from + 1);
            byte wanted = (byte) (random.nextInt(3) == 0 ? random.nextInt(256) : 0x0a);
            assertEquals(byLoop(bytes, from, to, wanted), Scan.indexOf(bytes, from, to, wanted));
            assertEquals(IntStream.range(from, to).filter(i -> bytes[i] == wanted).count(), Scan.count(bytes, from, to, wanted));
        }
    }

    private static int byLoop(byte[] bytes, int from, int to, byte wanted) {
        for (int i = from; i < to; i++) {
            if (bytes[i] == wanted) {
                return i;
            }
        }
        return to;
    }
}
