package sensornet.process.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.base.json.JsonReader;
import sensornet.monitor.notify.StandIn;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** A leader that can neither read nor repair its logbook's file passes no event to a host that comes. */
class DamagedLogbookIT {
    private static final Duration PATIENCE = Duration.ofSeconds(180);

    @RegisterExtension
    final Peers peers = new Peers();

    private static List<String> freezer(int degrees) {
        return List.of("{\"sensor\":\"freezer\",\"temperature\":" + degrees + "}");
    }

    private void addRule(PeerProcess peer, String rule) {
        Jar.Ended added = Jar.run("alarm", "add", rule, "--data-dir", peers.dir().resolve("data").toString(), "--peer", peer.httpAddress());
        assertEquals(0, added.code(), added.toString());
    }

    private void flipBit(PeerProcess peer) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(peers.dir().resolve("data/" + peer.id() + "/logbook").toFile(), "rw")) {
            file.seek(40);
            int sound = file.read();
            file.seek(40);
            file.write(sound ^ 1);
        }
    }

    @Test
    void alarmIsSentAndNewHostGetsTheRulesDespiteTheLeadersUnrepairableLogbook() throws IOException {
        try (StandIn webhook = new StandIn()) {
            String[] options = {"--keep-data", "--notify", "http://" + webhook.address() + "/"};
            PeerProcess sender = peers.start("a", options);
            Peers.awaitOneGroup(List.of(sender));
            List<PeerProcess> all = List.of(sender, peers.start("b", options), peers.start("c", options));
            Peers.awaitOneGroup(all);
            sender.feed(freezer(-20));
            Peers.awaitSameRows(1, all);
            sender.pause();
            PeerProcess leader = Peers.awaitOneGroup(Peers.without(all, sender));
            leader.feed(freezer(-20));
            addRule(leader, "freezer above -15 for 1s");
            Files.createDirectories(peers.dir().resolve("data/" + leader.id() + "/logbook.tmp/in-the-way-of-a-repair"));
            flipBit(leader);
            sender.resume();
            Peers.awaitOneGroup(all);
            leader.awaitLogged("Cannot repair the damaged logbook");

            leader.feed(freezer(-5));
            Await.until("the thaw is told", PATIENCE, () -> !keys(webhook).isEmpty());
            PeerProcess fresh = peers.start("d", options);
            Await.until("the lag is reported", PATIENCE, () -> fresh.logged("cannot bring its logbook level with that of " + leader.id()));
            Await.until("the new host has the rule",
                    () -> Jar.run("alarm", "list", "--peer", fresh.httpAddress()).out().contains("for 1s"));
            assertEquals(1, keys(webhook).size());
        }
    }

    private static List<Object> keys(StandIn webhook) {
        return webhook.requests().stream().<Map<?, ?>>map(got -> (Map<?, ?>) JsonReader.read(got.body()))
                .filter(body -> body.get("rule").toString().contains("above")).<Object>map(body -> body.get("key")).distinct().toList();
    }
}
