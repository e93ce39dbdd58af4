package sensornet.monitor.alarm;

import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import sensornet.monitor.alarm.FreezerStory.Link;
import sensornet.monitor.alarm.FreezerStory.Stretch;
import sensornet.monitor.alarm.WeekRecord.Course;
import sensornet.monitor.alarm.WeekRecord.Device;
import sensornet.monitor.alarm.WeekRecord.Measured;

/** A freezer with a rule of its own, and a logger that loses nothing: what it cannot send, it sends later. */
final class LoggedFreezer implements WeekFreezer {
    enum Model { EVERY_MINUTE, EVERY_FIVE, SLOW_CLOCK, FAST_CLOCK }

    /** How it sends what it has kept during an outage. */
    private enum Order { OLDEST_FIRST, NEWEST_FIRST, PRESENT_FIRST, PRESENT_LONG_BEFORE }

    /** Returns false if the owner cannot reach the group just now. */
    interface Editor {
        boolean edit(String rule, String newRule);
    }

    private static final int UNTIL = -17;

    private final AlarmGroup g;
    private final Random random;
    private final Editor editor;
    private final long storiesEnd;
    private final boolean isHealthy;
    private final boolean hasUntil;
    private final long interval;
    private final Device device;
    private final Course course;
    private final Deque<Stretch> story = new ArrayDeque<>();
    private final List<Measured> buffer = new ArrayList<>();
    /** The backlog that follows the present reading at {@link #restDue}. */
    private final List<Measured> rest = new ArrayList<>();
    private long restDue;
    private long stretchBegan;
    private boolean hasEdited;
    private int limit = LIMIT;

    /** @param storiesEnd from then on it is cold, so that every alarm can end within the week */
    LoggedFreezer(AlarmGroup g, Random random, Model model, String host, Editor editor, long storiesEnd, boolean isHealthy,
            boolean hasUntil) {
        this.g = g;
        this.random = random;
        this.editor = editor;
        this.storiesEnd = storiesEnd;
        this.isHealthy = isHealthy;
        this.hasUntil = hasUntil;
        String sensor = model.name().toLowerCase(Locale.ROOT);
        interval = model == Model.EVERY_MINUTE ? MINUTE : 5 * MINUTE;
        // A value stands until the next upload, so with rare uploads the rule itself lets a defrost ring.
        List<Integer> uploadMinutes = isHealthy ? List.of(10, 15, 20) : List.of(15, 30, 60);
        device = switch (model) {
            case EVERY_MINUTE, EVERY_FIVE -> new Device(sensor, host, interval, 20 * MINUTE, 0);
            case SLOW_CLOCK, FAST_CLOCK -> new Device(sensor, host, uploadMinutes.get(random.nextInt(3)) * MINUTE, 60 * MINUTE,
                    (model == Model.SLOW_CLOCK ? -20 : 20) * SECOND);
        };
        course = new Course(device);
    }

    String rule() {
        return rule(limit);
    }

    private String rule(int above) {
        return device.sensor() + " above " + above + " for " + device.delay() / MINUTE + "m" + (hasUntil ? " until " + UNTIL : "");
    }

    @Override
    public Course course() {
        return course;
    }

    @Override
    public void beginShift(long now) {
        if (story.isEmpty()) {
            List<Stretch> next = FreezerStory.draw(random, device.delay(), isHealthy, hasUntil);
            stretchBegan = now;
            if (now + next.stream().mapToLong(Stretch::ms).sum() <= storiesEnd) {
                story.addAll(next);
            }
        }
    }

    @Override
    public void tick(long now) {
        if (!story.isEmpty() && now - stretchBegan >= story.peek().ms()) {
            stretchBegan += story.remove().ms();
            hasEdited = false;
        }
        Link link = story.isEmpty() ? Link.ONLINE : story.peek().link();
        if (link == Link.OFFLINE_AND_RULE_EDITED && !hasEdited) {
            editRule(now);
        }
        if (now % interval == 0) {
            buffer.add(new Measured(now, 0, temperature(now), limit, hasUntil ? UNTIL : limit));
        }
        if (link == Link.ONLINE && g.member(device.host()) != null) {
            if (now % device.period() == 0) {
                upload(now);
            }
            if (now >= restDue) {
                send(rest, now);
            }
        }
    }

    private void editRule(long now) {
        int next = limit == LIMIT ? LIMIT - 1 : LIMIT;
        hasEdited = editor.edit(rule(limit), rule(next));
        if (hasEdited) {
            limit = next;
            course.edits().add(now);
        }
    }

    /** With some noise, so that a message which names the wrong reading shows it. */
    private double temperature(long now) {
        Stretch present = story.peek();
        double value = present == null ? FreezerStory.COLD
                : present.from() + (present.to() - present.from()) * (now - stretchBegan) / present.ms();
        return (Math.round(value * 10) + random.nextInt(-2, 3)) / 10.0;
    }

    private void upload(long now) {
        boolean isBacklog = buffer.size() > device.period() / interval;
        Order order = isBacklog ? Order.values()[random.nextInt(Order.values().length)] : Order.OLDEST_FIRST;
        if (order == Order.NEWEST_FIRST) {
            Collections.reverse(buffer);
        } else if (order != Order.OLDEST_FIRST) {
            List<Measured> older = buffer.subList(0, buffer.size() - 1);
            rest.addAll(older);
            older.clear();
            restDue = now + (order == Order.PRESENT_FIRST ? 0 : random.nextInt(1, 13) * MINUTE);
        }
        send(buffer, now);
    }

    private void send(List<Measured> rows, long now) {
        for (Measured row : rows) {
            g.record(device.host(), device.sensor(), row.time() + device.clockError(), "temperature_c", row.value());
            course.rows().add(new Measured(row.time(), now, row.value(), row.limit(), row.until()));
        }
        rows.clear();
    }
}
