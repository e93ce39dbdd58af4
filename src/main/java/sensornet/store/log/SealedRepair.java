package sensornet.store.log;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import sensornet.journal.ViewList;
import sensornet.model.Base;
import sensornet.model.Entries;
import sensornet.model.ViewMark;
import sensornet.store.Disk;
import sensornet.store.file.Bytes;
import sensornet.store.file.ReadOnlyFile;
import sensornet.store.file.SideFile;
import sensornet.store.log.Holes.Hole;
import sensornet.store.log.SealedFiles.Part;

/**
 * Writes a damaged or missing sealed file anew. The next file begins with the running hash of all before it, which proves that each
 * reading is the one that was lost. The views come from the growing file, which has them all.
 */
final class SealedRepair extends Refill {
    /** The sealer may be in the middle of a file of its own. */
    private static final String NAME = "repaired";
    private final ViewList views;
    private final SealedWriter writer;
    private final Bytes line = new Bytes(1_024);
    private int inBlock;

    private SealedRepair(Disk disk, Base before, ViewList views, SealedWriter writer) throws IOException {
        super(disk, before);
        this.views = views;
        this.writer = writer;
    }

    /**
     * False if a reading is in neither this file nor the CSV files; nothing has changed then.
     *
     * @param expired the journal's base, or null. Its entries have no rows, so the new file leaves them out
     */
    static boolean run(Disk disk, Part part, Base expired, JournalNumbers numbers) throws IOException {
        Base after = part.last() == numbers.start() ? numbers.startBase() : Heads.at(disk, part.last() + 1);
        Base before = expired != null && expired.seq() >= part.first() - 1 ? expired : Heads.before(disk, part.first());
        if (after == null || after.seq() != part.last() || before == null && part.first() > 1
                || numbers.views().under(before == null ? 1 : before.seq() + 1) == null) {
            return false;
        }
        try (SoundBlocks text = new SoundBlocks(openOrNull(disk, part)); SealedWriter writer = new SealedWriter(disk, NAME, before)) {
            SealedRepair repair = new SealedRepair(disk, before, numbers.views(), writer);
            List<Hole> holes = Holes.in(text, text.begin(), repair.last(), after).all();
            if (fillable(disk, holes).size() < holes.size()) {
                return false;
            }
            repair.run(text, text.begin(), text.size(), holes);
            if (repair.last() != after.seq() || repair.hash() != after.hash()) {
                return false;
            }
            writer.endBlock(after.seq() + 1, after.hash());
            writer.finish(part.name());
            return true;
        } finally {
            disk.delete(NAME + SideFile.TEMP);
        }
    }

    @Override
    void write(Entries entries) throws IOException {
        if (inBlock >= Sealer.BLOCK) {
            writer.endBlock(last() + 1, hash());
            inBlock = 0;
        }
        Entries rest = entries;
        for (ViewMark mark : views.between(entries.first(), entries.last())) {
            if (mark.first() > rest.first()) {
                JournalLine.entries(line, rest.upTo(mark.first() - 1));
                addLine();
                rest = rest.from(mark.first());
            }
            JournalLine.mark(line, mark);
            addLine();
        }
        JournalLine.entries(line, rest);
        addLine();
    }

    private void addLine() {
        writer.add(line.buf, 0, line.size - 1);
        inBlock += line.size;
        line.clear();
    }

    private static SealedFile openOrNull(Disk disk, Part part) throws IOException {
        try {
            return disk.exists(part.name()) ? Heads.open(disk, part) : null;
        } catch (SealedFile.Damage e) {
            return null;
        }
    }

    /** The text of a sealed file, in which a damaged block reads as empty lines. Without its index it has no text. */
    private static final class SoundBlocks extends ReadOnlyFile {
        private final SealedFile file;

        SoundBlocks(SealedFile file) {
            this.file = file;
        }

        long begin() {
            return file == null ? 0 : file.begin();
        }

        @Override
        public long size() {
            return file == null ? 0 : file.size();
        }

        @Override
        public int read(long pos, byte[] buf, int off, int len) throws IOException {
            try {
                return file == null ? -1 : file.read(pos, buf, off, len);
            } catch (SealedFile.Damage e) {
                int next = 1;
                while (file.offset(next) <= pos) {
                    next++;
                }
                int n = (int) Math.min(len, file.offset(next) - pos);
                Arrays.fill(buf, off, off + n, (byte) '\n');
                return n;
            }
        }

        @Override
        public void close() throws IOException {
            if (file != null) {
                file.close();
            }
        }
    }
}
