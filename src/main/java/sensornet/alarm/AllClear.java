package sensornet.alarm;

import java.util.List;
import java.util.stream.Stream;

/** One trouble can end while another goes on. This keeps the words "All clear" for sensors that are alive and within all their limits. */
record AllClear(WatchList watched, HostPresence presence, Assessment result) {
    /** The message that a host is back waits so long for its sensors. */
    private static final long WAIT_MS = 10_000;

    /** Runs the action, unless the alarm is about a host whose sensors may be heard in a moment. */
    void whenHostIsHeard(Alarm.Source source, Runnable action) {
        if (source.host().isEmpty() || hasHeardAllSensors(source)) {
            action.run();
        } else {
            awaitSensors(source);
            result.whenDue(presence.came(source.host()) + WAIT_MS, action);
        }
    }

    boolean hasHeardAllSensors(Alarm.Source source) {
        return concerned(source).noneMatch(series -> series.isQuiet(result.now));
    }

    /** Lets the next reading of each sensor that has not been heard yet lead to a step. */
    void awaitSensors(Alarm.Source source) {
        concerned(source).filter(series -> series.isQuiet(result.now)).forEach(WatchedSeries::awaitNextValue);
    }

    /** What is still wrong, to be added to the sentence; empty if all is clear. */
    String objection(Alarm.Source source) {
        List<String> all = concerned(source).map(series -> objection(source, series))
                .filter(text -> !text.isEmpty()).distinct().toList();
        if (all.isEmpty()) {
            return "";
        }
        return "; but " + all.get(0) + (all.size() > 1 ? ", and more is wrong" : "");
    }

    private Stream<WatchedSeries> concerned(Alarm.Source source) {
        if (!source.sensor().isEmpty()) {
            return watched.series(source.sensor()).stream();
        }
        return watched.counting().stream().filter(series -> source.kind() != Alarm.Kind.DISK
                && (source.host().isEmpty() ? !result.book.retired.has(series.owner.host()) : source.host().equals(series.owner.host())));
    }

    private String objection(Alarm.Source ended, WatchedSeries series) {
        // One living probe shows that a thaw is over. The silence of the other has an alarm of its own.
        boolean isExcused = ended.kind() == Alarm.Kind.LIMIT && series.isCovered(result.now);
        if (series.isQuiet(result.now) && !isExcused) {
            return series.subject() + " has given no value since " + result.clock(series.lastSign().heard());
        }
        return series.brokenLimits(result.now).findFirst().map(rule -> series.subject() + " is "
                + Sentences.passed(rule, series.newest().value(), result.scale)).orElse("");
    }
}
