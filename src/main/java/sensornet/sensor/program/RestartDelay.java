package sensornet.sensor.program;

import java.time.Duration;
import sensornet.base.Backoff;

/** Decides how long to wait before a program is started again. Not thread-safe. */
final class RestartDelay {
    private static final Backoff SECONDS = Backoff.doubling(1, 60);
    /** After a program has run this long, the backoff starts over. */
    private static final Duration HEALTHY_RUN = Duration.ofMinutes(1);

    private long seconds;

    /** @param ran how long the program had been running when it ended */
    Duration after(Duration ran) {
        seconds = ran.compareTo(HEALTHY_RUN) >= 0 ? SECONDS.first() : SECONDS.after(seconds);
        return Duration.ofSeconds(seconds);
    }
}
