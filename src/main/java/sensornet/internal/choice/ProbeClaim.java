package sensornet.internal.choice;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;
import sensornet.payload.Ids;

/**
 * A host's word that a probe has an id. Claims may contradict each other, and {@link ProbeIds} decides between them.
 *
 * @param host where the probe was seen last
 * @param isSure false for an id that a host gave by place while it was alone, since it may not have met its group yet
 * @param generation above that of every claim to the id or the probe that the host knew
 * @param since milliseconds since 1970
 * @param inherited the event of the calibration that the id had from another probe; or empty
 * @param mistakenUntil when the host learned that the id had been another probe's all along; or 0
 */
public record ProbeClaim(String id, String serial, String host, boolean isSure, long generation, long since, String inherited,
        long mistakenUntil) {
    public static final String KIND = "probe";
    /** The best comes first. The logbook's own order will not do: a host with a new card starts its logical clock anew. */
    static final Comparator<ProbeClaim> RANK = Comparator.comparing(ProbeClaim::isSure).thenComparingLong(ProbeClaim::generation).reversed()
            .thenComparingLong(ProbeClaim::since).thenComparing(ProbeClaim::id).thenComparing(ProbeClaim::serial);

    /** Empty for an event of another kind or form. */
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

    /** Where file names ignore case, ids that differ only in case would share one file. */
    boolean has(String other) {
        return id.equalsIgnoreCase(other);
    }
}
