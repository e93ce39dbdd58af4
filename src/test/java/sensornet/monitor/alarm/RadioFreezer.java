package sensornet.monitor.alarm;

import static sensornet.monitor.alarm.AlarmGroup.BEGIN;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import sensornet.monitor.alarm.WeekRecord.Course;
import sensornet.monitor.alarm.WeekRecord.Device;
import sensornet.monitor.alarm.WeekRecord.Measured;

/** A freezer on a lossy radio, with at most one short mishap in a shift. Seeds are regression tests, so leave its draws as they are. */
final class RadioFreezer implements WeekFreezer {
    static final String RULE = "* above -15 for 20m";

    enum Habit { STEADY, ON_CHANGE, BURSTY, BATCHING }

    private enum Mishap {
        NONE, DOOR, DEFROST, THAW, WORSENS, HOVERS, DIES, PROBE_DIES, RETURNS_WARM, LAST_GASP, BUFFERS, BUFFERS_NEWEST_FIRST
    }

    private final AlarmGroup g;
    private final Random random;
    private final Habit habit;
    private final boolean isHealthy;
    private final Device device;
    private final Course course;
    private final List<Measured> buffer = new ArrayList<>();
    private Mishap mishap = Mishap.NONE;
    private long begins;
    private long length;
    private double last;
    private int count;
    private boolean wasLost;
    private long lastSent;

    RadioFreezer(AlarmGroup g, Random random, Habit habit, String host, boolean isHealthy) {
        this.g = g;
        this.random = random;
        this.habit = habit;
        this.isHealthy = isHealthy;
        device = new Device(habit.name().toLowerCase(Locale.ROOT), host, habit == Habit.STEADY ? MINUTE : 10 * MINUTE, 20 * MINUTE, 0);
        course = new Course(device);
    }

    @Override
    public Course course() {
        return course;
    }

    @Override
    public void beginShift(long now) {
        mishap = Mishap.values()[random.nextInt(isHealthy ? 3 : Mishap.values().length)];
        begins = now + random.nextLong(HOUR / TICK) * TICK;
        length = HOUR + random.nextLong(2 * HOUR / TICK) * TICK;
    }

    private double temperature(long into) {
        return into < 0 || into >= length ? -20 : switch (mishap) {
            case DOOR -> into < 2 * MINUTE ? -10 : -20;
            // If a reboot swallows the burst after a warm one, nobody can know that it was only a defrost.
            case DEFROST -> into < 8 * MINUTE && habit != Habit.BURSTY ? -8 : -20;
            case THAW -> -5;
            case WORSENS -> into < length / 2 ? -14 : 20;
            case HOVERS -> count % 10 == 0 ? -15.1 : -5;
            case RETURNS_WARM -> 8;
            case BUFFERS, BUFFERS_NEWEST_FIRST -> into > length / 4 && into < length * 3 / 4 ? 3 : -20;
            default -> -20;
        };
    }

    @Override
    public void tick(long now) {
        long into = now - begins;
        Mishap present = into >= 0 && into < length ? mishap : Mishap.NONE;
        double value = temperature(into);
        boolean measures = switch (habit) {
            case STEADY -> now % MINUTE == 0;
            case ON_CHANGE -> now % (10 * MINUTE) == 0 || value != last;
            case BURSTY -> now % (10 * MINUTE) < 5 * TICK;
            case BATCHING -> now % (2 * MINUTE) == 0;
        };
        if (!measures || present == Mishap.DIES || (present == Mishap.RETURNS_WARM && into < length / 2)
                || (present == Mishap.LAST_GASP && (into - length / 2 < 0 || into - length / 2 >= device.period()))) {
            return;
        }
        if (habit != Habit.BATCHING && isLost(now)) {
            return;
        }
        if (present == Mishap.PROBE_DIES) {
            if (habit != Habit.BATCHING) {
                g.record(device.host(), device.sensor(), now, "battery_v", 3);
            }
        } else if (habit == Habit.BATCHING || g.member(device.host()) != null) {
            last = value;
            count++;
            buffer.add(new Measured(now, 0, value, LIMIT));
            if (present.compareTo(Mishap.BUFFERS) < 0 && g.member(device.host()) != null
                    && (habit != Habit.BATCHING || buffer.size() >= 5)) {
                upload(now);
            }
        }
    }

    /** The radios lose packets, often several in a row, but not for so long that it would be an outage. */
    private boolean isLost(long now) {
        wasLost = habit != Habit.ON_CHANGE && now > BEGIN + HOUR && now - lastSent < 10 * MINUTE && random.nextInt(10) < (wasLost ? 6 : 1);
        lastSent = wasLost ? lastSent : now;
        return wasLost;
    }

    private void upload(long now) {
        if (mishap == Mishap.BUFFERS_NEWEST_FIRST) {
            Collections.reverse(buffer);
        }
        for (Measured row : buffer) {
            g.record(device.host(), device.sensor(), row.time(), "temperature_c", row.value());
            course.rows().add(new Measured(row.time(), now, row.value(), LIMIT));
        }
        buffer.clear();
    }
}
