package sensornet.sensor.device;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Fuzz target: the attribute {@code w1_slave} of a 1-Wire probe. */
public final class ScratchpadFuzz {
    private ScratchpadFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        try {
            BigDecimal value = Scratchpad.millidegrees(text);
            if (!text.contains("YES") || value.compareTo(new BigDecimal(text.substring(text.lastIndexOf('=') + 1))) != 0) {
                throw new AssertionError(value + " is not the checked value of " + text);
            }
        } catch (IOException rejected) {
            // The sensor then records nothing.
        }
    }

    public static List<byte[]> seeds() {
        return Stream.of(FakeSysfs.w1Slave("c0 fe 4b 46 7f ff 0c 10 c8", "YES", -20_000),
                FakeSysfs.w1Slave("00 00 00 00 00 00 00 00 00", "YES", 0)).map(seed -> seed.getBytes(StandardCharsets.UTF_8)).toList();
    }
}
