package sensornet.process.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.base.json.JsonReader;
import sensornet.monitor.notify.StandIn;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.ReleaseBuild;
import sensornet.process.WrittenRows;

/** Upgrades a group from the last release, and takes it back, as docs/guide/upgrading.md describes. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs signals")
class RollingUpgradeIT {
    private static final int BATCH = 50;
    private static final String RULE = "Freezer* above -15";
    /** The group's topic and Anna's. */
    private static final int PHONES = 2;

    @RegisterExtension
    final Peers peers = new Peers();
    private final List<PeerProcess> group = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();
    private StandIn ntfy;
    private int readingsPerHost;
    private int freezerReadings;

    @BeforeEach
    void serve() throws IOException {
        ntfy = new StandIn();
        ntfy.answer(200, "{\"id\":\"a\",\"event\":\"message\"}");
    }

    @AfterEach
    void stop() {
        ntfy.close();
    }

    @Test
    void groupWithOpenAlarmsGoesUpAndBackWithoutALostRowOrANeedlessMessage() throws IOException {
        PeerProcess.Launch old = ReleaseBuild.LAST.launch();
        Stream.of("p1", "p2", "p3").forEach(id -> group.add(start(id, old)));
        Peers.awaitOneGroup(group);
        recordFreezer("f1", -20);
        recordFreezer("f2", -20);
        change("name", "f1", "Freezer1");
        change("name", "f2", "Freezer2");
        change("person", "add", "Anna", "--after", "0s");
        change("alarm", "add", RULE);
        Await.until("Anna has her test message", () -> messages().size() == 1);
        expected.addAll(messages());
        raiseAlarmsAndAcknowledgeOne(-10);

        replaceEveryHost(PeerProcess.Launch.PLAIN);
        assertEquals(expected, messages(), "after the upgrade");

        // The old release must also read the entries that the current one writes.
        endAlarms();
        change("alarm", "add", "Freezer* below -30");
        raiseAlarmsAndAcknowledgeOne(-35);
        replaceEveryHost(old);
        assertEquals(expected, messages(), "after the downgrade");

        endAlarms();
        Jar.Ended verified = ReleaseProgram.last().run("verify", group.get(0).dataDir().toString());
        assertEquals(0, verified.code(), verified.out() + verified.err());
    }

    @Test
    void statusAdvisesOfDifferentReleasesAndExitsWithZero() throws IOException {
        // Building the release can take minutes, in which a running peer without readings would raise an alarm.
        PeerProcess.Launch old = ReleaseBuild.LAST.launch();
        group.addAll(List.of(start("p1", PeerProcess.Launch.PLAIN), start("p2", old)));
        Peers.awaitOneGroup(group);
        for (PeerProcess host : group) {
            Await.until(host.id() + " names both releases, and nothing is wrong", () -> {
                Jar.Ended status = peers.ask(host, "status");
                return status.code() == 0 && status.out().matches("(?s).*advice: [^\n]*different releases \\(\\S+ on p2; \\S+ on p1\\).*");
            });
        }
    }

    private void raiseAlarmsAndAcknowledgeOne(int celsius) throws IOException {
        recordFreezer("f1", celsius);
        awaitMessageOnEachPhone("Alarm");
        change("alarm", "ack", "Freezer1");
        awaitMessageOnEachPhone("Acknowledged");
        recordFreezer("f2", celsius);
        awaitMessageOnEachPhone("Alarm");
    }

    private void endAlarms() throws IOException {
        recordFreezer("f1", -20);
        awaitAlarms("f2 raised");
        awaitMessageOnEachPhone("All clear");
        recordFreezer("f2", -20);
        awaitAlarms();
        awaitMessageOnEachPhone("All clear");
    }

    /** Fails if any other message has arrived since the last expected one. */
    private void awaitMessageOnEachPhone(String title) {
        Await.until("each phone has '" + title + "'", () -> messages().size() >= expected.size() + PHONES);
        List<String> added = messages().stream().skip(expected.size()).toList();
        assertThat(added).hasSize(PHONES).doesNotHaveDuplicates().allMatch(message -> message.contains(title));
        expected.addAll(added);
    }

    /** Returns the topic and title of each message so far. */
    private List<String> messages() {
        return ntfy.requests().stream().filter(request -> request.headers().containsKey("X-Title"))
                .map(request -> request.target() + " " + request.headers().getFirst("X-Title")).toList();
    }

    /** Goes from the highest id down, so that each release leads a mixed group once. */
    private void replaceEveryHost(PeerProcess.Launch launch) throws IOException {
        awaitAlarms("f1 acknowledged", "f2 raised");
        List<String> alarmIds = alarms(group.get(0), "alarm");
        WrittenRows rows = recordOnEveryHost();
        for (int i = group.size() - 1; i >= 0; i--) {
            List<?> events = logbook(group.get(i));
            assertThat(events.toString()).contains(RULE, "Anna");
            PeerProcess replaced = restart(i, launch);
            assertNothingSetAside(replaced);
            assertThat(new ArrayList<Object>(logbook(replaced))).containsAll(events);
            WrittenRows before = rows;
            rows = recordOnEveryHost();
            rows.assertStartsWith(before, "the rows before the restart of " + replaced.id());
            awaitAlarms("f1 acknowledged", "f2 raised");
            assertEquals(alarmIds, alarms(replaced, "alarm"));
        }
    }

    private PeerProcess start(String id, PeerProcess.Launch launch) {
        List<String> options = new ArrayList<>(Peers.QUICK);
        options.addAll(List.of("--broadcast-port", "" + peers.broadcastPort(), "--sensor", "stdin", "--keep-data"));
        options.addAll(List.of("--notify", "phone=ntfy://" + ntfy.address() + "/lab"));
        return peers.startAt(peers.dir().resolve("data"), id, launch, options);
    }

    private PeerProcess restart(int index, PeerProcess.Launch launch) {
        PeerProcess host = group.get(index);
        host.terminate();
        assertEquals(0, host.exitCode());
        PeerProcess restarted = start(host.id(), launch);
        group.set(index, restarted);
        Peers.awaitOneGroup(group);
        Await.until(host.id() + " is ready", () -> PeerHttp.get(restarted, "/readyz").startsWith("200"));
        return restarted;
    }

    /** A host that cannot read its files fetches them from the others, which a comparison of the contents would not reveal. */
    private static void assertNothingSetAside(PeerProcess host) throws IOException {
        try (Stream<Path> files = Files.list(host.dataDir().resolve(host.id()))) {
            assertEquals(List.of(), files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(".*(damaged|orphaned|replaced).*")).toList(), "set aside by " + host.id());
        }
    }

    private WrittenRows recordOnEveryHost() throws IOException {
        for (PeerProcess host : group) {
            host.feed(Readings.lines("room-" + host.id(), readingsPerHost + 1, readingsPerHost + BATCH));
        }
        readingsPerHost += BATCH;
        WrittenRows rows = awaitRows();
        group.forEach(host -> assertEquals(Readings.rows(1, readingsPerHost), rows.readings("room-" + host.id())));
        return rows;
    }

    private void recordFreezer(String id, int celsius) throws IOException {
        group.get(0).feed(List.of("DATA|" + id + "|" + Instant.now() + "|" + celsius + "|||battery_mv=2900"));
        freezerReadings++;
        awaitRows();
    }

    private WrittenRows awaitRows() {
        return Peers.awaitSameRows(group.size() * readingsPerHost + freezerReadings, group);
    }

    private void change(String... words) {
        Jar.Ended ended = peers.ask(group.get(0), words);
        assertEquals(0, ended.code(), ended.out());
    }

    private void awaitAlarms(String... states) {
        Await.until("the open alarms on every host are " + List.of(states),
                () -> group.stream().allMatch(host -> alarms(host, "state").equals(List.of(states))));
    }

    /** Returns the sensor and the given JSON member of each open alarm, sorted by sensor. */
    private static List<String> alarms(PeerProcess host, String member) {
        List<?> open = (List<?>) ((Map<?, ?>) json(host, "/alarms")).get("alarms");
        return open.stream().map(alarm -> (Map<?, ?>) alarm).map(alarm -> alarm.get("sensor") + " " + alarm.get(member)).sorted().toList();
    }

    private static List<?> logbook(PeerProcess host) {
        return (List<?>) json(host, "/logbook?last=500");
    }

    private static Object json(PeerProcess host, String path) {
        String response = PeerHttp.get(host, path);
        assertThat(response).startsWith("200 ");
        return JsonReader.read(response.substring("200 ".length()));
    }
}
