package sensornet.alarm;

import java.util.List;

/** Judges the rules about values: limits, and {@code unchanged}. */
final class ValueCheck {
    private final Tracker tracker;
    private final Assessment result;
    private final Now now;

    ValueCheck(Tracker tracker, Assessment result) {
        this.tracker = tracker;
        this.result = result;
        this.now = result.now;
    }

    void run() {
        for (Alarm.Kind kind : List.of(Alarm.Kind.LIMIT, Alarm.Kind.UNCHANGED)) {
            result.open(kind).forEach(this::review);
        }
        for (WatchedSensor sensor : tracker.sensors()) {
            for (Track track : sensor.tracks) {
                for (Streak streak : track.streaks) {
                    judge(sensor, track, streak);
                }
                tracker.tidy(track);
            }
        }
    }

    private void judge(WatchedSensor sensor, Track track, Streak streak) {
        Rule rule = streak.rule;
        Alarm.Source source = new Alarm.Source(rule.condition() instanceof Condition.Limits ? Alarm.Kind.LIMIT : Alarm.Kind.UNCHANGED,
                rule.text(), sensor.id, rule.quantity(), "", rule.channel() == null ? "" : rule.channel());
        Topic topic = Topic.of(source, result.names);
        boolean isOpen = !result.open(topic).isEmpty();
        streak.hasAlarm(isOpen);
        Streak.Excursion missed = streak.missed(now);
        if (missed != null) {
            if (missed.end() - result.inForceFrom(rule, missed.end()) >= rule.forMs() && result.heldUntil(source) <= missed.end()
                    && !result.isOutdated(topic, missed.last())) {
                found(source, sensor, streak, missed, true);
                return;
            }
            streak.dropMissed();
        }
        if (!isOpen && streak.mayHaveGap() && streak.nextDecision() <= now.steady()) {
            streak.closeGap(tracker.replay(sensor, track, rule, Long.MAX_VALUE, now));
        }
        Streak.Excursion present = streak.present();
        if (present == null || result.isOutdated(topic, present.last())) {
            return;
        }
        if (!isOpen && tracker.endsInBacklog(sensor) && track.newest.heard() < result.book.rules.get(rule.text()).at(now)) {
            return; // history; rows from the rule's own time still count, since a member that was away gets those in a rush too
        }
        long inForce = result.inForceFrom(rule, now.steady());
        if (isOpen || result.isDue(Math.max(track.newest.countsFrom(), Math.max(present.since(), inForce) + rule.forMs()))) {
            found(source, sensor, streak, present, result.isDue(inForce));
        }
    }

    private void found(Alarm.Source source, WatchedSensor sensor, Streak streak, Streak.Excursion excursion, boolean isInForce) {
        Topic topic = Topic.of(source, result.names);
        if (!result.admits(topic)) {
            return;
        }
        Rule rule = streak.rule;
        double value = excursion.last().value();
        List<Stamped<Alarm>> open = result.open(topic);
        long since = open.isEmpty() ? excursion.since() : result.since(open.get(0));
        String text = Sentences.subject(sensor.name, rule.quantity()) + " is at " + Sentences.amount(value, rule.quantity()) + ", "
                + (rule.condition() instanceof Condition.Limits limits ? Sentences.passed(limits, value, rule.quantity()) : "unchanged")
                + " since " + result.clock(since);
        Sample first = excursion.first();
        result.found(result.alarm(source, result.book.identity(rule) + " " + first.time() + " " + first.sequence(), since,
                new Alarm.Evidence(value, excursion.worst(), first.time(), excursion.last().mark()), text), isInForce);
    }

    private void review(Stamped<Alarm> open) {
        Alarm alarm = open.value();
        Stamped<Rule> entry = result.book.rules.get(alarm.source().rule());
        if (entry == null) {
            return;
        }
        Rule rule = entry.value();
        WatchedSensor sensor = tracker.sensor(alarm.source().sensor());
        Track track = sensor == null ? null : sensor.track(rule.quantity());
        if (track == null || track.newest == null || !track.rules.onValues().contains(rule)) {
            return; // no reading is no recovery
        }
        Streak streak = tracker.streakOf(alarm, sensor, track, rule, now);
        streak.hasAlarm(true);
        Sample good = streak.firstGood();
        Sample newest = track.newest;
        Sample proof = rule.condition() instanceof Condition.Limits ? newest : good;
        if (good == null || open.compare(proof, alarm.evidence().newest()) <= 0
                || now.steady() - newest.heard() > track.interval.silenceMs()
                || !result.isDue(Math.max(newest.countsFrom(), streak.goodSince() + rule.clearingMs()))) {
            return;
        }
        String quantity = rule.quantity();
        String subject = Sentences.subject(sensor.name, quantity);
        String lasted = result.lasted(open, streak.goodSince());
        double worst = alarm.evidence().value();
        String text = subject + " changes again and is at " + Sentences.amount(newest.value(), quantity) + ", after " + lasted
                + " unchanged";
        if (rule.condition() instanceof Condition.Limits limits) {
            worst = limits.worse(alarm.evidence().worst(), streak.worstOfAlarm());
            text = subject + " is back at " + Sentences.amount(newest.value(), quantity) + " after " + lasted + (Double.isNaN(worst) ? ""
                    : " " + Sentences.passed(limits, worst, quantity) + "; the worst was " + Sentences.amount(worst, quantity));
        }
        result.recovered(open, streak.goodSince(), new Alarm.Evidence(newest.value(), worst, alarm.evidence().from(), newest.mark()), text);
    }
}
