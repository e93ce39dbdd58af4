package sensornet.internal.health;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sensornet.base.text.MessageText;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.Roster;

/**
 * Carries each host's own findings to the others, as one value a host in the logbook. A host without findings writes nothing.
 *
 * <p>The logbook keeps its history for good, so a fault that comes and goes must not be written each time. A new finding is written at
 * once. Taking one back is paced, and so is a change of its words: an unsteady fault then stays in the list, which is the safe side.
 */
public final class HostReports {
    public static final String KIND = "findings";
    /** Findings can be taken back so many times in a row, and then once in {@link #RETRACTION_MS}. */
    private static final int BURST = 10;
    private static final long RETRACTION_MS = 1_800_000;
    /** For a text that has only another number, such as the free space. */
    private static final long REWORDING_MS = 6 * 3_600_000;
    private static final int MAX_PART = 350;
    /** It may hold the cause too, and a command at its end must not be cut. */
    private static final int MAX_REMEDY = 2 * MAX_PART;
    private static final int PARTS = 5;
    /** What is left of an event after its key, its names and the line on those that do not fit. */
    private static final int ROOM_BYTES = Edit.MAX_BYTES - 1_000;
    private static final String MORE = "more_findings";

    private final Logbook logbook;
    /** When the retractions so far are paid off. */
    private long paidAt = Long.MIN_VALUE;
    private long rewordAt = Long.MIN_VALUE;

    public HostReports(Logbook logbook) {
        this.logbook = logbook;
    }

    /** What that host has last reported. Any thread. */
    public List<Finding> of(String host) {
        return logbook.get(KIND, host).stream().flatMap(event -> event.fields().values().stream()).map(field -> field.split("\n", -1))
                .filter(parts -> parts.length >= PARTS)
                .map(parts -> new Finding(parts[0], Finding.Severity.of(parts[1]), parts[2], parts[3], parts[4])
                        .withCandidates(parts.length > PARTS ? List.of(parts[PARTS].split(" ")) : List.of())).toList();
    }

    /**
     * Brings this host's report up to date. One thread only.
     *
     * @param now steady, in milliseconds
     * @throws sensornet.logbook.LogbookFullException nothing was written
     */
    public void publish(List<Finding> own, long now) {
        Roster roster = logbook.roster();
        boolean isAllWell = own.isEmpty() && logbook.all(KIND).isEmpty();
        if (roster.members().isEmpty() || isAllWell) {
            return;
        }
        FindingList told = new FindingList(of(roster.self()));
        FindingList present = new FindingList(fitting(roster.self(), own));
        boolean retracts = !present.plus(told.all()).equals(present);
        long paid = Math.max(now, paidAt) + RETRACTION_MS;
        boolean replaces = retracts ? paid <= now + BURST * RETRACTION_MS : now >= rewordAt;
        List<Finding> next = replaces ? present.all() : fitting(roster.self(), told.plus(present.all()).all());
        if (!next.equals(told.all())) {
            logbook.append("", edit(roster.self(), next));
            paidAt = replaces && retracts ? paid : paidAt;
            rewordAt = now + REWORDING_MS;
        }
        if (roster.isWatcher()) { // hosts without a fixed id never come back, and one that does reports anew
            logbook.all(KIND).stream().filter(report -> !roster.members().contains(report.key()))
                    .forEach(report -> logbook.append("", Edit.remove(KIND, report.key())));
        }
    }

    /** The worst of them, as they fit into one event. */
    public static List<Finding> fitting(String host, List<Finding> found) {
        List<Finding> kept = new ArrayList<>();
        int room = ROOM_BYTES;
        for (Finding whole : new FindingList(found).all()) {
            Finding finding = new Finding(whole.kind(), whole.severity(), MessageText.line(whole.subject(), MAX_PART),
                    MessageText.line(whole.text(), MAX_PART), MessageText.line(whole.remedy(), MAX_REMEDY))
                    .withCandidates(whole.candidates());
            room -= field(finding).getBytes(StandardCharsets.UTF_8).length;
            if (room < 0 || kept.size() == Edit.MAX_FIELDS - 1 || finding.kind().equals(MORE)) {
                kept.add(new Finding(MORE, finding.severity(), host, host + " has more findings than it can report",
                        "fix the listed problems first, or see its log"));
                break;
            }
            kept.add(finding);
        }
        return new FindingList(kept).all();
    }

    private static Edit edit(String host, List<Finding> found) {
        Map<String, String> fields = new HashMap<>();
        found.forEach(finding -> fields.put((fields.size() < 10 ? "f0" : "f") + fields.size(), field(finding))); // events sort their fields
        return found.isEmpty() ? Edit.remove(KIND, host) : Edit.put(KIND, host, fields);
    }

    private static String field(Finding finding) {
        return String.join("\n", finding.kind(), finding.severity().word(), finding.subject(), finding.text(), finding.remedy())
                + (finding.candidates().isEmpty() ? "" : "\n" + String.join(" ", finding.candidates())); // Older releases skip this part.
    }
}
