package sensornet.replication.store.csv;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import sensornet.replication.csvfile.PageSums;
import sensornet.replication.csvfile.WrittenFiles;
import sensornet.replication.store.disk.Bytes;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;

/**
 * Saves the page checksums ({@link PageSums}) of the CSV files that a {@link CsvNote} lists, in the note's order. They let startup skip old
 * rows, which are verified when they are read instead. The saved file ends with a checksum over the note and itself, so it is ignored if an
 * older release has since rewritten the note.
 */
final class SavedSums {
    static final String NAME = WrittenFiles.SAVED;

    private SavedSums() {
    }

    /** Saves the checksums, unless the disk is nearly full: they are only an optimization. */
    static void write(Disk disk, Bytes note, List<PageSums> files) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(all);
        for (PageSums sums : files) {
            sums.save(out);
        }
        out.writeInt(checksum(note, all.toByteArray(), all.size()));
        if (disk.free() > TrimGate.RESERVE + all.size()) {
            try (SideFile file = new SideFile(disk, NAME)) {
                file.buffer().put(all.toByteArray(), 0, all.size());
                file.finish(false);
            }
        }
    }

    /** Returns the input for {@link PageSums#load}, or empty if the saved file is missing, too large, corrupt or for another note. */
    static Optional<DataInput> read(Disk disk, Bytes note) throws IOException {
        long length = disk.length(NAME);
        if (length < Integer.BYTES || length > Runtime.getRuntime().maxMemory() / 4) {
            return Optional.empty();
        }
        byte[] all = new byte[(int) length];
        try (DiskFile file = disk.open(NAME).salvaged()) {
            PageSums.Source source = file::read;
            source.fill(0, all, all.length);
        }
        int end = all.length - Integer.BYTES;
        boolean isValid = ByteBuffer.wrap(all).getInt(end) == checksum(note, all, end);
        return isValid ? Optional.of(new DataInputStream(new ByteArrayInputStream(all, 0, end))) : Optional.empty();
    }

    private static int checksum(Bytes note, byte[] sums, int length) {
        CRC32C crc = new CRC32C();
        crc.update(note.buf, 0, note.size);
        crc.update(sums, 0, length);
        return (int) crc.getValue();
    }
}
