package sensornet.process.releases;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The results of one script with the last release and with the current one. */
record BothReleases<T>(T before, T now) {
    /** Runs both scripts at once, because they mostly wait for their peers. */
    static <T> BothReleases<T> play(Callable<T> withLast, Callable<T> withCurrent) throws Exception {
        try (ExecutorService background = Executors.newSingleThreadExecutor()) {
            Future<T> before = background.submit(withLast);
            T now = withCurrent.call();
            return new BothReleases<>(before.get(), now);
        }
    }
}
