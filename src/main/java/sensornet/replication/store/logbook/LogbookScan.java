package sensornet.replication.store.logbook;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Predicate;
import sensornet.base.file.LiveFiles;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Past;
import sensornet.replication.store.disk.DamageReports;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.FileView;

/**
 * The result of a read-only scan of a logbook file, which a peer may be writing. An unfinished last line does not count as damage.
 */
public record LogbookScan(long events, long damagedLines) {

    /**
     * Reads the logbook in a peer's directory until {@code reader} returns false. A missing file counts as empty.
     *
     * @throws IOException if the file cannot be read, or a newer release wrote it
     */
    public static LogbookScan of(Path directory, Predicate<LogbookEvent> reader) throws IOException {
        try (FileChannel channel = LiveFiles.open(directory.resolve(LogbookFile.NAME))) {
            LogbookScan scan = of(new FileView(channel).salvaged(), reader);
            if (scan.damagedLines > 0) {
                DamageReports.report(directory.resolve(LogbookFile.NAME));
            }
            return scan;
        } catch (NoSuchFileException e) {
            return new LogbookScan(0, 0);
        }
    }

    /** Returns an in-memory index for repeated queries on the logbook in a peer's directory. */
    public static Past.Indexed index(Path directory) {
        return new LogbookIndex(directory, LogbookIndex.MAX_LINES);
    }

    public static LogbookScan of(DiskFile file, Predicate<LogbookEvent> reader) throws IOException {
        LogbookLines lines = new LogbookLines(file, 0, file.size());
        long events = 0;
        long damaged = 0;
        boolean wanted = true;
        while (wanted && lines.next()) {
            if (lines.type() == LogbookLines.Type.EVENT) {
                events++;
                wanted = reader.test(lines.event());
            } else if (lines.type() == LogbookLines.Type.DAMAGED) {
                damaged++;
            }
        }
        return new LogbookScan(events, damaged);
    }
}
