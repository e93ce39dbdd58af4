package sensornet.alarm;

/**
 * Follows one probe from an acknowledgement on, and says when it has got worse. Beyond the value that the person saw, that is at once.
 * From a better value in between it has to last for the rule's {@code for}, since the owner has said that a shorter peak is no news.
 */
final class Worsening {
    /** The field of an acknowledgement with the value at that moment, which may be better than the one that the person saw. */
    static final String PRESENT = "present";

    /** A run of readings that are worse, and count if they last. */
    private static final class Spell {
        private final long neededMs;
        private long due = Long.MAX_VALUE;

        Spell(long neededMs) {
            this.neededMs = neededMs;
        }

        /** One that has lasted stays, for it may lie inside an upload. */
        void take(boolean isWorse, Sample sample) {
            if (isWorse) {
                due = Math.min(due, sample.heard() + neededMs);
            } else if (due > sample.heard() && neededMs > 0) {
                due = Long.MAX_VALUE;
            }
        }
    }

    private final Stamped<Alarm> ack;
    private final Rule rule;
    private final Condition.Limits limits;
    private final long steps;
    private final double seen;
    private final Spell beyondSeen = new Spell(0);
    private final Spell beyondBest;
    /** Doubled steps must not hide a thaw: a single one does, if it lasts for longer than any defrost. */
    private final Spell lasting;
    private double best;
    private double newest = Double.NaN;
    /** The worst value since {@link #best}. */
    private double peak = Double.NaN;

    /** @param steps see {@link Renewals#steps} */
    Worsening(Stamped<Alarm> ack, Rule rule, long steps) {
        this.ack = ack;
        this.rule = rule;
        this.steps = steps;
        limits = (Condition.Limits) rule.condition();
        seen = ack.value().evidence().value();
        beyondBest = new Spell(rule.forMs());
        lasting = new Spell(Math.max(rule.forMs(), Math.min(Spans.DAY, steps * Spans.HOUR)));
        best = seen;
        improve(Alarm.number(ack.event(), PRESENT));
    }

    boolean isOf(Stamped<Alarm> other, Rule itsRule) {
        return ack.event().id().equals(other.event().id()) && rule.text().equals(itsRule.text());
    }

    /** Takes the next reading, and wants more. */
    boolean take(Sample sample) {
        newest = sample.value();
        beyondSeen.take(rule.isWorseBy(steps, newest, seen), sample);
        beyondBest.take(rule.isWorseBy(steps, newest, best), sample);
        lasting.take(rule.isWorseBy(1, newest, best), sample);
        peak = limits.worse(peak, newest);
        if (due() == Long.MAX_VALUE) {
            improve(newest);
        }
        return true;
    }

    private void improve(double value) {
        if (limits.excess(value) < limits.excess(best)) {
            best = value;
            peak = value;
        }
    }

    /** The steady time from which it is worse, unless a reading says otherwise before; {@link Long#MAX_VALUE} if it is not. */
    long due() {
        return Math.min(beyondSeen.due, Math.min(beyondBest.due, lasting.due));
    }

    /** What the new alarm adds to its sentence. */
    String remark(Assessment result) {
        return "; it was acknowledged at " + result.amount(seen, rule.quantity())
                + (rule.isWorseBy(1, seen, best) ? ", and had been back at " + result.amount(best, rule.quantity()) : "")
                + (rule.isWorseBy(steps, newest, best) || !rule.isWorseBy(steps, peak, best) ? ""
                        : ", and has reached " + result.amount(peak, rule.quantity()));
    }
}
