package sensornet.alarm;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/**
 * Says from what really happened which messages must come and which must not: the promises A5 to A8 of docs/guarantees.md, for the one
 * rule {@link #RULE}. It is naive on purpose, and uses nothing of the code that it judges.
 */
final class WeekJudge {
    static final String RULE = "* above -15 for 20m";

    private static final long FOR = 20 * 60_000;
    /** For a reboot, and for a burst to end. */
    private static final long SLACK = 5 * 60_000;
    private static final long FLAPPING = 10 * 60_000;

    /** A usable temperature in the record. */
    record Measured(long time, long arrived, double value) {
        boolean isBad() {
            return value > -15;
        }
    }

    /** @param about a sensor, a host, or nothing for the group */
    record Heard(long time, String alarm, String about, boolean rings, boolean isAllClear, boolean isOfRule, long since, String text) {
    }

    record Interval(long from, long to) {
        boolean has(long time) {
            return from <= time && time <= to;
        }

        @Override
        public String toString() {
            return Instant.ofEpochMilli(from) + " to " + Instant.ofEpochMilli(to);
        }
    }

    /**
     * @param period how often it reports
     * @param limits the silence limit that was shown after the row that arrived at that time
     */
    record Course(String sensor, String host, long period, List<Measured> rows, List<Long> acks, List<Interval> snoozes,
                  Map<Long, Long> limits) {
        long limit(long after) {
            return Math.max(Math.max(FOR, 3 * period), limits.getOrDefault(after, 0L));
        }
    }

    final List<Heard> heard = new ArrayList<>();
    /** A side of a cut knows nothing of the other's sensors, and may ring in vain. */
    final List<Interval> cuts = new ArrayList<>();
    /** No host runs, so no message can come. */
    final List<Interval> outages = new ArrayList<>();
    final List<String> faults = new ArrayList<>();

    void judge(Course course) {
        List<Measured> rows = course.rows().stream().sorted(Comparator.comparingLong(Measured::time)).toList();
        List<Heard> own = heard.stream().filter(one -> one.about().equals(course.sensor())).toList();
        List<Heard> rings = own.stream().filter(one -> one.rings() && one.isOfRule()).toList();
        excursions(course, rows, rings);
        silences(course);
        for (long ack : course.acks()) {
            double seen = newest(rows, ack).value();
            rows.stream().filter(row -> row.time() > ack).takeWhile(row -> row.isBad() && row.arrived() - row.time() <= course.period())
                    .filter(row -> row.value() >= seen + 5 && seen > -15 && !isSnoozed(course, row.arrived())).findFirst()
                    .ifPresent(row -> check("A7: worse than acknowledged", course, row.time(),
                            rings.stream().anyMatch(one -> one.time() >= ack && one.time() <= by(row.arrived()))));
        }
        own.stream().filter(one -> cuts.stream().noneMatch(cut -> cut.has(one.time()))).forEach(one -> justify(course, rows, own, one));
    }

    private void excursions(Course course, List<Measured> rows, List<Heard> rings) {
        List<Long> ends = rings.stream().map(this::end).toList();
        long start = 0;
        for (int i = 1; i < rows.size(); i++) {
            Measured row = rows.get(i);
            start = rows.get(i - 1).isBad() ? start : row.time();
            // Time that an earlier alarm and its all-clear have told does not count again.
            long window = !row.isBad() ? 0 : ends.stream().filter(end -> end < row.time()).reduce(row.time() - 3 * FOR, Math::max);
            // What follows the silence limit is unknown, and is told as a silence.
            boolean breaksRule = row.isBad()
                    && (row.time() - start >= FOR || badTime(rows, window, row.time(), course::limit) >= 2.4 * FOR);
            if (breaksRule && !isSnoozed(course, row.time()) && !isSnoozed(course, row.arrived())) {
                check("A5: an excursion is not told", course, row.time(), rings.stream().anyMatch(one ->
                        one.time() <= by(row.arrived() + FLAPPING) && one.since() <= row.arrived() && end(one) >= row.time()));
            }
        }
    }

    private void silences(Course course) {
        for (int i = 1; i < course.rows().size(); i++) {
            long last = course.rows().get(i - 1).arrived();
            long due = last + course.limit(last);
            check("A6: the limit is too long", course, last, course.limit(last) <= Math.min(4 * 60 * 60_000, 60 * course.period()));
            if (course.rows().get(i).arrived() > due + SLACK && !isSnoozed(course, due)) {
                String fault = "A6: a silence until " + Instant.ofEpochMilli(course.rows().get(i).arrived()) + " is not told";
                check(fault, course, last, heard.stream().anyMatch(one -> one.rings() && !one.isOfRule()
                        && List.of(course.sensor(), course.host(), "").contains(one.about())
                        && one.time() <= by(due + FLAPPING) && end(one) > last));
            }
        }
    }

    private void justify(Course course, List<Measured> rows, List<Heard> own, Heard one) {
        Measured newest = newest(rows, one.time());
        boolean isAlive = one.time() - newest.arrived() <= course.limit(newest.arrived());
        if (one.isAllClear()) {
            check("A8: not true: " + one.text(), course, one.time(), isAlive && !newest.isBad());
        } else if (!one.rings()) {
            check("A8: no all-clear: " + one.text(), course, one.time(), !isAlive || newest.isBad());
        } else if (one.isOfRule()) {
            List<Measured> known = rows.stream().filter(row -> row.arrived() <= one.time()).toList();
            check("false alarm: " + one.text(), course, one.time(), badTime(known, one.since(), one.time()) >= FOR);
            check("told twice: " + one.text(), course, one.time(), own.stream().noneMatch(other -> other.rings() && other.isOfRule()
                    && other.time() < one.time() && other.since() == one.since() && badTime(known, end(other), one.time()) == 0
                    && course.acks().stream().noneMatch(new Interval(other.time(), one.time())::has)));
        } else {
            check("false alarm: " + one.text(), course, one.time(), one.time() - newest.time() >= Math.max(FOR, 2 * course.period()));
        }
        check("A8: never ends: " + one.text(), course, one.time(), end(one) < Long.MAX_VALUE);
    }

    /** A reading stands until the next. */
    private static long badTime(List<Measured> rows, long from, long to) {
        return badTime(rows, from, to, arrived -> to);
    }

    /** @param limit for how long at most a reading stands, by the time of its arrival */
    private static long badTime(List<Measured> rows, long from, long to, LongUnaryOperator limit) {
        long sum = 0;
        for (int i = 0; i < rows.size() && rows.get(i).time() < to; i++) {
            Measured row = rows.get(i);
            if (row.isBad()) {
                long next = Math.min(i + 1 < rows.size() ? rows.get(i + 1).time() : to, row.time() + limit.applyAsLong(row.arrived()));
                sum += Math.max(0, Math.min(to, next) - Math.max(from, row.time()));
            }
        }
        return sum;
    }

    private static Measured newest(List<Measured> rows, long time) {
        return rows.stream().filter(row -> row.arrived() <= time).reduce((a, b) -> b).orElseThrow();
    }

    private long end(Heard ring) {
        return heard.stream().filter(one -> one.alarm().equals(ring.alarm()) && !one.rings()).mapToLong(Heard::time).max()
                .orElse(Long.MAX_VALUE);
    }

    private long by(long time) {
        return outages.stream().filter(outage -> outage.has(time) || outage.has(time + SLACK)).mapToLong(Interval::to).max().orElse(time)
                + SLACK;
    }

    private boolean isSnoozed(Course course, long time) {
        return course.snoozes().stream().anyMatch(snooze -> snooze.has(time) || snooze.has(by(time)));
    }

    private void check(String fault, Course course, long time, boolean holds) {
        if (!holds) {
            faults.add(fault + " (" + course.sensor() + ", " + Instant.ofEpochMilli(time) + ")");
        }
    }
}
