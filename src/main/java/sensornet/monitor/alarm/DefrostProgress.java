package sensornet.monitor.alarm;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.monitor.alarm.RangeHistory.Level;
import sensornet.monitor.alarm.RangeHistory.Run;
import sensornet.monitor.alarm.RangeHistory.Side;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Spans;

/**
 * Combines the {@link RangeHistory} of a sensor's probes to track the progress of its {@code Defrost}. All times are steady times.
 *
 * @param runs the runs of all probes since the defrost began, sorted by start time
 */
record DefrostProgress(List<Run> runs, long began) {
    static final long SETTLED_MS = 2 * Spans.HOUR;

    static DefrostProgress of(List<WatchedSeries> probes, long began, SeriesReader reader, Now now) {
        return new DefrostProgress(probes.stream().flatMap(series -> series.rangeHistory(began, reader, now).runsAfter(began))
                .sorted(Comparator.comparingLong(Run::from)).toList(), began);
    }

    boolean hasLeftRange() {
        return runs.stream().anyMatch(run -> run.worst().side() != Side.WITHIN);
    }

    /** Returns when the sensor first completed two hours in range after an excursion or a silence, or else {@link Now#NEVER}. */
    long settlesAt() {
        long liveUntil = began;
        long settles = Now.NEVER;
        for (Run run : runs) {
            if (settles <= Math.min(run.from(), liveUntil)) {
                return settles;
            }
            boolean isFirstDisturbance = settles == Now.NEVER;
            boolean wereAllSilent = run.from() > liveUntil;
            if (run.worst().side() != Side.WITHIN) {
                settles = isFirstDisturbance ? run.to() + SETTLED_MS : Math.max(settles, run.to() + SETTLED_MS);
            } else if (wereAllSilent || (isFirstDisturbance && endsSilence(run))) {
                // If other probes kept reporting, a probe's return from silence may start the two-hour wait but not restart it. This keeps
                // a loose cable from restarting the wait again and again.
                settles = run.from() + SETTLED_MS;
            }
            liveUntil = Math.max(liveUntil, run.to());
        }
        return settles <= liveUntil ? settles : Now.NEVER;
    }

    /**
     * Returns whether a value has crossed one limit and later the opposite limit, as when a defrosted fridge becomes too cold.
     *
     * <p>A silence counts as a warm phase, because the fridge may have been switched off. If a fridge is too cold before any warm phase,
     * that is ignored: the compressor was still running, or the overcooling is the reason for the defrost.
     */
    boolean hasPassedOppositeLimit() {
        Map<String, Side> firstSides = new HashMap<>();
        boolean wasSilent = false;
        for (Run run : runs) {
            Level level = run.worst();
            wasSilent |= endsSilence(run);
            boolean wasWarm = wasSilent || firstSides.containsValue(Side.ABOVE);
            if (level.isOvercooled() && !wasWarm) {
                continue;
            }
            if (level.side() != Side.WITHIN) {
                Side first = firstSides.computeIfAbsent(level.rule().quantity(), quantity -> level.side());
                if (level.side() != first || (wasSilent && level.isOvercooled())) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean endsSilence(Run run) {
        return run.followsSilence() && run.from() > began;
    }

    Optional<Level> worst() {
        return runs.stream().map(Run::worst).filter(level -> level.rule().kind() == Alarm.Kind.LIMIT).max(Level.BY_EXCESS);
    }
}
