package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sensornet.monitor.alarm.book.LogbookEntry;
import sensornet.monitor.alarm.book.Outage;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Spans;
import sensornet.replication.logbook.Edit;

/**
 * Delays the message about an {@link Outage} while a host that could refute it is absent. A host that boots before its network is up cannot
 * distinguish its own downtime from a power failure of the whole site.
 *
 * <p>A held outage is saved in the logbook, because another restart replaces the {@code HostStart} from which it was derived.
 *
 * @param self this host's id
 * @param started the steady time at which this process started, or resumed after a long pause
 * @param others the latest downtime of each other member
 */
record OutageHold(HostPresence presence, Assessment result, String self, long started, List<Downtime> others) {
    static final long MAX_HOLD_MS = 5 * Spans.MINUTE;

    /** The period between a host's last reading before a restart and that restart, in steady time. */
    record Downtime(String host, long from, long to) {
    }

    /** Returns the steady time from which the outage may be reported. */
    long endsAt(Outage outage) {
        boolean areAllHeard = outage.unheard().stream().allMatch(presence::isMember);
        return areAllHeard ? Now.LONG_AGO : Math.min(outage.end(result.now), started) + MAX_HOLD_MS;
    }

    /** Returns the oldest outage that is still unreported because this host stopped while it was delaying the message. */
    Optional<Outage> interrupted() {
        return saved().stream().filter(this::isInterrupted).flatMap(entry -> unrefutedPart(entry.value()).stream()).findFirst();
    }

    /**
     * Returns edits that save the current outage while its message is held back, and remove saved outages that were reported or refuted.
     *
     * @param current the outage that preceded this startup, or null if there is none to report
     */
    List<Edit> edits(Outage current) {
        String heldKey = current == null || current.unheard().isEmpty() ? "" : self + " " + current.id();
        List<Edit> edits = new ArrayList<>();
        for (LogbookEntry<Outage> entry : saved()) {
            if (!entry.event().key().equals(heldKey) && !isInterrupted(entry)) {
                edits.add(result.book.outages.forget(entry.event().key()));
            }
        }
        if (!heldKey.isEmpty() && !isSaved(heldKey, current)) {
            edits.add(result.book.outages.put(heldKey, current.fields()));
        }
        return edits;
    }

    /** Returns false also if the saved outage has other times, because it was saved before this host's clock was set. */
    private boolean isSaved(String key, Outage outage) {
        LogbookEntry<Outage> entry = result.book.outages.get(key);
        return entry != null && entry.value().since() == outage.since() && entry.value().lengthMs() == outage.lengthMs();
    }

    private boolean isInterrupted(LogbookEntry<Outage> entry) {
        boolean isFromEarlierStart = entry.seen() <= started;
        return isFromEarlierStart && unrefutedPart(entry.value()).isPresent() && !result.book.usedIds.has(entry.value().id());
    }

    /**
     * Returns the part of a saved outage during which other members were down too, or empty if nothing is left to report. Only members that
     * restarted before the outage's end are considered.
     *
     * <p>Those members cannot report the outage themselves: this host has restarted again since, and its new {@code HostStart} makes it
     * look as if it had kept running.
     */
    private Optional<Outage> unrefutedPart(Outage outage) {
        long end = outage.end(result.now);
        long from = result.now.toSteady(outage.since());
        long to = end;
        List<String> unheard = new ArrayList<>(outage.unheard());
        for (Downtime other : others) {
            if (other.to() < end) {
                from = Math.max(from, other.from());
                to = Math.min(to, other.to());
                unheard.remove(other.host());
            }
        }
        // If another member restarted at least MAX_HOLD_MS earlier, it has stopped waiting and has already reported any outage itself.
        boolean isOtherHoldOver = to + MAX_HOLD_MS <= end;
        if (isOtherHoldOver || to - from <= RecordingCheck.MIN_OUTAGE_MS) {
            return Optional.empty();
        }
        return Optional.of(new Outage(outage.id(), result.now.toWall(from), to - from, unheard));
    }

    private List<LogbookEntry<Outage>> saved() {
        return result.book.outages.all().stream().filter(entry -> entry.event().host().equals(self)).toList();
    }
}
