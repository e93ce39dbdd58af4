package sensornet.sensor.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports the workbooks that need our own XML pass through the jars, which register no XML parser. */
class WorkbookJarIT {
    private static final String TIME = "2025-03-04T10:20:30Z";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"target/peer.jar", "target/peer-bridges.jar"})
    void isoDateCellIsRead(String jar) throws IOException, InterruptedException {
        assertThat(plan(jar, WorkbookCellsTest.workbook(directory, "", "<c r='A2' t='d'><v>" + TIME + "</v></c>"))).contains(TIME);
    }

    @ParameterizedTest
    @ValueSource(strings = {"target/peer.jar", "target/peer-bridges.jar"})
    void workbookWithOverAMillionSharedStringsIsReadInASmallHeap(String jar) throws IOException, InterruptedException {
        String texts = IntStream.range(0, 1_200_000).mapToObj(i -> "<si><t>remark " + i + "</t></si>").collect(Collectors.joining());
        Path file = WorkbookCellsTest.workbook(directory, texts + "<si><t>" + TIME + "</t></si>", "<c r='A2' t='s'><v>1200002</v></c>");
        assertThat(plan(jar, file)).contains(TIME);
    }

    private String plan(String jar, Path file) throws IOException, InterruptedException {
        Process command = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx64m",
                "-XX:TieredStopAtLevel=1", "-jar", jar, "import", file.toString(), "--dry-run", "--data-dir", directory.toString())
                .redirectErrorStream(true).start();
        try {
            assertTrue(command.waitFor(2, TimeUnit.MINUTES));
            String plan = new String(command.getInputStream().readAllBytes(), UTF_8);
            assertEquals(0, command.exitValue(), plan);
            return plan;
        } finally {
            command.destroyForcibly();
        }
    }
}
