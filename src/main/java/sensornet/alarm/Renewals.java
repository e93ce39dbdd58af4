package sensornet.alarm;

import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;

/** An acknowledgement covers only what the person saw. This finds what is new in an open alarm about values, and raises it anew. */
final class Renewals {
    /** The logbook counts the steps of an alarm in this unit, because release 0.4.0 reads them as °C. */
    private static final long STEP = 5;
    private static final long MOST_STEPS = 1_024;

    /**
     * One probe that breaks the rule now.
     *
     * @param beforeRelapse its last good reading before it went bad again after a full recovery; null if it never did
     * @param alarm makes its alarm, for a trouble that began at that steady time
     */
    record Probe(Track track, Excursion excursion, Sample beforeRelapse, boolean isDue, LongFunction<Alarm> alarm) {
    }

    private final Tracker tracker;
    private final Lookback lookback;
    private final Assessment result;
    private final Now now;

    Renewals(Tracker tracker, Lookback lookback, Assessment result) {
        this.tracker = tracker;
        this.lookback = lookback;
        this.result = result;
        this.now = result.now;
    }

    /** By how many of its rule's steps the alarm must get worse to ring anew. They double each time, so that no peak rings for ever. */
    static long steps(Stamped<Alarm> open) {
        return Math.max(1, Math.min(MOST_STEPS, Alarm.whole(open.event(), "step") / STEP));
    }

    /** Call it for each topic that is bad now. */
    void review(Topic topic, Rule rule, List<Probe> all) {
        List<Stamped<Alarm>> open = result.open(topic);
        if (!open.isEmpty() && result.isDue(result.snoozedUntil(open.get(0).value()))) {
            all.stream().filter(probe -> probe.isDue() && !result.endings.containsKey(open.get(0).value().id()))
                    .forEach(probe -> renewIfNew(open.get(0), rule, probe, all));
        }
    }

    private void renewIfNew(Stamped<Alarm> open, Rule rule, Probe probe, List<Probe> all) {
        Stamped<Alarm> ack = result.acknowledgement(result.topic(open.value()));
        Stamped<Alarm> seen = ack != null ? ack : open;
        Alarm.Evidence before = seen.value().evidence();
        Excursion excursion = probe.excursion();
        if (seen.compare(excursion.last(), before.newest()) < 0) {
            return;
        }
        if (hasChangedSides(rule, before.value(), open.value(), all)
                && (ack != null || result.isDue(open.at(now) + Assessment.FLAPPING_MS))) {
            long since = excursion.first().time() > before.newest().time() ? excursion.since() : excursion.last().heard();
            result.renew(probe.alarm().apply(since), "it has passed the other limit", 0);
        } else if (ack != null) {
            renewAcknowledged(open, ack, rule, probe, all);
        }
    }

    private void renewAcknowledged(Stamped<Alarm> open, Stamped<Alarm> ack, Rule rule, Probe probe, List<Probe> all) {
        Excursion excursion = probe.excursion();
        if (hasRelapsed(probe.beforeRelapse(), ack)) {
            result.renew(probe.alarm().apply(excursion.since()), "it had recovered, and is bad again", 0);
        } else if (excursion.since() > result.book.lastMessage(open).at(now) && all.stream().anyMatch(other -> other != probe
                && other.excursion().since() < excursion.since() && other.track().newest.heard() >= excursion.since())) {
            result.renew(probe.alarm().apply(excursion.since()), "another of its probes is bad too", 0);
        } else if (rule.condition() instanceof Condition.Limits limits && limits.isBad(probe.track().newest.value())) {
            Worsening course = course(open, ack, rule, probe.track());
            if (result.isDue(course.due())) {
                Alarm next = probe.alarm().apply(result.since(open));
                result.renew(next.withText(next.text() + course.remark(result)), "it has got worse", 2 * steps(open) * STEP);
            }
        }
    }

    private static boolean hasChangedSides(Rule rule, double seen, Alarm raised, List<Probe> all) {
        if (!(rule.condition() instanceof Condition.Limits limits)) {
            return false;
        }
        double before = limits.isBad(seen) ? seen : raised.evidence().value();
        return limits.isBad(before)
                && all.stream().allMatch(one -> one.excursion().last().value() > limits.high() != before > limits.high());
    }

    static boolean hasRelapsed(Sample beforeRelapse, Stamped<Alarm> ack) {
        return beforeRelapse != null && ack.compare(beforeRelapse, ack.value().evidence().newest()) > 0;
    }

    /** The track feeds it from now on. What came before is read from the record, so a restart or a takeover loses nothing. */
    private Worsening course(Stamped<Alarm> open, Stamped<Alarm> ack, Rule rule, Track track) {
        Worsening known = track.worsenings.get(ack.value().id());
        if (known != null && known.isOf(ack, rule)) {
            return known;
        }
        Worsening course = new Worsening(ack, rule, steps(open));
        Sample newest = track.newest;
        long from = ack.value().source().sensor().equals(track.owner.id) ? ack.value().evidence().newest().time() + 1
                : newest.time() - (newest.heard() - ack.at(now));
        if (!tracker.orElse(() -> lookback.replay(track, from, course::take), () -> false, now)) {
            course.take(newest);
        }
        track.worsenings.put(ack.value().id(), course);
        return course;
    }

    /** Call it last. It gives the present value to the alarms whose newest reading is not bad, but has not cleared them either. */
    void finish() {
        for (Stamped<Alarm> open : result.open(Alarm.Kind.LIMIT)) {
            Alarm alarm = open.value();
            Stamped<Rule> rule = result.book.rules.get(alarm.source().rule());
            if (rule != null && rule.value().condition() instanceof Condition.Limits limits
                    && !result.findings.containsKey(result.topic(alarm))) {
                tracker.tracks(alarm.source().sensor()).stream()
                        .filter(track -> track.newest != null && track.rules.onValues().contains(rule.value()))
                        .max(Comparator.comparingDouble(track -> limits.excess(track.newest.value())))
                        .filter(track -> open.compare(track.newest, alarm.evidence().newest()) > 0)
                        .ifPresent(track -> result.unsettled.put(alarm.id(), unsettled(alarm, track)));
            }
        }
        tracker.ids().forEach(id -> id.tracks.forEach(track -> track.worsenings.keySet().retainAll(result.book.acks.keys())));
    }

    private Alarm unsettled(Alarm alarm, Track track) {
        Sample newest = track.newest;
        return new Alarm(alarm.id(), alarm.source(), alarm.since(), alarm.lastedMs(),
                new Alarm.Evidence(newest.value(), alarm.evidence().worst(), alarm.evidence().from(), newest.mark()),
                Sentences.inThePast(alarm.text()) + (SilenceCheck.isAlive(track, now) ? "; now it is " : "; it was last ")
                        + Sentences.at(newest.value(), alarm.source().quantity(), result.scale));
    }
}
