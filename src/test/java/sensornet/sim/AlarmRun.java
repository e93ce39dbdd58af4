package sensornet.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import sensornet.http.AlarmService;
import sensornet.monitor.alarm.AlarmDesk;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.delivery.Delivery;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Roster;
import sensornet.sim.AlarmHosts.Host;

/**
 * One seed of the promises A1 to A4 of docs/guarantees.md. Each of three hosts has a freezer that thaws. Meanwhile hosts are killed, lose
 * power and start again, the receiver fails, people acknowledge and snooze, and in every third seed the network is cut.
 */
final class AlarmRun {
    private static final List<String> NAMES = List.of("A", "B", "C");
    private static final String RULE = "freezer-* above -15 for 20s";
    private static final int STORY = 45;
    private static final long FOR_MS = 20_000;
    private static final long TICK_MS = 25;
    private static final long FAULTS_MS = 100_000;
    private static final long THAWED_UNTIL_MS = 130_000;
    /** What a watcher may take after a change of the view, including the wait for the end of a backlog. */
    private static final long SLACK_MS = 5_000;

    private record Request(Host sender, Delivery.Send send, long endsAt, SendResult result) {
    }

    /** A change that these hosts have confirmed. */
    private record Promise(List<String> keepers, long until) {
    }

    /** What has happened in it, so that a test can see that its seeds reach the cases. */
    final Map<String, Integer> seen = new TreeMap<>();
    private final ScenarioGroup g;
    private final Random random;
    private final boolean mayCut;
    private final AlarmHosts hosts;
    private final Map<String, Long> thaws = new HashMap<>();
    private final Map<String, Long> firstBad = new HashMap<>();
    private final Map<String, Notice> due = new LinkedHashMap<>();
    private final DuplicateJudge duplicates = new DuplicateJudge();
    private final List<Notice> received = new ArrayList<>();
    private final List<Request> requests = new ArrayList<>();
    private final Map<String, Promise> acks = new HashMap<>();
    private final Set<String> acknowledged = new HashSet<>();
    private final Map<String, Promise> snoozes = new HashMap<>();
    private final List<String> story = new ArrayList<>();
    private final long wallAtZero;
    private long begin = Long.MAX_VALUE / 2;
    private long outageEnd;
    private long disturbed;
    private boolean wasCut;
    private boolean isCut;

    AlarmRun(long seed) {
        random = new Random(new Rng(seed).nextLong());
        mayCut = seed % 3 == 0;
        g = ScenarioGroup.withLogbook(seed % 2 == 0 ? 1 : 2, NAMES.toArray(String[]::new));
        wallAtZero = g.sim.time.of(g.host("A")) - g.nowMs();
        hosts = new AlarmHosts(g, this::temperature, this::appended);
    }

    private double temperature(String host, long wall) {
        long at = wall - wallAtZero;
        boolean isBad = at - begin >= thaws.computeIfAbsent(host, id -> 5_000L + random.nextInt(40_000)) && at - begin < THAWED_UNTIL_MS;
        if (isBad) {
            firstBad.merge(AlarmHosts.sensorOf(host), at, Math::min);
        }
        return isBad ? -5 : -20;
    }

    void run() {
        g.start("A", "B", "C");
        g.awaitView("A", "B", "C");
        pass(3_000);
        List<Promise> rule = new ArrayList<>();
        ask(hosts.of("C"), (desk, now) -> desk.put(null, RULE, null, now), keepers -> rule.add(new Promise(keepers, 0)));
        pass(1_000);
        assertHolds("the rule is confirmed", !rule.isEmpty());
        begin = g.nowMs();
        while (g.nowMs() < begin + FAULTS_MS) {
            act();
            pass(random.nextInt(6_000));
        }
        g.heal();
        isCut = false;
        disturbed = g.nowMs();
        NAMES.stream().filter(name -> hosts.of(name) == null).forEach(g::start);
        pass(begin + THAWED_UNTIL_MS + FOR_MS + 30_000 - g.nowMs());
        assertAllAlarmsSentAndCleared();
    }

    private void act() {
        String name = NAMES.get(random.nextInt(NAMES.size()));
        Host host = hosts.of(name);
        int what = random.nextInt(12);
        if (host == null) {
            note(name + " starts");
            g.start(name);
            disturbed = g.nowMs();
        } else if (what < 2) {
            kill(host);
        } else if (what == 2) {
            running().forEach(this::kill);
            g.start("A", "B", "C");
            count("restart of all");
        } else if (what == 3) {
            outageEnd = g.nowMs() + random.nextInt(20_000);
        } else if (what < 6 && mayCut) {
            isCut = !isCut;
            wasCut = true;
            disturbed = g.nowMs();
            note(isCut ? name + " is cut off" : "the cut heals");
            if (isCut) {
                g.isolate(name);
            } else {
                g.heal();
            }
        } else {
            answer(host, what == 11);
        }
    }

    /** A short snooze stands in for the hour between reminders: one is due when it ends. */
    private void answer(Host host, boolean acknowledges) {
        List<AlarmBoard.Open> open = host.member.watcher.board(host.member.now()).alarms().stream()
                .filter(one -> one.alarm().source().rule().equals(RULE)).toList();
        if (open.isEmpty()) {
            return;
        }
        AlarmBoard.Open chosen = open.get(random.nextInt(open.size()));
        String id = chosen.alarm().id();
        String sensor = chosen.alarm().source().sensor();
        if (!snoozes.containsKey(sensor) || snoozes.get(sensor).until() + SLACK_MS < g.nowMs()) {
            long until = g.nowMs() + 4_000;
            snoozes.put(sensor, new Promise(List.of(), until));
            ask(host, (desk, now) -> desk.snooze(sensor, "4s", "", now), keepers -> snoozes.put(sensor, new Promise(keepers, until)));
        } else if (acknowledges || random.nextBoolean()) {
            acknowledged.add(id);
            ask(host, (desk, now) -> desk.acknowledge(id, "mine", Double.NaN, now),
                    keepers -> acks.putIfAbsent(id, new Promise(keepers, 0)));
        }
    }

    private void ask(Host host, AlarmService.Request request, Consumer<List<String>> confirmed) {
        Logbook logbook = host.member.logbook;
        try {
            List<Edit> edits = request.put(new AlarmDesk(host.member.watcher), host.member.now()).edits();
            host.peer.call(() -> logbook.append("anna", edits, outcome -> {
                if (outcome == Logbook.Outcome.CONFIRMED) {
                    confirmed.accept(logbook.roster().members());
                }
            }));
        } catch (RuleException e) {
            assertHolds(e.getMessage(), false);
        }
    }

    private void kill(Host host) {
        note(host.name + " dies");
        duplicates.failed(host, g.nowMs());
        disturbed = g.nowMs();
        if (random.nextBoolean()) {
            g.crash(host.name);
        } else {
            g.powerCut(host.name);
        }
    }

    private List<Host> running() {
        return NAMES.stream().map(hosts::of).filter(Objects::nonNull).toList();
    }

    private void pass(long ms) {
        for (long end = g.nowMs() + ms; g.nowMs() < end; ) {
            g.run(TICK_MS - g.nowMs() % TICK_MS);
            for (Request request : List.copyOf(requests)) {
                if (request.endsAt() <= g.nowMs() && requests.remove(request) && request.sender().isAlive()) {
                    request.sender().peer.call(() -> request.sender().member.finished(request.send(), request.result()));
                }
            }
            duplicates.observe(running(), isCut, g.nowMs());
            for (Host host : running()) {
                int before = requests.size();
                hosts.run(host, this::send);
                if (g.nowMs() % 1_000 == 0) {
                    g.feed(host.name, 1);
                    assertAlarmStateKept(host);
                }
                if (requests.size() > before && g.nowMs() < begin + FAULTS_MS && random.nextInt(6) == 0) {
                    kill(host);
                    count("sender killed");
                }
            }
        }
    }

    private void send(Host host, Delivery.Send send) {
        boolean isDown = g.nowMs() < outageEnd;
        boolean isAnswered = !isDown && (g.nowMs() > begin + FAULTS_MS || random.nextInt(10) > 0);
        requests.add(new Request(host, send, g.nowMs() + random.nextInt(300),
                isAnswered ? SendResult.SENT : SendResult.failed("no answer")));
        for (Notice notice : send.notices()) {
            if (notice.state() == Notice.State.REMINDER) {
                assertHolds("A4: " + host.name + " begins no reminder after the acknowledgement", !binds(acks.get(notice.alarm()), host));
            }
            note(host.name + " sends " + notice.key() + (isDown ? " in vain" : isAnswered ? "" : " and times out"));
            count(isDown ? "outage" : notice.state().word());
            if (!isDown) {
                arrives(notice, host, isAnswered);
            }
        }
    }

    private static boolean binds(Promise promise, Host host) {
        return promise != null && promise.keepers().contains(host.peer.identity().id());
    }

    private void arrives(Notice notice, Host sender, boolean isAnswered) {
        for (DuplicateJudge.Cause cause : duplicates.arrives("ops", notice, sender, isAnswered, g.nowMs())) {
            assertHolds("A3: " + notice + " comes again only for a documented reason", cause != DuplicateJudge.Cause.NONE);
            count("copy");
        }
        received.add(notice);
    }

    private void appended(LogbookEvent event) {
        note(event.host() + " " + event.action() + " " + event.kind() + " " + event.key() + " " + event.field(Edit.SUMMARY));
        if (!event.kind().equals(Notice.KIND) || event.action() != Edit.Action.PUT) {
            return;
        }
        Notice notice = Notice.of(event).orElseThrow();
        due.put(notice.key(), notice);
        duplicates.fellDue(notice, g.nowMs());
        if (notice.rule().equals(RULE) && notice.state() != Notice.State.CLEARED) {
            assertHolds("A1: " + notice + " waits for its timer", g.nowMs() >= firstBad.get(notice.sensor()) + FOR_MS - TICK_MS);
            Promise snooze = snoozes.get(notice.sensor());
            assertHolds("A1: " + notice + " waits for the snooze",
                    snooze == null || !snooze.keepers().contains(event.host()) || g.nowMs() >= snooze.until() - TICK_MS);
        }
    }

    private void assertAlarmStateKept(Host host) {
        if (g.nowMs() < begin) {
            return;
        }
        AlarmBoard board = host.member.watcher.board(host.member.now());
        assertHolds("A1: " + host.name + " has the rule", board.rules().size() == 1);
        for (AlarmBoard.Open open : board.alarms()) {
            if (binds(acks.get(open.alarm().id()), host)) {
                assertHolds("A1: " + host.name + " has the acknowledgement", open.acknowledgement() != null);
                count("acknowledged");
            }
        }
        Roster roster = host.member.logbook.roster();
        disturbed = host.member.watcher.isInformed() ? disturbed : g.nowMs();
        if (roster.isWatcher() && roster.recording() && !isCut && g.nowMs() > disturbed + SLACK_MS && g.nowMs() < begin + THAWED_UNTIL_MS) {
            host.firstAbove(-15).forEach((sensor, wall) -> assertHolds("A1: the timer of " + sensor + " has run on at " + host.name,
                    g.nowMs() < wall - wallAtZero + FOR_MS + SLACK_MS
                            || board.alarms().stream().anyMatch(open -> open.alarm().source().sensor().equals(sensor))));
        }
    }

    private void assertAllAlarmsSentAndCleared() {
        for (Host host : running()) {
            assertHolds(host.name + " has no alarm at the end", host.member.watcher.board(host.member.now()).alarms().isEmpty());
        }
        for (String sensor : firstBad.keySet()) {
            List<Notice> told = received.stream().filter(notice -> notice.sensor().equals(sensor) && notice.rule().equals(RULE)).toList();
            assertHolds("A2: " + sensor + " rang", told.stream().anyMatch(notice -> notice.state() == Notice.State.RAISED));
            assertNoNeedlessAlarm(sensor, told);
            assertHolds("the last message of " + sensor + " is the all-clear", told.get(told.size() - 1).state() == Notice.State.CLEARED);
        }
        for (LogbookEvent event : hosts.of("A").member.logbook.all(Notice.KIND)) {
            Notice notice = due.get(event.key());
            boolean wasSent = received.stream().anyMatch(one -> one.key().equals(notice.key()));
            assertHolds("A2: " + notice + " was sent", notice.state() == Notice.State.REMINDER || wasSent);
        }
        count(wasCut ? "cut" : "whole");
    }

    /** A snooze after an acknowledgement ends with a new alarm. If a host fails just as it raises that alarm, one more may follow. */
    private void assertNoNeedlessAlarm(String sensor, List<Notice> told) {
        List<Notice> raised = told.stream().filter(notice -> notice.state() == Notice.State.RAISED)
                .filter(duplicates::fellDueAfterLastMerge).toList();
        List<String> alarms = raised.stream().map(Notice::alarm).distinct().toList();
        long renewals = alarms.stream().filter(acknowledged::contains).count();
        long interrupted = raised.stream().filter(duplicates::fellDueAsAHostFailed).map(Notice::alarm).distinct()
                .filter(alarm -> alarms.indexOf(alarm) > 0).count();
        assertHolds("A3: one alarm for " + sensor + ", not " + alarms, alarms.size() <= 1 + renewals + Math.min(renewals, interrupted));
    }

    private void note(String what) {
        story.add(g.nowMs() + " " + what);
    }

    private void assertHolds(String what, boolean holds) {
        if (!holds) {
            throw new AssertionError(g.named("not so at " + g.nowMs() + " ms: " + what + "\n"
                    + String.join("\n", story.subList(Math.max(0, story.size() - STORY), story.size()))));
        }
    }

    private void count(String what) {
        seen.merge(what, 1, Integer::sum);
    }
}
