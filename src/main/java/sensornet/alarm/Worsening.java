package sensornet.alarm;

import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.quantity.TemperatureScale;

/**
 * Says when the probe of an open alarm has got so much worse that it must ring again. A freezer that was reported at -14 °C does so at once
 * when it reaches -9 °C.
 *
 * <p>An acknowledged alarm gets no reminders, so there the best value since the acknowledgement counts too. A freezer that was acknowledged
 * at -5 °C and came down to -14 °C rings again at -9 °C. That has to last for the rule's delay, so that a short peak does not ring.
 */
final class Worsening {
    /** The field of an acknowledgement with the value at that moment, which may be better than the one that the person saw. */
    static final String PRESENT = "present";
    /** The logbook counts the steps of an alarm in this unit, because release 0.4.0 reads them as °C. */
    static final long STEP = 5;
    private static final long MOST_STEPS = 1_024;

    /** A run of readings that are worse, and count if they last. */
    private static final class WorseRun {
        private final long neededMs;
        private long due = Now.NEVER;

        WorseRun(long neededMs) {
            this.neededMs = neededMs;
        }

        /** One that has lasted stays, for it may lie inside an upload. */
        void take(boolean isWorse, Sample sample) {
            if (isWorse) {
                due = Math.min(due, sample.heard() + neededMs);
            } else if (due > sample.heard() && neededMs > 0) {
                due = Now.NEVER;
            }
        }
    }

    private final LogbookEntry<Alarm> told;
    private final Rule rule;
    private final long steps;
    private final double seen;
    private final WorseRun beyondSeen = new WorseRun(0);
    private final WorseRun beyondBest;
    /** Doubled steps must not hide a thaw: a single one does, if it lasts for longer than any defrost. */
    private final WorseRun lasting;
    private double best;
    private double newest = Double.NaN;
    /** The worst value since {@link #best}. */
    private double peak = Double.NaN;

    Worsening(LogbookEntry<Alarm> told, Rule rule, long steps) {
        this.told = told;
        this.rule = rule;
        this.steps = steps;
        seen = told.value().evidence().value();
        beyondBest = new WorseRun(rule.forMs());
        lasting = new WorseRun(Math.max(rule.forMs(), Math.min(Spans.DAY, steps * Spans.HOUR)));
        best = seen;
        improve(Alarm.number(told.event(), PRESENT));
    }

    /** By how many of its rule's steps the alarm must get worse to ring anew. They double each time, so that no peak rings for ever. */
    static long steps(LogbookEntry<Alarm> open) {
        return Math.max(1, Math.min(MOST_STEPS, Alarm.whole(open.event(), "step") / STEP));
    }

    boolean isOf(LogbookEntry<Alarm> other, Rule itsRule) {
        return told.event().kind().equals(other.event().kind()) && told.value().evidence().equals(other.value().evidence())
                && rule.text().equals(itsRule.text());
    }

    private boolean isAcknowledged() {
        return told.event().kind().equals(AlarmBook.ACK);
    }

    /** Takes the next reading, and wants more. */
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

    /** The steady time from which it is worse, unless a reading says otherwise before; {@link Now#NEVER} if it is not. */
    long due() {
        return Math.min(beyondSeen.due, Math.min(beyondBest.due, lasting.due));
    }

    /** What the new alarm adds to its sentence. */
    String remark(TemperatureScale scale) {
        ColumnMeaning meaning = ColumnMeaning.of(rule.quantity());
        return (isAcknowledged() ? "; it was acknowledged at " : "; it was reported at ") + meaning.reading(seen, scale)
                + (rule.isWorseBy(1, seen, best) ? ", and had been back at " + meaning.reading(best, scale) : "")
                + (rule.isWorseBy(steps, newest, best) || !rule.isWorseBy(steps, peak, best) ? ""
                        : ", and has reached " + meaning.reading(peak, scale));
    }
}
