package sensornet.replication.store.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.replication.store.StoreFixture.A;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.process.Await;
import sensornet.replication.journal.JournalSnapshot;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.Store;
import sensornet.replication.store.StoreFixture;
import sensornet.replication.store.csv.Archive;
import sensornet.replication.store.csv.TrimGate;
import sensornet.replication.store.directory.RealDisk;
import sensornet.replication.store.disk.Disk;

/** A peer with ten old readings and a new one starts on a full disk. No reading may expire before the archive has it. */
@Tag("long")
class StartRescueTest {
    private static final String NOW = "2026-03-01T00:00:00Z";

    @TempDir
    Path data;
    @TempDir
    Path archive;
    private Path csv;
    /** The original CSV file. The header has index 0, so a row's index is its sequence number. */
    private List<String> lines;

    @BeforeEach
    void recordReadings() throws IOException {
        StoreFixture fixture = new StoreFixture();
        fixture.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        fixture.append(1, StoreFixture.run(A, 1, 10));
        fixture.append(11, StoreFixture.run(A, 11, "DATA|s1|" + NOW + "|1||"));
        fixture.commit(11);
        fixture.copyTo(data);
        csv = data.resolve("s1.csv");
        lines = Files.readAllLines(csv);
    }

    @Test
    void nothingExpiresUntilTheArchiveIsUsable() throws IOException {
        Files.writeString(archive.resolve(Archive.OWNER), "another-peer\n");
        assertEquals(0, startOnFullDisk().trimmed());
        assertThat(csv).hasContent(rows(1, 11));

        Files.delete(archive.resolve(Archive.OWNER));
        assertEquals(10, startOnFullDisk().trimmed());
        assertThat(archived()).isEqualTo(rows(1, 10));
    }

    @Test
    void rowsMissingFromTheEndOfACsvFileDoNotExpire() throws IOException {
        Files.writeString(csv, rows(1, 6));
        assertEquals(6, startOnFullDisk().trimmed());
        assertThat(archived()).isEqualTo(rows(1, 6));
        assertThat(csv).hasContent(rows(7, 11));
    }

    @Test
    void nothingExpiresIfACsvFileHasAGap() throws IOException {
        Files.writeString(csv, rows(1, 11).replace(lines.get(5) + "\n", ""));
        assertEquals(0, startOnFullDisk().trimmed());
        assertThat(csv).hasContent(rows(1, 11));
    }

    @Test
    void rowThatTheJournalLacksIsSavedAsAnOrphan() throws IOException {
        String orphan = "12," + NOW + ",s1,2,,\n";
        Files.writeString(csv, rows(1, 11) + orphan);
        startOnFullDisk();
        assertThat(data.resolve("orphaned-rows-1")).content().contains(orphan);
    }

    /** The disk only reports that it is full. NoRoomTest and FullDiskIT cover writes that fail. */
    private JournalSnapshot startOnFullDisk() throws IOException {
        Disk full = new RealDisk(data) {
            @Override
            public long free() {
                return TrimGate.RESERVE - 1;
            }
        };
        Archive archiver = new Archive(archive, data, "a");
        Store store = new Store(full, true, () -> 0, Instant.parse(NOW)::toEpochMilli, archiver);
        try {
            return store.open(Duration.ofDays(30).toMillis()).log();
        } finally {
            StoreFixture.release(store);
            Await.until("the archive thread has finished", () -> !archiver.isWorking());
        }
    }

    private String rows(int first, int last) {
        return StoreFixture.HEADER + String.join("\n", lines.subList(first, last + 1)) + "\n";
    }

    private String archived() throws IOException {
        try (GZIPInputStream month = new GZIPInputStream(Files.newInputStream(archive.resolve("2026-01/s1.csv.gz")))) {
            return new String(month.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
