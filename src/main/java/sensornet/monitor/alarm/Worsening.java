package sensornet.monitor.alarm;

import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.monitor.alarm.book.AlarmBook;
import sensornet.monitor.alarm.book.LogbookEntry;
import sensornet.monitor.alarm.judge.Sample;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.Spans;

/**
 * Decides when the value of an open alarm has got so much worse that the alarm must be raised again. For a freezer that was reported at
 * -14 °C, that happens as soon as it reaches -9 °C.
 *
 * <p>An acknowledged alarm gets no reminders, so its value is also compared with the best value since the acknowledgement. A freezer that
 * was acknowledged at -5 °C and cooled to -14 °C raises a new alarm at -9 °C. That value must last for the rule's delay, so that short
 * peaks are ignored.
 */
final class Worsening {
    /** The logbook field for the value at the time of an acknowledgement, which may be better than the value that the person saw. */
    static final String VALUE_AT_ACK = "present";
    /** The logbook stores the result of {@link #steps} multiplied by this factor, because the entries of release 0.4.0 hold °C. */
    static final long STEP = 5;
    private static final long MAX_STEPS = 1_024;

    /** Times a run of consecutive worse readings, which becomes due once it has lasted {@code neededMs}. */
    private static final class WorseRun {
        private final long neededMs;
        private long due = Now.NEVER;

        WorseRun(long neededMs) {
            this.neededMs = neededMs;
        }

        /**
         * Starts or continues the run if the reading is worse. Any other reading cancels the run, unless it has already lasted
         * {@code neededMs}. A run that begins and ends within one batch upload therefore still raises the alarm again.
         */
        void take(boolean isWorse, Sample sample) {
            if (isWorse) {
                due = Math.min(due, sample.heard() + neededMs);
            } else if (due > sample.heard() && neededMs > 0) {
                due = Now.NEVER;
            }
        }
    }

    private final LogbookEntry<Alarm> reported;
    private final Rule rule;
    private final long steps;
    private final double seen;
    private final WorseRun beyondSeen = new WorseRun(0);
    private final WorseRun beyondBest;
    /**
     * Detects a slow thaw. Each repeat of the alarm doubles the {@link #steps} by which the value must worsen. For this run, a single step
     * is enough if it lasts at least an hour per required step (up to a day), which rules out a brief defrost.
     */
    private final WorseRun lasting;
    private double best;
    private double newest = Double.NaN;
    /** The worst value since {@link #best}. */
    private double peak = Double.NaN;

    Worsening(LogbookEntry<Alarm> reported, Rule rule, long steps) {
        this.reported = reported;
        this.rule = rule;
        this.steps = steps;
        seen = reported.value().evidence().value();
        beyondBest = new WorseRun(rule.forMs());
        lasting = new WorseRun(Math.max(rule.forMs(), Math.min(Spans.DAY, steps * Spans.HOUR)));
        best = seen;
        improve(Alarm.number(reported.event(), VALUE_AT_ACK));
    }

    /**
     * Returns by how many steps (see {@link Rule#isWorseBy}) the value must worsen to raise the alarm again. The number doubles each time,
     * so that peaks cannot raise new alarms indefinitely.
     */
    static long steps(LogbookEntry<Alarm> open) {
        return Math.clamp(Alarm.longField(open.event(), "step") / STEP, 1, MAX_STEPS);
    }

    boolean isOf(LogbookEntry<Alarm> other, Rule itsRule) {
        return reported.event().kind().equals(other.event().kind()) && reported.value().evidence().equals(other.value().evidence())
                && rule.text().equals(itsRule.text());
    }

    private boolean isAcknowledged() {
        return reported.event().kind().equals(AlarmBook.ACK);
    }

    /** Processes the next sample. Always returns true, so that it can be the sink of {@link SeriesReader#replay}. */
    boolean take(Sample sample) {
        newest = sample.value();
        beyondSeen.take(rule.isWorseBy(steps, newest, seen), sample);
        beyondBest.take(rule.isWorseBy(steps, newest, best), sample);
        lasting.take(rule.isWorseBy(1, newest, best), sample);
        peak = rule.worse(peak, newest);
        if (due() == Now.NEVER) {
            improve(newest);
        }
        return true;
    }

    private void improve(double value) {
        if (isAcknowledged() && rule.excess(value) < rule.excess(best)) {
            best = value;
            peak = value;
        }
    }

    /** Returns the steady time at which to raise the alarm again unless the value improves first, or {@link Now#NEVER}. */
    long due() {
        return Math.min(beyondSeen.due, Math.min(beyondBest.due, lasting.due));
    }

    /** Returns the text to append to the new alarm, such as "; it was reported at -14 °C". */
    String remark(TemperatureScale scale) {
        ColumnMeaning meaning = ColumnMeaning.of(rule.quantity());
        return (isAcknowledged() ? "; it was acknowledged at " : "; it was reported at ") + meaning.reading(seen, scale)
                + (rule.isWorseBy(1, seen, best) ? ", and had been back at " + meaning.reading(best, scale) : "")
                + (rule.isWorseBy(steps, newest, best) || !rule.isWorseBy(steps, peak, best) ? ""
                        : ", and has reached " + meaning.reading(peak, scale));
    }
}
