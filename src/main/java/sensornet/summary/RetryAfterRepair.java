package sensornet.summary;

import java.io.IOException;
import java.io.UncheckedIOException;
import sensornet.base.Threads;
import sensornet.csvfile.DamagedFile;

/**
 * Tries again to read the record while one of its files is being rebuilt. A person can repeat a command that has failed, but a scheduled
 * summary or its report would be lost.
 */
final class RetryAfterRepair {
    static final int TRIES = 30;

    interface Work<T> {
        T read() throws IOException;
    }

    private RetryAfterRepair() {
    }

    /** @throws IOException that of the last try */
    static <T> T read(long pauseMs, Work<T> work) throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                return work.read();
            } catch (IOException | UncheckedIOException e) {
                boolean passes = e instanceof DamagedFile || e.getCause() instanceof DamagedFile;
                if (!passes || tries == TRIES || !Threads.sleep(pauseMs)) {
                    throw e;
                }
            }
        }
    }
}
