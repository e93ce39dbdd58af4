package sensornet.domain.health;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Roster;

/**
 * The logbook's entries about hosts that are running but not doing all their work. A host is <em>stalled</em> if it detected the problem
 * itself, and <em>relieved</em> if another host had to take over. Each host has at most one entry of each kind, keyed by its id.
 * Thread-safe.
 */
public record DegradedHosts(Logbook logbook) {
    /** The logbook kind that a host's {@link SelfCheck} writes about that host. */
    static final String STALLED = "host.stalled";
    /** The logbook kind that a member writes about a host whose work it had to take over. */
    static final String RELIEVED = "host.relieved";

    /** A host's health, from best to worst. */
    public enum Standing { SOUND, RELIEVED, STALLED }

    /** @param work what was overdue, such as "an alarm" */
    public static Edit relieved(String host, String by, String work) {
        return Edit.put(RELIEVED, host, Map.of(Edit.SUMMARY, by + " had to take over from " + host + ", since " + work + " was overdue"));
    }

    /** @param partners the hosts with which {@code host} cannot exchange logbook events */
    static Edit stalled(String host, Collection<Part> parts, Collection<String> partners) {
        Stream<String> lag = partners.isEmpty() ? Stream.empty() : Stream.of("cannot bring its logbook level with that of "
                + partners.stream().limit(5).collect(Collectors.joining(", ")));
        return Edit.put(STALLED, host, Map.of("parts", parts.stream().map(Part::name).collect(Collectors.joining(" ")), Edit.SUMMARY,
                host + " " + Stream.concat(parts.stream().map(part -> part.stallText), lag).collect(Collectors.joining("; it "))));
    }

    private String stalledParts(String host) {
        return logbook.get(STALLED, host).map(event -> event.field("parts")).orElse("");
    }

    public boolean isStalled(String host, Part part) {
        return List.of(stalledParts(host).split(" ")).contains(part.name());
    }

    /** @param since a value of the logbook's logical clock; only a later takeover makes the host count as relieved */
    public Standing standing(String host, long since) {
        if (!stalledParts(host).isEmpty()) {
            return Standing.STALLED;
        }
        boolean wasRelieved = logbook.get(RELIEVED, host).filter(event -> event.clock() > since).isPresent();
        return wasRelieved ? Standing.RELIEVED : Standing.SOUND;
    }

    /** Whether this peer cleans up obsolete delivery entries. The first member whose notifier is not stalled does so. */
    public boolean sweeps(Roster roster) {
        return roster.caughtUp() && roster.members().stream().filter(host -> !isStalled(host, Part.NOTIFY)).findFirst()
                .filter(roster.self()::equals).isPresent();
    }

    /** Returns the findings for all degraded hosts in the view, because a degraded host may be unable to report its own. */
    public List<Finding> findings() {
        List<String> members = logbook.roster().members();
        return all().stream().filter(event -> members.contains(event.key())).map(DegradedHosts::finding).toList();
    }

    private static Finding finding(LogbookEvent event) {
        String host = event.key();
        String text = "host " + event.field(Edit.SUMMARY);
        String findTheHost = "read the logs of the hosts, and restart the one that reports an error";
        if (event.kind().equals(RELIEVED)) {
            return Finding.trouble("host_relieved", host, text, findTheHost)
                    .meaning("an alarm or a message was late, so another host stepped in for " + host);
        }
        boolean onlyLags = List.of("", Part.CATCH_UP.name()).contains(event.field("parts"));
        if (onlyLags) {
            return Finding.trouble("logbook_lags", host, text, findTheHost).meaning("some hosts may not know your newest limits");
        }
        return Finding.trouble("host_stalled", host, text, "read its log, and restart it").meaning("alarms from " + host + " may be late");
    }

    List<LogbookEvent> all() {
        return Stream.of(STALLED, RELIEVED).flatMap(kind -> logbook.all(kind).stream()).toList();
    }
}
