package sensornet.monitor.alarm;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.monitor.alarm.book.LogbookEntry;
import sensornet.monitor.alarm.judge.Excursion;
import sensornet.monitor.alarm.judge.Judge;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Condition;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;

/**
 * Replaces an open value alarm with a new one, so that users are notified again when their information is out of date. This happens if the
 * value has become much worse or has crossed the opposite limit. After an acknowledgement, it also happens if a second probe has gone bad,
 * or if the value has recovered and gone bad again. The latter also applies to an alarm that ended elsewhere, and that a merge reopened.
 *
 * @param all the sensor's probes that currently break the rule
 * @param worst the probe among them that represents the sensor
 */
record AlarmReraising(SeriesReader reader, Assessment result, LogbookEntry<Alarm> open, List<Breach> all, Breach worst) {
    void review() {
        if (!result.isSnoozed(open.value())) {
            // Try the probe with the worst value first. If another probe raised the new alarm, the worst probe would raise yet another one
            // a moment later.
            all.stream().sorted(Comparator.comparing(probe -> probe != worst))
                    .filter(probe -> probe.isDue() && !result.isEnding(open.value())).forEach(this::renewIfNew);
        }
    }

    private void renewIfNew(Breach probe) {
        LogbookEntry<Alarm> ack = result.acknowledgement(result.key(open.value()));
        LogbookEntry<Alarm> seen = ack != null ? ack : result.book.lastReported(open);
        Alarm.Evidence before = seen.value().evidence();
        Excursion excursion = probe.excursion();
        if (seen.compare(excursion.last(), before.newest()) < 0) {
            return;
        }
        long raiseAt = otherLimitRaiseAt(probe.rule(), before.value(), ack != null);
        result.lookAgainAt(raiseAt);
        boolean isSettled = ack != null || hasEndedElsewhere();
        if (result.isDue(raiseAt)) {
            long since = excursion.first().time() > before.newest().time() ? excursion.since() : excursion.last().heard();
            result.renew(probe.alarm(since, result), "it has passed the other limit", 0);
        } else if (isSettled && hasRelapsed(probe.judge(), seen) && hadOthersRecovered(probe)) {
            result.renew(probe.alarm(excursion.since(), result), "it had recovered, and is bad again", 0);
            // An all-clear normally reports the worst value, but the replaced alarm gets none. So have LateCheck search for an unreported
            // peak between the acknowledged reading and the relapse.
            probe.series().spans.add(before.newest().time(), probe.judge().beforeRelapse().time(), result.now.steady(), 0);
        } else if (ack != null && joinsAnother(probe, ack)) {
            result.renew(worst.alarm(result.since(open), result), "another of its probes is bad too", 0);
        } else if (probe.rule().isBad(probe.series().newest().value())) {
            Worsening worsening = probe.series().worsening(seen, probe.rule(), () -> fromHistory(seen, probe));
            result.whenDue(worsening.due(), () -> renewAsWorse(probe, seen, worsening));
        }
    }

    /** Returns whether the other side of a network partition has raised and ended the same alarm. */
    private boolean hasEndedElsewhere() {
        return result.book.usedIds.has(open.value().id());
    }

    private void renewAsWorse(Breach probe, LogbookEntry<Alarm> seen, Worsening worsening) {
        Excursion excursion = probe.excursion();
        boolean beganEarlier = hasMissedPeak(seen, probe) && excursion.first().time() < open.value().evidence().from();
        Alarm next = probe.alarm(beganEarlier ? excursion.since() : result.since(open), result);
        result.renew(next.withText(next.sentence().then(worsening.remark(result.scale))), "it has got worse", 2 * Worsening.steps(open));
    }

    /**
     * Returns the steady time at which to raise a new alarm because the value has crossed the opposite limit, as when a fridge that was too
     * warm becomes too cold. Returns {@link Now#NEVER} if that has not happened.
     */
    private long otherLimitRaiseAt(Rule rule, double seen, boolean isAcknowledged) {
        if (!hasChangedSides(rule, seen)) {
            return Now.NEVER;
        }
        return isAcknowledged ? Now.LONG_AGO : open.at(result.now) + Alarm.FLAPPING_MS;
    }

    private boolean hasChangedSides(Rule rule, double seen) {
        double before = rule.isBad(seen) ? seen : open.value().evidence().value();
        if (!(rule.condition() instanceof Condition.Limits limits) || !limits.isBad(before)) {
            return false;
        }
        Predicate<Breach> isTooHigh = probe -> probe.value() > limits.high();
        boolean wasTooHigh = before > limits.high();
        return wasTooHigh ? all.stream().noneMatch(isTooHigh) : all.stream().allMatch(isTooHigh);
    }

    /** Returns whether the series has recovered and gone bad again since the acknowledgement. Returns false if {@code ack} is null. */
    static boolean hasRelapsed(Judge judge, LogbookEntry<Alarm> ack) {
        return ack != null && judge.beforeRelapse() != null && ack.compare(judge.beforeRelapse(), ack.value().evidence().newest()) > 0;
    }

    /**
     * Returns whether the sensor's other probes had also recovered before this probe went bad again. If not, the sensor as a whole never
     * recovered.
     */
    private boolean hadOthersRecovered(Breach probe) {
        long lastGood = probe.judge().beforeRelapse().heard();
        Stream<WatchedSeries> partners = probe.series().owner.sensor().allSeries().filter(other -> other.owner != probe.series().owner)
                .filter(other -> other.owner.isPaired() || other.owner.leftPairAt(result.now) > lastGood);
        return partners.map(other -> other.judges.of(probe.rule())).filter(Objects::nonNull)
                .allMatch(judge -> judge.firstGood() != null && judge.clearsAt() <= lastGood);
    }

    private boolean joinsAnother(Breach probe, LogbookEntry<Alarm> ack) {
        long since = probe.excursion().since();
        boolean overlaps = all.stream().anyMatch(other -> other.excursion().since() < since && other.series().newest().heard() >= since);
        return since > result.book.lastMessage(open).at(result.now) && (overlaps || hasRelapsed(probe.judge(), ack));
    }

    /** Returns whether the excursion has a much worse peak than users have seen. Rows that arrive late can reveal such a peak. */
    private static boolean hasMissedPeak(LogbookEntry<Alarm> seen, Breach probe) {
        return !probe.excursion().isIntermittent() && probe.rule().isWorseBy(1, probe.excursion().worst(), seen.value().evidence().worst());
    }

    /**
     * Works out whether the value has become much worse since users last saw it, by replaying the stored readings from then on. This host
     * may not have tracked those readings, for example if it has just restarted.
     */
    private Worsening fromHistory(LogbookEntry<Alarm> seen, Breach probe) {
        WatchedSeries series = probe.series();
        Worsening worsening = new Worsening(seen, probe.rule(), Worsening.steps(open));
        long from = seen.value().source().sensor().equals(series.owner.id) ? seen.value().evidence().newest().time() + 1
                : series.toSensorTime(seen.at(result.now));
        if (hasMissedPeak(seen, probe)) {
            worsening.take(series.newest().withValue(probe.excursion().worst()));
        }
        if (!reader.orElse(() -> reader.replay(series, from, worsening::take), () -> false, result.now)) {
            worsening.take(series.newest());
        }
        return worsening;
    }
}
