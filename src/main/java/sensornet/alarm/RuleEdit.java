package sensornet.alarm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.logbook.Edit;

/** Replaces a rule with its edited form, and moves the open alarms that break the new rule too over to it. */
final class RuleEdit {
    private static final String WAS = "was";

    private RuleEdit() {
    }

    /** The new rule comes first, so that a crash between the two leaves no sensor unwatched. */
    static List<Edit> edits(AlarmBook book, LogbookEntry<Rule> old, Rule rule, String bearer, String summary) {
        String was = old.value().text();
        return List.of(book.rules.put(rule.text(), Map.of(Edit.SUMMARY, summary, "bearer", bearer,
                WAS, was, "place", Long.toString(AlarmBook.place(old)))), book.rules.forget(was));
    }

    /** What the rule of an open alarm was changed to. */
    static Optional<Rule> successor(AlarmBook book, LogbookEntry<Alarm> open) {
        return book.rules.all().stream().filter(rule -> open.value().source().kind().hasRule()
                && rule.event().field(WAS).equals(open.value().source().rule()) && rule.event().clock() > open.event().clock())
                .map(LogbookEntry::value).findFirst();
    }

    /** Moves open alarms to their rule's successor. They keep their id, and so their acknowledgement. */
    static List<Edit> carryOver(WatchList watched, Assessment result) {
        AlarmBook book = result.book;
        List<Edit> edits = new ArrayList<>();
        List<LogbookEntry<Rule>> edited = book.rules.all().stream().filter(rule -> !rule.event().field(WAS).isEmpty()).toList();
        for (LogbookEntry<Rule> rule : edited) {
            LogbookEntry<Rule> old = book.rules.get(rule.event().field(WAS));
            if (old != null && old.event().clock() < rule.event().clock()) { // its removal is still on the way, or was lost
                edits.add(book.rules.forget(old.value().text()));
            }
        }
        for (LogbookEntry<Alarm> open : edited.isEmpty() ? List.<LogbookEntry<Alarm>>of() : book.raised.all()) {
            Alarm alarm = open.value();
            successor(book, open).filter(rule -> stillBreaks(rule, alarm.source(), watched, result)).ifPresent(rule -> {
                Map<String, String> fields = new HashMap<>(open.event().fields());
                fields.putAll(Map.of("rule", rule.text(), "lasted", Long.toString(result.now.steady() - result.since(open))));
                edits.add(book.raised.put(alarm.id(), fields));
            });
        }
        return edits;
    }

    /** Other channels have not been told, so for them it is a new alarm. */
    private static boolean stillBreaks(Rule rule, Alarm.Source old, WatchList watched, Assessment result) {
        Alarm.Source source = rule.source(old.sensor(), old.host());
        if (source.kind() != old.kind() || !source.quantity().equals(old.quantity()) || !source.channel().equals(old.channel())) {
            return false;
        }
        if (isSameLimit(rule, old.rule()) && !result.hasLeftItsRule(source)) {
            return true; // The value may be between the limit and its until, where a new rule would raise no alarm.
        }
        return result.findings.containsKey(result.key(source)) || watched.series(old.sensor()).stream()
                .map(series -> series.judges.of(rule)).anyMatch(judge -> judge != null && judge.present() != null);
    }

    private static boolean isSameLimit(Rule rule, String oldText) {
        try {
            return rule.means(RuleParser.parse(RuleParser.parse(oldText).textFor(rule.subject().text())));
        } catch (RuleException e) {
            return false; // Only a later release can read the old rule.
        }
    }
}
