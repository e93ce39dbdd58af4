package sensornet.sim;

import static sensornet.sim.LabJudge.DELAY_MS;
import static sensornet.sim.LabJudge.FLAPPING_MS;
import static sensornet.sim.LabJudge.SLACK_MS;

import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.sim.LabWorld.Fact;
import sensornet.sim.LabWorld.Moment;

/** Checks A2 and A5 for a {@link Lab}: each channel learns of each measured thaw, even if the thaw ended before any host could send. */
final class ThawJudge {
    private static final Pattern EARLIER_THAWS = Pattern.compile("Before that, it was above .* from (\\d\\d:\\d\\d) to");

    /** A period in which a host measured that its freezer was warm. */
    private static final class Thaw {
        private final String host;
        private final long from;
        /** The hosts that have its readings. */
        private final Set<String> informedHosts = new HashSet<>();
        private long to;

        Thaw(String host, long from) {
            this.host = host;
            this.from = from;
        }
    }

    private record Received(String channel, String sensor, String alarm, long since) {
    }

    private final LabWorld world;
    private final long wallAtZero;
    private final BiConsumer<String, Boolean> check;
    private final List<Thaw> thaws = new ArrayList<>();
    private final Map<String, Thaw> current = new HashMap<>();
    private final List<Received> received = new ArrayList<>();
    /** When a host last wrote the end of each alarm, by the alarm's id. */
    private final Map<String, Long> endedAt = new HashMap<>();
    /** The alarms about past thaws that were written while a clock was wrong, and so may give a later time of day. */
    private final Set<String> misdated = new HashSet<>();

    ThawJudge(LabWorld world, long wallAtZero, BiConsumer<String, Boolean> check) {
        this.world = world;
        this.wallAtZero = wallAtZero;
        this.check = check;
    }

    /** Call this every second. */
    void observe(long now) {
        Moment moment = world.now();
        for (String host : moment.hostsWith(Fact.INSTALLED)) {
            if (moment.measures(host) && moment.is(host, Fact.WARM)) {
                current.computeIfAbsent(host, any -> begin(host, now)).to = now;
            } else {
                current.remove(host);
            }
        }
        List<String> merged = world.mergedHosts(now).stream().filter(host -> !moment.is(host, Fact.AWAITS_ROWS)).toList();
        for (Thaw thaw : thaws) {
            if (thaw.to == now) {
                thaw.informedHosts.retainAll(Set.of(thaw.host)); // No other host has the newest reading yet.
            }
            if (merged.stream().anyMatch(thaw.informedHosts::contains)) {
                thaw.informedHosts.addAll(merged);
            }
        }
    }

    private Thaw begin(String host, long now) {
        Thaw thaw = new Thaw(host, now);
        thaw.informedHosts.add(host);
        thaws.add(thaw);
        return thaw;
    }

    void lostDisk(String host) {
        thaws.forEach(thaw -> thaw.informedHosts.remove(host));
    }

    void written(Notice notice, long now) {
        if (notice.state() == Notice.State.CLEARED) {
            endedAt.put(notice.alarm(), now);
        }
        if (notice.late() && world.wasEver(now - SLACK_MS, now, moment -> !moment.hostsWith(Fact.CLOCK_BEHIND).isEmpty())) {
            misdated.add(notice.alarm());
        }
    }

    void arrives(String channel, Notice notice) {
        if (LabJudge.Topic.of(notice) == LabJudge.Topic.THAW) {
            received.add(new Received(channel, notice.sensor(), notice.alarm(), reportedFrom(notice)));
        }
    }

    /** An alarm may also report the thaws that flapping has suppressed before it. The simulation began at midnight. */
    private long reportedFrom(Notice notice) {
        Matcher earlier = EARLIER_THAWS.matcher(notice.text());
        return earlier.find() ? LocalTime.parse(earlier.group(1)).toSecondOfDay() * Lab.SECOND : notice.since() - wallAtZero;
    }

    /** Call this once the faults have ended, and the hosts have had time to send their queued messages. */
    void assertThawsReported(ChannelSpec channel, long now) {
        for (Thaw thaw : thaws) {
            boolean canBeSent = world.now().senders().stream().anyMatch(thaw.informedHosts::contains);
            if (canBeSent && thaw.to > dueAt(thaw, channel) && !world.wasEver(thaw.from, now, ThawJudge::hasRetiredTheChannels)) {
                check.accept(channel.id() + " has got a message about the thaw at " + thaw.host + " from second " + thaw.from / 1_000,
                        received.stream().anyMatch(alarm -> alarm.channel().equals(channel.id()) && covers(alarm, thaw)));
            }
        }
    }

    /** A2 lets the group forget a channel once all its hosts are retired. */
    private static boolean hasRetiredTheChannels(Moment moment) {
        return moment.hostsWith(Fact.INSTALLED).stream()
                .allMatch(host -> moment.is(host, Fact.RETIRED) || moment.is(host, Fact.WITHOUT_CHANNEL));
    }

    /** A delayed channel counts from the alarm, which comes later if the freezer is flapping. */
    private long dueAt(Thaw thaw, ChannelSpec channel) {
        boolean mayFlap = channel.delayMs() > 0 && thaws.stream().anyMatch(other -> other.host.equals(thaw.host) && other.to < thaw.from);
        return thaw.from + (mayFlap ? FLAPPING_MS : DELAY_MS) + channel.delayMs() + SLACK_MS;
    }

    private boolean covers(Received alarm, Thaw thaw) {
        boolean hadBegun = alarm.since() <= thaw.to || misdated.contains(alarm.alarm());
        return alarm.sensor().equals(AlarmHosts.sensorOf(thaw.host)) && hadBegun
                && endedAt.getOrDefault(alarm.alarm(), Long.MAX_VALUE) >= thaw.from + DELAY_MS;
    }
}
