package sensornet.bridge.common;

import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;
import sensornet.base.Backoff;
import sensornet.cli.common.UsageException;

/** Begins again whenever the target has failed, with pauses that grow as long as nothing works. One thread. */
public final class Attempts {
    private static final Backoff PAUSE_MS = Backoff.doubling(1_000, 30_000);

    private final boolean once;
    private final ProgressLine line;
    private boolean accepted;
    private long pause = PAUSE_MS.first();

    /** Sends readings until the end of the record, or for ever. */
    public interface Attempt {
        void run() throws UsageException, IOException;
    }

    /** @param once whether the first failure is the last */
    public Attempts(boolean once, ProgressLine line) {
        this.once = once;
        this.line = line;
    }

    /** The target has accepted this bridge. So whatever it refuses later may well be mended while this waits. */
    public void accepted() {
        accepted = true;
        pause = PAUSE_MS.first();
    }

    /** Returns when an attempt does. */
    public void run(Attempt attempt) throws UsageException, IOException {
        while (true) {
            try {
                attempt.run();
                return;
            } catch (TargetFailure e) {
                if (once || e.isLasting() && !accepted) {
                    throw e;
                }
                line.failed(e.getMessage());
            }
            Pause.ofMillis(pause / 2 + ThreadLocalRandom.current().nextLong(pause / 2));
            pause = PAUSE_MS.after(pause);
        }
    }
}
