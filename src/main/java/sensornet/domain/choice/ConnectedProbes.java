package sensornet.domain.choice;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;

/**
 * Shares the serial numbers of the wired probes that none of a host's options selects, as one logbook entry per host. A new probe is
 * published immediately. Removals are rate-limited, so that a loose wire cannot fill the logbook.
 */
public final class ConnectedProbes {
    public static final String KIND = "probe.connected";
    /** This many serial numbers fit into one field of a logbook event. */
    private static final int MAX_PER_HOST = 100;
    /** The number of removals allowed in a burst. After that, one is allowed every {@link #REMOVAL_MS}. */
    private static final int BURST = 10;
    private static final long REMOVAL_MS = 1_800_000;

    private final Logbook logbook;
    /** The steady time at which the full {@link #BURST} is available again. */
    private long refilledAt = Long.MIN_VALUE;

    public ConnectedProbes(Logbook logbook) {
        this.logbook = logbook;
    }

    public static List<String> of(Logbook logbook, String host) {
        return logbook.get(KIND, host).stream().flatMap(event -> Stream.of(event.field("serials").split(" ")))
                .filter(ProbeIds::isSerial).toList();
    }

    /**
     * Brings this host's entry up to date. Call it from one thread only.
     *
     * @param now the steady time in milliseconds
     */
    public void publish(List<String> connected, long now) {
        String host = logbook.roster().self();
        List<String> published = of(logbook, host);
        Set<String> serials = new LinkedHashSet<>(published);
        long nextRefilledAt = Math.max(now, refilledAt) + REMOVAL_MS;
        if (!connected.containsAll(published) && nextRefilledAt <= now + BURST * REMOVAL_MS) {
            serials.retainAll(connected);
            refilledAt = nextRefilledAt;
        }
        serials.addAll(connected);
        List<String> next = serials.stream().limit(MAX_PER_HOST).toList();
        if (!next.equals(published)) {
            logbook.append("", next.isEmpty() ? Edit.remove(KIND, host) : Edit.put(KIND, host, Map.of("serials", String.join(" ", next))));
        }
    }
}
