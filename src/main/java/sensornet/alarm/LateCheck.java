package sensornet.alarm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import sensornet.logbook.Logbook;

/**
 * Finds the excursions that are over and were never told: they came late or out of order, were held back, or fell between two watchers.
 * It compares the record with the logbook, so it does not matter how the rows arrived.
 */
final class LateCheck {
    /** After so many values the rest waits, so that present alarms get their turn. */
    private static final int VALUES_A_STEP = 20_000;
    private static final int ALARMS_A_STEP = 100;
    static final long REST_MS = 200;
    private static final int MOST_EXCURSIONS = 10_000;
    /** More than these of one sensor and rule are one message. */
    private static final int MOST_APART = 3;

    private final Tracker tracker;
    private final Lookback lookback;
    private final Assessment result;
    private final ToldSpans told;
    private final Now now;
    private final List<Assessment.Late> found = new ArrayList<>();
    private int values;

    LateCheck(Tracker tracker, Lookback lookback, Logbook logbook, Assessment result) {
        this.tracker = tracker;
        this.lookback = lookback;
        this.result = result;
        this.told = new ToldSpans(logbook, result);
        this.now = result.now;
    }

    /** @param isToTell whether this member tells now what a pass has found in one series; if not, the next pass finds it again */
    List<Assessment.Late> run(BiPredicate<Track, List<Assessment.Late>> isToTell) {
        for (WatchedId id : tracker.ids()) {
            for (Track track : id.tracks) {
                if (track.newest == null || !result.isDue(track.doubts.due())) {
                    continue;
                }
                if (values < VALUES_A_STEP && found.size() < ALARMS_A_STEP) {
                    int before = found.size();
                    track.doubts.postpone(tracker.orElse(() -> judge(track), () -> now.steady() + Spans.MINUTE, now));
                    List<Assessment.Late> untold = found.subList(before, found.size());
                    if (!isToTell.test(track, untold)) {
                        untold.clear();
                    }
                }
                result.lookAgainAt(Math.max(track.doubts.due(), now.steady() + REST_MS));
            }
        }
        return found;
    }

    /** A doubt stays until a pass finds nothing to tell, so a failed append loses nothing. Returns the earliest time of the next pass. */
    private long judge(Track track) {
        List<Rule> rules = track.rules.onValues();
        if (rules.isEmpty()) {
            track.doubts.resolveBefore(Long.MAX_VALUE);
            return now.steady();
        }
        long snoozed = result.book.snoozedUntil(rules.get(0).source(track.owner.id, ""), result.names, now);
        if (snoozed > now.steady()) {
            return Math.min(snoozed, now.steady() + Spans.MINUTE);
        }
        Pass pass = new Pass(track, rules);
        boolean reachedNewest = pass.from <= pass.to && lookback.replay(track, pass.from - pass.marginMs, pass);
        long next = Long.MAX_VALUE;
        for (Map.Entry<Judge, List<Excursion>> each : pass.ended.entrySet()) {
            next = Math.min(next, tell(track, each.getKey().rule, each.getValue()));
            if (reachedNewest) {
                adopt(track, each.getKey());
            }
        }
        if (next != Long.MAX_VALUE) {
            return Math.min(next, now.steady() + Spans.MINUTE);
        }
        // A sensor so fast that one pass does not cover ten minutes would keep the watcher reading for ever.
        track.doubts.resolveBefore(!reachedNewest && pass.reached > pass.from + 10 * Spans.MINUTE ? pass.reached : Long.MAX_VALUE);
        return now.steady() + Sample.SETTLE_MS;
    }

    /** Runs the rules over the doubtful rows, and on until no excursion is under way. */
    private final class Pass implements Predicate<Sample> {
        private final Map<Judge, List<Excursion>> ended = new LinkedHashMap<>();
        private final Track track;
        private final long from;
        private final long to;
        private final long marginMs;
        private final long standsMs;
        private long reached = Long.MIN_VALUE;
        private int count;

        Pass(Track track, List<Rule> rules) {
            this.track = track;
            rules.forEach(rule -> ended.put(new Judge(rule, now), new ArrayList<>()));
            long watched = rules.stream().mapToLong(this::watchedFrom).min().orElseThrow();
            from = Math.max(track.doubts.from(), watched + track.newest.time() - track.newest.heard());
            to = track.doubts.to();
            standsMs = track.standsMs(now);
            marginMs = rules.stream().mapToLong(Rule::memoryMs).max().orElseThrow() + track.silence().millis();
        }

        private long watchedFrom(Rule rule) {
            return Math.max(track.owner.watchedAfter(now), result.book.rules.get(rule.text()).at(now));
        }

        @Override
        public boolean test(Sample sample) {
            values++;
            reached = sample.time();
            ended.forEach((judge, excursions) -> {
                Excursion over = judge.take(sample, standsMs);
                if (over != null && reached >= from && over.last().heard() >= watchedFrom(judge.rule)
                        && over.due(judge.rule, now) <= over.end()) {
                    excursions.add(over);
                    count++;
                }
            });
            return count < MOST_EXCURSIONS
                    && (reached <= to + marginMs || ended.keySet().stream().anyMatch(judge -> judge.present() != null));
        }
    }

    /** Late rows can show that the present excursion began earlier or later than it seemed. */
    private void adopt(Track track, Judge replayed) {
        Judge live = track.judge(replayed.rule);
        if (live == null ? replayed.present() != null && !tracker.isFull() : live.isDoubted() && !live.hasAlarm()) {
            tracker.put(track, live == null ? replayed : live.or(replayed));
            result.lookAgainAt(now.steady());
        }
    }

    /** @return when to look again; {@link Long#MAX_VALUE} if nothing is left to tell */
    private long tell(Track track, Rule rule, List<Excursion> excursions) {
        Alarm.Source source = rule.source(track.owner.id, "");
        List<Excursion> open = told.notLately(rule, source, excursions);
        long held = open.stream().mapToLong(excursion -> Math.max(result.lateHeldUntil(source, excursion.evidence()),
                excursion.believedFrom(rule, excursion.end(), track.doubts.since(), track.silence().paceMs()))).min().orElse(Now.LONG_AGO);
        if (held > now.steady()) {
            return held;
        }
        List<List<Excursion>> groups = new ArrayList<>();
        long end = Now.LONG_AGO;
        List<Excursion> untold = result.hasLeftItsRule(source) ? List.of() : told.never(rule, source, open);
        for (Excursion excursion : untold) {
            if (excursion.since() - end >= Assessment.FLAPPING_MS) {
                groups.add(new ArrayList<>());
            }
            groups.get(groups.size() - 1).add(excursion);
            end = excursion.end();
        }
        (groups.size() > MOST_APART ? List.of(untold) : groups).forEach(group -> found.add(late(track, rule, group)));
        return untold.isEmpty() ? Long.MAX_VALUE : now.steady() + Sample.SETTLE_MS;
    }

    private Assessment.Late late(Track track, Rule rule, List<Excursion> group) {
        Excursion first = Collections.min(group, Comparator.comparingLong(Excursion::since));
        Excursion last = group.get(group.size() - 1);
        double worst = rule.condition() instanceof Condition.Limits limits
                ? group.stream().mapToDouble(Excursion::worst).reduce(Double.NaN, limits::worse) : last.last().value();
        String often = group.size() > 1 ? " " + group.size() + " times" : first.isIntermittent() ? Sentences.MOSTLY : "";
        String text = track.subject() + Sentences.past(rule, worst, often + " from " + result.clock(first.since()) + " to "
                + result.clock(last.end()), result.scale);
        Alarm.Source source = rule.source(track.owner.id, "");
        Alarm alarm = result.alarm(source, result.book.identity(rule) + " late " + first.first().time(), first.since(),
                new Alarm.Evidence(worst, worst, first.first().time(), last.last().mark()), text);
        Alarm ending = new Alarm(alarm.id(), source, alarm.since(), last.end() - first.since(),
                new Alarm.Evidence(track.newest.value(), worst, first.first().time(), last.last().mark()),
                text + "; now it is " + Sentences.at(track.newest.value(), rule.quantity(), result.scale));
        return new Assessment.Late(alarm, ending, told.follows(source, first));
    }
}
