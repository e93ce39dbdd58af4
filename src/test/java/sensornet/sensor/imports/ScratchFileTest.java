package sensornet.sensor.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.sensor.imports.file.ScratchFile;

class ScratchFileTest {
    @Test
    void textsOfAnyLengthRoundTripAcrossBufferBoundaries() throws IOException {
        List<String> texts = List.of("", "a".repeat(32_758), "\u00b0C", "0123456".repeat(20_000), "");
        try (ScratchFile file = new ScratchFile()) {
            file.write("before");
            long start = file.end();
            for (String text : texts) {
                file.write(text);
            }
            file.end();
            try (DataInputStream in = file.from(start)) {
                for (String text : texts) {
                    assertEquals(text, ScratchFile.text(in));
                }
                assertEquals(-1, in.read());
            }
        }
    }
}
