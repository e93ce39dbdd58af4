package sensornet.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ForeignFilesTest {
    @TempDir
    Path dir;

    @Test
    void filesMoveIntoANewFolderAndOnlyThoseThatSurviveClearingStay() throws IOException {
        write("lock", "change-token", "sensor-ids", "journal", "2025.csv", "2025.csv.beside", "moved-aside", "moved-aside-2/old.txt");
        ForeignFiles.moveAside(dir);
        assertThat(files()).containsExactlyInAnyOrder("lock", "change-token", "sensor-ids", "moved-aside-2/old.txt",
                "moved-aside-3/journal", "moved-aside-3/2025.csv", "moved-aside-3/2025.csv.beside", "moved-aside-3/moved-aside");
        assertThat(dir.resolve("moved-aside-3/2025.csv")).hasContent("2025.csv");
    }

    @Test
    void directoryWithoutForeignFilesGetsNoFolder() throws IOException {
        write("lock", "random-id");
        ForeignFiles.moveAside(dir);
        assertThat(dir.resolve("moved-aside")).doesNotExist();
    }

    @Test
    void directoryOfAPeerThatStoppedBeforeItsFirstViewIsNotForeign() throws IOException {
        write("lock", "parked-1");
        Files.createFile(dir.resolve("journal"));
        ForeignFiles.moveAside(dir);
        assertThat(files()).containsExactlyInAnyOrder("lock", "parked-1", "journal");
    }

    @Test
    void directoryWithKeptDataIsRefusedUnchanged() throws IOException {
        write("keep-data", "fridge.csv");
        assertThatIOException().isThrownBy(() -> ForeignFiles.moveAside(dir)).withMessageContaining("will not be cleared");
        assertThat(files()).containsExactlyInAnyOrder("keep-data", "fridge.csv");
    }

    /** Even root cannot move a file to a path that is longer than Linux allows. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void fileThatCannotBeMovedFailsTheStartupAndStays() throws IOException {
        Path deep = dir;
        while (deep.toString().length() < 3_900) {
            deep = deep.resolve("d".repeat(100));
        }
        Path directory = Files.createDirectories(deep);
        Path file = Files.writeString(directory.resolve("f".repeat(4_090 - directory.toString().length())), "mine");
        assertThatIOException().isThrownBy(() -> ForeignFiles.moveAside(directory)).withMessageContaining("nothing was deleted");
        assertThat(file).hasContent("mine");
    }

    private void write(String... names) throws IOException {
        for (String name : names) {
            Files.createDirectories(dir.resolve(name).getParent());
            Files.writeString(dir.resolve(name), name);
        }
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.walk(dir)) {
            return files.filter(Files::isRegularFile).map(file -> dir.relativize(file).toString().replace('\\', '/')).toList();
        }
    }
}
