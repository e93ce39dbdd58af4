package sensornet.alarm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.internal.past.ValidityPeriod;
import sensornet.logbook.Logbook;

/**
 * Finds excursions that are over and were never reported. Their rows came late or out of order, or the alarm had to wait until it was too
 * late, or the watcher died just then. It compares the record with the logbook, so it does not matter how the rows arrived.
 */
final class LateCheck {
    /** After so many values the rest waits, so that present alarms get their turn. */
    private static final int VALUES_A_STEP = 20_000;
    private static final int ALARMS_A_STEP = 100;
    static final long REST_MS = 200;
    private static final int MOST_EXCURSIONS = 10_000;
    /** More than these of one sensor and rule are one message. */
    private static final int MOST_APART = 3;

    /**
     * A rule while it was in force, in steady time.
     *
     * @param identity see {@link AlarmBook#identity}
     */
    private record Term(Rule rule, String identity, long from, long to) {
    }

    private final WatchList watched;
    private final Logbook logbook;
    private final Assessment result;
    private final ReportedExcursions told;
    private final Now now;
    private final List<Assessment.Late> found = new ArrayList<>();
    /** Null until it is needed. */
    private List<ValidityPeriod> allRules;
    private int values;

    LateCheck(WatchList watched, Logbook logbook, Assessment result) {
        this.watched = watched;
        this.logbook = logbook;
        this.result = result;
        this.told = new ReportedExcursions(logbook, result);
        this.now = result.now;
    }

    /** @param holdBack may empty the list of what a pass has found in one series; then the next pass finds it again */
    List<Assessment.Late> run(BiConsumer<WatchedSeries, List<Assessment.Late>> holdBack) {
        watched.series().filter(series -> series.newest() != null)
                .forEach(series -> result.whenDue(series.spans.due(), () -> recheck(series, holdBack)));
        return found;
    }

    private void recheck(WatchedSeries series, BiConsumer<WatchedSeries, List<Assessment.Late>> holdBack) {
        if (values < VALUES_A_STEP && found.size() < ALARMS_A_STEP) {
            int before = found.size();
            series.spans.postpone(watched.record.orElse(() -> judge(series), () -> now.steady() + Spans.MINUTE, now));
            holdBack.accept(series, found.subList(before, found.size()));
        }
        result.lookAgainAt(Math.max(series.spans.due(), now.steady() + REST_MS));
    }

    /** A span stays until a pass finds nothing to tell, so a failed append loses nothing. Returns the earliest time of the next pass. */
    private long judge(WatchedSeries series) {
        List<Term> terms = terms(series);
        if (terms.isEmpty()) {
            series.spans.resolveBefore(Now.NEVER);
            return now.steady();
        }
        Alarm.Source source = terms.get(0).rule().source(series.owner.id, "");
        long snoozed = result.book.snoozedUntil(source, result.names, now);
        if (snoozed > now.steady()) {
            result.coldDefrosts(source).findAny().ifPresent(defrost -> findWarmth(series, terms, defrost.snooze().at(now)));
            return Math.min(snoozed, now.steady() + Spans.MINUTE);
        }
        Pass pass = new Pass(series, terms);
        boolean reachedNewest = pass.from <= pass.to && watched.record.replay(series, pass.from - pass.marginMs, pass);
        long next = Now.NEVER;
        for (Trial trial : pass.trials) {
            if (trial.term().to() == Now.NEVER) {
                next = Math.min(next, tell(series, trial.term(), trial.ended()));
                if (reachedNewest) {
                    adopt(series, trial.judge());
                }
            } else if (next == Now.NEVER) { // a former rule tells only what no other one does
                pass.finish(trial);
                next = tell(series, trial.term(), trial.ended());
            }
        }
        if (next != Now.NEVER) {
            return Math.min(next, now.steady() + Spans.MINUTE);
        }
        // A sensor so fast that one pass does not cover ten minutes would keep the watcher reading for ever.
        series.spans.resolveBefore(!reachedNewest && pass.reached > pass.from + 10 * Spans.MINUTE ? pass.reached : Now.NEVER);
        return now.steady() + Sample.SETTLE_MS;
    }

    /** A logger that buffers may hand in a whole defrost at once. Its snooze has to end all the same. */
    private void findWarmth(WatchedSeries series, List<Term> terms, long snoozedFrom) {
        Pass pass = new Pass(series, terms);
        if (pass.from <= pass.to) {
            watched.record.replay(series, pass.from - pass.marginMs, pass);
        }
        for (Trial trial : pass.trials) {
            List<Excursion> during = trial.ended().stream().filter(excursion -> excursion.end() > snoozedFrom).toList();
            if (!during.isEmpty() && trial.term().rule().kind() == Alarm.Kind.LIMIT) {
                found.add(late(series, trial.term(), during));
            }
        }
    }

    /** Its rules about values, and after them those that were edited or removed since the first of its spans. */
    private List<Term> terms(WatchedSeries series) {
        List<Term> terms = new ArrayList<>();
        series.rules().onValues()
                .forEach(rule -> terms.add(new Term(rule, result.book.identity(rule), result.book.addedAt(rule, now), Now.NEVER)));
        long from = series.toSteady(series.spans.from());
        if (from < series.owner.sensor().rulesSince) {
            allRules = allRules != null ? allRules : ValidityPeriod.all(logbook, Set.of(AlarmBook.RULE), now.wall());
            Stream<ValidityPeriod> endedSince = allRules.stream().filter(past -> past.to() != Now.NEVER && now.toSteady(past.to()) > from);
            Predicate<Rule> isAboutSeries = rule -> rule.isAboutValues() && rule.quantity().equals(series.rules().quantity())
                    && result.names.selects(rule.subject(), series.owner.id);
            endedSince.forEach(past -> AlarmBook.rule(past.put()).filter(isAboutSeries)
                    .map(rule -> new Term(rule, past.put().id().toString(), now.toSteady(past.from()), now.toSteady(past.to())))
                    .ifPresent(terms::add));
        }
        return terms;
    }

    private record Trial(Term term, Judge judge, List<Excursion> ended) {
    }

    /** Runs the rules over the spans to recheck, and on until no excursion is under way. */
    private final class Pass implements Predicate<Sample> {
        private final List<Trial> trials;
        private final long watchedAfter;
        private final long from;
        private final long to;
        private final long marginMs;
        private final long standsMs;
        private long reached = Long.MIN_VALUE;
        private int count;

        Pass(WatchedSeries series, List<Term> terms) {
            trials = terms.stream().map(term -> new Trial(term, new Judge(term.rule(), now), new ArrayList<>())).toList();
            watchedAfter = series.owner.watchedAfter(now);
            long ruledFrom = terms.stream().mapToLong(Term::from).min().orElseThrow();
            from = Math.max(series.spans.from(), series.toSensorTime(Math.max(watchedAfter, ruledFrom)));
            to = series.spans.to();
            standsMs = series.standsMs(now);
            marginMs = terms.stream().mapToLong(term -> Judge.memoryMs(term.rule())).max().orElseThrow() + series.silence().millis();
        }

        @Override
        public boolean test(Sample sample) {
            values++;
            reached = sample.time();
            List<Trial> running = trials.stream().filter(trial -> sample.heard() <= trial.term().to()).toList();
            running.forEach(trial -> collect(trial, trial.judge().take(sample, standsMs)));
            return count < MOST_EXCURSIONS
                    && (reached <= to + marginMs || running.stream().anyMatch(trial -> trial.judge().present() != null));
        }

        /** What was going on when its rule ended, ends with it. */
        void finish(Trial former) {
            Excursion last = former.judge().present();
            collect(former, last == null ? null : last.endingAt(Math.min(former.term().to(), last.last().heard() + standsMs)));
        }

        private void collect(Trial trial, Excursion over) {
            if (over != null && reached >= from && over.last().heard() >= Math.max(watchedAfter, trial.term().from())
                    && over.due(trial.term().rule(), now) <= over.end()) {
                trial.ended().add(over);
                count++;
            }
        }
    }

    /** Late rows can show that the present excursion began earlier or later than it seemed. */
    private void adopt(WatchedSeries series, Judge replayed) {
        Judge live = series.judges.of(replayed.rule);
        if (live == null ? replayed.present() != null && !watched.isFull() : live.isDoubted() && !live.hasAlarm()) {
            series.judges.put(live == null ? replayed : live.settleDoubt(replayed));
            result.lookAgainAtOnce();
        }
    }

    /** @return when to look again; {@link Now#NEVER} if nothing is left to tell */
    private long tell(WatchedSeries series, Term term, List<Excursion> excursions) {
        Rule rule = term.rule();
        Alarm.Source source = rule.source(series.owner.id, "");
        List<Excursion> open = told.notLately(rule, source, excursions);
        long held = open.stream().mapToLong(excursion -> Math.max(result.lateHeldUntil(source, excursion.evidence()),
                excursion.believedFrom(rule, excursion.end(), series.spans.since(), series.silence().paceMs()))).min().orElse(Now.LONG_AGO);
        if (held > now.steady()) {
            return held;
        }
        List<List<Excursion>> groups = new ArrayList<>();
        long end = Now.LONG_AGO;
        List<Excursion> untold = result.hasLeftItsRule(source) ? List.of() : told.never(rule, source, open);
        for (Excursion excursion : untold) {
            if (excursion.since() - end >= Alarm.FLAPPING_MS) {
                groups.add(new ArrayList<>());
            }
            groups.get(groups.size() - 1).add(excursion);
            end = excursion.end();
        }
        (groups.size() > MOST_APART ? List.of(untold) : groups).forEach(group -> found.add(late(series, term, group)));
        return untold.isEmpty() ? Now.NEVER : now.steady() + Sample.SETTLE_MS;
    }

    private Assessment.Late late(WatchedSeries series, Term term, List<Excursion> group) {
        Rule rule = term.rule();
        Excursion first = Collections.min(group, Comparator.comparingLong(Excursion::since));
        Excursion last = group.get(group.size() - 1);
        double worst = group.stream().mapToDouble(Excursion::worst).reduce(Double.NaN, rule::worse);
        String text = series.subject() + Sentences.past(rule, worst, howOften(group) + " from " + result.clock(first.since()) + " to "
                + result.clock(last.end()), result.scale);
        Alarm.Source source = rule.source(series.owner.id, "");
        Alarm alarm = result.alarm(source, term.identity() + " late " + first.first().time(), first.since(),
                new Alarm.Evidence(worst, worst, first.first().time(), last.last().mark()), Wording.of(text));
        Alarm ending = new Alarm(alarm.id(), source, alarm.since(), last.end() - first.since(),
                new Alarm.Evidence(series.newest().value(), worst, first.first().time(), last.last().mark()),
                alarm.sentence().then(Wording.NOW_IT_IS).thenValue(PairMessageText.at(series, result), series.measuredAt()));
        return new Assessment.Late(alarm, ending, told.follows(source, first));
    }

    private static String howOften(List<Excursion> group) {
        if (group.size() > 1) {
            return " " + group.size() + " times";
        }
        return group.get(0).isIntermittent() ? Sentences.MOSTLY : "";
    }
}
