package sensornet.monitor.alarm;

import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/**
 * A seeded week of a freezer with a probe on each of the hosts b and c, for the {@link PairJudge}. Again and again something happens to a
 * probe, and before that is told, hosts may restart or lose their network. On some days ntfy's quota is low. The {@link PhoneJudge} reads
 * what the owner and her deputy get. {@code -Dweek.first=N -Dweek.seeds=M} chooses other seeds.
 */
@Tag("long")
class PairWeekTest {
    private static final int MOST_IDS = 12;

    private final AlarmGroup g = new AlarmGroup();
    private final GivenNames names = new GivenNames();
    private final Phones phones = new Phones(g);
    private final PairJudge judge = new PairJudge();
    private final PhoneJudge phoneJudge = new PhoneJudge(phones);
    /** By host. */
    private final Map<String, String> probes = new TreeMap<>();
    private final List<String> story = new ArrayList<>();
    private Random random;

    static LongStream seeds() {
        long first = Long.getLong("week.first", 1);
        return LongStream.range(first, first + Long.getLong("week.seeds", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void messagesAndTheStatusOfEachProbeMatchTheReferenceModelThroughARandomWeek(long seed) throws RuleException {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        g.names = names;
        g.start("a", "b", "c");
        g.reports("a", "room", Rule.TEMPERATURE, 20);
        List.of("b", "c").forEach(this::install);
        g.add("freezer above -15 for 5m");
        g.run(HOUR);
        while (g.wall("") < AlarmGroup.BEGIN + 7 * 24 * HOUR) {
            happen(random.nextBoolean() ? "b" : "c");
            g.run(random.nextInt(40) * 10 * SECOND);
            disturb();
            g.run(20 * MINUTE);
            // With so many deaths, a probe learns a long silence limit.
            g.run(Collections.max(g.board("a").silenceLimits().values()));
            assertMatchesModel(seed);
            if (random.nextInt(3) == 0) {
                loseNetwork(seed);
            }
            if (random.nextInt(20) == 0) {
                g.quotaLeft = List.of(1.0, 1.0, 0.4, 0.1).get(random.nextInt(4));
                note("the quota is " + g.quotaLeft);
            }
        }
    }

    private void assertMatchesModel(long seed) {
        Map<String, String> roles = new TreeMap<>();
        g.member("a").watcher.roles(g.member("a").now()).forEach((id, role) -> roles.put(id, role.word()));
        String context = "seed " + seed + "\n" + String.join("\n", story.subList(Math.max(0, story.size() - 12), story.size()));
        List<Notice> ofWebhook = phones.read(Phones.WEBHOOK).stream().flatMap(message -> message.notices().stream()).toList();
        judge.assertMessagesAndRoles(ofWebhook, roles, context);
        phoneJudge.assertPhonesUpToDate(judge.thawBegan(), g.quotaLeft < 1 || !judge.anyLives(), running(), context);
    }

    /** One host or all of them reach neither the others nor a channel. Meanwhile a living probe may get warm or cold. */
    private void loseNetwork(long seed) {
        List<String> running = running();
        List<String> alone = random.nextBoolean() ? running : List.of(running.get(random.nextInt(running.size())));
        note(alone + " lose their network");
        g.offline.addAll(alone);
        g.logbooks.view(running.stream().filter(host -> !alone.contains(host)).toArray(String[]::new));
        alone.forEach(g.logbooks::view);
        g.run(random.nextInt(1, 30) * MINUTE);
        String host = random.nextBoolean() ? "b" : "c";
        if (judge.role(probes.get(host)).equals("living")) {
            report(host, random.nextBoolean());
        }
        g.run(random.nextInt(1, 300) * 10 * SECOND);
        note("the network is back");
        phoneJudge.networkReturns(g.wall(""));
        g.offline.clear();
        g.run(random.nextInt(10) * SECOND);
        List<String> order = new ArrayList<>(running);
        Collections.shuffle(order, random);
        g.merge(order.toArray(String[]::new));
        g.run(HOUR + 20 * MINUTE);
        judge.sidesHaveMet(g.board("a").alarms());
        phones.read(Phones.WEBHOOK);
        assertMatchesModel(seed);
    }

    private List<String> running() {
        return Stream.of("a", "b", "c").filter(host -> g.member(host) != null).toList();
    }

    private void happen(String host) throws RuleException {
        if (random.nextInt(4) == 0) {
            acknowledgeOne();
        } else if (judge.role(probes.get(host)).equals("living")) {
            harm(host);
        } else {
            mend(host);
        }
    }

    private void harm(String host) {
        switch (random.nextInt(8)) {
            case 0 -> unplug(probes.get(host));
            case 1 -> probes.values().stream().filter(probe -> judge.role(probe).equals("living")).forEach(this::unplug);
            case 2 -> {
                note(host + " dies");
                g.kill(host);
                judge.stops(probes.get(host), host);
            }
            default -> report(host, random.nextBoolean());
        }
    }

    private void mend(String host) throws RuleException {
        String probe = probes.get(host);
        boolean isForGood = random.nextInt(4) == 0;
        if (g.member(host) != null && isForGood && names.byId.size() < MOST_IDS) {
            judge.leaves(probe);
            install(host);
        } else if (g.member(host) != null) {
            report(host, false);
        } else if (isForGood && judge.anyLives()) {
            note(host + " is retired");
            g.ask((desk, now) -> desk.retire(host, false, now));
            judge.leaves(probe);
        } else {
            g.start(host);
            if (judge.role(probe).equals("gone")) {
                g.ask((desk, now) -> desk.retire(host, true, now));
            }
            report(host, false);
        }
    }

    private void install(String host) {
        probes.put(host, host + names.byId.size());
        names.give(probes.get(host), "freezer");
        report(host, false);
    }

    private void report(String host, boolean isWarm) {
        note(probes.get(host) + (isWarm ? " is warm" : " is cold"));
        g.reports(host, probes.get(host), Rule.TEMPERATURE, isWarm ? -12 : -20);
        judge.reports(probes.get(host), isWarm, g.wall(""));
    }

    private void unplug(String probe) {
        note(probe + " is unplugged");
        g.stops(probe);
        judge.stops(probe, probe);
    }

    private void acknowledgeOne() throws RuleException {
        List<AlarmBoard.Open> open = g.board("a").alarms();
        if (!open.isEmpty()) {
            Alarm alarm = open.get(random.nextInt(open.size())).alarm();
            note(g.ask((desk, now) -> desk.acknowledge(alarm.id(), "", Double.NaN, now)));
            judge.acknowledges(PairJudge.alarm(alarm.source()));
        }
    }

    private void disturb() {
        int what = random.nextInt(4);
        if (what == 0) {
            note("all restart");
            String[] running = running().toArray(String[]::new);
            g.freeze(running);
            g.start(running);
        } else if (what == 1) {
            note("the watcher restarts");
            String watcher = g.member("a").logbook.roster().members().get(0);
            g.kill(watcher);
            g.start(watcher);
        }
    }

    private void note(String what) {
        story.add(Instant.ofEpochMilli(g.wall("")) + " " + what);
    }
}
