package sensornet.process.alarms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.monitor.notify.CountingRelay;
import sensornet.monitor.notify.NtfyServer;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** A lab with many people must not get itself banned by an ntfy server that has its usual limits. */
class NtfyBanIT {
    private static final int SAFE_COUNT = 80;

    @RegisterExtension
    final Peers peers = new Peers();

    private final List<PeerProcess> hosts = new ArrayList<>();
    private NtfyServer ntfy;
    private CountingRelay relay;

    @AfterEach
    void stop() throws IOException {
        if (relay != null) {
            System.out.printf("highest count %.0f, with %d answers of 429%n", relay.highestCount(), relay.tooMany());
            relay.close();
            ntfy.close();
        }
    }

    private void start(int people) throws IOException {
        ntfy = new NtfyServer(peers.dir(), "");
        relay = new CountingRelay(ntfy);
        String channel = "owner=ntfy://" + relay.address() + "/lab?reply=yes";
        Stream.of("a", "b", "c").forEach(id -> hosts.add(peers.start(id, "--notify", channel)));
        Peers.awaitOneGroup(hosts);
        Await.until("all have the channel", () -> alarms().contains("\"hosts\":[\"a\",\"b\",\"c\"]"));
        IntStream.range(0, people).forEach(n -> assertEquals(0, ask("person", "add", "p" + n, "--after", "0s").code()));
    }

    private Jar.Ended ask(String... words) {
        return peers.ask(hosts.get(0), words);
    }

    /** Polling ntfy would use up the requests of the peers. */
    private String alarms() {
        return PeerHttp.get(hosts.get(0), "/alarms");
    }

    private int sent(String channel) {
        return alarms().split("\"channel\":\"" + channel + "\",\"state\":\"sent\"", -1).length - 1;
    }

    @Test
    void sixAlarmsReachTwelvePeopleWithoutRiskingAnNtfyBan() throws IOException {
        start(12);
        hosts.get(0).feed(List.of("DATA|f0|" + Instant.now() + "|-20||"));
        Await.until("the rule finds its sensor", () -> ask("alarm", "add", "f* above -15").code() == 0);
        for (int n = 1; n <= 6; n++) {
            int alarm = n;
            hosts.get(0).feed(List.of("DATA|f" + alarm + "|" + Instant.now() + "|-4||"));
            Await.until("the owner has alarm " + alarm, () -> sent("owner") == alarm);
        }
        Await.until("all people have all alarms", Duration.ofMinutes(4), () -> sent("p\\d+") == 12 * 6);
        assertTrue(relay.tooMany() > 0, "the limit was reached");
        assertTrue(relay.highestCount() < SAFE_COUNT, () -> "count " + relay.highestCount());
    }

    @Test
    void twoAlarmTestsForEightPeopleDoNotRiskAnNtfyBan() throws IOException {
        start(8);
        List<Jar.Ended> tests = List.of(ask("alarm", "test"), ask("alarm", "test"));
        Await.until("no message waits", Duration.ofMinutes(3), () -> !alarms().matches("(?s).*\"waiting\":[1-9].*"));
        assertTrue(relay.highestCount() < SAFE_COUNT, () -> "count " + relay.highestCount());
        assertEquals(0, tests.get(0).code(), tests::toString);
        String findings = PeerHttp.get(hosts.get(0), "/findings");
        assertFalse(findings.contains("channel_unreachable"), findings);
    }
}
