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
 * Finds the retired probes, which stay out of alarms and findings even if a new freezer gets their name. A probe that was itself named or
 * given a rule after its retirement is in use again. The logbook's logical clock decides what came after, so all hosts agree.
 */
record RetiredProbes(Logbook logbook, UnaryOperator<String> nameOf, Function<String, List<String>> idsOf) {
    static final String RULE = "rule";
    /** This field marks a hiding as a retirement. On a name, it says that the probe was only renamed along with its successor. */
    static final String RETIRED = "retired";
    /** If {@code hide} rewrites a retirement, this field keeps the retirement's logical clock. */
    private static final String SINCE = "retired-since";

    /** Before release 0.9.0, only the rules that it had removed distinguished a retirement. */
    static boolean isRetirement(LogbookEvent hiding) {
        return hiding.field(RETIRED).equals("true") || !hiding.field(Hiding.RULES).isEmpty();
    }

    /** Returns the fields that a new hiding has to take over from a retirement of the same id. */
    static Map<String, String> fieldsToKeep(LogbookEvent retirement) {
        return Map.of(RETIRED, "true", SINCE, Long.toString(clock(retirement, SINCE)), Hiding.RULES, retirement.field(Hiding.RULES));
    }

    Set<String> all() {
        if (!logbook.roster().withoutCoverage().isEmpty()) {
            return Set.of(); // An older member would keep raising the alarms that this host ends.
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

    /** Returns, by id, the last logical time at which each such probe is known to have been retired. */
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

    /** Release 0.9.0 may have stored the retired probe as the bearer of a rule that was meant for its successor. */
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

    /** Returns the logical time that a rewritten entry has kept in that field, or else the entry's own. */
    private static long clock(LogbookEvent event, String field) {
        return event.field(field).matches("\\d{1,18}") ? Long.parseLong(event.field(field)) : event.clock();
    }
}
