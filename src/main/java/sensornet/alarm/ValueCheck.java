package sensornet.alarm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Judges the present under the rules about values: limits, and {@code unchanged}. */
record ValueCheck(WatchList watched, Assessment result, Now now) {
    void run() {
        for (Alarm.Kind kind : List.of(Alarm.Kind.LIMIT, Alarm.Kind.UNCHANGED)) {
            result.open(kind).forEach(open -> result.book.ruleOf(open.value().source()).ifPresent(rule -> review(open, rule)));
        }
        Map<AlarmKey, List<Breach>> breaches = new LinkedHashMap<>();
        for (WatchedSeries series : watched.counting()) {
            for (Judge judge : series.judges.all()) {
                AlarmKey key = AlarmKey.of(judge.rule.source(series.owner.id, ""), result.names);
                breach(key, series, judge).ifPresent(breach -> breaches.computeIfAbsent(key, t -> new ArrayList<>()).add(breach));
            }
            series.judges.removeIf(Judge::isIdle);
        }
        breaches.forEach(this::found);
        result.open(Alarm.Kind.LIMIT).stream().filter(open -> !result.isFound(open.value()))
                .forEach(open -> result.book.ruleOf(open.value().source()).ifPresent(rule -> noteUnsettled(open, rule)));
        watched.series().forEach(series -> series.keepWorseningsOf(result.book.raised.keys()));
    }

    /** The excursion that rings now, or that an open alarm is about. */
    private Optional<Breach> breach(AlarmKey key, WatchedSeries series, Judge known) {
        Rule rule = known.rule;
        Sample newest = series.newest();
        boolean isOpen = !result.open(key).isEmpty();
        known.noteAlarm(isOpen);
        Judge judge = known;
        if (!isOpen && known.isDoubted() && result.isDue(known.nextDecision())) {
            judge = series.judges.put(known.settleDoubt(watched.record.judge(series, rule, Now.NEVER, now)));
        }
        Excursion present = judge.present();
        if (present == null || result.isOutdated(key, series.owner.id, present.last())) {
            return Optional.empty();
        }
        if (!isOpen && series.owner.arrivals.endsInBacklog() && newest.heard() < result.book.addedAt(rule, now)) {
            return Optional.empty(); // history; rows from the rule's own time count, since a member that was away gets those in a rush too
        }
        long reached = Math.max(present.since(), result.inForceFrom(rule)) + present.neededMs();
        if (!isOpen && reached > newest.heard() + series.standsMs(now)) {
            series.awaitNextValue();
            return Optional.empty(); // nobody knows how it is by then, and the silence is told
        }
        long believed = present.believedFrom(rule, newest.arrived(), newest.arrived(), series.silence().paceMs());
        long rings = Math.max(reached, Math.max(series.settlesAt(), believed));
        result.lookAgainAt(rings);
        boolean isDue = result.isDue(rings);
        return isDue || isOpen ? Optional.of(new Breach(series, judge, present, isDue)) : Optional.empty();
    }

    /** Of several probes, the worst speaks. */
    private void found(AlarmKey key, List<Breach> breaches) {
        if (result.reserveRoom(key)) {
            Breach worst = Collections.max(breaches, Comparator.comparingDouble(one -> one.rule().excess(one.value())));
            List<LogbookEntry<Alarm>> open = result.open(key);
            result.found(worst.alarm(open.isEmpty() ? worst.excursion().since() : result.since(open.get(0)), result));
            open.stream().findFirst().ifPresent(first -> new Renewals(watched.record, result, first, breaches).review());
        }
    }

    private Stream<WatchedSeries> probes(LogbookEntry<Alarm> open, Rule rule) {
        return watched.series(open.value().source().sensor()).stream().filter(series -> series.isUnder(rule));
    }

    /** An alarm clears when every probe of its sensor is alive and good. */
    private void review(LogbookEntry<Alarm> open, Rule rule) {
        Alarm.Evidence raised = open.value().evidence();
        LogbookEntry<Alarm> ack = result.acknowledgement(result.key(open.value()));
        List<WatchedSeries> probes = probes(open, rule).toList();
        boolean areAllGood = !probes.isEmpty(); // no reading is no recovery
        double worst = raised.worst();
        for (WatchedSeries series : probes) {
            Judge judge = series.judges.of(rule);
            // This member did not see the alarm begin, or not all of its rows.
            if (judge == null || !judge.covers(open.value())
                    || judge.isDoubted() && Math.min(judge.nextDecision(), series.spans.due()) <= now.steady()) {
                judge = series.judges.put(watched.record.judge(series, rule, raised.from(), now));
                series.keepWorseningsOf(Set.of());
            }
            judge.follow(open.value());
            if (ack != null) {
                series.awaitNextValue();
            }
            long recovers = recoversAt(series, judge);
            result.lookAgainAt(recovers);
            areAllGood &= result.isDue(recovers);
            worst = rule.condition() instanceof Condition.Limits ? rule.worse(worst, judge.worstOfAlarm()) : raised.value();
        }
        if (areAllGood) {
            WatchedSeries last = Collections.max(probes, Comparator.comparingLong(series -> series.judges.of(rule).goodSince()));
            recover(open, ack, last, last.judges.of(rule), worst);
        }
    }

    /** The steady time from which that probe counts as good again, if its readings stay as they are; else {@link Now#NEVER}. */
    private long recoversAt(WatchedSeries series, Judge judge) {
        if (judge.firstGood() == null || judge.isIntermittent()) {
            return Now.NEVER;
        }
        if (!series.isAlive(now) || series.isQuiet(now)) {
            return Now.NEVER; // the last word of a failing probe is no recovery
        }
        return Math.max(series.newest().countsFrom(), judge.clearsAt());
    }

    private void recover(LogbookEntry<Alarm> open, LogbookEntry<Alarm> ack, WatchedSeries series, Judge judge, double worst) {
        Rule rule = judge.rule;
        Alarm.Evidence raised = open.value().evidence();
        Sample newest = series.newest();
        if (open.compare(rule.condition() instanceof Condition.Limits ? newest : judge.firstGood(), raised.newest()) <= 0) {
            return;
        }
        Sample covered = newest;
        if (Renewals.hasRelapsed(judge, ack)) { // a whole further excursion, which is told by itself
            covered = judge.beforeRelapse();
            series.spans.add(covered.time(), newest.time(), now.steady(), 0);
        }
        result.recovered(open, judge.goodSince(), new Alarm.Evidence(newest.value(), worst, raised.from(), covered.mark()),
                series.subject() + Sentences.recovery(rule, newest.value(), worst, result.lasted(open, judge.goodSince()), result.scale));
    }

    /** Gives the present value to an alarm whose newest reading is not bad, but has not cleared it either. */
    private void noteUnsettled(LogbookEntry<Alarm> open, Rule rule) {
        Alarm alarm = open.value();
        probes(open, rule).max(Comparator.comparingDouble(series -> rule.excess(series.newest().value())))
                .filter(series -> open.compare(series.newest(), alarm.evidence().newest()) > 0).ifPresent(series -> {
                    Sample newest = series.newest();
                    result.unsettled.put(alarm.id(), new Alarm(alarm.id(), alarm.source(), alarm.since(), alarm.lastedMs(),
                            new Alarm.Evidence(newest.value(), alarm.evidence().worst(), alarm.evidence().from(), newest.mark()),
                            Sentences.inThePast(alarm.text()) + (series.isAlive(now) ? "; now it is " : "; it was last ")
                                    + Sentences.at(newest.value(), alarm.source().quantity(), result.scale)));
                });
    }
}
