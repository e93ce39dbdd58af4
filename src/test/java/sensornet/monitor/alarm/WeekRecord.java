package sensornet.monitor.alarm;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What really happened in a {@link LabWeek}, and what people heard of it. All times are true ones, whatever a device's clock said.
 *
 * @param cuts a side of a cut knows nothing of the other's sensors, and may ring in vain
 * @param outages no host runs, so no message can come
 */
record WeekRecord(List<Course> courses, List<Heard> heard, List<Interval> cuts, List<Interval> outages) {
    static final long MINUTE = 60_000;
    static final long HOUR = 60 * MINUTE;
    /** For a reboot, and for a burst to end. */
    static final long SLACK = 5 * MINUTE;
    static final long FLAPPING = 10 * MINUTE;

    /**
     * A usable temperature in the record.
     *
     * @param limit of the rule at the moment of measuring
     * @param until only a value up to this ends an excursion
     */
    record Measured(long time, long arrived, double value, double limit, double until) {
        Measured(long time, long arrived, double value, double limit) {
            this(time, arrived, value, limit, limit);
        }

        boolean isGood() {
            return value <= until;
        }

        boolean isBad() {
            return value > limit;
        }
    }

    enum Tone { RING, REMINDER, ALL_CLEAR, OTHER_END }

    /**
     * @param about a sensor, a host, or nothing for the group
     * @param isOfRule it is about a limit, and not about a silence
     */
    record Heard(long time, String alarm, String about, Tone tone, boolean isOfRule, long since, String text) {
        boolean rings() {
            return tone == Tone.RING;
        }

        boolean ends() {
            return tone == Tone.ALL_CLEAR || tone == Tone.OTHER_END;
        }
    }

    record Interval(long from, long to) {
        boolean has(long time) {
            return from <= time && time <= to;
        }

        boolean meets(long start, long end) {
            return from <= end && start <= to;
        }

        @Override
        public String toString() {
            return Instant.ofEpochMilli(from) + " to " + Instant.ofEpochMilli(to);
        }
    }

    /**
     * @param period how often it reports
     * @param delay the {@code for} of its rule
     * @param clockError by how much its timestamps are ahead
     */
    record Device(String sensor, String host, long period, long delay, long clockError) {
    }

    /**
     * @param rows in the order of their arrival
     * @param edits when its limit was changed
     * @param limits the silence limit that was shown after the row that arrived at that time
     */
    record Course(Device device, List<Measured> rows, List<Long> acks, List<Interval> snoozes, List<Long> edits, Map<Long, Long> limits) {
        Course(Device device) {
            this(device, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new HashMap<>());
        }

        long silenceLimit(long after) {
            return Math.max(Math.max(device.delay(), 3 * device.period()), limits.getOrDefault(after, 0L));
        }

        /** The rows that had arrived by then, in the order of measuring. */
        List<Measured> known(long time) {
            return rows.stream().filter(row -> row.arrived() <= time).sorted(Comparator.comparingLong(Measured::time)).toList();
        }

        Measured newest(long time) {
            return rows.stream().filter(row -> row.arrived() <= time).max(Comparator.comparingLong(Measured::time)).orElseThrow();
        }

        boolean isLate(Measured row) {
            return row.arrived() - row.time() > device.period();
        }
    }

    WeekRecord() {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    List<Heard> about(Course course) {
        return heard.stream().filter(one -> one.about().equals(course.device().sensor())).toList();
    }

    /** When the alarm of that message ended; {@link Long#MAX_VALUE} if it never did. */
    long end(Heard message) {
        return heard.stream().filter(one -> one.ends() && one.alarm().equals(message.alarm())).mapToLong(Heard::time).max()
                .orElse(Long.MAX_VALUE);
    }

    /** The latest time for a message that is due at that time. */
    long by(long time) {
        return outages.stream().filter(outage -> outage.has(time) || outage.has(time + SLACK)).mapToLong(Interval::to).max().orElse(time)
                + SLACK;
    }

    boolean isSnoozed(Course course, long time) {
        return course.snoozes().stream().anyMatch(snooze -> snooze.has(time) || snooze.has(by(time)));
    }

    boolean isCut(long time) {
        return cuts.stream().anyMatch(cut -> cut.has(time));
    }
}
