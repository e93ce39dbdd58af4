package sensornet.sim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import sensornet.domain.health.DegradedHosts;
import sensornet.domain.health.Finding;
import sensornet.domain.health.Part;
import sensornet.domain.health.SelfCheck;
import sensornet.monitor.alarm.AlarmDesk;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.Delivery;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.replication.logbook.Edit;
import sensornet.replication.wire.Message;
import sensornet.sim.AlarmHosts.Host;

/**
 * One seed of the promise A9. One part of one of three hosts stops while its heartbeats go on. Then one freezer thaws for long, one only
 * briefly, and one falls silent. The seed draws the times, who has the turn to send, and whether another host restarts.
 */
final class HalfHostRun {
    enum Defect {
        NONE, ALARM_THREAD, FEED, NOTIFY_THREAD, REQUESTS_HANG, REQUESTS_FAIL, ALL_THREADS, LOGBOOK_THREAD, LOGBOOK_WRITES, LOGBOOK_READS,
        FETCHES_NOTHING, SERVES_NOTHING, NEVER_CAUGHT_UP
    }

    static final List<String> NAMES = List.of("A", "B", "C");
    private static final String RULE = "freezer-* above -15 for 20s";
    private static final long TICK_MS = 250;
    private static final long BRIEF_MS = 40_000;
    private static final long LONG_MS = 190_000;
    /** One wait for the alarm and one for its message, and a little for a row to settle. */
    private static final long TOLD_WITHIN_MS = 145_000;

    private record Heard(long at, String sender, Notice notice) {
    }

    private final ScenarioGroup g = ScenarioGroup.withLogbook(1, "A", "B", "C");
    private final AlarmHosts hosts = new AlarmHosts(g, this::temperature, event -> { });
    private final Map<Host, SelfCheck> checks = new HashMap<>();
    private final List<Heard> heard = new ArrayList<>();
    /** The ids of the hosts with the long thaw, the brief one, and the silence. */
    private final List<String> roles = new ArrayList<>(List.of("p1", "p2", "p3"));
    private final long wallAtZero = g.sim.time.of(g.host("A")) - g.nowMs();
    private final Random random;
    private final Defect defect;
    private final String victim;
    private boolean isBroken;
    private long begin = Long.MAX_VALUE / 2;
    private long lastPing;

    HalfHostRun(long seed, Defect defect, String victim) {
        random = new Random(new Rng(seed).fork(defect + victim).nextLong());
        this.defect = defect;
        this.victim = victim;
        Collections.shuffle(roles, random);
        hosts.channels.add(ChannelSpec.of("ping", ChannelSpec.Kind.PING, 10_000));
    }

    private double temperature(String host, long wall) {
        long at = wall - wallAtZero - begin;
        return at >= 0 && at < List.of(LONG_MS, BRIEF_MS, 0L).get(roles.indexOf(host)) ? -5 : -20;
    }

    void run() throws RuleException {
        g.start("A", "B", "C");
        g.awaitView("A", "B", "C");
        g.run(1_000);
        hosts.run(hosts.of(random.nextInt(3) > 0 ? victim : NAMES.get(random.nextInt(3))), this::send); // the first offer has the turn
        pass(15_000);
        Host desk = hosts.of("C");
        List<Edit> rule = new AlarmDesk(desk.member.watcher).put(null, RULE, null, desk.member.now()).edits();
        desk.peer.call(() -> desk.member.logbook.append("anna", rule, outcome -> { }));
        pass(5_000);
        breakPart();
        if (random.nextBoolean()) {
            String other = NAMES.get((NAMES.indexOf(victim) + 1 + random.nextInt(2)) % 3);
            g.crash(other);
            g.start(other);
            pass(15_000);
        }
        begin = g.nowMs() + random.nextInt(20_000);
        pass(begin - g.nowMs() + LONG_MS + 20_000 + TOLD_WITHIN_MS);
        assertMessagesAndFindings();
    }

    private void breakPart() {
        isBroken = true;
        Host host = hosts.of(victim);
        switch (defect) {
            case ALARM_THREAD -> host.member.hung.add(Part.ALARM);
            case FEED -> host.member.hung.add(Part.FEED);
            case NOTIFY_THREAD -> host.member.hung.add(Part.NOTIFY);
            case ALL_THREADS -> host.member.hung.addAll(List.of(Part.values()));
            case LOGBOOK_THREAD -> book(host).hangs = true;
            case LOGBOOK_WRITES -> g.sim.logbooks.disk(g.host(victim)).fillUp(0);
            case LOGBOOK_READS -> g.sim.logbooks.disk(g.host(victim)).failReads(true);
            case FETCHES_NOTHING -> g.ignore(new Flow(Message.LogbookEvents.class, null, victim));
            case SERVES_NOTHING -> g.ignore(new Flow(Message.LogbookEvents.class, victim, null));
            case NEVER_CAUGHT_UP -> hosts.neverCaughtUp = host.peer;
            default -> { }
        }
    }

    private SimLogbook book(Host host) {
        return g.sim.logbooks.of(host.peer.host());
    }

    private boolean has(Host host, Defect wanted) {
        return isBroken && defect == wanted && host.name.equals(victim);
    }

    private void pass(long ms) {
        for (long end = g.nowMs() + ms; g.nowMs() < end; ) {
            g.run(TICK_MS - g.nowMs() % TICK_MS);
            g.forgetSent();
            for (Host host : NAMES.stream().map(hosts::of).toList()) {
                hosts.run(host, this::send);
                if (g.nowMs() % 2_000 == 0 && (g.nowMs() < begin || !host.peer.identity().id().equals(roles.get(2)))) {
                    g.feed(host.name, 1);
                }
                if (g.nowMs() % SelfCheck.INTERVAL_MS == 0 && !has(host, Defect.ALL_THREADS)) {
                    host.peer.call(checks.computeIfAbsent(host, this::selfCheck)::run);
                    host.member.wake();
                }
            }
        }
    }

    private SelfCheck selfCheck(Host host) {
        SelfCheck check = new SelfCheck(host.member.logbook, List.of(Part.values()).stream().collect(Collectors.toMap(part -> part,
                part -> () -> part == Part.LOGBOOK ? !book(host).hangs : !host.member.hung.contains(part))), book(host).logbook::lagging);
        host.member.canJudge = check::canEvaluateRules;
        return check;
    }

    private void send(Host host, Delivery.Send send) {
        if (has(host, Defect.REQUESTS_FAIL)) {
            host.member.finished(send, SendResult.failed("no route"));
        } else if (!has(host, Defect.REQUESTS_HANG)) {
            send.notices().forEach(notice -> heard.add(new Heard(g.nowMs() - begin, host.name, notice)));
            lastPing = send.notices().isEmpty() ? g.nowMs() : lastPing;
            host.member.finished(send, SendResult.SENT);
        }
    }

    private void assertMessagesAndFindings() {
        assertNotifiedInTime("A5: the long thaw", 0, Notice.State.RAISED, 20_000);
        assertNotifiedInTime("A2: its end", 0, Notice.State.CLEARED, LONG_MS + 20_000);
        assertNotifiedInTime("A5: the brief thaw", 1, Notice.State.RAISED, BRIEF_MS + 20_000);
        assertNotifiedInTime("A6: the silence", 2, Notice.State.RAISED, 60_000);
        assertHolds("nothing else is told", heard.stream().allMatch(one -> one.notice().rule().equals(RULE) || isOf(one, 2)));
        assertHolds("the ping goes on", g.nowMs() - lastPing <= 11_000);
        assertHolds("copies have the same key",
                heard.stream().filter(one -> !isOf(one, 1)).map(one -> one.notice().key()).distinct().count() == 3);
        boolean isCutOff = List.of(Defect.LOGBOOK_THREAD, Defect.LOGBOOK_READS, Defect.FETCHES_NOTHING, Defect.SERVES_NOTHING)
                .contains(defect);
        List<String> keys = heard.stream().map(one -> one.notice().key()).toList();
        assertHolds("each message comes once, or twice beside a logbook that is cut off",
                isCutOff ? keys.stream().allMatch(key -> Collections.frequency(keys, key) <= 2) : keys.size() == 5);
        List<Finding> findings = new DegradedHosts(hosts.of(victim.equals("B") ? "C" : "B").member.logbook).findings();
        if (defect == Defect.NONE) {
            assertHolds("nobody is blamed: " + findings, findings.isEmpty());
        } else if (!List.of(Defect.REQUESTS_HANG, Defect.REQUESTS_FAIL, Defect.ALL_THREADS, Defect.LOGBOOK_READS, Defect.SERVES_NOTHING)
                .contains(defect)) { // these show only when the host has a duty
            assertHolds("another host has a finding", !findings.isEmpty());
        }
    }

    private boolean isOf(Heard one, int role) {
        return one.notice().sensor().equals(AlarmHosts.sensorOf(roles.get(role)));
    }

    private void assertNotifiedInTime(String what, int role, Notice.State state, long due) {
        assertHolds(what + " is told in time", heard.stream().anyMatch(one -> isOf(one, role) && one.notice().state() == state
                && one.at() <= due + (defect == Defect.NONE ? 5_000 : TOLD_WITHIN_MS)));
    }

    private void assertHolds(String what, boolean holds) {
        if (!holds) {
            throw new AssertionError("not so: " + what + heard.stream().map(one -> "\n" + one.at() + " " + one.sender() + " "
                    + one.notice().key() + " " + one.notice().text()).collect(Collectors.joining()));
        }
    }
}
