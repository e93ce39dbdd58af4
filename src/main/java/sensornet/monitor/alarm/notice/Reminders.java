package sensornet.monitor.alarm.notice;

import sensornet.monitor.alarm.rule.Spans;

/** How often an alarm that nobody has acknowledged is repeated. Programs get every reminder. People get fewer as the alarm gets older. */
public final class Reminders {
    public static final long EVERY_MS = Spans.HOUR;
    static final long ALL_UP_TO = 12;
    private static final long EACH_FOURTH_UP_TO = 48;
    private static final long EACH_DAY = 24;

    private Reminders() {
    }

    /** Returns n, where people get every nth reminder once an alarm has reached the given reminder number. */
    public static long oneIn(long number) {
        if (number <= ALL_UP_TO) {
            return 1;
        }
        return number <= EACH_FOURTH_UP_TO ? 4 : EACH_DAY;
    }
}
