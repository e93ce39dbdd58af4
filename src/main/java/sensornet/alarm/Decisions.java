package sensornet.alarm;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sensornet.logbook.Edit;

/**
 * Turns an assessment into the watcher's edits of the logbook. A message always stands before the edit that records it: after a crash
 * between the two, the next watcher decides the same again, and the message's key makes it count once.
 */
final class Decisions {
    static final long REMINDER_MS = Spans.HOUR;
    /** Longer than a message is kept for a channel that fails. */
    private static final long SPENT_MS = 8 * Spans.DAY;
    private static final int MAX_SPENT = 500;

    private final Assessment result;
    private final AlarmBook book;
    private final Now now;
    private final List<Edit> edits = new ArrayList<>();

    Decisions(Assessment result) {
        this.result = result;
        this.book = result.book;
        this.now = result.now;
    }

    /** @param missed the absent hosts whose going has to be remembered */
    List<Edit> make(Presence presence, List<String> missed) {
        for (String host : missed) {
            if (!book.gone.has(host)) {
                edits.add(book.gone.put(host, Map.of("lasted", Long.toString(now.steady() - presence.went(host, now)),
                        Edit.SUMMARY, "Host " + host + " is gone")));
            }
        }
        book.gone.keys().stream().filter(presence::isMember).forEach(host -> edits.add(book.gone.remove(host,
                "Host " + host + " is back")));
        book.raised.all().forEach(this::follow);
        result.findings.forEach((topic, finding) -> {
            Alarm alarm = finding.alarm();
            if (result.open(topic).isEmpty() && result.isDue(result.heldUntil(alarm.source()))) {
                tell(alarm, Notice.State.RAISED, 0);
                edits.add(book.raised.put(alarm.id(), alarm.fields()));
            }
        });
        forget();
        return edits;
    }

    private void follow(Stamped<Alarm> open) {
        String id = open.value().id();
        Assessment.Ending ending = result.endings.get(id);
        Topic topic = result.topic(open.value());
        if (book.cleared.has(id)) { // the other side of a cut has cleared it
            edits.add(book.raised.forget(open.event().key()));
        } else if (ending == null) {
            if (result.open(topic).get(0) == open) {
                remind(open, result.findings.get(topic));
            }
        } else if (!ending.isRecovery() || result.isDue(result.allClearHeldUntil(topic))) {
            Alarm alarm = ending.alarm();
            tell(alarm, Notice.State.CLEARED, 0);
            Map<String, String> fields = alarm.fields();
            fields.put("open", Long.toString(now.steady() - open.at(now)));
            fields.put("recovered", Boolean.toString(ending.isRecovery()));
            if (!ending.isRecovery() || result.names.ids(alarm.source().sensor()).size() > 1) {
                edits.add(book.spent.put(id, Map.of()));
            }
            edits.add(book.cleared.put(id, fields));
            edits.add(book.raised.forget(open.event().key()));
        }
    }

    /** @param finding null if the newest reading is not bad, but has not cleared it either */
    private void remind(Stamped<Alarm> open, Assessment.Finding finding) {
        Alarm alarm = open.value();
        Stamped<Rule> rule = book.rules.get(alarm.source().rule());
        if (result.open(result.topic(alarm)).stream().anyMatch(twin -> book.acks.has(twin.value().id()))
                || rule != null && !result.isDue(result.inForceFrom(rule.value(), now.steady()))) {
            return;
        }
        Stamped<Long> last = book.reminders.get(alarm.id());
        long told = (last == null ? open : last).at(now);
        long snoozed = book.snoozedUntil(alarm.source(), result.names, now);
        if (result.isDue(snoozed > told ? snoozed : told + REMINDER_MS)) {
            long number = last == null ? 1 : last.value() + 1;
            String text = finding != null ? "Reminder: " + finding.alarm().text() : "Not cleared yet, after "
                    + result.lasted(open, now.steady()) + ": " + alarm.text().replaceFirst(" is at ", " was at ");
            tell(new Alarm(alarm.id(), alarm.source(), alarm.since(), 0, finding == null ? alarm.evidence() : finding.alarm().evidence(),
                    text),
                    Notice.State.REMINDER, number);
            edits.add(book.reminders.put(alarm.id(), Map.of("number", Long.toString(number), Edit.SUMMARY, text)));
        }
    }

    private void tell(Alarm alarm, Notice.State state, long number) {
        Alarm.Source source = alarm.source();
        double value = alarm.evidence().value();
        edits.add(new Notice(alarm.id(), state, number, source.rule(), source.sensor(), source.host(),
                Double.isNaN(value) ? null : BigDecimal.valueOf(value), alarm.since(), alarm.text(), source.channel()).edit());
    }

    /** The logbook keeps in memory whatever is not removed. */
    private void forget() {
        Set<String> current = new HashSet<>(book.raised.keys());
        result.findings.values().forEach(finding -> current.add(finding.alarm().id()));
        for (Register<?> register : List.of(book.cleared, book.reminders, book.acks)) {
            for (Stamped<?> value : register.all()) {
                if (!current.contains(value.event().key()) && result.isDue(value.at(now) + Assessment.FLAPPING_MS)) {
                    edits.add(register.forget(value.event().key()));
                }
            }
        }
        int surplus = book.spent.keys().size() - MAX_SPENT;
        for (Stamped<String> spent : book.spent.all()) {
            if (surplus-- > 0 || result.isDue(spent.at(now) + SPENT_MS)) {
                edits.add(book.spent.forget(spent.value()));
            }
        }
        for (Stamped<Long> snooze : book.snoozes.all()) {
            if (result.isDue(snooze.at(now) + snooze.value())) {
                edits.add(book.snoozes.remove(snooze.event().key(), "The snooze for " + snooze.event().key() + " has ended"));
            }
        }
    }
}
