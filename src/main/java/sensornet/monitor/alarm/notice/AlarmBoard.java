package sensornet.monitor.alarm.notice;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sensornet.domain.health.Maintenance;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Rule;

/**
 * A snapshot of the rules and alarms, for display. Times are in milliseconds since 1970. Deadlines, such as the end of a snooze, are on
 * this host's wall clock, even if another host set them.
 *
 * @param rules the rules, in the order in which {@code alarm list} numbers them
 * @param alarms the open alarms, most urgent first
 * @param troubles the reasons why alarms may be missed, one line each
 * @param unwatched one id of each visible sensor that no rule monitors
 * @param withinLimits the number of sensors that have limits, are reporting, and are within those limits
 * @param silenceLimits for each monitored id, the milliseconds of silence that raise an alarm; the shortest, if its quantities differ
 * @param names the name of each recorded id that has been named
 * @param unmonitored for each missing host, the names of the sensors that are unmonitored without it
 */
public record AlarmBoard(List<Listed> rules, List<Open> alarms, List<Snooze> snoozes, List<QuietSensor> quiet, Set<String> retired,
        List<String> troubles, List<String> unwatched, int withinLimits, Map<String, Long> silenceLimits, Map<String, String> names,
        Map<String, List<String>> unmonitored) {
    /** Returns the sensor's maintenance window (a snooze that ends when the sensor recovers), or an empty list if it has none. */
    public List<Maintenance> maintenanceOf(String name) {
        return snoozes.stream().filter(snooze -> snooze.untilRecovered() && snooze.name().equals(name))
                .max(Comparator.comparingLong(Snooze::until))
                .map(snooze -> new Maintenance(name, snooze.comment(), snooze.author(), snooze.until())).stream().toList();
    }

    /** Returns whether a maintenance window explains the alarm. Maintenance never explains a weak battery or signal. */
    public boolean isMaintenance(Open open) {
        return open.isSnoozed() && !open.alarm().source().isBatteryOrSignal() && !maintenanceOf(open.name()).isEmpty();
    }

    /**
     * A rule as it appears in the list of rules.
     *
     * @param sensors the number of sensors that the rule currently monitors, or -1 for a rule about hosts
     * @param name the current name of the rule's sensor, or the pattern or host as written in the rule
     */
    public record Listed(Rule rule, String author, long added, int sensors, String name) {
    }

    /**
     * An open alarm and how it is being handled.
     *
     * @param alarm the alarm, updated with the newest value and text
     * @param name the sensor's name, or empty if the alarm is not about a sensor
     * @param acknowledgement null if the alarm is unacknowledged
     * @param heldUntil the time until which a snooze or flapping holds back the alarm's next message, or 0 if nothing does
     */
    public record Open(Alarm alarm, String name, Acknowledgement acknowledgement, boolean isSnoozed, long heldUntil) {
    }

    /** Records who is taking care of an alarm. */
    public record Acknowledgement(String author, long time, String comment) {
    }

    /**
     * An active snooze.
     *
     * @param subject a sensor's id, a host, a pattern or an alarm's id
     * @param name the subject's display name
     * @param comment the reason for the snooze, or empty
     * @param untilRecovered whether the snooze ends early once its sensor has been beyond a limit and has recovered
     * @param wasBeyondLimit whether the sensor has already been beyond a limit, so that its recovery will end the snooze
     * @param isSensorOnly whether the snooze ignores hosts that match its subject
     */
    public record Snooze(String subject, long until, String author, String name, String comment, boolean untilRecovered,
            boolean wasBeyondLimit, boolean isSensorOnly) {
    }

    /**
     * A monitored sensor that has missed three readings or, if a {@code silent} rule sets its silence limit, has exceeded that limit. It
     * may not have raised an alarm yet.
     *
     * @param hasOtherProbe whether another probe of the sensor still reports
     */
    public record QuietSensor(String id, String name, long since, boolean hasOtherProbe) {
    }
}
