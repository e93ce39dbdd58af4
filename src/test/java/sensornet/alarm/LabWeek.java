package sensornet.alarm;

import static sensornet.alarm.AlarmGroup.BEGIN;
import static sensornet.alarm.AlarmGroup.HOUR;
import static sensornet.alarm.AlarmGroup.MINUTE;
import static sensornet.alarm.AlarmGroup.SECOND;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;

/** A seeded week of four freezers on three hosts, for the {@link WeekJudge}. Every few hours each device and the site draw what happens. */
final class LabWeek {
    private static final long TICK = 10 * SECOND;
    private static final long SHIFT = 6 * HOUR;
    private static final int SHIFTS = 28;
    private static final List<String> HOSTS = List.of("a", "b", "c");

    private enum Habit { STEADY, ON_CHANGE, BURSTY, BATCHING }

    private enum Mishap {
        NONE, DOOR, DEFROST, THAW, WORSENS, HOVERS, DIES, PROBE_DIES, RETURNS_WARM, LAST_GASP, BUFFERS, BUFFERS_NEWEST_FIRST
    }

    private final class Freezer {
        private final Habit habit;
        private final WeekJudge.Course course;
        private final List<WeekJudge.Measured> buffer = new ArrayList<>();
        private Mishap mishap = Mishap.NONE;
        private long begins;
        private long length;
        private double last;
        private int count;
        private boolean wasLost;
        private long lastSent;

        Freezer(Habit habit) {
            this.habit = habit;
            course = new WeekJudge.Course(habit.name().toLowerCase(Locale.ROOT), HOSTS.get(random.nextInt(HOSTS.size())),
                    habit == Habit.STEADY ? MINUTE : 10 * MINUTE, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(),
                    new HashMap<>());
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

        void tick(long now) {
            noteLimit(now);
            long into = now - begins;
            Mishap present = into >= 0 && into < length ? mishap : Mishap.NONE;
            double value = temperature(into);
            boolean measures = switch (habit) {
                case STEADY -> now % MINUTE == 0;
                case ON_CHANGE -> now % (10 * MINUTE) == 0 || value != last;
                case BURSTY -> now % (10 * MINUTE) < 5 * TICK;
                case BATCHING -> now % (2 * MINUTE) == 0;
            };
            if (!measures || present == Mishap.DIES || present == Mishap.RETURNS_WARM && into < length / 2
                    || present == Mishap.LAST_GASP && (into - length / 2 < 0 || into - length / 2 >= course.period())) {
                return;
            }
            if (habit != Habit.BATCHING && isLost(now)) {
                return;
            }
            if (present == Mishap.PROBE_DIES) {
                if (habit != Habit.BATCHING) {
                    g.record(course.host(), course.sensor(), now, "battery_v", 3);
                }
            } else if (habit == Habit.BATCHING || g.member(course.host()) != null) {
                last = value;
                count++;
                buffer.add(new WeekJudge.Measured(now, 0, value));
                if (present.compareTo(Mishap.BUFFERS) < 0 && g.member(course.host()) != null
                        && (habit != Habit.BATCHING || buffer.size() >= 5)) {
                    upload(now);
                }
            }
        }

        /** The radios lose packets, often several in a row, but not for so long that it would be an outage. */
        private boolean isLost(long now) {
            wasLost = habit != Habit.ON_CHANGE && now > BEGIN + HOUR && now - lastSent < 10 * MINUTE
                    && random.nextInt(10) < (wasLost ? 6 : 1);
            lastSent = wasLost ? lastSent : now;
            return wasLost;
        }

        /** Notes the silence limit that the group shows when this one has missed its first readings. */
        private void noteLimit(long now) {
            long last = course.rows().isEmpty() ? now : course.rows().get(course.rows().size() - 1).arrived();
            if (now - last > 2 * course.period() && !course.limits().containsKey(last)) {
                HOSTS.stream().filter(host -> g.member(host) != null).forEach(host -> course.limits()
                        .merge(last, g.board(host).silenceLimits().getOrDefault(course.sensor(), 0L), Math::max));
            }
        }

        private void upload(long now) {
            if (mishap == Mishap.BUFFERS_NEWEST_FIRST) {
                Collections.reverse(buffer);
            }
            for (WeekJudge.Measured row : buffer) {
                g.record(course.host(), course.sensor(), row.time(), "temperature_c", row.value());
                course.rows().add(new WeekJudge.Measured(row.time(), now, row.value()));
            }
            buffer.clear();
        }
    }

    final WeekJudge judge = new WeekJudge();

    private final AlarmGroup g = new AlarmGroup();
    private final GivenNames names = new GivenNames();
    private final Random random;
    private final List<Freezer> freezers;
    private final Set<String> keys = new HashSet<>();

    /** @param isHealthy only packets are lost, doors opened, coils defrosted, hosts rebooted and sensors renamed */
    LabWeek(long seed, boolean isHealthy) throws RuleException {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        freezers = Arrays.stream(Habit.values()).map(Freezer::new).toList();
        g.names = names;
        g.start("a", "b", "c");
        pass(HOUR);
        g.add(WeekJudge.RULE);
        for (int shift = 0; shift < SHIFTS; shift++) {
            long end = now() + SHIFT;
            for (Freezer freezer : freezers) {
                freezer.mishap = Mishap.values()[random.nextInt(isHealthy ? 3 : Mishap.values().length)];
                freezer.begins = now() + upTo(HOUR);
                freezer.length = HOUR + upTo(2 * HOUR);
            }
            for (int i = 0; i < 2; i++) {
                pass(20 * MINUTE + upTo(HOUR));
                if (!isHealthy && i == 0) {
                    answer();
                }
                disturb(random.nextInt(isHealthy ? 3 : 6));
            }
            pass(end - now());
        }
        freezers.forEach(freezer -> judge.judge(freezer.course));
    }

    private void answer() throws RuleException {
        for (Freezer freezer : freezers) {
            String sensor = freezer.course.sensor();
            if (random.nextInt(10) == 0) {
                g.ask((desk, now) -> desk.snooze(sensor, "1h", now));
                freezer.course.snoozes().add(new WeekJudge.Interval(now(), now() + HOUR));
            } else if (g.board("a").alarms().stream().map(open -> open.alarm().source())
                    .anyMatch(source -> source.sensor().equals(sensor) && source.rule().equals(WeekJudge.RULE))) {
                g.ask((desk, now) -> desk.acknowledge(sensor, "", now));
                freezer.course.acks().add(now());
            }
        }
    }

    private void disturb(int what) {
        String host = HOSTS.get(random.nextInt(HOSTS.size()));
        long from = now();
        switch (what) {
            case 0 -> names.give(freezers.get(random.nextInt(freezers.size())).course.sensor(), "Freezer " + names.version());
            case 1, 3 -> {
                g.kill(host);
                pass(what == 1 ? upTo(100 * SECOND) : upTo(HOUR));
                g.start(host);
            }
            case 2, 4 -> {
                g.freeze("a", "b", "c");
                pass(what == 2 ? upTo(MINUTE) : upTo(HOUR));
                judge.outages.add(new WeekJudge.Interval(from, now()));
                g.start("a", "b", "c");
            }
            default -> {
                g.cut(List.of(host), HOSTS.stream().filter(other -> !other.equals(host)).toList());
                pass(upTo(HOUR));
                judge.cuts.add(new WeekJudge.Interval(from, now()));
                g.merge("a", "b", "c");
            }
        }
    }

    private long upTo(long ms) {
        return random.nextLong(ms / TICK) * TICK;
    }

    private long now() {
        return g.wall("");
    }

    private void pass(long ms) {
        for (long end = now() + ms; now() < end; ) {
            listen(now());
            g.run(TICK - 1);
            listen(now());
            g.pause(1);
            freezers.forEach(freezer -> freezer.tick(now()));
            g.settle();
        }
    }

    private void listen(long time) {
        for (Notice notice : g.received) {
            boolean rings = notice.state() == Notice.State.RAISED;
            if (notice.state() != Notice.State.REMINDER && keys.add(notice.key())) {
                judge.heard.add(new WeekJudge.Heard(time, notice.alarm(), notice.sensor() + notice.host(), rings,
                        !rings && !notice.unresolved(), notice.rule().equals(WeekJudge.RULE), notice.since(), notice.text()));
            }
        }
        g.received.clear();
    }
}
