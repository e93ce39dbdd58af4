package sensornet.monitor.alarm;

import static sensornet.monitor.alarm.WeekRecord.MINUTE;
import static sensornet.monitor.alarm.WeekRecord.SLACK;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sensornet.monitor.alarm.WeekFault.Label;
import sensornet.monitor.alarm.WeekRecord.Course;
import sensornet.monitor.alarm.WeekRecord.Heard;
import sensornet.monitor.alarm.WeekRecord.Interval;
import sensornet.monitor.alarm.WeekRecord.Measured;
import sensornet.monitor.alarm.WeekRecord.Tone;

/** Holds the value, the length and the worst value in each message against the record, as far as that had arrived. */
final class WeekTextJudge {
    /** Times are given to the minute, and a clock may be off. */
    private static final long ROUNDING = 2 * MINUTE;
    /** A message need not know rows that came just before it. */
    private static final long READING = MINUTE;
    /** Nobody is misled by a worst value that is so little too good. */
    private static final double NOISE = 0.5;

    private final WeekRecord week;
    private final Course course;
    private final List<Heard> own;
    private final List<WeekFault> faults = new ArrayList<>();

    WeekTextJudge(WeekRecord week, Course course) {
        this.week = week;
        this.course = course;
        own = week.about(course);
    }

    List<WeekFault> judge() {
        own.stream().filter(one -> !week.isCut(one.time())).forEach(this::judge);
        return faults;
    }

    private void judge(Heard one) {
        List<Measured> known = course.known(one.time());
        WeekText.value(one).ifPresent(value -> {
            long oldest = course.newest(one.time() - SLACK).time();
            check(Label.WRONG_VALUE, one, known.stream().anyMatch(row -> row.time() >= oldest && row.value() == value));
        });
        if (!one.isOfRule()) {
            return;
        }
        if (WeekText.fromTo(one).isPresent()) {
            Interval told = WeekText.fromTo(one).get();
            check(Label.WRONG_LENGTH, one, isExcursion(one, told));
            worst(one, known, told);
        } else if (WeekText.length(one).isPresent()) {
            Interval told = new Interval(one.since(), one.since() + WeekText.length(one).get());
            Interval rung = rung(one);
            check(Label.WRONG_LENGTH, one, isExcursion(one, told) && told.from() <= rung.from() + ROUNDING
                    && told.to() >= rung.to() - ROUNDING);
            worst(one, known, told);
        } else if (one.rings() && WeekText.since(one).isPresent() && WeekText.value(one).isPresent()) {
            check(Label.WRONG_LENGTH, one, isBadNear(known, WeekText.since(one).get()));
        } else {
            check(Label.UNREADABLE, one, !one.rings() && one.tone() != Tone.ALL_CLEAR);
        }
    }

    /** An all-clear answers at least for the bad readings in a row that were the last when its alarm rang. */
    private Interval rung(Heard end) {
        long time = own.stream().filter(one -> one.alarm().equals(end.alarm())).findFirst().orElseThrow().time();
        List<Measured> known = course.known(time);
        int last = known.size() - 1;
        while (last > 0 && !known.get(last).isBad()) {
            last--;
        }
        int first = last;
        while (first > 0 && known.get(first - 1).isBad()) {
            first--;
        }
        return new Interval(known.get(first).time(), known.get(last).time());
    }

    private boolean isExcursion(Heard one, Interval told) {
        return Stream.of(one.time(), one.time() - READING).map(course::known)
                .anyMatch(known -> isBadNear(known, told.from()) && isEnd(known, told.to()));
    }

    private static boolean isBadNear(List<Measured> known, long time) {
        return known.stream().anyMatch(row -> row.isBad() && Math.abs(row.time() - time) <= ROUNDING);
    }

    /**
     * An excursion ends with a reading that is not bad, or with the first that has reached {@code until}; or anywhere in the pause before
     * it, of which nobody knows more.
     */
    private static boolean isEnd(List<Measured> known, long time) {
        return IntStream.range(1, known.size()).anyMatch(i -> isBetter(known.get(i), known.get(i - 1))
                && new Interval(known.get(i - 1).time() - ROUNDING, known.get(i).time() + ROUNDING).has(time));
    }

    private static boolean isBetter(Measured row, Measured before) {
        return (before.isBad() && !row.isBad()) || (!before.isGood() && row.isGood());
    }

    /** It is no better than any reading of the time that is told, and was really measured. */
    private void worst(Heard one, List<Measured> known, Interval told) {
        check(Label.UNREADABLE, one, WeekText.worst(one).isPresent());
        Interval surely = new Interval(told.from() + ROUNDING, told.to() - ROUNDING);
        WeekText.worst(one).ifPresent(worst -> check(Label.WRONG_WORST, one,
                course.known(one.time() - READING).stream().noneMatch(row -> surely.has(row.time()) && row.value() > worst + NOISE)
                && known.stream().anyMatch(row -> row.time() >= told.from() - ROUNDING && row.value() == worst)));
    }

    private void check(Label label, Heard one, boolean holds) {
        if (!holds) {
            faults.add(new WeekFault(label, one.about(), one.time(), one.text()));
        }
    }
}
