package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import sensornet.base.text.DurationText;
import sensornet.monitor.alarm.AlarmDesk.Accepted;
import sensornet.monitor.alarm.book.AlarmBook;
import sensornet.monitor.alarm.book.Defrost;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.Selector;
import sensornet.monitor.alarm.rule.SensorNames;
import sensornet.monitor.alarm.rule.Sentences;
import sensornet.replication.logbook.Edit;

/** Begins and ends snoozes for the {@link AlarmDesk}. */
record SnoozeChanges(AlarmWatcher watcher, AlarmBook book, SensorNames names, Now now) {
    private static final int MAX_SNOOZES = 500;

    SnoozeChanges(AlarmWatcher watcher, Now now) {
        this(watcher, watcher.book, watcher.lookback.names(), now);
    }

    Accepted snooze(String subject, boolean wantsSensorOnly, long ms, String comment) throws RuleException {
        Optional<Alarm> one = watcher.board(now).alarms().stream().map(AlarmBoard.Open::alarm).filter(alarm -> alarm.id().equals(subject))
                .findAny();
        Selector selector = AlarmDesk.selector(subject);
        if (ms == 0) {
            return end(selector);
        }
        if (one.isEmpty()) {
            checkKnown(selector, wantsSensorOnly);
        }
        String key = key(selector);
        checkRoom(List.of(key), "use a pattern such as freezer*");
        String what = one.map(alarm -> "one alarm of " + AlarmBook.subject(alarm.source(), names)).orElse(names.name(selector.text()));
        String text = "Snoozed " + what + " for " + DurationText.words(ms);
        Map<String, String> fields = one.map(Alarm::fields).orElseGet(HashMap::new);
        boolean replacesDefrost = Defrost.all(book).stream().anyMatch(defrost -> defrost.sensor().equals(key) && defrost.isRunning(now));
        String warnings = replacesDefrost ? "\nWarning: this snooze replaces the maintenance, and does not end when the sensor recovers."
                : warnOfReplaced(List.of(key));
        boolean isByName = !key.equals(selector.text());
        if (wantsSensorOnly || isByName) {
            fields.put(AlarmBook.SENSOR_ONLY, "true");
        }
        return new Accepted(List.of(put(key, fields, ms, text, comment)),
                text + ".\nYou are notified if there is still a problem when the snooze ends." + warnings, Set.of(names.name(key)));
    }

    private void checkKnown(Selector selector, boolean isSensorOnly) throws RuleException {
        Collection<String> known = new TreeSet<>();
        watcher.lookback.sensors().forEach(id -> known.addAll(List.of(id, names.name(id))));
        if (!isSensorOnly) {
            known.addAll(watcher.presence.known());
            known.add("group");
        }
        if (known.stream().noneMatch(selector::matches)) {
            throw RuleSubjects.unknown(isSensorOnly ? "sensor" : "sensor or host", selector, known);
        }
    }

    /**
     * Returns a warning that lists the running snoozes that new snoozes with these keys would replace, or "" if there are none. A sensor's
     * snooze can replace a host's snooze, because a host and a sensor with the same id have the same key.
     */
    private String warnOfReplaced(Collection<String> keys) {
        List<String> replaced = book.runningSnoozes(now).stream().map(old -> old.event().key()).filter(keys::contains)
                .map(this::snoozedWithHost).toList();
        return replaced.isEmpty() ? "" : "\nWarning: this replaces the earlier snooze for " + Sentences.some(replaced) + ".";
    }

    /**
     * Starts a separate maintenance window ({@link Defrost}) for each matching sensor, since each sensor recovers at its own time. If
     * {@code ms} is 0, ends the windows instead.
     */
    Accepted defrost(String subject, long ms, String comment) throws RuleException {
        watcher.refresh(now);
        Selector selector = AlarmDesk.selector(subject);
        if (ms == 0) {
            return end(selector);
        }
        Map<String, String> keys = keysByName(selector);
        checkRoom(keys.values(), "name fewer sensors, or snooze for a fixed time");
        String length = " for at most " + DurationText.words(ms);
        List<Edit> edits = new ArrayList<>();
        keys.forEach((name, key) -> edits.add(put(key, defrostFields(key, selector), ms, "Snoozed " + name + length, comment)));
        return new Accepted(edits, "Snoozed " + Sentences.many(keys.keySet()) + length + ".\n"
                + (keys.size() == 1 ? "The" : "Each") + " sensor is monitored again once it has exceeded a limit and recovered, or when"
                + " the time is up. You are notified if there is still a problem when maintenance ends."
                + " If a door was open or the sensor was silent, maintenance ends once the sensor has"
                + " been in range for " + DurationText.words(DefrostProgress.SETTLED_MS) + "."
                + warnOfReplaced(keys.values()), keys.keySet());
    }

    /**
     * Returns the logbook fields for a maintenance window, which ends once the sensor has exceeded a limit and recovered. Extending a
     * running window keeps its progress, so that a freezer need not warm up a second time for the window to end.
     */
    private Map<String, String> defrostFields(String key, Selector selector) {
        Map<String, String> fields = new HashMap<>(Map.of(Defrost.UNTIL_RECOVERED, "true", Defrost.PATTERN, selector.text()));
        Defrost.all(book).stream().filter(before -> before.sensor().equals(key) && before.isRunning(now))
                .forEach(before -> fields.putAll(Map.of(Defrost.IDENTITY, before.identity(),
                        Defrost.ELAPSED, Long.toString(now.steady() - before.began(now)))));
        return fields;
    }

    /** Returns the snooze key of each visible sensor that the selector matches, by sensor name. */
    private Map<String, String> keysByName(Selector selector) throws RuleException {
        Map<String, String> keys = new TreeMap<>();
        Set<String> known = new TreeSet<>();
        for (String id : watcher.lookback.sensors()) {
            if (!names.isHidden(id) && !book.isDiscarded(id, names)) {
                known.add(names.name(id));
                if (names.selects(selector, id)) {
                    keys.merge(names.name(id), id, (first, next) -> book.snoozes.has(next) ? next : first);
                }
            }
        }
        if (keys.isEmpty()) {
            throw RuleSubjects.unknown("sensor", selector, known);
        }
        return keys;
    }

    /**
     * Ends the snooze that is stored under the selector's {@link #key}, or, if there is none, the maintenance windows of all matching
     * sensors. In either case, also ends the maintenance windows that were started with the same selector text.
     */
    private Accepted end(Selector selector) throws RuleException {
        Set<String> keys = new LinkedHashSet<>(List.of(key(selector)));
        keys.retainAll(book.snoozes.keys());
        boolean meansDefrosts = keys.isEmpty();
        Defrost.all(book).stream().filter(defrost -> defrost.snooze().event().field(Defrost.PATTERN).equals(selector.text())
                || (meansDefrosts && names.selects(selector, defrost.sensor()))).forEach(defrost -> keys.add(defrost.sensor()));
        if (keys.isEmpty()) {
            throw RuleSubjects.unknown("snooze", selector, book.snoozes.keys());
        }
        return new Accepted(keys.stream().map(key -> book.snoozes.remove(key, "Ended the snooze for " + snoozed(key))).toList(),
                "Ended the snooze for " + Sentences.some(keys.stream().map(this::snoozedWithHost).distinct().toList()));
    }

    private String snoozedWithHost(String key) {
        boolean coversHost = watcher.presence.known().contains(key) && !AlarmBook.isSensorOnly(book.snoozes.get(key).event());
        return coversHost && !snoozed(key).equals(key) ? snoozed(key) + " and host " + key : snoozed(key);
    }

    private String snoozed(String key) {
        return AlarmBook.snoozeLabel(book.snoozes.get(key).event(), names);
    }

    /** Returns the logbook key for a snooze. A sensor's name is resolved to an id, so that the snooze survives a rename. */
    private String key(Selector selector) {
        List<String> ids = watcher.lookback.sensors();
        if (ids.contains(selector.text()) || selector.isPattern()) {
            return selector.text();
        }
        Comparator<String> preferred = Comparator.comparing(book.snoozes::has).thenComparing(id -> !names.isRetired(id));
        return ids.stream().filter(id -> names.name(id).equals(selector.text())).max(preferred).orElse(selector.text());
    }

    private void checkRoom(Collection<String> keys, String remedy) throws RuleException {
        long added = keys.stream().filter(key -> !book.snoozes.has(key)).count();
        if (added > 0 && book.snoozes.keys().size() + added > MAX_SNOOZES) {
            throw new RuleException("the group would have more than " + MAX_SNOOZES + " snoozes, which is the limit: " + remedy);
        }
    }

    private Edit put(String key, Map<String, String> fields, long ms, String summary, String comment) {
        fields.putAll(Map.of("length", Long.toString(ms), "comment", comment,
                Edit.SUMMARY, summary + (comment.isEmpty() ? "" : " (" + comment + ")")));
        fields.values().removeIf(String::isEmpty);
        return book.snoozes.put(key, fields);
    }
}
