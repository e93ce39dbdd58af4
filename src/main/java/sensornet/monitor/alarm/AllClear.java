package sensornet.monitor.alarm;

import java.util.List;
import java.util.stream.Stream;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Sentences;

/**
 * Checks whether anything else is still wrong when an alarm ends. A message may say "All clear" only if the affected sensors are reporting
 * and within all their limits.
 */
record AllClear(WatchList watched, HostPresence presence, Assessment result) {
    /** How long the message that a host is back waits for the host's sensors to report. */
    private static final long WAIT_MS = 10_000;

    /**
     * Runs the action, unless the alarm's host has just returned and its sensors have yet to report. In that case, only schedules another
     * check for when they report or {@link #WAIT_MS} has passed.
     */
    void whenHostIsHeard(Alarm.Source source, Runnable action) {
        if (source.host().isEmpty() || hasHeardAllSensors(source)) {
            action.run();
        } else {
            awaitSensors(source);
            result.whenDue(presence.joinedAt(source.host()) + WAIT_MS, action);
        }
    }

    boolean hasHeardAllSensors(Alarm.Source source) {
        return affected(source).noneMatch(series -> series.isQuiet(result.now));
    }

    /** Arranges for the alarm checks to run as soon as a silent sensor that this alarm affects reports again. */
    void awaitSensors(Alarm.Source source) {
        affected(source).filter(series -> series.isQuiet(result.now)).forEach(WatchedSeries::awaitNextValue);
    }

    /** Returns a "; but ..." clause that says what is still wrong, or an empty string if all is clear. */
    String caveat(Alarm.Source source) {
        List<String> all = affected(source).map(series -> caveat(source, series))
                .filter(text -> !text.isEmpty()).distinct().toList();
        if (all.isEmpty()) {
            return "";
        }
        return "; but " + all.get(0) + (all.size() > 1 ? ", and more is wrong" : "");
    }

    private Stream<WatchedSeries> affected(Alarm.Source source) {
        if (!source.sensor().isEmpty()) {
            return watched.series(source.sensor()).stream();
        }
        return watched.activeSeries().stream().filter(series -> source.kind() != Alarm.Kind.DISK
                && (source.host().isEmpty() ? !result.book.retired.has(series.owner.host()) : source.host().equals(series.owner.host())));
    }

    private String caveat(Alarm.Source ended, WatchedSeries series) {
        // One working probe is enough to show that an excursion is over. The other probe's silence raises its own alarm.
        boolean isExcused = ended.kind() == Alarm.Kind.LIMIT && series.isCovered(result.now);
        if (series.isQuiet(result.now) && !isExcused) {
            return series.subject() + " has given no value since " + result.clock(series.lastSign().heard());
        }
        return series.brokenLimits(result.now).findFirst().map(rule -> series.subject() + " is "
                + Sentences.violation(rule, series.newest().value(), result.scale)).orElse("");
    }
}
