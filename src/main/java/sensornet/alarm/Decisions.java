package sensornet.alarm;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
    /** A peer without a fixed id that keeps restarting is a new host each time. */
    private static final int MAX_STARTS = 500;

    private final Assessment result;
    private final AlarmBook book;
    private final AllClear allClear;
    private final Gathering gathering;
    private final Now now;
    private final List<Edit> edits = new ArrayList<>();

    Decisions(Assessment result, AllClear allClear) {
        this.allClear = allClear;
        this.gathering = new Gathering(allClear.watched(), result);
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
        result.renewals.values().forEach(renewal -> raise(renewal.alarm(), renewal.steps(), renewal.unansweredMs(), false));
        result.findings.forEach((topic, alarm) -> {
            if (result.open(topic).isEmpty() && result.isDue(result.heldUntil(alarm))) {
                raise(alarm, 0, 0, false);
            }
        });
        recall();
        if (result.hasGivenGrace()) {
            edits.add(book.graces.put(Long.toString(now.wall()), Map.of()));
        }
        book.starts.keys().stream().filter(host -> !presence.isMember(host) && !book.permanent.has(host)
                && (book.starts.keys().size() > MAX_STARTS || result.isDue(presence.went(host, now) + Spans.DAY)))
                .forEach(host -> edits.add(book.starts.forget(host)));
        forget();
        return edits;
    }

    /** Raises and clears each at once. */
    List<Edit> make(List<Assessment.Late> all) {
        for (Assessment.Late late : all) {
            raise(late.raised(), 0, 0, true);
            clear(late.ending(), true, Map.of("open", "0", "recovered", Boolean.toString(late.isFlapping()), "late", "true"));
        }
        return edits;
    }

    private void raise(Alarm alarm, long steps, long unansweredMs, boolean isLate) {
        tell(steps > 0 ? alarm.withText("It got worse: " + alarm.text()) : alarm, Notice.State.RAISED, 0, isLate, false, unansweredMs);
        Map<String, String> fields = alarm.fields();
        fields.putAll(Map.of("step", Long.toString(steps * Worsening.STEP), Notice.UNANSWERED, Long.toString(unansweredMs)));
        edits.add(book.raised.put(alarm.id(), fields));
    }

    private void clear(Alarm ending, boolean isRecovery, Map<String, String> more) {
        String objection = isRecovery ? allClear.objection(ending.source()) : "";
        Alarm alarm = ending.withText(ending.text() + objection);
        boolean isLate = more.containsKey("late");
        tell(alarm, Notice.State.CLEARED, 0, isLate, !isRecovery || !objection.isEmpty(), 0);
        Map<String, String> fields = alarm.fields();
        fields.putAll(more);
        // Rows that come later can show that it went on most of the time. That alarm has the same first reading, and needs another id.
        boolean mayGoOn = book.ruleOf(alarm.source()).filter(Judge::canBeIntermittent).isPresent();
        if (!isRecovery || mayGoOn || isLate && alarm.source().sensor().isEmpty() || result.names.ids(alarm.source().sensor()).size() > 1) {
            edits.add(book.spent.put(alarm.id(), Map.of()));
        }
        edits.add(book.cleared.put(alarm.id(), fields));
        edits.add(book.raised.forget(alarm.id()));
    }

    private void follow(Stamped<Alarm> open) {
        String id = open.value().id();
        Assessment.Ending ending = result.endings.get(id);
        Topic topic = result.topic(open.value());
        if (book.cleared.has(id)) { // the other side of a cut has cleared it
            edits.add(book.raised.forget(open.event().key()));
        } else if (ending == null) {
            if (result.open(topic).get(0) == open) {
                remind(open);
            }
        } else if (!ending.isRecovery() || result.isDue(result.allClearHeldUntil(topic)) && !allClear.waits(open.value().source())) {
            clear(ending.alarm(), ending.isRecovery(),
                    Map.of("open", Long.toString(now.steady() - open.at(now)), "recovered", Boolean.toString(ending.isRecovery())));
        }
    }

    private void remind(Stamped<Alarm> open) {
        Alarm alarm = open.value();
        if (result.acknowledgement(result.topic(alarm)) != null || !result.isInForce(alarm)) {
            return;
        }
        Stamped<Long> last = book.reminders.get(alarm.id());
        Stamped<?> told = book.lastMessage(open);
        long snoozed = result.snoozedUntil(alarm);
        // The end of an older excursion has just switched a siren off.
        boolean wasDrowned = result.cleared(result.topic(alarm))
                .anyMatch(other -> !other.event().field("late").isEmpty() && other.event().clock() > told.event().clock());
        if (result.isDue(snoozed > told.at(now) ? snoozed : told.at(now) + (wasDrowned ? 0 : REMINDER_MS))) {
            long number = last == null ? 1 : last.value() + 1;
            Alarm present = result.present(open);
            String text = (result.isFound(alarm) ? "Reminder: "
                    : "Not cleared yet, after " + result.lasted(open, now.steady()) + ": ") + present.text();
            tell(present.withText(text), Notice.State.REMINDER, number, false, false, 0);
            // A worse value stays news if people may not get this reminder. And a good moment takes nothing back.
            Alarm before = book.lastTold(open).value();
            boolean counts = result.isFound(alarm) && (number <= Notice.HOURLY_REMINDERS || book.ruleOf(alarm.source())
                    .filter(rule -> rule.excess(present.evidence().value()) < rule.excess(before.evidence().value())).isPresent());
            Map<String, String> fields = (counts ? present : before).withText(text).fields();
            fields.put("number", Long.toString(number));
            edits.add(book.reminders.put(alarm.id(), fields));
        }
    }

    /** Once a day people are told what is acknowledged and still open. Those due within half a day join in, so that it is one message. */
    private void recall() {
        Map<Stamped<Alarm>, Long> told = new LinkedHashMap<>();
        for (Stamped<Alarm> open : book.raised.all()) {
            Alarm alarm = open.value();
            Stamped<Alarm> ack = book.acks.get(alarm.id());
            if (ack != null && !result.isEnding(alarm) && result.isInForce(alarm)
                    && result.isAwake(alarm)) {
                told.put(open, (book.lasting.has(alarm.id()) ? book.lasting.get(alarm.id()) : ack).at(now));
            }
        }
        if (!told.isEmpty() && result.isDue(Collections.min(told.values()) + Spans.DAY)) {
            told.values().removeIf(at -> now.steady() - at < Spans.DAY / 2);
            told.keySet().forEach(open -> edits.add(book.lasting.put(open.value().id(), Map.of("text", result.present(open).text()
                    + "; acknowledged by " + book.acks.get(open.value().id()).event().author()))));
        }
    }

    private void tell(Alarm alarm, Notice.State state, long number, boolean isLate, boolean isUnresolved, long unansweredMs) {
        Alarm.Source source = alarm.source();
        double value = alarm.evidence().value();
        long waitMs = isLate || isUnresolved || state == Notice.State.REMINDER ? 0
                : state == Notice.State.RAISED ? gathering.forAlarm(alarm) : gathering.forAllClear(alarm);
        edits.add(new Notice(alarm.id(), state, number, source.rule(), source.sensor(), source.host(),
                Double.isNaN(value) ? null : BigDecimal.valueOf(value), alarm.since(), alarm.text(), source.channel(), isLate,
                isUnresolved, waitMs, unansweredMs).edit());
    }

    /** The logbook keeps in memory whatever is not removed. */
    private void forget() {
        Set<String> current = new HashSet<>(book.raised.keys());
        result.findings.values().forEach(finding -> current.add(finding.id()));
        for (Register<?> register : List.of(book.cleared, book.reminders, book.acks, book.lasting)) {
            for (Stamped<?> value : register.all()) {
                if (!current.contains(value.event().key()) && result.isDue(value.at(now) + Alarm.FLAPPING_MS)) {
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
        book.graces.all().stream().filter(grace -> result.isDue(grace.at(now) + Grace.REMEMBERED_MS))
                .forEach(grace -> edits.add(book.graces.forget(grace.value())));
        for (Stamped<Long> snooze : book.snoozes.all()) {
            if (result.isDue(snooze.at(now) + snooze.value()) && !result.owedSnoozes.contains(snooze.event().key())) {
                edits.add(book.snoozes.remove(snooze.event().key(),
                        "The snooze for " + AlarmBook.snoozed(snooze.event(), result.names) + " has ended"));
            }
        }
    }
}
