package sensornet.monitor.alarm;

import static sensornet.monitor.alarm.WeekRecord.FLAPPING;
import static sensornet.monitor.alarm.WeekRecord.HOUR;
import static sensornet.monitor.alarm.WeekRecord.MINUTE;

import java.util.ArrayList;
import java.util.List;
import sensornet.monitor.alarm.WeekFault.Label;
import sensornet.monitor.alarm.WeekRecord.Course;
import sensornet.monitor.alarm.WeekRecord.Heard;
import sensornet.monitor.alarm.WeekRecord.Measured;
import sensornet.monitor.alarm.WeekRecord.Tone;

/** News is whatever differs from the last message. This demands only news that is beyond doubt, and takes it in any kind of message. */
final class WeekNewsJudge {
    private static final double STEP = 5;
    /** Longer than any good time within an excursion that is bad for most of the time. */
    private static final long RECOVERY = 45 * MINUTE;

    private final WeekRecord week;
    private final Course course;
    private final long delay;
    private final List<Measured> rows;
    private final List<Heard> messages;
    private final List<WeekFault> faults = new ArrayList<>();

    WeekNewsJudge(WeekRecord week, Course course) {
        this.week = week;
        this.course = course;
        delay = course.device().delay();
        rows = course.known(Long.MAX_VALUE);
        messages = week.about(course).stream().filter(Heard::isOfRule).toList();
    }

    List<WeekFault> judge() {
        course.acks().forEach(this::worseThanAcknowledged);
        course.acks().forEach(this::relapse);
        int first = 0;
        for (int i = 0; i < rows.size(); i++) {
            while (first < i && rows.get(first + 1).time() <= rows.get(i).time() - delay) {
                first++;
            }
            List<Measured> spell = rows.subList(first, i + 1);
            if (rows.get(i).time() - rows.get(first).time() >= delay && spell.stream().allMatch(Measured::isBad)) {
                worse(spell);
            }
        }
        return faults;
    }

    /** Beyond what the person can have seen, one reading is enough. */
    private void worseThanAcknowledged(long ack) {
        Measured present = course.newest(ack);
        double seen = Math.max(present.value(), highest(lastRing(ack), ack));
        rows.stream().filter(row -> row.time() > ack).takeWhile(row -> row.isBad() && !course.isLate(row))
                .filter(row -> present.isBad() && row.value() >= seen + step(ack) && !week.isSnoozed(course, row.arrived())).findFirst()
                .ifPresent(row -> check(Label.WORSE_THAN_ACKNOWLEDGED, row, seen, rings(ack, week.by(row.arrived()))));
    }

    /** No acknowledgement outlasts the first lasting excursion after a recovery, whether or not the all-clear has been sent. */
    private void relapse(long ack) {
        Measured runStart = null;
        long recovered = 0;
        for (Measured row : rows.stream().filter(one -> one.time() > ack).toList()) {
            runStart = runStart == null || runStart.isBad() != row.isBad() || runStart.isGood() != row.isGood() ? row : runStart;
            long run = row.time() - runStart.time();
            if (row.isGood() && recovered == 0 && run >= Math.max(RECOVERY, delay)) {
                recovered = row.time();
            } else if (row.isBad() && recovered != 0 && run >= delay) {
                // A backlog that is not told at all has labels of its own.
                check(Label.RELAPSE_UNTOLD, row, highest(lastRing(ack), ack), course.isLate(row) || isSnoozed(row.time(), row.arrived())
                        || rings(ack + 1, week.by(row.arrived() + FLAPPING)));
                return;
            }
        }
    }

    /** @param spell bad readings in a row that last for the rule's delay, so that no peak is taken for news */
    private void worse(List<Measured> spell) {
        Measured first = spell.get(0);
        long arrived = spell.stream().mapToLong(Measured::arrived).max().orElseThrow();
        boolean isLate = spell.stream().anyMatch(course::isLate);
        // The rest of a backlog may be awaited for an hour.
        long due = week.by(arrived + (isLate ? HOUR : 0));
        boolean wasOpen = messages.stream().anyMatch(one -> one.rings() && one.time() <= first.arrived() && week.end(one) > first.time());
        if (wasOpen && !isSnoozed(first.time(), due)) {
            double told = highest(lastRing(first.time()), due);
            double step = step(first.time());
            check(isLate ? Label.LATE_WORSE_UNTOLD : Label.WORSE_UNTOLD, first, told,
                    spell.stream().anyMatch(row -> row.value() < told + step));
        }
    }

    /** The step may double each time that it has rung anew since the last all-clear. */
    private double step(long time) {
        int rings = 0;
        for (Heard one : messages) {
            if (one.time() <= time) {
                rings = one.tone() == Tone.ALL_CLEAR ? 0 : rings + (one.rings() ? 1 : 0);
            }
        }
        return STEP * Math.pow(2, Math.max(0, rings - 1));
    }

    /** A later reminder may name a better value, but takes back nothing. */
    private long lastRing(long time) {
        return messages.stream().filter(one -> one.rings() && one.time() <= time).mapToLong(Heard::time).max().orElse(time);
    }

    private double highest(long from, long to) {
        return messages.stream().filter(one -> from <= one.time() && one.time() <= to).mapToDouble(WeekText::highest).max()
                .orElse(Double.NEGATIVE_INFINITY);
    }

    private boolean rings(long from, long to) {
        return messages.stream().anyMatch(one -> one.rings() && from <= one.time() && one.time() <= to);
    }

    private boolean isSnoozed(long from, long to) {
        return course.snoozes().stream().anyMatch(snooze -> snooze.meets(from, week.by(to)));
    }

    private void check(Label label, Measured row, double told, boolean holds) {
        if (!holds) {
            faults.add(new WeekFault(label, course.device().sensor(), row.time(), row.value() + " °C, and people know of " + told + " °C"));
        }
    }
}
