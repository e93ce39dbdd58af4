package sensornet.process.alarms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.base.json.JsonReader;
import sensornet.monitor.notify.StandIn;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** The alarm rings once, whichever host dies. */
class AlarmIT {
    @RegisterExtension
    final Peers peers = new Peers();

    private List<PeerProcess> start(StandIn webhook) {
        List<PeerProcess> all = Stream.of("a", "b",
                "c").map(id -> peers.start(id, "--keep-data", "--notify", "http://" + webhook.address() + "/"))
                .toList();
        Peers.awaitOneGroup(all);
        return all;
    }

    private Jar.Ended alarm(String... words) {
        List<String> args = new ArrayList<>(List.of("alarm"));
        args.addAll(List.of(words));
        args.addAll(List.of("--data-dir", peers.dir().resolve("data").toString(), "--broadcast-port", "" + peers.broadcastPort()));
        return Jar.run(args.toArray(String[]::new));
    }

    private static List<String> freezer(int degrees) {
        return List.of("{\"sensor\":\"freezer\",\"temperature\":" + degrees + "}");
    }

    /** The messages of the rule: on a slow machine, the killed host or the quiet sensor may ring too. */
    private static List<Object> states(StandIn webhook) {
        return webhook.requests().stream().<Map<?, ?>>map(got -> (Map<?, ?>) JsonReader.read(got.body()))
                .filter(body -> body.get("rule").toString().contains("above")).<Object>map(body -> body.get("state")).toList();
    }

    @Test
    void alarmIsSentOnceAfterLeaderIsKilledAndAcknowledgementSurvivesAFullRestart() throws IOException {
        try (StandIn webhook = new StandIn()) {
            List<PeerProcess> all = start(webhook);
            PeerProcess watcher = Peers.awaitOneGroup(all);
            List<PeerProcess> others = Peers.without(all, watcher);
            PeerProcess source = others.get(0);
            source.feed(freezer(-20));
            Peers.awaitSameRows(1, all);
            assertEquals(0, alarm("add", "freezer above -15 for 3s").code());

            source.feed(freezer(-12));
            watcher.kill9();
            Await.until("the alarm is sent", () -> others.stream().anyMatch(peer -> peer.logged("Sent to")));
            Jar.Ended status = Jar.run("status", "--peer", source.httpAddress());
            assertTrue(status.code() == 3 && status.out().contains("ALARM: freezer is at -12"), status.toString());
            assertEquals(0, alarm("ack", "freezer", "--comment", "door was open").code());

            PeerProcess.kill9(others);
            all = start(webhook);
            status = Jar.run("status", "--peer", all.get(0).httpAddress());
            assertTrue(status.out().contains("door was open"), status.toString());
            all.get(0).feed(freezer(-21));
            Await.until("the all-clear", () -> states(webhook).contains("cleared"));
            assertEquals(List.of("raised", "cleared"), states(webhook));
        }
    }

    @Test
    void excursionThatEndsWithoutAQuorumIsNotifiedAfterTheQuorumReturns() throws IOException {
        try (StandIn webhook = new StandIn()) {
            String[] options = {"--keep-data", "--quorum", "2", "--notify", "http://" + webhook.address() + "/"};
            PeerProcess source = peers.start("a", options);
            PeerProcess other = peers.start("b", options);
            Peers.awaitOneGroup(List.of(source, other));
            source.feed(freezer(-20));
            Peers.awaitSameRows(1, List.of(source, other));
            assertEquals(0, alarm("add", "freezer above -15 for 1s").code());

            other.kill9();
            Instant began = Instant.now();
            Await.until("the time of the thaw is over", () -> Instant.now().isAfter(began.plusSeconds(4)));
            for (int second = 1; second <= 4; second++) {
                source.feed(List.of("freezer," + began.plusSeconds(second) + (second < 4 ? ",-5,," : ",-20,,")));
            }
            peers.start("b", options);
            Await.until("the thaw and its end are told", () -> states(webhook).contains("cleared"));
            assertEquals("raised", states(webhook).get(0));
        }
    }

    @Test
    void alarmTestCommandNamesAStandbyHostThatCannotReachTheChannel() throws IOException {
        try (StandIn webhook = new StandIn(); StandIn standby = new StandIn()) {
            PeerProcess first = peers.start("a", "--notify", "ops=http://" + webhook.address());
            Peers.awaitOneGroup(List.of(first));
            Peers.awaitOneGroup(List.of(first, peers.start("b", "--notify", "ops=http://" + standby.address())));
            Jar.Ended test = alarm("test");
            assertTrue(test.code() == 0 && test.err().contains("at night"), test.toString());
            standby.close();
            test = alarm("test");
            assertTrue(test.code() == 1 && test.out().matches("(?s).*ops +sent +a.*ops +failed +b +the server cannot.*"), test.toString());
            assertEquals(List.of(2, 0), List.of(webhook.requests().size(), standby.requests().size()));
        }
    }
}
