package sensornet.domain.choice;

import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;
import sensornet.model.payload.Ids;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * The logbook entry with the owner's decision about a wired probe.
 *
 * @param before the state that an undo restores
 * @param host the host that reads the probe while it is {@link ProbeState#ADDED}
 * @param id the sensor id with which the probe was added
 * @param replaces the sensor id of the probe that it has replaced, or empty
 * @param isDismissed whether the owner has ignored a {@link ProbeState#REPLACED} probe. It keeps that state, so that the replacement can
 *     still be undone
 */
public record ProbeUse(String serial, ProbeState state, ProbeState before, String host, String id, String replaces, boolean isDismissed) {
    public static final String KIND = "probe.use";

    public ProbeUse(String serial, ProbeState state, ProbeState before, String host, String id, String replaces) {
        this(serial, state, before, host, id, replaces, false);
    }

    public static ProbeUse of(Logbook logbook, String serial) {
        return logbook.get(KIND, serial).map(ProbeUse::of).orElse(new ProbeUse(serial, ProbeState.NONE, ProbeState.NONE, "", "", ""));
    }

    public static ProbeUse of(LogbookEvent event) {
        return new ProbeUse(event.key(), ProbeState.of(event.field("state")), ProbeState.of(event.field("before")), event.field("host"),
                event.field("id"), event.field("replaces"), event.field("dismissed").equals("true"));
    }

    /** Returns the probes that some host is to read. Checking the serial here ensures that no entry can select a path or another chip. */
    public static Stream<ProbeUse> added(Collection<LogbookEvent> events) {
        return events.stream().map(ProbeUse::of)
                .filter(use -> use.state == ProbeState.ADDED && ProbeIds.isSerial(use.serial) && Ids.isId(use.id));
    }

    /** Returns whether the probe with this sensor id was replaced on the dashboard. Its successor may have been replaced in turn. */
    public static boolean hasSuccessor(Logbook logbook, String id) {
        return logbook.all(KIND).stream().map(ProbeUse::of)
                .anyMatch(use -> use.replaces.equals(id) && (use.state == ProbeState.ADDED || use.state == ProbeState.REPLACED));
    }

    public boolean isReadBy(String reader) {
        return state == ProbeState.ADDED && host.equals(reader);
    }

    /** Returns whether the probe was replaced or has moved to another host, so that an option of {@code formerHost} is obsolete. */
    public boolean hasLeft(String formerHost) {
        return state == ProbeState.REPLACED || (state == ProbeState.ADDED && !host.equals(formerHost));
    }

    /** Returns whether the owner has undone adding the probe, and has not added it since. */
    public boolean wasTakenBack() {
        return state == ProbeState.NEW || (state == ProbeState.IGNORED && before == ProbeState.NEW);
    }

    public ProbeUse with(ProbeState next) {
        return new ProbeUse(serial, next, state, host, id, replaces);
    }

    public ProbeUse dismissed(boolean dismissed) {
        return new ProbeUse(serial, state, before, host, id, replaces, dismissed);
    }

    public ProbeUse undone() {
        return new ProbeUse(serial, before, ProbeState.NONE, host, id, replaces);
    }

    public Edit edit(String summary) {
        if (state == ProbeState.NONE) {
            return Edit.remove(KIND, serial, Map.of(Edit.SUMMARY, summary));
        }
        return Edit.put(KIND, serial, Map.of("state", state.word(), "before", before.word(), "host", host, "id", id,
                "replaces", replaces, "dismissed", Boolean.toString(isDismissed), Edit.SUMMARY, summary));
    }
}
