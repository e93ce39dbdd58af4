package sensornet.domain.choice;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import sensornet.model.payload.Ids;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookEvent;

/**
 * A host's claim that a probe has a given sensor id. Claims may conflict, and {@link ProbeIds} decides between them.
 *
 * @param host the host on which the probe was last seen
 * @param isSure false if a lone host derived the id from the order of its options, since it may not have reached its group yet
 * @param generation higher than that of every claim to this id or probe that the host knew of
 * @param since when the claim was first made, in epoch milliseconds
 * @param inherited the event id of a calibration left over from the id's previous probe, or empty
 * @param mistakenUntil when the host learned that the id had belonged to another probe all along, in epoch milliseconds, or 0
 */
public record ProbeClaim(String id, String serial, String host, boolean isSure, long generation, long since, String inherited,
        long mistakenUntil) {
    public static final String KIND = "probe";
    /** Sorts the strongest claim first. Logbook order is unsuitable, because a host with a new SD card restarts its logical clock. */
    static final Comparator<ProbeClaim> RANK = Comparator.comparing(ProbeClaim::isSure).thenComparingLong(ProbeClaim::generation).reversed()
            .thenComparingLong(ProbeClaim::since).thenComparing(ProbeClaim::id).thenComparing(ProbeClaim::serial);

    /** Parses a logbook event. Returns empty if it is not a valid claim. */
    static Optional<ProbeClaim> of(LogbookEvent event) {
        if (!event.kind().equals(KIND) || !Ids.isId(event.field("id")) || !ProbeIds.isSerial(event.field("serial"))) {
            return Optional.empty();
        }
        return Optional.of(new ProbeClaim(event.field("id"), event.field("serial"), event.host(), event.field("sure").equals("true"),
                number(event, "generation"), number(event, "since"), event.field("inherited"), number(event, "mistaken_until")));
    }

    private static long number(LogbookEvent event, String field) {
        return event.field(field).matches("\\d{1,18}") ? Long.parseLong(event.field(field)) : 0;
    }

    Edit edit() {
        return Edit.put(KIND, id + ' ' + serial, Map.of("id", id, "serial", serial, "sure", Boolean.toString(isSure),
                "generation", Long.toString(generation), "since", Long.toString(since), "inherited", inherited,
                "mistaken_until", Long.toString(mistakenUntil),
                Edit.SUMMARY, id + (mistakenUntil == 0 ? " is" : " is not") + " the probe " + serial + " on " + host));
    }

    ProbeClaim renewed(String on, boolean sure, long until) {
        return new ProbeClaim(id, serial, on, sure, generation, since, inherited, until);
    }

    /** Whether this claim is for the given id. Case is ignored, since on some file systems "A" and "a" would share one file. */
    boolean hasId(String other) {
        return id.equalsIgnoreCase(other);
    }
}
