package sensornet.alarm;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Replaces an open alarm about values with a new one, which rings again, when people know something that is no longer true. That is so if
 * the value has got much worse or has passed the other limit. After an acknowledgement it is also so if the value has recovered and gone
 * bad again, or if a second probe has gone bad.
 *
 * @param all the probes of its sensor that are bad now
 * @param worst the one of them that speaks for the sensor
 */
record AlarmReraising(SeriesReader record, Assessment result, LogbookEntry<Alarm> open, List<Breach> all, Breach worst) {
    void review() {
        if (!result.isSnoozed(open.value())) {
            // The first that has news renews the alarm. With a milder value, the worst would ring again a moment later.
            all.stream().sorted(Comparator.comparing(probe -> probe != worst))
                    .filter(probe -> probe.isDue() && !result.isEnding(open.value())).forEach(this::renewIfNew);
        }
    }

    private void renewIfNew(Breach probe) {
        LogbookEntry<Alarm> ack = result.acknowledgement(result.key(open.value()));
        LogbookEntry<Alarm> seen = ack != null ? ack : result.book.lastTold(open);
        Alarm.Evidence before = seen.value().evidence();
        Excursion excursion = probe.excursion();
        if (seen.compare(excursion.last(), before.newest()) < 0) {
            return;
        }
        long otherLimitRings = otherLimitRingsAt(probe.rule(), before.value(), ack != null);
        result.lookAgainAt(otherLimitRings);
        if (result.isDue(otherLimitRings)) {
            long since = excursion.first().time() > before.newest().time() ? excursion.since() : excursion.last().heard();
            result.renew(probe.alarm(since, result), "it has passed the other limit", 0);
        } else if (hasRelapsed(probe.judge(), ack) && hadOthersRecovered(probe)) {
            result.renew(probe.alarm(excursion.since(), result), "it had recovered, and is bad again", 0);
            // No all-clear gives the worst value of the old alarm, so the check of late rows has to look for an untold peak.
            probe.series().spans.add(before.newest().time(), probe.judge().beforeRelapse().time(), result.now.steady(), 0);
        } else if (ack != null && joinsAnother(probe, ack)) {
            result.renew(worst.alarm(result.since(open), result), "another of its probes is bad too", 0);
        } else if (probe.rule().isBad(probe.series().newest().value())) {
            Worsening course = probe.series().worsening(seen, probe.rule(), () -> fromRecord(seen, probe));
            result.whenDue(course.due(), () -> renewAsWorse(probe, seen, course));
        }
    }

    private void renewAsWorse(Breach probe, LogbookEntry<Alarm> seen, Worsening course) {
        Excursion excursion = probe.excursion();
        boolean beganEarlier = hasUntoldPeak(seen, probe) && excursion.first().time() < open.value().evidence().from();
        Alarm next = probe.alarm(beganEarlier ? excursion.since() : result.since(open), result);
        result.renew(next.withText(next.sentence().then(course.remark(result.scale))), "it has got worse", 2 * Worsening.steps(open));
    }

    /** When a fridge that was too warm rings for being too cold, or the other way round; {@link Now#NEVER} if that is not the case. */
    private long otherLimitRingsAt(Rule rule, double seen, boolean isAcknowledged) {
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

    /** Whether it has recovered since that acknowledgement, which may be null, and has then been bad again. */
    static boolean hasRelapsed(Judge judge, LogbookEntry<Alarm> ack) {
        return ack != null && judge.beforeRelapse() != null && ack.compare(judge.beforeRelapse(), ack.value().evidence().newest()) > 0;
    }

    /** Whether the rest of its pair was good too, before this probe went bad. Otherwise it is still the same thaw. */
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

    /** Late rows can show one from before the message. */
    private static boolean hasUntoldPeak(LogbookEntry<Alarm> seen, Breach probe) {
        return !probe.excursion().isIntermittent() && probe.rule().isWorseBy(1, probe.excursion().worst(), seen.value().evidence().worst());
    }

    /** So a restart or a takeover loses nothing. */
    private Worsening fromRecord(LogbookEntry<Alarm> seen, Breach probe) {
        WatchedSeries series = probe.series();
        Worsening course = new Worsening(seen, probe.rule(), Worsening.steps(open));
        long from = seen.value().source().sensor().equals(series.owner.id) ? seen.value().evidence().newest().time() + 1
                : series.toSensorTime(seen.at(result.now));
        if (hasUntoldPeak(seen, probe)) {
            course.take(series.newest().withValue(probe.excursion().worst()));
        }
        if (!record.orElse(() -> record.replay(series, from, course::take), () -> false, result.now)) {
            course.take(series.newest());
        }
        return course;
    }
}
