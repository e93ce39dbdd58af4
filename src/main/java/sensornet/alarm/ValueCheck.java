package sensornet.alarm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Judges the present under the rules about values: limits, and {@code unchanged}. */
final class ValueCheck {
    private record Breach(Track track, Judge judge, Excursion excursion, long due) {
        double value() {
            return excursion.last().value();
        }
    }

    private final Tracker tracker;
    private final Renewals renewals;
    private final Assessment result;
    private final Now now;

    ValueCheck(Tracker tracker, Renewals renewals, Assessment result) {
        this.renewals = renewals;
        this.tracker = tracker;
        this.result = result;
        this.now = result.now;
    }

    void run() {
        for (Alarm.Kind kind : List.of(Alarm.Kind.LIMIT, Alarm.Kind.UNCHANGED)) {
            result.open(kind).forEach(this::review);
        }
        Map<Topic, List<Breach>> breaches = new LinkedHashMap<>();
        for (WatchedSensor sensor : tracker.sensors()) {
            for (Track track : sensor.tracks()) {
                for (Judge judge : List.copyOf(track.judges)) {
                    Topic topic = Topic.of(judge.rule.source(track.owner.id, ""), result.names);
                    breach(topic, track, judge).ifPresent(breach -> breaches.computeIfAbsent(topic, t -> new ArrayList<>()).add(breach));
                }
                tracker.tidy(track);
            }
        }
        breaches.forEach(this::found);
    }

    /** The excursion that rings now, or that an open alarm is about. */
    private Optional<Breach> breach(Topic topic, Track track, Judge known) {
        Rule rule = known.rule;
        boolean isOpen = !result.open(topic).isEmpty();
        known.hasAlarm(isOpen);
        Judge judge = !isOpen && known.isDoubted() && known.nextDecision() <= now.steady()
                ? tracker.put(track, known.or(tracker.replay(track, rule, Long.MAX_VALUE, now))) : known;
        Excursion present = judge.present();
        if (present == null || result.isOutdated(topic, track.owner.id, present.last())) {
            return Optional.empty();
        }
        if (!isOpen && track.owner.arrivals.endsInBacklog && track.newest.heard() < result.book.rules.get(rule.text()).at(now)) {
            return Optional.empty(); // history; rows from the rule's own time count, since a member that was away gets those in a rush too
        }
        long reached = Math.max(present.since(), result.inForceFrom(rule, now.steady())) + present.neededMs();
        if (!isOpen && reached > track.newest.heard() + track.standsMs(now)) {
            track.isAwaited = true;
            return Optional.empty(); // nobody knows how it is by then, and the silence is told
        }
        long due = Math.max(Math.max(reached, track.settlesAt()), present.believedFrom(rule, track.newest.arrived(), track.newest.arrived(),
                track.silence().paceMs()));
        return result.isDue(due) || isOpen ? Optional.of(new Breach(track, judge, present, due)) : Optional.empty();
    }

    /** Of several probes, the worst speaks. */
    private void found(Topic topic, List<Breach> breaches) {
        if (!result.admits(topic)) {
            return;
        }
        Breach worst = Collections.max(breaches, Comparator.comparingDouble(breach ->
                breach.judge().rule.condition() instanceof Condition.Limits limits ? limits.excess(breach.value()) : 0));
        List<Stamped<Alarm>> open = result.open(topic);
        result.found(alarm(worst, open.isEmpty() ? worst.excursion().since() : result.since(open.get(0))));
        renewals.review(topic, worst.judge().rule, breaches.stream().map(one -> new Renewals.Probe(one.track(), one.excursion(),
                one.judge().beforeRelapse(), one.due() <= now.steady(), since -> alarm(one, since))).toList());
    }

    private Alarm alarm(Breach breach, long since) {
        Rule rule = breach.judge().rule;
        Track track = breach.track();
        Sample first = breach.excursion().first();
        String text = track.subject() + Sentences.breach(rule, breach.excursion(), track.newest.value(), result.scale) + " since "
                + result.clock(since) + Sentences.trend(rule, track.trend.perHour(track.newest), result.scale);
        return result.alarm(rule.source(track.owner.id, ""), result.book.identity(rule) + " " + first.time() + " " + first.sequence(),
                since, breach.excursion().evidence(), text);
    }

    /** An alarm clears when every probe of its sensor is alive and good. */
    private void review(Stamped<Alarm> open) {
        Alarm alarm = open.value();
        Stamped<Rule> entry = result.book.rules.get(alarm.source().rule());
        if (entry == null) {
            return;
        }
        Rule rule = entry.value();
        boolean isAcknowledged = result.acknowledgement(result.topic(alarm)) != null;
        Track last = null;
        boolean areAllGood = true;
        double worst = alarm.evidence().worst();
        for (Track track : tracker.tracks(alarm.source().sensor())) {
            if (track.newest == null || !track.rules.onValues().contains(rule)) {
                continue;
            }
            Judge judge = track.judge(rule);
            if (judge == null || !judge.covers(alarm.evidence().from())) { // this member did not see the alarm begin
                judge = tracker.put(track, tracker.replay(track, rule, alarm.evidence().from(), now));
            }
            judge.hasAlarm(true);
            track.isAwaited |= isAcknowledged;
            areAllGood &= judge.firstGood() != null && !judge.isIntermittent() && SilenceCheck.isAlive(track, now)
                    && !SilenceCheck.isOffPace(track, now) // the last word of a failing probe is no recovery
                    && result.isDue(Math.max(track.newest.countsFrom(), judge.clearsAt()));
            worst = rule.condition() instanceof Condition.Limits limits ? limits.worse(worst, judge.worstOfAlarm())
                    : alarm.evidence().value();
            last = last == null || judge.goodSince() > last.judge(rule).goodSince() ? track : last;
        }
        if (last != null && areAllGood) { // no reading is no recovery
            recover(open, last, last.judge(rule), worst);
        }
    }

    private void recover(Stamped<Alarm> open, Track track, Judge judge, double worst) {
        Rule rule = judge.rule;
        Alarm.Evidence raised = open.value().evidence();
        Sample newest = track.newest;
        if (open.compare(rule.condition() instanceof Condition.Limits ? newest : judge.firstGood(), raised.newest()) <= 0) {
            return;
        }
        Stamped<Alarm> ack = result.acknowledgement(result.topic(open.value()));
        Sample covered = newest;
        if (ack != null && Renewals.hasRelapsed(judge.beforeRelapse(), ack)) { // a whole further excursion, which is told by itself
            covered = judge.beforeRelapse();
            track.doubts.add(covered.time(), newest.time(), now.steady(), 0);
        }
        result.recovered(open, judge.goodSince(), new Alarm.Evidence(newest.value(), worst, raised.from(), covered.mark()),
                track.subject() + Sentences.recovery(rule, newest.value(), worst, result.lasted(open, judge.goodSince()), result.scale));
    }
}
