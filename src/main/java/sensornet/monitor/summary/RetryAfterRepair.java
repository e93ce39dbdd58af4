package sensornet.monitor.summary;

import java.io.IOException;
import java.io.UncheckedIOException;
import sensornet.base.Threads;
import sensornet.replication.csvfile.DamagedFile;

/**
 * Retries a read of the history while a damaged file is being rebuilt. A user can repeat a failed command, but a scheduled summary or its
 * report would be lost.
 */
final class RetryAfterRepair {
    static final int TRIES = 30;

    interface Work<T> {
        T read() throws IOException;
    }

    private RetryAfterRepair() {
    }

    /** @throws IOException the error of the last attempt */
    static <T> T read(long pauseMs, Work<T> work) throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                return work.read();
            } catch (IOException | UncheckedIOException e) {
                boolean isTransient = e instanceof DamagedFile || e.getCause() instanceof DamagedFile;
                if (!isTransient || tries == TRIES || !Threads.sleep(pauseMs)) {
                    throw e;
                }
            }
        }
    }
}
