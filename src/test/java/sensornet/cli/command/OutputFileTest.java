package sensornet.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputFileTest {
    @Test
    void errorExplainsThatTheOutputDirectoryDoesNotExist(@TempDir Path dir) {
        Path file = dir.resolve("missing").resolve("june.csv");
        assertEquals("cannot write " + file + " (its directory does not exist): choose another --output",
                assertThrows(IOException.class, () -> new OutputFile(file).close()).getMessage());
    }
}
