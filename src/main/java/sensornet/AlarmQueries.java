package sensornet;

import java.util.Optional;
import java.util.function.Function;
import org.slf4j.LoggerFactory;
import sensornet.base.RateLimitedLog;
import sensornet.monitor.alarm.AlarmLock;
import sensornet.monitor.alarm.AlarmThread;
import sensornet.monitor.alarm.rule.Now;

/** Queries the alarm engine from other threads. */
record AlarmQueries(AlarmThread thread) {
    private static final RateLimitedLog DEFECTS = new RateLimitedLog(LoggerFactory.getLogger(AlarmQueries.class));
    private static final long PROMPT_MS = 300;

    boolean isPrompt() {
        return tryGet(PROMPT_MS, "Internal error in a query of the alarms: {}", now -> now).isPresent();
    }

    /** @throws AlarmLock.Unavailable if the engine does not respond */
    <T> T get(Function<Now, T> query) {
        return thread.lock().query(AlarmLock.MAX_WAIT_MS, () -> query.apply(thread.now()));
    }

    /**
     * Returns nothing if the engine fails or does not respond, for callers that can continue without the result.
     *
     * @param warning the log line for an internal error, with {@code {}} for the error
     */
    <T> Optional<T> tryGet(long waitMs, String warning, Function<Now, T> query) {
        try {
            return Optional.of(thread.lock().query(waitMs, () -> query.apply(thread.now())));
        } catch (AlarmLock.Unavailable e) {
            return Optional.empty();
        } catch (RuntimeException e) {
            DEFECTS.warn(warning, warning.replace("{}", e.toString()), e);
            return Optional.empty();
        }
    }
}
