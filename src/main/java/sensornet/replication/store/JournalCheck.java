package sensornet.replication.store;

import java.io.IOException;
import java.nio.file.Path;
import sensornet.base.file.LiveFiles;
import sensornet.replication.store.directory.RealDisk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.FileView;
import sensornet.replication.store.journal.Inspection;
import sensornet.replication.store.journal.Journal;
import sensornet.replication.store.journal.JournalLine;
import sensornet.replication.store.journal.LineScanner;
import sensornet.replication.store.journal.SealedFile;
import sensornet.replication.store.journal.SealedFiles;

/**
 * Finds out how much of the journal a start on a directory could use, such as on a backup. It reads every byte and changes nothing. No peer
 * may be running there.
 *
 * @param last the journal is sound up to this reading; 0 without a journal
 * @param isDamaged whether something behind it is damaged or missing. A last line that was cut off does not count: a peer that was killed, or
 *     copied while it was running, leaves one
 */
public record JournalCheck(long last, boolean isDamaged) {

    /** The entries of the growing file. */
    private record Growing(long before, long last, boolean isDamaged) {
    }

    /** @throws IOException it cannot be read */
    public static JournalCheck of(Path directory) throws IOException {
        if (!LiveFiles.isFile(directory.resolve(Journal.NAME))) {
            return new JournalCheck(0, false);
        }
        Growing growing = growing(directory);
        long next = Inspection.of(directory).before() + 1;
        for (SealedFiles.Part part : SealedFiles.among(new RealDisk(directory).list())) {
            if (next <= growing.before && part.first() <= next && next <= part.last() && isSound(directory.resolve(part.name()), part)) {
                next = part.last() + 1;
            }
        }
        return next <= growing.before ? new JournalCheck(next - 1, true) : new JournalCheck(growing.last, growing.isDamaged);
    }

    private static Growing growing(Path directory) throws IOException {
        JournalLine line = new JournalLine();
        long before = 0;
        long last = 0;
        boolean isSound = true;
        try (DiskFile file = FileView.open(directory.resolve(Journal.NAME))) {
            LineScanner scanner = new LineScanner(file, 0);
            while (scanner.next()) {
                if (!scanner.complete || !line.parse(scanner.buf, scanner.from, scanner.to)) {
                    isSound = false;
                } else if (!isSound || line.kind == JournalLine.ENTRIES && line.first != last + 1) {
                    return new Growing(before, last, true);
                } else if (line.kind == JournalLine.BASE) {
                    before = line.first;
                    last = before;
                } else if (line.kind == JournalLine.ENTRIES) {
                    last = line.last();
                }
            }
        }
        return new Growing(before, last, false);
    }

    private static boolean isSound(Path path, SealedFiles.Part part) throws IOException {
        try (SealedFile file = new SealedFile(null, FileView.open(path), part.name(), true)) {
            for (int block = 0; block < file.blocks(); block++) {
                file.packed(block);
            }
            return true;
        } catch (SealedFile.Damage e) {
            return false;
        }
    }
}
