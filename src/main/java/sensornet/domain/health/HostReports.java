package sensornet.domain.health;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sensornet.base.text.MessageText;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.Roster;

/**
 * Shares each host's own findings with the group, as one logbook entry per host. A host without findings has no entry.
 *
 * <p>The logbook keeps its history forever, so an intermittent problem must not be written every time it changes. A new finding is written
 * immediately, but retractions and changes of wording are rate-limited. An intermittent problem therefore stays listed, which errs on the
 * safe side.
 */
public final class HostReports {
    public static final String KIND = "findings";
    /** The number of retractions allowed in a burst. After that, one is allowed every {@link #RETRACTION_MS}. */
    private static final int BURST = 10;
    private static final long RETRACTION_MS = 1_800_000;
    /** The minimum time before a report is rewritten only because a text has changed, such as the amount of free space. */
    private static final long REWORDING_MS = 6 * 3_600_000;
    private static final int MAX_PART = 350;
    /** The maximum length of a remedy. It is larger because a remedy may start with the cause, and its final command must stay whole. */
    private static final int MAX_REMEDY = 2 * MAX_PART;
    private static final int PARTS = 5;
    /** The space for findings in one event, after a reserve for the key, the field names and the {@link #MORE} finding. */
    private static final int ROOM_BYTES = Edit.MAX_BYTES - 1_000;
    private static final String MORE = "more_findings";

    private final Logbook logbook;
    /** The steady time at which the full {@link #BURST} of retractions is available again. */
    private long refilledAt = Long.MIN_VALUE;
    private long rewordAt = Long.MIN_VALUE;

    public HostReports(Logbook logbook) {
        this.logbook = logbook;
    }

    /** Returns the findings that the host last reported. Thread-safe. */
    public List<Finding> of(String host) {
        return logbook.get(KIND, host).stream().flatMap(event -> event.fields().values().stream()).map(field -> field.split("\n", -1))
                .filter(parts -> parts.length >= PARTS)
                .map(parts -> new Finding(parts[0], Finding.Severity.of(parts[1]), parts[2], parts[3], parts[4])
                        .withCandidates(parts.length > PARTS ? List.of(parts[PARTS].split(" ")) : List.of())).toList();
    }

    /**
     * Brings this host's report up to date. Call it from one thread only.
     *
     * @param now the steady time in milliseconds
     * @throws sensornet.replication.logbook.LogbookFullException if the logbook has no room for the report
     */
    public void publish(List<Finding> own, long now) {
        Roster roster = logbook.roster();
        boolean isAllWell = own.isEmpty() && logbook.all(KIND).isEmpty();
        if (roster.members().isEmpty() || isAllWell) {
            return;
        }
        FindingList reported = new FindingList(of(roster.self()));
        FindingList current = new FindingList(fitting(roster.self(), own));
        boolean retracts = !current.plus(reported.all()).equals(current);
        long nextRefilledAt = Math.max(now, refilledAt) + RETRACTION_MS;
        boolean replaces = retracts ? nextRefilledAt <= now + BURST * RETRACTION_MS : now >= rewordAt;
        List<Finding> next = replaces ? current.all() : fitting(roster.self(), reported.plus(current.all()).all());
        if (!next.equals(reported.all())) {
            logbook.append("", edit(roster.self(), next));
            refilledAt = replaces && retracts ? nextRefilledAt : refilledAt;
            rewordAt = now + REWORDING_MS;
        }
        // Remove the reports of hosts that have left, since a host without a fixed id never returns. A returning host reports again.
        if (roster.isWatcher()) {
            logbook.all(KIND).stream().filter(report -> !roster.members().contains(report.key()))
                    .forEach(report -> logbook.append("", Edit.remove(KIND, report.key())));
        }
    }

    /** Returns as many findings as fit into one logbook event, most severe first, with long texts shortened. */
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
        // Zero-pad the names, because events sort their fields.
        found.forEach(finding -> fields.put((fields.size() < 10 ? "f0" : "f") + fields.size(), field(finding)));
        return found.isEmpty() ? Edit.remove(KIND, host) : Edit.put(KIND, host, fields);
    }

    private static String field(Finding finding) {
        return String.join("\n", finding.kind(), finding.severity().word(), finding.subject(), finding.text(), finding.remedy())
                + (finding.candidates().isEmpty() ? "" : "\n" + String.join(" ", finding.candidates()));
    }
}
