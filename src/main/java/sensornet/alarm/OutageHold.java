package sensornet.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sensornet.logbook.Edit;

/**
 * Holds back the message about an {@link Outage} while a host that could refute it is unheard. A host that boots before its network
 * cannot distinguish its own downtime from a power failure of the whole site.
 *
 * <p>A held outage is saved in the logbook, because another restart replaces the {@link HostStart} from which it was derived.
 *
 * @param self this host's id
 * @param started the steady time at which this process started, or resumed after a long pause
 * @param others the latest downtime of each other member
 */
record OutageHold(HostPresence presence, Assessment result, String self, long started, List<Downtime> others) {
    private static final long LONGEST_MS = 5 * Spans.MINUTE;

    /** The period from a host's last reading before its start to that start, in steady time. */
    record Downtime(String host, long from, long to) {
    }

    /** Returns the steady time from which the outage may be reported. */
    long endsAt(Outage outage) {
        boolean areAllHeard = outage.unheard().stream().allMatch(presence::isMember);
        return areAllHeard ? Now.LONG_AGO : Math.min(outage.end(result.now), started) + LONGEST_MS;
    }

    /** Returns the oldest outage that this host was holding when it stopped, and still has to report. */
    Optional<Outage> interrupted() {
        return saved().stream().filter(this::isInterrupted).flatMap(entry -> unrefutedPart(entry.value()).stream()).findFirst();
    }

    /**
     * Saves the current verdict while it is held, and removes the saved outages that were reported or refuted.
     *
     * @param verdict null if this start has no outage to report
     */
    List<Edit> edits(Outage verdict) {
        String heldKey = verdict == null || verdict.unheard().isEmpty() ? "" : self + " " + verdict.id();
        List<Edit> edits = new ArrayList<>();
        for (LogbookEntry<Outage> entry : saved()) {
            if (!entry.event().key().equals(heldKey) && !isInterrupted(entry)) {
                edits.add(result.book.outages.forget(entry.event().key()));
            }
        }
        if (!heldKey.isEmpty() && !result.book.outages.has(heldKey)) {
            edits.add(result.book.outages.put(heldKey, verdict.fields()));
        }
        return edits;
    }

    private boolean isInterrupted(LogbookEntry<Outage> entry) {
        boolean isFromEarlierStart = entry.seen() <= started;
        return isFromEarlierStart && unrefutedPart(entry.value()).isPresent() && !result.book.spent.has(entry.value().id());
    }

    /**
     * Shortens a saved outage to the time in which the members that started before its end were down too. Such a member cannot report
     * the outage any more, because this host's new {@link HostStart} refutes that member's verdict.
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
        boolean isOtherHoldOver = to + LONGEST_MS <= end; // That member has then reported the outage, if there was one.
        if (isOtherHoldOver || to - from <= RecordingCheck.LEAST_MS) {
            return Optional.empty();
        }
        return Optional.of(new Outage(outage.id(), result.now.toWall(from), to - from, unheard));
    }

    private List<LogbookEntry<Outage>> saved() {
        return result.book.outages.all().stream().filter(entry -> entry.event().host().equals(self)).toList();
    }
}
