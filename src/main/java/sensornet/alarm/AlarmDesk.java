package sensornet.alarm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import sensornet.logbook.Edit;

/** Checks what people ask for, and turns it into edits of the logbook. Guard it as its {@link AlarmWatcher} is guarded. */
public final class AlarmDesk {
    public static final int MAX_RULES = 500;
    private static final int MAX_COMMENT = 500;
    private static final int MAX_SNOOZES = 500;

    /**
     * A request that was accepted.
     *
     * @param edits none if everything is as asked already
     * @param text the answer for people
     */
    public record Accepted(List<Edit> edits, String text) {
    }

    private final AlarmWatcher watcher;
    private final AlarmBook book;
    private final SensorNames names;

    public AlarmDesk(AlarmWatcher watcher) {
        this.watcher = watcher;
        this.book = watcher.book;
        this.names = watcher.lookback.names();
    }

    /** Refuses a rule that could never ring, or never be heard. */
    public Accepted add(String text, Now now) throws RuleException {
        watcher.refresh(now);
        Rule rule = RuleParser.parse(text);
        String words = Sentences.describe(rule);
        for (Stamped<Rule> known : book.rules.all()) {
            if (known.value().means(rule)) {
                return new Accepted(List.of(), words + "\nThe group has this rule already.");
            }
        }
        if (book.rules.keys().size() >= MAX_RULES) {
            throw new RuleException("the group has " + MAX_RULES
                    + " rules, which is the limit: remove some, or use patterns such as freezer*");
        }
        List<String> ids = rule.isAboutHosts() ? List.of() : new RuleSubjects(watcher.lookback).of(rule, now);
        List<String> subjects = rule.isAboutHosts() ? hosts(rule.subject()) : ids.stream().map(names::name).distinct().toList();
        String bearer = ids.isEmpty() || rule.subject().isPattern() ? "" : ids.get(0);
        Set<String> channels = watcher.channels.get();
        if (rule.channel() != null && !channels.contains(rule.channel())) {
            throw new RuleException("no host has a channel named " + rule.channel() + ": " + Nearest.of(rule.channel(), channels)
                    .map(name -> "did you mean " + name + "? Otherwise ").orElse("") + "start a peer with --notify " + rule.channel()
                    + "=URL");
        }
        return new Accepted(List.of(book.rules.put(rule.text(), Map.of(Edit.SUMMARY, "Added the rule " + rule.text(), "bearer", bearer))),
                words
                + (rule.subject().isPattern() ? "\nIt now matches " + Sentences.some(subjects) + "." : "")
                + (channels.isEmpty() ? "\nNo host has --notify, so an alarm shows only on the page and in status." : ""));
    }

    private List<String> hosts(Selector selector) throws RuleException {
        Set<String> known = watcher.presence.known();
        List<String> hosts = known.stream().filter(selector::matches).toList();
        if (hosts.isEmpty()) {
            throw RuleSubjects.unknown("host", selector, known);
        }
        if (book.retired.keys().containsAll(hosts)) {
            throw new RuleException("host " + hosts.get(0) + " is retired, and so is never missed: first run retire " + hosts.get(0)
                    + " --undo");
        }
        return hosts;
    }

    /** @param which a rule in any spelling, or its number in the list */
    public Accepted remove(String which, Now now) throws RuleException {
        watcher.refresh(now);
        List<Rule> rules = book.ruleList();
        List<Rule> chosen;
        if (which.strip().matches("\\d{1,9}")) {
            int number = Integer.parseInt(which.strip());
            if (number < 1 || number > rules.size()) {
                throw new RuleException("there is no rule " + number + " among the " + rules.size() + " of the group: see alarm list");
            }
            chosen = List.of(rules.get(number - 1));
        } else {
            Rule wanted = RuleParser.parse(which);
            chosen = rules.stream().filter(wanted::means).toList();
            if (chosen.isEmpty()) {
                throw new RuleException("the group has no rule '" + wanted.text() + "': " + Nearest.of(wanted.text(), book.rules.keys())
                        .map(text -> "did you mean '" + text + "'?").orElse("it has none at all"));
            }
        }
        return new Accepted(chosen.stream().map(rule -> book.rules.remove(rule.text(), "Removed the rule " + rule.text())).toList(),
                "Removed the rule " + chosen.get(0).text());
    }

    /** @param subject a sensor, a host, a pattern, {@code group}, or the id of an alarm */
    public Accepted acknowledge(String subject, String comment, Now now) throws RuleException {
        if (comment.length() > MAX_COMMENT) {
            throw new RuleException("the comment has " + comment.length() + " characters: shorten it to " + MAX_COMMENT);
        }
        Selector selector = selector(subject);
        List<Alarm> open = watcher.board(now).alarms().stream().map(AlarmBoard.Open::alarm).toList();
        List<Alarm> chosen = open.stream().filter(a -> a.id().equals(subject) || AlarmBook.concerns(selector, a.source(), names)).toList();
        if (chosen.isEmpty()) {
            throw new RuleException("no alarm is open for " + selector + ": "
                    + Nearest.of(subject, open.stream().map(this::subject).toList())
                    .map(name -> "did you mean " + new Selector(name) + "?").orElse("none is open at all"));
        }
        List<Edit> edits = new ArrayList<>();
        for (Alarm alarm : chosen) {
            if (!comment.isEmpty() || !book.acks.has(alarm.id())) { // the first comment stays
                Map<String, String> fields = alarm.fields();
                fields.put("comment", comment);
                fields.put(Edit.SUMMARY, "Acknowledged: " + alarm.text() + (comment.isEmpty() ? "" : " (" + comment + ")"));
                edits.add(book.acks.put(alarm.id(), fields));
            }
        }
        return new Accepted(edits, chosen.stream().map(alarm -> "Acknowledged: " + alarm.text()).collect(Collectors.joining("\n")));
    }

    private String subject(Alarm alarm) {
        Alarm.Source source = alarm.source();
        return !source.sensor().isEmpty() ? names.name(source.sensor()) : source.host().isEmpty() ? "group" : source.host();
    }

    /** @param length such as {@code 2h}; 0 ends the snooze */
    public Accepted snooze(String subject, String length, Now now) throws RuleException {
        watcher.refresh(now);
        long ms = Spans.parse(length);
        Selector selector = selector(subject);
        List<String> ids = watcher.lookback.sensors();
        String key = ids.contains(selector.text()) || selector.isPattern() ? selector.text()
                : ids.stream().filter(id -> names.name(id).equals(selector.text())).findFirst().orElse(selector.text());
        if (ms == 0) {
            if (!book.snoozes.has(key)) {
                throw RuleSubjects.unknown("snooze", selector, book.snoozes.keys());
            }
            return new Accepted(List.of(book.snoozes.remove(key, "Ended the snooze for " + selector.text())),
                    "Ended the snooze for " + selector.text());
        }
        Collection<String> known = new TreeSet<>(watcher.presence.known());
        known.add("group");
        ids.forEach(id -> known.addAll(List.of(id, names.name(id))));
        if (known.stream().noneMatch(selector::matches)) {
            throw RuleSubjects.unknown("sensor or host", selector, known);
        }
        if (book.snoozes.keys().size() >= MAX_SNOOZES && !book.snoozes.has(key)) {
            throw new RuleException("the group has " + MAX_SNOOZES + " snoozes, which is the limit: use a pattern such as freezer*");
        }
        String text = "Snoozed " + selector.text() + " for " + Spans.words(ms);
        return new Accepted(List.of(book.snoozes.put(key, Map.of("length", Long.toString(ms), Edit.SUMMARY, text))),
                text + ". If it is still bad then, a message comes.");
    }

    /** A retired host may come and go without being missed. */
    public Accepted retire(String host, boolean undo, Now now) throws RuleException {
        watcher.refresh(now);
        Selector selector = selector(host);
        Set<String> known = undo ? book.retired.keys() : watcher.presence.known();
        List<String> hosts = known.stream().filter(selector::matches).toList();
        if (hosts.isEmpty()) {
            throw RuleSubjects.unknown(undo ? "retired host" : "host", selector, known);
        }
        List<Edit> edits = new ArrayList<>();
        for (String id : hosts) {
            edits.add(undo ? book.retired.remove(id, "Host " + id + " is no longer retired")
                    : book.retired.put(id, Map.of(Edit.SUMMARY, "Retired host " + id)));
            if (!undo && !watcher.presence.isMember(id) && watcher.logbook.get(AlarmBook.CHANNELS, id).isPresent()) {
                edits.add(Edit.remove(AlarmBook.CHANNELS, id)); // no message waits for its channels any more
            }
        }
        return new Accepted(edits, (undo ? "No longer retired: " : "Retired, and so never missed: ") + Sentences.some(hosts));
    }

    /** The quotes that a name needs in a rule do no harm here. */
    private static Selector selector(String text) throws RuleException {
        if (text.isBlank() || text.length() > RuleParser.MAX_LENGTH || text.chars().anyMatch(Character::isISOControl)) {
            throw new RuleException("a sensor or host is named with 1 to " + RuleParser.MAX_LENGTH + " characters on one line");
        }
        return new Selector(text.matches("\".+\"") ? text.substring(1, text.length() - 1) : text);
    }
}
