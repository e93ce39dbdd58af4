package sensornet.sensor.guard;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import sensornet.sensor.source.ReadingSink;

/**
 * Reports a clock that must be wrong because it shows a time before this program was built. A board without a battery
 * starts in 1970 or at its last shutdown, until NTP has answered. The readings are passed on: only their times are wrong,
 * and the log explains that. The time of the last shutdown looks right, and shows only when NTP makes the clock leap; so leaps are
 * reported too. Thread-safe.
 */
public final class ClockCheck implements ReadingSink {
    /** Less than a restart takes, and more than NTP corrects on a host whose clock runs. */
    private static final Duration LEAP = Duration.ofSeconds(10);

    private final ReadingSink sink;
    private final Clock clock;
    private final Instant built;
    private final Consumer<String> warn;
    private final Consumer<String> info;
    private final LongSupplier nanos;
    private long before;
    private Instant lastTime;
    private long lastNanos;
    /** Readings since the start or the last leap. */
    private long sinceLeap;

    /** @param built null if it is not known: only leaps are reported */
    public ClockCheck(ReadingSink sink, Clock clock, Instant built, Consumer<String> warn, Consumer<String> info) {
        this(sink, clock, System::nanoTime, built, warn, info);
    }

    ClockCheck(ReadingSink sink, Clock clock, LongSupplier nanos, Instant built, Consumer<String> warn, Consumer<String> info) {
        this.nanos = nanos;
        this.lastTime = clock.instant();
        this.lastNanos = nanos.getAsLong();
        this.sink = sink;
        this.clock = clock;
        this.built = built;
        this.warn = warn;
        this.info = info;
    }

    @Override
    public void put(byte[] payloads, int count) throws InterruptedException {
        note(count);
        sink.put(payloads, count);
    }

    /** So many readings have been taken now. For a source that does not pass them through here. */
    public synchronized void note(int count) {
        Instant now = clock.instant();
        long nowNanos = nanos.getAsLong();
        Duration leap = Duration.between(lastTime, now).minusNanos(nowNanos - lastNanos);
        if (leap.abs().compareTo(LEAP) >= 0) {
            if (before == 0) { // otherwise the clock is known to be wrong, and the lines below say so
                warn.accept("The clock of this host has leapt " + (leap.isNegative() ? "back" : "ahead") + " by " + leap.abs().toSeconds()
                        + " s, to " + now + ". If it was corrected, the " + sinceLeap + " readings before this line carry times that are"
                        + " wrong by so much; a real-time clock prevents that" + (leap.isNegative() ? "" : ". After a suspend they are right"));
            }
            sinceLeap = 0;
        }
        lastTime = now;
        lastNanos = nowNanos;
        sinceLeap += count;
        if (built != null && now.isBefore(built)) {
            if (before == 0) {
                warn.accept("The clock of this host is not set: it says " + now + ", but this program is of " + built
                        + ". Readings taken now carry that wrong time; let NTP set the clock (timedatectl set-ntp true) or add"
                        + " a real-time clock");
            }
            before += count;
        } else if (before > 0) {
            info.accept("The clock of this host is set now, to " + now + "; the " + before + " readings before this line"
                    + " carry times of before it was");
            before = 0;
        }
    }
}
