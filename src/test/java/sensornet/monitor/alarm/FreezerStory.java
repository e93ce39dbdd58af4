package sensornet.monitor.alarm;

import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Draws what a {@link LoggedFreezer} goes through in some hours, and the calm after it. */
final class FreezerStory {
    static final double COLD = -20;

    /** While it is not online, the logger keeps its readings. */
    enum Link { ONLINE, OFFLINE, OFFLINE_AND_RULE_EDITED }

    /** The temperature goes evenly from one value to the other. */
    record Stretch(long ms, double from, double to, Link link) {
    }

    private enum Plot { DOOR, DEFROST, THAW, HOVERS, FAILS_SLOWLY, BACKLOG, BACKLOG_IN_ALARM, BACKLOG_UNDER_OLD_RULE }

    private final Random random;
    /** The rule's {@code for} in minutes. */
    private final int delay;
    private final boolean hasUntil;
    private final List<Stretch> stretches = new ArrayList<>();

    private FreezerStory(Random random, long delayMs, boolean hasUntil) {
        this.hasUntil = hasUntil;
        this.random = random;
        delay = (int) (delayMs / MINUTE);
    }

    static List<Stretch> draw(Random random, long delayMs, boolean isHealthy, boolean hasUntil) {
        FreezerStory story = new FreezerStory(random, delayMs, hasUntil);
        Plot plot = Plot.values()[random.nextInt(isHealthy ? 2 : Plot.values().length)];
        story.tell(plot);
        long calm = story.minutes(150, 300);
        // Stories begin on the hour, as uploads do. A defrost has to fall anywhere between those.
        long before = plot == Plot.DEFROST ? calm % HOUR : 0;
        story.stretches.add(0, new Stretch(before, COLD, COLD, Link.ONLINE));
        story.stretches.add(new Stretch(calm - before, COLD, COLD, Link.ONLINE));
        return story.stretches;
    }

    private void tell(Plot plot) {
        switch (plot) {
            case DOOR -> stay(1, 3, -10, Link.ONLINE);
            case DEFROST -> stay(delay / 3, delay * 3 / 5, -8, Link.ONLINE);
            case THAW -> stay(delay + 10, delay + 90, -5, Link.ONLINE);
            case HOVERS -> hover();
            case FAILS_SLOWLY -> {
                stay(180, 600, -14.5, Link.ONLINE);
                stretches.add(new Stretch(minutes(5, 120), -14.5, 20, Link.ONLINE));
                stay(60, 120, 20, Link.ONLINE);
            }
            case BACKLOG -> {
                stay(10, 60, COLD, Link.OFFLINE);
                stay(delay + 10, delay + 90, oneOf(COLD, 3), Link.OFFLINE);
                stay(10, 60, COLD, Link.OFFLINE);
            }
            case BACKLOG_IN_ALARM -> backlogInAlarm();
            case BACKLOG_UNDER_OLD_RULE -> backlogUnderOldRule();
        }
    }

    /** A long thaw, and relapses after it. */
    private void hover() {
        stay(120, 300, -9, Link.ONLINE);
        recover(25, 60);
        for (int left = 2 + random.nextInt(3); left > 0; left--) {
            stay(delay / 2, delay + 120, oneOf(-14.5, -12, -10.5), Link.ONLINE);
            recover(10, random.nextInt(3) == 0 ? 240 : 100);
        }
    }

    /** Under a rule with {@code until}, -16.5 is neither good nor bad, and the way back into a thaw leads through it. */
    private void recover(int leastMinutes, int mostMinutes) {
        stay(leastMinutes, mostMinutes, hasUntil ? oneOf(-18, -18, -16.5) : -16.5, Link.ONLINE);
        if (hasUntil) {
            stay(5, 20, -16.5, Link.ONLINE);
        }
    }

    private void backlogInAlarm() {
        stay(delay + 40, delay + 120, -13, Link.ONLINE);
        stay(5, 30, -13, Link.OFFLINE);
        stay(delay + 10, delay + 60, 8, Link.OFFLINE);
        double afterwards = oneOf(COLD, COLD, -13);
        stay(10, 40, afterwards, Link.OFFLINE);
        stay(30, 150, afterwards, Link.ONLINE);
    }

    /** The limit goes from -15 to -16 or back, so -15.5 is bad under only one of them. */
    private void backlogUnderOldRule() {
        boolean isEditedFirst = random.nextInt(4) == 0;
        stay(10, 30, COLD, Link.OFFLINE);
        stay(10, 30, COLD, isEditedFirst ? Link.OFFLINE_AND_RULE_EDITED : Link.OFFLINE);
        stay(10, 20, COLD, Link.OFFLINE);
        stay(delay + 10, delay + 60, oneOf(10, 10, -15.5), Link.OFFLINE);
        stay(10, 20, COLD, Link.OFFLINE);
        stay(10, 30, COLD, isEditedFirst ? Link.OFFLINE : Link.OFFLINE_AND_RULE_EDITED);
    }

    private void stay(int leastMinutes, int mostMinutes, double value, Link link) {
        stretches.add(new Stretch(minutes(leastMinutes, mostMinutes), value, value, link));
    }

    private long minutes(int least, int most) {
        return random.nextInt(least, most + 1) * MINUTE;
    }

    private double oneOf(double... values) {
        return values[random.nextInt(values.length)];
    }
}
