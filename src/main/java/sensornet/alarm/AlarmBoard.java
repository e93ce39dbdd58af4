package sensornet.alarm;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sensornet.base.Internal;
import sensornet.internal.health.Maintenance;

/**
 * Rules and alarms at one moment, for people. Times are milliseconds since 1970. Those of timers, such as the end of a snooze, are on this
 * host's clock, even if another host started them.
 *
 * @param rules in the order in which {@code alarm list} numbers them
 * @param alarms those that have not cleared, the worst first
 * @param troubles why alarms may be missed, one line each
 * @param unwatched one id of each visible sensor that no rule watches
 * @param withinLimits how many sensors have limits, are alive and keep them
 * @param silenceLimits by id, after how long each watched sensor rings if it falls silent; the shortest, if its quantities differ
 * @param names by id, of the recorded sensors that have one
 */
public record AlarmBoard(List<Listed> rules, List<Open> alarms, List<Snooze> snoozes, List<QuietSensor> quiet, Set<String> retired,
        List<String> troubles, List<String> unwatched, int withinLimits, Map<String, Long> silenceLimits, Map<String, String> names) {
    public AlarmBoard(List<Listed> rules, List<Open> alarms, List<Snooze> snoozes, List<QuietSensor> quiet, Set<String> retired,
            List<String> troubles, List<String> unwatched, int withinLimits) {
        this(rules, alarms, snoozes, quiet, retired, troubles, unwatched, withinLimits, Map.of(), Map.of());
    }

    public AlarmBoard(List<Listed> rules, List<Open> alarms, List<Snooze> snoozes, List<QuietSensor> quiet, Set<String> retired,
            List<String> troubles) {
        this(rules, alarms, snoozes, quiet, retired, troubles, List.of(), 0);
    }

    /** A sensor is in maintenance while it has a snooze that ends with a recovery. Returns that window, or an empty list. */
    List<Maintenance> maintenanceOf(String name) {
        return snoozes.stream().filter(snooze -> snooze.untilRecovered() && snooze.name().equals(name))
                .max(Comparator.comparingLong(Snooze::until))
                .map(snooze -> new Maintenance(name, snooze.comment(), snooze.author(), snooze.until())).stream().toList();
    }

    /** Returns whether maintenance explains the alarm. No defrost explains a weak battery or signal. */
    @Internal
    public boolean isMaintenance(Open open) {
        return open.isSnoozed() && !open.alarm().source().isBatteryOrSignal() && !maintenanceOf(open.name()).isEmpty();
    }

    /**
     * @param sensors how many sensors it watches now; -1 for a rule about hosts
     * @param name what its sensor is called now; for a pattern or a host, the rule's own word
     */
    public record Listed(Rule rule, String author, long added, int sensors, String name) {
    }

    /**
     * @param alarm with the newest value and sentence
     * @param name of its sensor; empty without one
     * @param acknowledgement null if there is none
     * @param heldUntil 0, or when its next message may go out: it is snoozed, or its sensor is flapping
     */
    public record Open(Alarm alarm, String name, Acknowledgement acknowledgement, boolean isSnoozed, long heldUntil) {
    }

    /** Somebody has taken an alarm on. */
    public record Acknowledgement(String author, long time, String comment) {
    }

    /**
     * @param subject a sensor's id, a host or a pattern
     * @param name what people call it
     * @param comment why, or empty
     * @param untilRecovered it ends early when its sensor has been beyond a limit and has recovered
     * @param wasBeyondLimit only that recovery is missing
     * @param isSensorOnly it does not apply to a host that its subject matches
     */
    public record Snooze(String subject, long until, String author, String name, @Internal String comment, @Internal boolean untilRecovered,
            @Internal boolean wasBeyondLimit, @Internal boolean isSensorOnly) {
        @Internal
        public Snooze {
        }

        @Internal
        public Snooze(String subject, long until, String author, String name, String comment, boolean untilRecovered,
                boolean wasBeyondLimit) {
            this(subject, until, author, name, comment, untilRecovered, wasBeyondLimit, untilRecovered);
        }

        public Snooze(String subject, long until, String author, String name) {
            this(subject, until, author, name, "", false, false);
        }
    }

    /**
     * A watched sensor that has missed three readings, whether or not that is an alarm yet.
     *
     * @param hasOtherProbe whether another probe of the sensor still reports
     */
    public record QuietSensor(String id, String name, long since, @Internal boolean hasOtherProbe) {
        @Internal
        public QuietSensor {
        }

        public QuietSensor(String id, String name, long since) {
            this(id, name, since, false);
        }
    }
}
