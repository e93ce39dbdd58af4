package sensornet.replication.store.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static sensornet.replication.store.StoreFixture.A;

import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.StoreFixture;
import sensornet.replication.store.disk.Bytes;

/** A peer with five readings has crashed just after it wrote the note that announces a truncation of its journal to three. */
@FullTier
class DamagedCutNoteTest {
    private StoreFixture fixture;
    private byte[] note;

    @BeforeEach
    void recordReadings() throws IOException {
        fixture = new StoreFixture();
        fixture.execute(new StoreOp.Mark(StoreFixture.mark(1, 1)));
        fixture.append(1, StoreFixture.run(A, 1, 3));
        fixture.commit(3);

        Bytes lines = new Bytes(256);
        JournalLine.format(lines, JournalLine.THREE_QUANTITIES);
        JournalLine.cut(lines, 3, fixture.disk.length(Journal.NAME));
        JournalLine.commit(lines, 3);
        note = Arrays.copyOf(lines.buf, lines.size);

        fixture.append(4, StoreFixture.run(A, 4, 5));
        fixture.commit(5);
    }

    @Test
    void startupWithAnIntactNoteTruncatesTheJournal() throws IOException {
        assertReadingsAfterStartup(note, 3);
    }

    @Test
    void startupDiscardsANoteWithAnyCorruptByteAndKeepsAllReadings() throws IOException {
        for (int i = 0; i < note.length; i++) {
            byte[] damaged = note.clone();
            damaged[i] ^= 1;
            assertReadingsAfterStartup(damaged, 5);
        }
    }

    private void assertReadingsAfterStartup(byte[] content, int expected) throws IOException {
        fixture.disk.put(JournalCut.NOTE, content);
        String text = fixture.text(JournalCut.NOTE);
        fixture.reopen();
        assertThat(fixture.payloads(1024)).as("readings after the note %s", text).hasSize(expected);
        assertThat(fixture.disk.list()).doesNotContain(JournalCut.NOTE);
    }
}
