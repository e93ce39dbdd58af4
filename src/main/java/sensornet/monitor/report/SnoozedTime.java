package sensornet.monitor.report;

import static sensornet.monitor.report.ReportText.isolated;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sensornet.base.text.DurationText;
import sensornet.base.text.MessageText;
import sensornet.monitor.catalog.Note;
import sensornet.monitor.export.NamedSensor;

/**
 * The part of an excursion or gap during which all of the sensor's alarms were snoozed. Only snoozes and notes entered at the time count,
 * so that nobody can excuse an incident afterwards.
 *
 * @param snoozes the snoozes that apply, ordered by start time
 * @param uncoveredMs the duration that no snooze covered
 */
record SnoozedTime(NamedSensor sensor, List<Snooze> snoozes, long end, long lengthMs, long uncoveredMs) {
    /** A note counts as a snooze's reason only if written within this time of the snooze's start, and before the incident ended. */
    private static final long NOTE_WINDOW_MS = 30 * 60_000;
    /** The tolerance for timestamps in whole seconds, which can make a reading appear older than a snooze that preceded it. */
    private static final long ROUNDING_MS = 1_000;
    /**
     * A snooze that covers less than this much at the start of a longer incident is ignored. For example, a too-cold excursion that ends a
     * defrost overlaps that defrost briefly, but is not explained by it.
     */
    private static final long MIN_OVERLAP_MS = 5_000;
    private static final int MAX_NAMED = 3;
    private static final int MAX_REASON = 500;

    static SnoozedTime of(List<Snooze> all, NamedSensor sensor, long start, long end) {
        List<Snooze> own = new ArrayList<>();
        long uncoveredMs = 0;
        long reached = start;
        for (Snooze snooze : all.stream().sorted(Comparator.comparingLong(Snooze::from)).toList()) {
            if (snooze.suppressedAllOf(sensor, start, end)) {
                own.add(snooze);
                uncoveredMs += Math.max(0, snooze.from() - reached);
                reached = Math.max(reached, snooze.to());
            }
        }
        if (reached - start < MIN_OVERLAP_MS && end - reached > MIN_OVERLAP_MS) {
            return new SnoozedTime(sensor, List.of(), end, end - start, end - start);
        }
        return new SnoozedTime(sensor, own, end, end - start, uncoveredMs + Math.max(0, end - reached));
    }

    boolean isWhole() {
        return !snoozes.isEmpty() && uncoveredMs < ROUNDING_MS;
    }

    /** Returns HTML such as "Its alarms were snoozed by Anna (“defrost”) for 3 h of that time." Requires at least one snooze. */
    String sentence() {
        List<String> who = snoozes.stream().map(snooze -> isolated(snooze.author())
                + reason(snooze).map(why -> " (“" + isolated(why) + "”)").orElse("")).distinct().toList();
        return "Its alarms were snoozed by " + ReportText.listed(who.stream().limit(MAX_NAMED).toList())
                + (who.size() > MAX_NAMED ? ", among others," : "")
                + (isWhole() ? " for all of that time." : " for " + DurationText.words(lengthMs - uncoveredMs) + " of that time.");
    }

    private Optional<String> reason(Snooze snooze) {
        if (!snooze.comment().isEmpty()) {
            return Optional.of(snooze.comment());
        }
        long from = snooze.from() - NOTE_WINDOW_MS;
        long to = Math.min(snooze.from() + NOTE_WINDOW_MS, Math.min(snooze.to(), end));
        return sensor.notes().stream().filter(note -> note.author().equals(snooze.author()) && note.touches(from, snooze.to()))
                .filter(note -> note.written() >= from && note.written() < to).map(Note::text).findFirst()
                .map(text -> MessageText.line(text, MAX_REASON));
    }
}
