package sensornet.replication.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.replication.csvfile.CheckedFile;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.csvfile.WrittenFiles;

/**
 * Slowly reads all CSV files, soon after startup and then about once a week. This finds damage in rarely read rows while the journal can
 * still restore them. A long walk saves its position, so that a host that restarts often still reaches the last files.
 */
final class CsvWalk {
    static final String NAME = "check-position";
    static final int PIECE = 256 * 1024;
    /** The number of bytes read between saves of the position, which takes about a minute. */
    static final long SAVE_EVERY_BYTES = 240L * PIECE;
    /** The pause between walks. A walk of up to 80 GB takes less than a day, so each file is checked at least weekly. */
    private static final Duration BETWEEN_WALKS = Duration.ofDays(6);
    /** The pause after each piece, which limits a walk to 1 MB per second. */
    private static final long PAUSE_MS = 250;
    private static final Logger LOG = LoggerFactory.getLogger(CsvWalk.class);

    private record Position(String file, long offset) {
        static final Position FIRST = new Position("", 0);
    }

    private final Path directory;
    private final WrittenFiles written;
    private final LongPredicate sleep;
    private final byte[] piece = new byte[PIECE];
    private long bytesSinceSave;

    /** @param sleep sleeps for the given milliseconds, and returns false to end the walk */
    CsvWalk(Path directory, WrittenFiles written, LongPredicate sleep) {
        this.directory = directory;
        this.written = written;
        this.sleep = sleep;
    }

    void run(Duration beforeFirst) {
        boolean isRunning = sleep.test(beforeFirst.toMillis()) && walk(loadPosition());
        while (isRunning) {
            isRunning = sleep.test(BETWEEN_WALKS.toMillis()) && walk(Position.FIRST);
        }
    }

    private boolean walk(Position from) {
        for (String name : written.names().stream().filter(CsvName::matches).sorted().toList()) {
            if (name.compareTo(from.file) >= 0 && !readFile(name, name.equals(from.file) ? from.offset : 0)) {
                return false;
            }
        }
        try {
            Files.deleteIfExists(directory.resolve(NAME));
        } catch (IOException e) {
            LOG.debug("the next start may walk the last files again: {}", e.toString());
        }
        return true;
    }

    private boolean readFile(String name, long offset) {
        long at = offset;
        for (int n = PIECE; n == PIECE; ) {
            n = readPiece(name, at);
            at += n;
            bytesSinceSave += n;
            if (bytesSinceSave >= SAVE_EVERY_BYTES) {
                savePosition(new Position(name, at));
            }
            if (!sleep.test(PAUSE_MS * n / PIECE)) {
                return false;
            }
        }
        return true;
    }

    /** Reopens the file for each piece, because an open handle would stop expiry from freeing the file's disk space. */
    private int readPiece(String name, long at) {
        try (CheckedFile file = CheckedFile.open(directory.resolve(name))) {
            return file.fill(at, piece, PIECE);
        } catch (IOException e) {
            LOG.debug("{} is not read to its end: {}", name, e.toString()); // CheckedFile has already reported any damage to the store.
            return 0;
        }
    }

    private void savePosition(Position position) {
        bytesSinceSave = 0;
        try {
            Files.writeString(directory.resolve(NAME), position.file + " " + position.offset + "\n");
        } catch (IOException e) {
            LOG.debug("the place of the walk is not noted: {}", e.toString());
        }
    }

    /** Returns the saved position, or the beginning if there is none. A wrong position only defers some files to the next walk. */
    private Position loadPosition() {
        try {
            String[] words = Files.readString(directory.resolve(NAME)).strip().split(" ");
            return new Position(words[0], Math.max(0, Long.parseLong(words[words.length - 1])));
        } catch (IOException | NumberFormatException e) {
            return Position.FIRST;
        }
    }
}
