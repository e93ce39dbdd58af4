package sensornet.monitor.alarm.book;

import java.util.List;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/** Caches the current rules for frequent callers, and parses them again only when they change. Thread-safe. */
public final class ParsedRules {
    private record Parsed(List<LogbookEvent> events, List<Rule> rules) {
    }

    private final Logbook logbook;
    private volatile Parsed last = new Parsed(List.of(), List.of());

    public ParsedRules(Logbook logbook) {
        this.logbook = logbook;
    }

    public List<Rule> get() {
        List<LogbookEvent> events = logbook.all(AlarmBook.RULE);
        Parsed known = last;
        if (!known.events.equals(events)) {
            known = new Parsed(events, AlarmRecords.rules(events));
            last = known;
        }
        return known.rules;
    }
}
