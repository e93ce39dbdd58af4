package sensornet.catalog;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import sensornet.alarm.AlarmRecords;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;

/**
 * Finds the retired probes, which stay out of alarms and findings even if a new probe gets their name. A probe is back in service if it is
 * itself named or given a rule after its retirement. The logbook's logical clock orders these events, so all hosts agree.
 */
record RetiredProbes(Logbook logbook, UnaryOperator<String> nameOf, Function<String, List<String>> idsOf) {
    static final String RULE = "rule";
    /** The field that marks a hiding as a retirement. In a name entry, it means that the probe stays retired despite the rename. */
    static final String RETIRED = "retired";
    /** The field that preserves a retirement's original logical time when {@code hide} overwrites its entry. */
    private static final String SINCE = "retired-since";

    /** Returns whether {@code retire} wrote the hiding. Entries from before release 0.9.0 are recognized by their removed rules. */
    static boolean isRetirement(LogbookEvent hiding) {
        return hiding.field(RETIRED).equals("true") || !hiding.field(Hiding.RULES).isEmpty();
    }

    /** Returns the fields to preserve when hiding overwrites a retired probe's logbook entry, so that the probe stays retired. */
    static Map<String, String> fieldsToKeep(LogbookEvent retirement) {
        return Map.of(RETIRED, "true", SINCE, Long.toString(clock(retirement, SINCE)), Hiding.RULES, retirement.field(Hiding.RULES));
    }

    Set<String> all() {
        if (!logbook.roster().withoutCoverage().isEmpty()) {
            return Set.of(); // Ignore retirements: an older release would keep raising the alarms that this host ends.
        }
        Map<String, Long> since = retiredAndNotRenamed();
        Set<String> retired = new HashSet<>(since.keySet());
        for (LogbookEvent rule : logbook.all(RULE)) {
            String probe = rule.field("bearer");
            if (since.containsKey(probe) && rule.clock() > since.get(probe)) {
                revivedBy(rule, probe, since.keySet()).forEach(retired::remove);
            }
        }
        return retired;
    }

    /** Maps each retired probe that no rename has reactivated to the last logical time at which it was known to be retired. */
    private Map<String, Long> retiredAndNotRenamed() {
        Map<String, Long> since = new HashMap<>();
        for (LogbookEvent hiding : logbook.all(Hiding.KIND).stream().filter(RetiredProbes::isRetirement).toList()) {
            String id = hiding.key();
            long retiredAt = clock(hiding, SINCE);
            boolean wasRenamedAlong = logbook.get(Catalog.NAME, id).filter(name -> name.field(RETIRED).equals("true")).isPresent();
            if (namedAt(id) < retiredAt || wasRenamedAlong) {
                since.put(id, Math.max(retiredAt, namedAt(id)));
            }
        }
        return since;
    }

    /**
     * Returns the ids that a rule added after the retirement puts back in service. If the probe already had a successor, the rule must name
     * the probe's id, since release 0.9.0 could attach a successor's rule to the retired probe.
     */
    private List<String> revivedBy(LogbookEvent rule, String probe, Set<String> retired) {
        List<String> sameName = idsOf.apply(probe);
        long firstAdded = clock(rule, "place");
        boolean hadSuccessor = sameName.stream().anyMatch(id -> !retired.contains(id) && namedAt(id) < firstAdded);
        if (!hadSuccessor) {
            return sameName;
        }
        String subject = AlarmRecords.rule(rule).map(parsed -> parsed.subject().text()).orElse("");
        boolean isById = subject.equals(probe) && !subject.equals(nameOf.apply(probe));
        return isById ? List.of(probe) : List.of();
    }

    private long namedAt(String id) {
        return logbook.get(Catalog.NAME, id).map(LogbookEvent::clock).orElse(0L);
    }

    /** Returns the original logical time that a rewritten entry stores in {@code field}, or else the event's own logical time. */
    private static long clock(LogbookEvent event, String field) {
        return event.field(field).matches("\\d{1,18}") ? Long.parseLong(event.field(field)) : event.clock();
    }
}
