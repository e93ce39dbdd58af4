package sensornet.sensor.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.Needs;

/** Runs Python from a separate JVM, because the environment of the tests may already have {@code PYTHONUNBUFFERED}. */
@Tag("long")
class PythonOutputTest {
    /** Copies the output of a script that exits without flushing, so a buffered line never arrives. */
    public static void main(String[] arguments) throws IOException {
        Program.start("python3 -c 'import os; print(\"temp=4\"); os._exit(0)'", "python", line -> { }).stdout().transferTo(System.out);
    }

    @ParameterizedTest
    @CsvSource({",temp=4", "'',''"})
    void pythonOutputIsUnbufferedUnlessPythonunbufferedIsSetToEmpty(String variable, String expected) throws Exception {
        Needs.unix("sh");
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v python3").start().waitFor() == 0, "needs python3");
        ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp", System.getProperty("java.class.path"), PythonOutputTest.class.getName());
        builder.environment().compute("PYTHONUNBUFFERED", (name, inherited) -> variable);
        Process java = builder.start();
        try {
            assertTrue(java.waitFor(2, TimeUnit.MINUTES));
            assertEquals(0, java.exitValue());
            assertEquals(expected, new String(java.getInputStream().readAllBytes(), UTF_8).strip());
        } finally {
            java.destroyForcibly();
        }
    }
}
