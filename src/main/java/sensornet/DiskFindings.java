package sensornet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import sensornet.internal.health.Finding;

/** What a host says of its own card or disk. Any thread. */
final class DiskFindings {
    /** Long enough for a daily summary to name it. A repaired disk is no lasting trouble. */
    static final Duration TOLD_FOR = Duration.ofHours(25);

    private record Damage(String what, long at) {
    }

    private final String host;
    private final BooleanSupplier isSlow;
    private final LongSupplier nanos;
    private volatile Damage newest;

    DiskFindings(String host, BooleanSupplier isSlow, LongSupplier nanos) {
        this.host = host;
        this.isSlow = isSlow;
        this.nanos = nanos;
    }

    /** @param what goes on after the host's name, as in "repaired a damaged part of its journal" */
    void onDamage(String what) {
        newest = new Damage(what, nanos.getAsLong());
    }

    List<Finding> list() {
        List<Finding> found = new ArrayList<>();
        Damage damage = newest;
        if (damage != null && nanos.getAsLong() - damage.at < TOLD_FOR.toNanos()) {
            found.add(Finding.trouble("disk_damaged", host, "host " + host + " " + damage.what,
                    "its card or disk may be worn: replace it, unless a power cut explains this"));
        }
        if (isSlow.getAsBoolean()) {
            found.add(Finding.trouble("disk_slow", host,
                    "host " + host + " needs over a second for a write, which delays readings and alarms",
                    "replace its card or disk, or stop what else keeps it busy"));
        }
        return found;
    }
}
