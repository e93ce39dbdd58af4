package sensornet.monitor.alarm;

import static sensornet.monitor.alarm.AlarmGroup.BEGIN;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.WeekFreezer.TICK;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import sensornet.domain.choice.HostClashes;
import sensornet.domain.choice.SplittingHost;
import sensornet.monitor.alarm.WeekRecord.Interval;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.SensorNames;
import sensornet.replication.logbook.Logbook;

/** A seeded week in which several hosts record under the id "freezer". Host a begins, and the others follow some hours later. */
final class ClashWeek {
    static final long DELAY = 20 * MINUTE;
    private static final int LIMIT = -15;
    private static final long SHIFT = 6 * HOUR;
    private static final int SHIFTS = 28;
    private static final List<String> HOSTS = List.of("a", "b", "c");

    enum Setup {
        TWO_PROBES(2), THREE_PROBES(3), ONE_LOSSY_RADIO(1), ONE_DEVICE_POLLED_BY_TWO(1), ALTERNATING_DEVICE(1), MOVING_SOURCE(1);

        final int probes;

        Setup(int probes) {
            this.probes = probes;
        }
    }

    record Message(long time, Notice notice) {
    }

    /** @param aboveLimit from when the freezer was above its limit in every phase of its compressor's cycle */
    record Thaw(long began, long aboveLimit, long ended) {
    }

    /** The probe of one freezer, whose compressor cycles. */
    private record Probe(double mean, double swing, long cycleMs, double noise, double resolution) {
    }

    final List<Message> messages = new ArrayList<>();
    final List<Thaw> thaws = new ArrayList<>();
    final List<Interval> partitions = new ArrayList<>();
    final Set<String> ids = new TreeSet<>();
    final long intervalMs;

    private final AlarmGroup g = new AlarmGroup();
    private final Map<String, HostClashes> clashes = new HashMap<>();
    private final List<Probe> probes = new ArrayList<>();
    private final Random random;
    private final Setup setup;
    private final long othersBegin;
    /** How many degrees each freezer has thawed. */
    private final double[] warming = new double[HOSTS.size()];
    private int turn;

    ClashWeek(long seed, Setup setup, boolean isHealthy) throws RuleException {
        this.setup = setup;
        random = new Random(seed * 0x9E3779B97F4A7C15L + setup.ordinal());
        intervalMs = oneOf(3 * TICK, MINUTE, 5 * MINUTE);
        othersBegin = BEGIN + 2 * HOUR + random.nextLong(HOUR);
        for (int i = 0; i < setup.probes; i++) {
            probes.add(new Probe(-20 - 1.5 * i, oneOf(0.0, 0.5, 2.0), oneOf(20, 45, 70) * MINUTE, oneOf(0.0, 0.05, 0.2),
                    oneOf(0.0625, 0.1, 0.5)));
        }
        g.namesIn = this::boot;
        g.onReading = (host, reading) -> clashes.get(host).add(reading.sensor(), reading.host(), reading.millis(),
                () -> Map.of(Rule.TEMPERATURE, reading.number(Rule.TEMPERATURE)));
        g.start("a", "b", "c");
        pass(HOUR);
        messages.clear(); // Until a sensor's second reading, its interval is unknown, and the group seems to record nothing.
        g.add("freezer above " + LIMIT + " for 20m");
        pass(SHIFT);
        for (int shift = 1; shift < SHIFTS; shift++) {
            long end = now() + SHIFT;
            if (!isHealthy) {
                thaw(random.nextInt(setup.probes));
            }
            pass(HOUR);
            disturb(random.nextInt(isHealthy ? 2 : 3));
            pass(end - now());
        }
    }

    private SensorNames boot(Logbook logbook) {
        SplittingHost host = SplittingHost.start(logbook, this::now);
        clashes.put(logbook.roster().self(), host.choices().clashes());
        return host.catalog();
    }

    private void thaw(int probe) {
        long began = now();
        double degreesPerTick = oneOf(0.02, 0.2, 20.0);
        while (warming[probe] < 12) {
            warming[probe] = Math.min(12, warming[probe] + degreesPerTick);
            pass(TICK);
        }
        long aboveLimit = now();
        pass(HOUR);
        warming[probe] = 0;
        thaws.add(new Thaw(began, aboveLimit, now()));
    }

    private void disturb(int what) {
        String host = HOSTS.get(random.nextInt(HOSTS.size()));
        if (what == 1) {
            g.kill(host);
            pass(random.nextInt(6) * TICK);
            g.start(host);
        } else if (what == 2) {
            long from = now();
            g.cut(List.of(host), HOSTS.stream().filter(other -> !other.equals(host)).toList());
            pass(random.nextInt(1, 60) * MINUTE);
            g.merge("a", "b", "c");
            partitions.add(new Interval(from, now()));
        }
    }

    private void pass(long ms) {
        for (long end = now() + ms; now() < end; ) {
            g.run(TICK);
            for (int i = 0; i < HOSTS.size(); i++) {
                boolean hasBegun = i == 0 || now() >= othersBegin;
                if (hasBegun && (now() - BEGIN) % intervalMs == i * TICK) {
                    measure(i);
                }
            }
            g.settle();
            g.received.forEach(notice -> messages.add(new Message(now(), notice)));
            g.received.clear();
            g.sends.clear();
        }
    }

    /** Lets the hosts do what is due in the i-th tick of an interval. */
    private void measure(int i) {
        if (setup.probes > 1 || setup == Setup.ONE_DEVICE_POLLED_BY_TWO) {
            if (i < Math.max(2, setup.probes)) {
                record(HOSTS.get(i), "script", value(i % setup.probes));
            }
        } else if (i == 0) {
            sendOneValue(value(0));
        }
    }

    private void sendOneValue(double value) {
        turn++;
        switch (setup) {
            case ALTERNATING_DEVICE -> record(HOSTS.get(turn % 2), SplittingHost.LISTENER, value);
            case MOVING_SOURCE -> record(HOSTS.get(turn / 7 % 3), "script", value);
            default -> {
                int deaf = random.nextInt(3);
                List.of(0, 1).stream().filter(i -> i != deaf).forEach(i -> record(HOSTS.get(i), "script", value));
            }
        }
    }

    private double value(int i) {
        Probe probe = probes.get(i);
        double cycle = probe.swing * Math.sin(2 * Math.PI * now() / probe.cycleMs);
        return Math.round((probe.mean + cycle + warming[i] + probe.noise * random.nextGaussian()) / probe.resolution) * probe.resolution;
    }

    private void record(String host, String source, double value) {
        if (g.member(host) != null) {
            String id = clashes.get(host).idOf("freezer", source);
            ids.add(id);
            g.record(host, id, now(), Rule.TEMPERATURE, value);
        }
    }

    private <T> T oneOf(T first, T second, T third) {
        return List.of(first, second, third).get(random.nextInt(3));
    }

    private long now() {
        return g.wall("");
    }
}
