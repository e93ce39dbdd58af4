package sensornet.sensor.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ScratchpadTest {
    @Test
    void nineZeroBytesAreRejectedAlthoughTheyPassTheCrc() {
        assertThrows(IOException.class, () -> Scratchpad.millidegrees(FakeSysfs.w1Slave("00 00 00 00 00 00 00 00 00", "YES", 0)));
    }

    @Test
    void anyNonZeroBytesGiveTheirValueUnlessTheCrcFailsOrTheFirstLineIsCutOff() throws IOException {
        Random random = new Random(152);
        for (int i = 0; i < 200; i++) {
            byte[] memory = new byte[9];
            memory[random.nextInt(memory.length)] = (byte) (1 + random.nextInt(255));
            String bytes = HexFormat.ofDelimiter(" ").formatHex(memory);
            int value = random.nextInt(400_000) - 270_000;
            String text = FakeSysfs.w1Slave(bytes, "YES", value);
            assertEquals(value, Scratchpad.millidegrees(text).intValueExact(), text);
            assertThrows(IOException.class, () -> Scratchpad.millidegrees(FakeSysfs.w1Slave(bytes, "NO", value)), text);
            assertThrows(IOException.class, () -> Scratchpad.millidegrees(text.substring(0, random.nextInt(text.indexOf('\n')))), text);
        }
    }
}
