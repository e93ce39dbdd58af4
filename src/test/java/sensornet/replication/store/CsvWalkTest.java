package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.replication.csvfile.WrittenFiles;

/** Each life of a host is as long as the rests of its walk. */
class CsvWalkTest {
    private static final Duration SHORT_LIFE = Duration.ofSeconds(65);

    @TempDir
    Path dir;
    private WrittenFiles written;

    @BeforeEach
    void publish() {
        written = new WrittenFiles(dir, () -> 0, 1 << 20);
        written.publish();
    }

    @AfterEach
    void withdraw() {
        written.withdraw();
    }

    private void write(String name, long length, boolean isDamaged) throws IOException {
        byte[] zeros = new byte[CsvWalk.PIECE];
        for (long at = 0; at < length; at += zeros.length) {
            written.findOrCreate(name).add(zeros, 0, zeros.length);
        }
        try (RandomAccessFile file = new RandomAccessFile(dir.resolve(name).toFile(), "rw")) {
            file.seek(length - 1);
            file.write(isDamaged ? 1 : 0);
        }
    }

    private void live(Duration life) {
        AtomicLong left = new AtomicLong(life.toMillis());
        new CsvWalk(dir, written, ms -> left.addAndGet(-ms) > 0).run(Duration.ZERO);
    }

    @Test
    @Tag("long")
    void scanResumesAcrossRestartsAndReachesTheEndOfTheLastFile() throws IOException {
        write("a.csv", CsvWalk.SAVE_EVERY_BYTES / 2, false);
        write("b.csv", 2 * CsvWalk.SAVE_EVERY_BYTES, true);
        live(SHORT_LIFE);
        live(SHORT_LIFE);
        assertEquals(List.of(), written.toBeRebuilt());
        live(SHORT_LIFE);
        assertEquals(List.of("b.csv"), written.toBeRebuilt());
        assertFalse(Files.exists(dir.resolve(CsvWalk.NAME)), "the next start begins with the first file");
    }

    @Test
    void filesBeforeTheSavedPositionAreScannedWithinAWeek() throws IOException {
        write("a.csv", CsvWalk.PIECE, true);
        Files.writeString(dir.resolve(CsvWalk.NAME), "b.csv 0\n");
        live(Duration.ofDays(7));
        assertEquals(List.of("a.csv"), written.toBeRebuilt());
    }

    @Test
    void fileAfterTheSavedPositionIsScannedFromItsBeginning() throws IOException {
        write("b.csv", CsvWalk.PIECE, true);
        Files.writeString(dir.resolve(CsvWalk.NAME), "a.csv " + CsvWalk.SAVE_EVERY_BYTES + "\n");
        live(SHORT_LIFE);
        assertEquals(List.of("b.csv"), written.toBeRebuilt());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a.cs", "\0\0\0\0", "a.csv -7", "a.csv 99999999999999999999", "\u00ff x"})
    void corruptSavedPositionRestartsTheScanFromTheBeginning(String place) throws IOException {
        write("a.csv", CsvWalk.PIECE, true);
        Files.writeString(dir.resolve(CsvWalk.NAME), place);
        live(SHORT_LIFE);
        assertEquals(List.of("a.csv"), written.toBeRebuilt());
    }
}
