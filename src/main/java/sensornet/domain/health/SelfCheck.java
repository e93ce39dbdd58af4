package sensornet.domain.health;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.EventId;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.LogbookFullException;
import sensornet.replication.logbook.Roster;

/**
 * Checks that each {@link Part} of this host makes progress, and reports stalled parts to the group. Alarm failover does not wait for this
 * check. The result is for the user, the watchdog, and tasks such as the ping, whose failure no other host can see. It counts checks
 * instead of elapsed time, so pausing the process does not make its parts look stalled.
 */
public final class SelfCheck {
    public static final long INTERVAL_MS = 10_000;
    private static final Logger LOG = LoggerFactory.getLogger(SelfCheck.class);
    /** Consecutive failed checks that count as a stall. It is low enough to detect a hung feed before sensors appear silent. */
    private static final int STALLED_CHECKS = 3;
    /** The checks until a takeover, or a departed host's stall, expires. They span a day, so that a daily summary includes it. */
    private static final int KEPT_CHECKS = (int) (86_400_000 / INTERVAL_MS);

    private final Logbook logbook;
    private final Map<Part, BooleanSupplier> probes = new EnumMap<>(Part.class);
    private final Supplier<List<String>> lagging;
    private final Map<Part, Integer> idleChecks = new HashMap<>();
    private final Map<String, Integer> laggingChecks = new HashMap<>();
    private final Map<EventId, Integer> lapseChecks = new HashMap<>();
    private volatile List<Part> stalled = List.of();
    /** Whether this host has just started or recovered, which has probably fixed the cause of any takeover that involved it. */
    private volatile boolean justRecovered = true;

    /**
     * @param probes for each part, a non-blocking test of whether it has done its work since the last call
     * @param lagging supplies the result of {@link sensornet.replication.logbook.Replication#lagging}
     */
    public SelfCheck(Logbook logbook, Map<Part, BooleanSupplier> probes, Supplier<List<String>> lagging) {
        this.logbook = logbook;
        this.lagging = lagging;
        this.probes.putAll(probes);
        this.probes.put(Part.CATCH_UP, () -> {
            Roster roster = logbook.roster();
            return roster.members().isEmpty() || (roster.caughtUp() && !lagging.get().contains(roster.self()));
        });
    }

    /** Runs one check. Call it every {@link #INTERVAL_MS}, from one thread. */
    public void run() {
        Roster roster = logbook.roster();
        stalled = lasting(idleChecks, probes.keySet().stream().filter(part -> !probes.get(part).getAsBoolean()).toList(), STALLED_CHECKS);
        List<String> partners = lasting(laggingChecks, lagging.get().stream().filter(host -> !host.equals(roster.self())).toList(),
                STALLED_CHECKS);
        try {
            report(roster.self(), partners);
            if (roster.caughtUp()) {
                forget(roster);
            }
        } catch (LogbookFullException e) {
            LOG.debug("the next look tries again", e);
        }
    }

    /** Updates the counts, and returns the items that have appeared in at least {@code minChecks} consecutive checks. */
    private static <T> List<T> lasting(Map<T, Integer> counts, Collection<T> current, int minChecks) {
        counts.keySet().retainAll(current);
        current.forEach(each -> counts.merge(each, 1, Integer::sum));
        return current.stream().filter(each -> counts.get(each) >= minChecks).toList();
    }

    private void report(String self, List<String> partners) {
        Optional<Edit> known = logbook.get(DegradedHosts.STALLED, self).map(LogbookEvent::edit);
        if (!stalled.isEmpty() || !partners.isEmpty()) {
            Edit edit = DegradedHosts.stalled(self, stalled, partners);
            if (!known.equals(Optional.of(edit))) {
                LOG.warn("Host {}", logbook.append("", edit).field(Edit.SUMMARY));
            }
        } else if (known.isPresent()) {
            logbook.append("", Edit.remove(DegradedHosts.STALLED, self, Map.of(Edit.SUMMARY, self + " works again")));
            LOG.info("Host {} works again", self);
            justRecovered = true;
        }
    }

    private void forget(Roster roster) {
        List<LogbookEvent> lapses = new ArrayList<>(new DegradedHosts(logbook).all());
        lapses.removeIf(lapse -> lapse.kind().equals(DegradedHosts.STALLED) && roster.members().contains(lapse.key()));
        List<EventId> old = lasting(lapseChecks, lapses.stream().map(LogbookEvent::id).toList(), KEPT_CHECKS);
        for (LogbookEvent lapse : lapses) {
            // Either host's recovery clears the entry, because the host that took over may have failed to see that the work was done.
            if (old.contains(lapse.id()) || (justRecovered && List.of(lapse.key(), lapse.host()).contains(roster.self()))) {
                logbook.append("", Edit.remove(lapse.kind(), lapse.key()));
            }
        }
        justRecovered = false;
    }

    /** Returns the parts that were stalled at the last check. Thread-safe. */
    public List<Part> stalled() {
        return stalled;
    }

    /** Whether this host would notice an excursion. Thread-safe. */
    public boolean canEvaluateRules() {
        return stalled.stream().noneMatch(List.of(Part.ALARM, Part.FEED, Part.CATCH_UP)::contains);
    }
}
