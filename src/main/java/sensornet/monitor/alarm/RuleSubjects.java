package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import sensornet.base.text.NearestWord;
import sensornet.domain.quantity.WatchedColumns;
import sensornet.monitor.alarm.rule.Lookback;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.alarm.rule.Selector;
import sensornet.monitor.alarm.rule.Sentences;

/** Finds the sensors that a new rule would monitor, so that a typo cannot create a rule that protects nothing. */
record RuleSubjects(Lookback lookback) {
    static RuleException unknown(String what, Selector selector, Collection<String> known) {
        return new RuleException("no " + what + " matches " + selector + ": "
                + NearestWord.of(selector.text(), known).map(name -> "did you mean " + new Selector(name) + "?")
                        .orElse("there is none yet"));
    }

    /**
     * Parses the rule again if its subject and quantity together form a known sensor name. The parser alone reads {@code Cold room above 8}
     * as the quantity "room" of the sensor "Cold".
     */
    Rule withWholeName(Rule rule) throws RuleException {
        String name = rule.subject().text();
        int end = rule.text().startsWith(name + " ") && !rule.isAboutHosts() ? rule.text().indexOf(' ', name.length() + 1) : -1;
        Selector whole = new Selector(rule.text().substring(0, Math.max(0, end)));
        boolean isName = whole.text().equalsIgnoreCase(name + " " + rule.quantity()) && lookback.names().isName(whole.text());
        return isName ? RuleParser.parse(whole + rule.text().substring(end)) : rule;
    }

    /**
     * Returns this probe's columns that the rule would monitor.
     *
     * @param probeCount how many probes the caller examines; the more there are, the fewer rows are read for each
     */
    List<String> columns(Rule rule, String id, int probeCount, Now now) {
        return WatchedColumns.of(rule.quantity(), lookback.columns(id, Lookback.depth(probeCount), now));
    }

    /** Returns the ids of the probes that the rule selects, or throws if none of them has the rule's quantity. */
    List<String> of(Rule rule, Now now) throws RuleException {
        List<String> all = lookback.sensors();
        List<String> ids = selected(rule.subject(), all);
        if (ids.isEmpty()) {
            List<String> known = new ArrayList<>();
            all.stream().filter(id -> !lookback.names().isHidden(id)).forEach(id -> known.addAll(List.of(id, lookback.names().name(id))));
            throw unknown("sensor", rule.subject(), known);
        }
        Set<String> quantities = new TreeSet<>();
        for (String id : ids) {
            quantities.addAll(lookback.columns(id, Lookback.depth(ids.size()), now));
            if (!WatchedColumns.of(rule.quantity(), quantities).isEmpty()) {
                return ids;
            }
        }
        throw new RuleException((rule.subject().isPattern() ? "no sensor that matches " + rule.subject() + " has "
                : rule.subject() + " has no ")
                + rule.quantity() + ": " + NearestWord.of(rule.quantity(), quantities).map(name -> "did you mean " + name + "?"
                + (quantities.size() > 1 ? " Available: " + Sentences.some(List.copyOf(quantities)) : "")).orElse("it reports no values"));
    }

    /**
     * Returns the active probes that match the selector or, if there are none, the retired probes that match. Retired probes are accepted
     * because adding a rule for one returns it to service.
     */
    private List<String> selected(Selector subject, List<String> all) {
        List<String> matching = all.stream().filter(id -> lookback.names().selectsEvenIfRetired(subject, id)).toList();
        List<String> inService = matching.stream().filter(id -> !lookback.names().isRetired(id)).toList();
        return inService.isEmpty() ? matching : inService;
    }

    /**
     * Returns the probe id to store with a new rule, so that the rule still applies after the sensor is renamed. Returns "" for a host or
     * pattern rule. If the user typed a probe's id, that exact id is stored, which returns the probe to service if it was retired.
     */
    String bearer(Rule rule, List<String> ids) {
        if (rule.isAboutHosts() || rule.subject().isPattern()) {
            return "";
        }
        String subject = rule.subject().text();
        boolean isIdOfNamedProbe = !lookback.names().name(subject).equals(subject);
        return isIdOfNamedProbe ? subject : ids.get(0);
    }
}
