package sensornet.monitor.alarm;

import static sensornet.monitor.alarm.AlarmGroup.BEGIN;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;
import static sensornet.monitor.alarm.WeekFreezer.TICK;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import sensornet.domain.health.Part;
import sensornet.http.AlarmService;
import sensornet.monitor.alarm.WeekRecord.Course;
import sensornet.monitor.alarm.WeekRecord.Heard;
import sensornet.monitor.alarm.WeekRecord.Interval;
import sensornet.monitor.alarm.WeekRecord.Tone;
import sensornet.monitor.alarm.book.AlarmBook;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.delivery.ChannelSpec;

/** A seeded week of four freezers on three hosts, for the {@link WeekJudge}. Every few hours each device and the site draw what happens. */
final class LabWeek {
    private static final long SHIFT = 6 * HOUR;
    private static final int SHIFTS = 28;
    private static final List<String> HOSTS = List.of("a", "b", "c");
    private static final ChannelSpec WEBHOOK = ChannelSpec.of("ops", ChannelSpec.Kind.WEBHOOK, 0);
    /** From a message to the tap on its button. */
    private static final long REACTION = 2 * MINUTE;

    enum Kind {
        /** Many short mishaps of {@link RadioFreezer}s, which try the first message. */
        RADIOS,
        /** Long troubles of {@link LoggedFreezer}s with different owners, which try what follows it. */
        LOGGERS
    }

    private enum Owner { LOOKS_ONCE_A_SHIFT, NEVER_TAPS, TAPS_AT_EVERY_MESSAGE }

    /** A message as the webhook got it. */
    record Received(long time, Notice notice) {
    }

    final WeekRecord record = new WeekRecord();
    /** Copies too. */
    final List<Received> received = new ArrayList<>();

    final WeekPeople people;
    final WeekDrills drills;
    private final AlarmGroup g = new AlarmGroup();
    private final GivenNames names = new GivenNames();
    private final Random random;
    private final List<WeekFreezer> freezers = new ArrayList<>();
    private final Map<String, Owner> owners = new HashMap<>();
    /** When each running defrost began, by sensor. */
    private final Map<String, Long> defrosts = new HashMap<>();
    private final Deque<Heard> untapped = new ArrayDeque<>();
    private final Set<String> keys = new HashSet<>();
    /** Owners do nothing meanwhile, so that the judge need not know which hosts have heard of it. */
    private boolean isDisturbed;

    /** @param isHealthy only packets are lost, doors opened, coils defrosted, hosts rebooted and sensors renamed */
    LabWeek(long seed, Kind kind, boolean isHealthy) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        List<String> rules = kind == Kind.RADIOS ? installRadios(isHealthy) : installLoggers(seed, isHealthy);
        freezers.forEach(freezer -> record.courses().add(freezer.course()));
        people = new WeekPeople(seed);
        g.channels = List.of(WEBHOOK, WeekPeople.BASE);
        g.names = names;
        g.hasButtons = true;
        drills = new WeekDrills(seed);
        g.onArrival = send -> drills.hear(send, people.targetOf(send.channel()), now());
        g.start("a", "b", "c");
        drills.schedule(g.member("a"), now());
        pass(kind == Kind.RADIOS ? HOUR : 4 * HOUR); // the pace of hourly uploads takes longer to show
        rules.forEach(rule -> ask((desk, now) -> desk.put(null, rule, null, now)));
        for (int shift = 0; shift < SHIFTS; shift++) {
            long end = now() + SHIFT;
            changePeople();
            freezers.forEach(freezer -> freezer.beginShift(now()));
            for (int i = 0; i < 2; i++) {
                pass(20 * MINUTE + upTo(HOUR));
                if (!isHealthy && i == 0) {
                    look();
                }
                // A host that is away for long makes a backlog, so a logger's own troubles would seldom be seen alone.
                disturb(random.nextInt(isHealthy || (kind == Kind.LOGGERS && i == 0) ? 3 : 6));
            }
            pass(end - now());
            drills.answer(g.member(HOSTS.get(shift % HOSTS.size())), now());
            g.settle();
        }
    }

    private List<String> installRadios(boolean isHealthy) {
        for (RadioFreezer.Habit habit : RadioFreezer.Habit.values()) {
            install(new RadioFreezer(g, random, habit, anyHost(), isHealthy), Owner.LOOKS_ONCE_A_SHIFT);
        }
        return List.of(RadioFreezer.RULE);
    }

    /** Every week has each kind of owner, and rules with and without {@code until}. */
    private List<String> installLoggers(long seed, boolean isHealthy) {
        List<String> rules = new ArrayList<>();
        int owner = random.nextInt(Owner.values().length);
        for (LoggedFreezer.Model model : LoggedFreezer.Model.values()) {
            LoggedFreezer freezer = new LoggedFreezer(g, new Random(random.nextLong()), model, anyHost(), this::edit,
                    BEGIN + SHIFTS * SHIFT, isHealthy, (seed + model.ordinal()) % 2 == 1);
            install(freezer, Owner.values()[owner++ % Owner.values().length]);
            rules.add(freezer.rule());
        }
        return rules;
    }

    private void install(WeekFreezer freezer, Owner owner) {
        freezers.add(freezer);
        owners.put(freezer.course().device().sensor(), owner);
    }

    private boolean edit(String rule, String newRule) {
        if (!isDisturbed) {
            ask((desk, now) -> desk.put(rule, newRule, null, now));
        }
        return !isDisturbed;
    }

    private void changePeople() {
        listen(now());
        String running = HOSTS.stream().filter(host -> g.member(host) != null).findFirst().orElseThrow();
        people.change(g.member(running).logbook, now());
        g.settle();
    }

    private void look() {
        for (Course course : record.courses()) {
            String sensor = course.device().sensor();
            if (owners.get(sensor) != Owner.LOOKS_ONCE_A_SHIFT) {
                continue;
            }
            int draw = random.nextInt(10);
            if (draw == 1) {
                ask((desk, now) -> desk.defrost(sensor, "4h", "", now));
                defrosts.put(sensor, now());
            } else if (draw == 0) {
                ask((desk, now) -> desk.snooze(sensor, "1h", "", now));
                course.snoozes().add(new Interval(now(), now() + HOUR));
            } else if (g.board("a").alarms().stream().map(open -> open.alarm().source())
                    .anyMatch(source -> source.sensor().equals(sensor) && isLimit(source.rule()))) {
                ask((desk, now) -> desk.acknowledge(sensor, "", Double.NaN, now));
                course.acks().add(now());
            }
        }
    }

    private void tap() {
        while (!isDisturbed && !untapped.isEmpty() && untapped.peek().time() + REACTION <= now()) {
            Heard message = untapped.remove();
            if (g.board("a").alarms().stream().anyMatch(open -> open.alarm().id().equals(message.alarm()))) {
                ask((desk, now) -> desk.acknowledge(message.alarm(), "", Double.NaN, now));
                record.courses().stream().filter(course -> message.isOfRule() && course.device().sensor().equals(message.about()))
                        .forEach(course -> course.acks().add(now()));
            }
        }
    }

    private void ask(AlarmService.Request request) {
        try {
            g.ask(request);
        } catch (RuleException e) {
            throw new AssertionError("an owner was refused", e);
        }
    }

    private void disturb(int what) {
        String host = anyHost();
        long from = now();
        isDisturbed = true;
        switch (what) {
            case 0 -> names.give(freezers.get(random.nextInt(freezers.size())).course().device().sensor(), "Freezer " + names.version());
            case 1, 3 -> {
                g.kill(host);
                changePeople();
                pass(what == 1 ? upTo(100 * SECOND) : upTo(HOUR));
                g.start(host);
            }
            case 2, 4 -> {
                g.freeze("a", "b", "c");
                pass(what == 2 ? upTo(MINUTE) : upTo(HOUR));
                g.start("a", "b", "c");
                if (what == 4 && record.outages().size() % 2 == 0) {
                    stall();
                }
                record.outages().add(new Interval(from, now()));
            }
            default -> {
                g.cut(List.of(host), HOSTS.stream().filter(other -> !other.equals(host)).toList());
                pass(upTo(HOUR));
                record.cuts().add(new Interval(from, now()));
                g.merge("a", "b", "c");
            }
        }
        isDisturbed = false;
    }

    /** Slow hosts record their first rows, and do not get to their alarms for a while. */
    private void stall() {
        HOSTS.forEach(host -> g.member(host).hung.add(Part.ALARM));
        pass(MINUTE + TICK);
        HOSTS.forEach(host -> g.member(host).hung.clear());
    }

    private String anyHost() {
        return HOSTS.get(random.nextInt(HOSTS.size()));
    }

    private long upTo(long ms) {
        return random.nextLong(ms / TICK) * TICK;
    }

    long now() {
        return g.wall("");
    }

    private void pass(long ms) {
        for (long end = now() + ms; now() < end; ) {
            listen(now());
            g.run(TICK - 1);
            listen(now());
            g.pause(1);
            for (WeekFreezer freezer : freezers) {
                noteSilenceLimit(freezer.course());
                freezer.tick(now());
            }
            g.settle();
            record.courses().forEach(this::noteEndOfDefrost);
            tap();
        }
    }

    /** {@link DefrostWeekTest} checks when a defrost ends. Here the judge checks that nothing after that end is lost. */
    private void noteEndOfDefrost(Course course) {
        String sensor = course.device().sensor();
        AlarmMember host = g.member(course.device().host());
        if (defrosts.containsKey(sensor) && host != null && host.logbook.get(AlarmBook.SNOOZE, sensor).isEmpty()) {
            course.snoozes().add(new Interval(defrosts.remove(sensor), now()));
        }
    }

    /** Notes the silence limit that the group shows when a device has missed its first readings. */
    private void noteSilenceLimit(Course course) {
        long last = course.rows().isEmpty() ? now() : course.rows().get(course.rows().size() - 1).arrived();
        if (now() - last > 2 * course.device().period() && !course.limits().containsKey(last)) {
            HOSTS.stream().filter(host -> g.member(host) != null).forEach(host -> course.limits()
                    .merge(last, g.board(host).silenceLimits().getOrDefault(course.device().sensor(), 0L), Math::max));
        }
    }

    private void listen(long time) {
        g.sends.forEach(send -> people.hear(send, time));
        g.sends.removeIf(send -> !send.channel().equals(WEBHOOK));
        for (Notice notice : g.sends.stream().flatMap(send -> send.notices().stream()).toList()) {
            received.add(new Received(time, notice));
            if (keys.add(notice.key())) {
                Heard heard = new Heard(time, notice.alarm(), notice.sensor() + notice.host(), tone(notice), isLimit(notice.rule()),
                        notice.since(), notice.text());
                record.heard().add(heard);
                if (!heard.ends() && owners.get(heard.about()) == Owner.TAPS_AT_EVERY_MESSAGE) {
                    untapped.add(heard);
                }
            }
        }
        g.sends.clear();
    }

    private static Tone tone(Notice notice) {
        return switch (notice.state()) {
            case RAISED -> Tone.RING;
            case REMINDER -> Tone.REMINDER;
            default -> notice.unresolved() ? Tone.OTHER_END : Tone.ALL_CLEAR;
        };
    }

    private static boolean isLimit(String rule) {
        return rule.contains(" above ");
    }
}
