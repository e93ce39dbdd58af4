package sensornet.monitor.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.notify.Notices.raised;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import sensornet.base.Threads;
import sensornet.domain.health.Finding;
import sensornet.monitor.notify.delivery.Receipt;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.replication.logbook.MemoryLogbooks;

/** The threads, with real sockets. */
class NotifierTest {
    private final MemoryLogbooks logbooks = new MemoryLogbooks(System::currentTimeMillis);

    @Test
    void secondHostSendsAfterTheFirstGets503EvenWhileAnotherChannelHangs() throws IOException {
        try (StandIn broken = new StandIn(); StandIn good = new StandIn(); StandIn ping = new StandIn();
                Notifier b = notifier("b", null, "ops=http://" + good.address() + "/s3cret")) {
            broken.answer(503, "/s3cret is down");
            ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
            try (Notifier a = notifier("a", "http://" + ping.address() + "/s3cret", "ops=http://" + broken.address() + "/s3cret",
                    "deaf=http://127.0.0.1:" + deaf.getLocalPort()); deaf) {
                logbooks.view("a");
                await(() -> a.channelNames().equals(Set.of("deaf", "ops")));
                logbooks.view("a", "b");
                await(() -> a.channels().stream().anyMatch(channel -> channel.hosts().size() == 2));
                logbooks.host("b").append("", raised("f").edit());
                await(() -> b.receipts(raised("f").key()).contains(new Receipt("ops", Receipt.Status.SENT, "b", SendProblem.NONE)));
                assertEquals(List.of(1, 1), List.of(broken.requests().size(), good.requests().size()));
                assertEquals(Receipt.Status.WAITING, b.receipts(raised("f").key()).get(0).status());
                await(() -> ping.requests().size() >= 2);
                assertEquals("GET /s3cret", ping.last().method() + " " + ping.last().target());
            }
            logbooks.host("a").history(event -> {
                assertFalse(event.toString().contains("s3cret") || event.toString().contains("127.0.0.1"), event.toString());
                return true;
            });
        }
    }

    @Test
    void pingUrlOnAnotherHostClearsTheAdviceAboutUndetectedPowerFailures() throws IOException {
        try (StandIn server = new StandIn(); Notifier a = notifier("a", null, "ntfy://" + server.address() + "/t?priority=5&dark=45m")) {
            logbooks.view("a");
            assertEquals(List.of("dark_local"), a.channelFindings().stream().map(Finding::kind).toList());
            try (Notifier b = notifier("b", "http://" + server.address() + "/ping")) {
                logbooks.view("a", "b");
                await(() -> b.channels().size() == 2 && a.channelFindings().isEmpty());
            }
        }
    }

    private Notifier notifier(String host, String ping, String... notify) {
        Notifier notifier = new Notifier(NotifySettings.parse(List.of(notify), ping, Duration.ofMillis(50)),
                logbooks.host(host), alarm -> false, () -> "", () -> true, new MockSite());
        notifier.start();
        return notifier;
    }

    private void await(BooleanSupplier condition) {
        for (int i = 0; i < 3_000 && !condition.getAsBoolean() && Threads.sleep(10); i++) {
            logbooks.settle();
        }
        assertTrue(condition.getAsBoolean(), "it did not happen");
    }
}
