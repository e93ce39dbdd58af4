package sensornet.monitor.findings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import sensornet.domain.health.Finding;

/** Reports damage, slow writes and a volatile file system on this host's SD card or disk. Thread-safe. */
public final class DiskFindings {
    /** How long damage is reported: long enough to appear in a daily summary, but not forever, since it has been repaired. */
    static final Duration REPORTED_FOR = Duration.ofHours(25);

    private final String host;
    private final BooleanSupplier isSlow;
    private final LongSupplier nanos;
    /**
     * When {@link #onDamage} last received each message, on the {@link #nanos} clock. The few distinct messages are tracked separately, so
     * that minor damage cannot hide a data loss. Guarded by {@code this}.
     */
    private final Map<String, Long> damages = new LinkedHashMap<>();
    private List<Finding> lasting = List.of();

    public DiskFindings(String host, BooleanSupplier isSlow, LongSupplier nanos) {
        this.host = host;
        this.isSlow = isSlow;
        this.nanos = nanos;
    }

    /** @param what the text that follows the host's name, such as "repaired a damaged part of its journal" */
    public synchronized void onDamage(String what) {
        damages.put(what, nanos.getAsLong());
    }

    /** Reports that a reboot discards the data directory. */
    public synchronized void onVolatile(String what, String remedy) {
        lasting = List.of(Finding.trouble("disk_volatile", host, "on host " + host + ", " + what, remedy)
                .meaning(host + " cannot keep its data"));
    }

    public synchronized List<Finding> list() {
        List<Finding> found = new ArrayList<>(lasting);
        damages.values().removeIf(at -> nanos.getAsLong() - at >= REPORTED_FOR.toNanos());
        if (!damages.isEmpty()) {
            found.add(Finding.trouble("disk_damaged", host, "host " + host + " " + String.join("; it ", damages.keySet()),
                    "replace its SD card or disk, unless a power failure explains this")
                    .meaning(host + " may lose readings, since its SD card or disk may be worn"));
        }
        if (isSlow.getAsBoolean()) {
            found.add(Finding.trouble("disk_slow", host,
                    "host " + host + " takes over a second for a disk write, which delays readings and alarms",
                    "replace its SD card or disk, or stop other programs that keep the disk busy"));
        }
        return found;
    }
}
