package sensornet.internal.health;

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
import sensornet.logbook.Edit;
import sensornet.logbook.EventId;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;
import sensornet.logbook.LogbookFullException;
import sensornet.logbook.Roster;

/**
 * Asks each {@link Part} of this host whether it makes progress, and tells the group of those that do not. Alarms do not wait for this
 * check. It serves the owner, the watchdog, and duties such as the ping, whose neglect no other host can see. It counts its own rounds
 * instead of time, so a process that was paused does not blame its parts.
 */
public final class SelfCheck {
    public static final long LOOK_MS = 10_000;
    private static final Logger LOG = LoggerFactory.getLogger(SelfCheck.class);
    /** Sooner than a feed that hangs makes the sensors look silent. */
    private static final int STALLED_LOOKS = 3;
    /** A day, so that a daily summary names it. */
    private static final int KEPT_LOOKS = (int) (86_400_000 / LOOK_MS);

    private final Logbook logbook;
    private final Map<Part, BooleanSupplier> probes = new EnumMap<>(Part.class);
    private final Supplier<List<String>> lagging;
    private final Map<Part, Integer> idleLooks = new HashMap<>();
    private final Map<String, Integer> laggingLooks = new HashMap<>();
    private final Map<EventId, Integer> lapseLooks = new HashMap<>();
    private volatile List<Part> stalled = List.of();
    /** A start or a recovery has probably ended the fault for which a host was relieved. */
    private volatile boolean isMended = true;

    /**
     * @param probes each says whether its part has done its work since the last call, and does not block
     * @param lagging as {@link sensornet.logbook.Replication#lagging}
     */
    public SelfCheck(Logbook logbook, Map<Part, BooleanSupplier> probes, Supplier<List<String>> lagging) {
        this.logbook = logbook;
        this.lagging = lagging;
        this.probes.putAll(probes);
        this.probes.put(Part.CATCH_UP, () -> {
            Roster roster = logbook.roster();
            return roster.keepers().isEmpty() || (roster.caughtUp() && !lagging.get().contains(roster.self()));
        });
    }

    /** Call it every {@link #LOOK_MS}, from one thread. */
    public void look() {
        Roster roster = logbook.roster();
        stalled = lasting(idleLooks, probes.keySet().stream().filter(part -> !probes.get(part).getAsBoolean()).toList(), STALLED_LOOKS);
        List<String> partners = lasting(laggingLooks, lagging.get().stream().filter(host -> !host.equals(roster.self())).toList(),
                STALLED_LOOKS);
        try {
            report(roster.self(), partners);
            if (roster.caughtUp()) {
                forget(roster);
            }
        } catch (LogbookFullException e) {
            LOG.debug("the next look tries again", e);
        }
    }

    /** Counts one more look, and returns those that were there at so many in a row. */
    private static <T> List<T> lasting(Map<T, Integer> looks, Collection<T> present, int least) {
        looks.keySet().retainAll(present);
        present.forEach(each -> looks.merge(each, 1, Integer::sum));
        return present.stream().filter(each -> looks.get(each) >= least).toList();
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
            isMended = true;
        }
    }

    private void forget(Roster roster) {
        List<LogbookEvent> lapses = new ArrayList<>(new DegradedHosts(logbook).all());
        lapses.removeIf(lapse -> lapse.kind().equals(DegradedHosts.STALLED) && roster.keepers().contains(lapse.key()));
        List<EventId> old = lasting(lapseLooks, lapses.stream().map(LogbookEvent::id).toList(), KEPT_LOOKS);
        for (LogbookEvent lapse : lapses) {
            // The fault may have been with the one that stood in: it did not hear that the work was done.
            if (old.contains(lapse.id()) || (isMended && List.of(lapse.key(), lapse.host()).contains(roster.self()))) {
                logbook.append("", Edit.remove(lapse.kind(), lapse.key()));
            }
        }
        isMended = false;
    }

    /** Any thread. */
    public List<Part> stalled() {
        return stalled;
    }

    /** Whether this host would notice an excursion. Any thread. */
    public boolean canJudge() {
        return stalled.stream().noneMatch(List.of(Part.ALARM, Part.FEED, Part.CATCH_UP)::contains);
    }
}
