package sensornet.summary;

import java.io.IOException;
import java.io.UncheckedIOException;
import sensornet.base.Threads;
import sensornet.csvfile.DamagedFile;

/** Reads the record again while one of its files is being rebuilt. Nobody asks a second time for a scheduled summary or its report. */
final class AfterRepair {
    static final int TRIES = 30;

    interface Work<T> {
        T read() throws IOException;
    }

    private AfterRepair() {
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
