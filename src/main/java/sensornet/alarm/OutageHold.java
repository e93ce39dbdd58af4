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
 * @param othersStarted the same for the other member that has run longest; {@link Now#NEVER} if there is none
 */
record OutageHold(HostPresence presence, Assessment result, String self, long started, long othersStarted) {
    private static final long LONGEST_MS = 5 * Spans.MINUTE;

    /** Returns the steady time from which the outage may be reported. */
    long endsAt(Outage outage) {
        boolean areAllHeard = outage.unheard().stream().allMatch(presence::isMember);
        return areAllHeard ? Now.LONG_AGO : Math.min(outage.end(result.now), started) + LONGEST_MS;
    }

    /** Returns the oldest outage that this host was holding when it stopped, and still has to report. */
    Optional<Outage> interrupted() {
        return saved().stream().filter(this::isInterrupted).map(LogbookEntry::value).findFirst();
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
        // A member that has run since before the end of the outage reports it itself, if there was one.
        boolean isRefuted = othersStarted < entry.value().end(result.now);
        return isFromEarlierStart && !isRefuted && !result.book.spent.has(entry.value().id());
    }

    private List<LogbookEntry<Outage>> saved() {
        return result.book.outages.all().stream().filter(entry -> entry.event().host().equals(self)).toList();
    }
}
