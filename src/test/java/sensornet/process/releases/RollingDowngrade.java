package sensornet.process.releases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import sensornet.json.JsonReader;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.WrittenRows;

/** Takes a group of the current build back to an older release, as "Downgrading" in docs/guide/upgrading.md describes. */
final class RollingDowngrade {
    private static final int BATCH = 50;
    private static final String RULE = "Freezer1 above -15";

    private final Peers peers;
    private final BiFunction<String, PeerProcess.Launch, PeerProcess> starter;
    private final List<PeerProcess> group = new ArrayList<>();
    private int readingsPerHost;
    private int freezerReadings;

    /** The starter must start the peer with the given id, with {@code --keep-data} and {@code --sensor stdin}. */
    RollingDowngrade(Peers peers, BiFunction<String, PeerProcess.Launch, PeerProcess> starter) {
        this.peers = peers;
        this.starter = starter;
    }

    void assertDowngradeKeepsState(PeerProcess.Launch old) throws IOException {
        Stream.of("p1", "p2", "p3").forEach(id -> group.add(starter.apply(id, PeerProcess.Launch.PLAIN)));
        PeerProcess leader = Peers.awaitOneGroup(group);
        List<Object> alarmIds = raiseAndAcknowledgeAlarm();
        WrittenRows rows = recordOnEveryHost();

        for (PeerProcess host : Stream.concat(Peers.without(group, leader).stream(), Stream.of(leader)).toList()) {
            List<?> events = logbook(host);
            assertTrue(events.toString().contains(RULE), events::toString);
            PeerProcess downgraded = restart(host, old);
            assertNothingSetAside(downgraded);
            assertTrue(logbook(downgraded).containsAll(events), () -> events + " became " + logbook(downgraded));
            WrittenRows before = rows;
            rows = recordOnEveryHost();
            rows.assertStartsWith(before, "the rows before the downgrade of " + host.id());
            awaitAlarms("acknowledged");
            assertEquals(alarmIds, alarms(downgraded, "id"));
        }

        // The rule selects the sensor by its name, so a new alarm shows that the old release applies both.
        recordFreezer(-20);
        awaitAlarms();
        recordFreezer(-10);
        awaitAlarms("raised");
        Jar.Ended verified = Jar.runProgram(old.program(), "verify", leader.dataDir().toString());
        assertEquals(0, verified.code(), verified.out() + verified.err());
    }

    private List<Object> raiseAndAcknowledgeAlarm() throws IOException {
        recordFreezer(-10);
        change("name", "f1", "Freezer1");
        change("alarm", "add", RULE);
        awaitAlarms("raised");
        change("alarm", "ack", "Freezer1");
        awaitAlarms("acknowledged");
        return alarms(group.get(0), "id");
    }

    private PeerProcess restart(PeerProcess host, PeerProcess.Launch launch) {
        host.terminate();
        assertEquals(0, host.exitCode());
        PeerProcess restarted = starter.apply(host.id(), launch);
        group.set(group.indexOf(host), restarted);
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

    private void recordFreezer(int celsius) throws IOException {
        group.get(0).feed(List.of("DATA|f1|" + Instant.now() + "|" + celsius + "|||battery_mv=2900"));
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

    /** Returns the given JSON member of each open alarm. */
    private static List<Object> alarms(PeerProcess host, String member) {
        List<?> open = (List<?>) ((Map<?, ?>) json(host, "/alarms")).get("alarms");
        return open.stream().<Object>map(alarm -> ((Map<?, ?>) alarm).get(member)).toList();
    }

    private static List<?> logbook(PeerProcess host) {
        return (List<?>) json(host, "/logbook?last=500");
    }

    private static Object json(PeerProcess host, String path) {
        String response = PeerHttp.get(host, path);
        assertTrue(response.startsWith("200 "), response);
        return JsonReader.read(response.substring("200 ".length()));
    }
}
