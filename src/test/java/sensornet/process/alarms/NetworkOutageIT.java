package sensornet.process.alarms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sensornet.base.json.JsonReader;
import sensornet.process.Await;
import sensornet.process.Browser;
import sensornet.process.Commands;
import sensornet.process.Jar;
import sensornet.process.Lan;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.WalkSite;

/** Three hosts and a real ntfy on a network of their own. What do the phone and the page say after that network has failed? */
class NetworkOutageIT extends WalkSite {
    private static final String OUTAGE = " could not reach each other from \\d\\d:\\d\\d to \\d\\d:\\d\\d";

    private final List<PeerProcess> hosts = new ArrayList<>();
    private Lan lan;

    @Test
    void networkOutageIsReportedAsOneEventOnThePhoneAndTheDashboard() throws IOException {
        Commands.assumeWorks("ntfy", "--help");
        try (Lan own = new Lan(COMPUTER)) {
            lan = own;
            Process ntfy = startNtfy(lan);
            try {
                setUp();
                assertRouterOutageIsNotified();
                assertWifiLossSendsAlarmAndAllClear();
                assertKilledHostRaisesAlarm();
            } finally {
                ntfy.destroyForcibly().onExit().join();
            }
        }
        assertDashboardListsEachOutageOnce();
    }

    private void setUp() {
        for (int host = 1; host <= 3; host++) {
            List<String> options = new ArrayList<>(List.of("--bind", Lan.INTERFACE, "--key-file=none", "--broadcast-port", "9999",
                    "--keep-data", "--sensor", "exec:echo temp=-20", "--sensor-interval", "1s",
                    "--notify", "ntfy://" + NTFY + "/lab?priority=5"));
            options.addAll(Peers.QUICK);
            hosts.add(peers.startAt(peers.dir().resolve("data"), "lab" + host, lan.host(host), options));
        }
        Peers.awaitOneGroup(hosts);
        Await.until("all have measured", () -> lan.get(1, hosts.get(0).httpAddress(), "/sensors").contains("\"matching\":3"));
        for (String rule : List.of("lab* above -15", "host * missing for 3s")) {
            Commands.run(on(lan, 1, Jar.command("alarm", "add", rule, "--peer",
                    hosts.get(0).httpAddress(), "--data-dir", hosts.get(0).dataDir().toString())));
        }
    }

    /** Each as its priority, its title and its text. */
    private List<String> phone() {
        return phone(lan, "lab").lines().filter(line -> line.startsWith("{")) // between the lengths of the chunks
                .<Map<?, ?>>map(line -> (Map<?, ?>) JsonReader.read(line))
                .map(message -> String.valueOf(message.get("priority")) + " " + message.get("title") + "\n" + message.get("message"))
                .toList();
    }

    private String awaitMessage(int number) {
        Await.until("the phone has message " + number, () -> phone().size() >= number);
        return phone().get(number - 1);
    }

    private void awaitFailedMessage(int host) {
        Await.until("lab" + host + " cannot send its alarms", () -> lan.get(host, hosts.get(host - 1).httpAddress(), "/alarms")
                .matches("(?s).*\"waiting\":[1-9]\\d*,\"problem\":\".*"));
    }

    private void assertRouterOutageIsNotified() {
        IntStream.rangeClosed(1, 3).forEach(lan::pullCable);
        IntStream.rangeClosed(1, 3).forEach(this::awaitFailedMessage);
        IntStream.rangeClosed(1, 3).forEach(lan::plugIn);
        String message = awaitMessage(1);
        assertTrue(message.matches("3 Network outage\nlab1, lab2 and lab3" + OUTAGE), message);
    }

    /** It loses its address too. */
    private void assertWifiLossSendsAlarmAndAllClear() {
        lan.ip(3, "addr del " + Lan.address(3) + "/24 dev $");
        assertTrue(awaitMessage(2).startsWith("5 Alarm: lab3\nHost lab3 has been missing"), phone()::toString);
        awaitFailedMessage(3);
        lan.ip(3, "addr add " + Lan.address(3) + "/24 brd + dev $");
        String message = awaitMessage(3);
        assertTrue(message.matches("3 All clear: lab3\nHost lab3 is back after .*\nlab3 and the other hosts" + OUTAGE), message);
    }

    private void assertKilledHostRaisesAlarm() {
        hosts.get(0).kill9();
        assertTrue(awaitMessage(4).startsWith("5 Alarm: lab1\nHost lab1 has been missing"), phone()::toString);
        hosts.subList(1, 3).forEach(PeerProcess::kill9);
        hosts.forEach(PeerProcess::exitCode);
        assertEquals(4, phone().size(), phone()::toString);
    }

    /** The browser cannot reach that network, so a host is started outside it. */
    private void assertDashboardListsEachOutageOnce() throws IOException {
        PeerProcess host = peers.start("lab2", "--keep-data");
        String page = "http://" + host.httpAddress() + "/";
        try (Browser browser = new Browser(390, 844)) {
            browser.open(page + "#view=alarms");
            browser.awaitText("#past tr:first-child th", "^Network outage lab3 and the other hosts" + OUTAGE + "$");
            browser.awaitText("#past tr:nth-child(2):last-child th", "^Network outage lab1, lab2 and lab3" + OUTAGE + "$");
            browser.awaitText("#past-count", "^$");
            browser.evaluate("document.getElementById('past').scrollIntoView()");
            browser.screenshot(Path.of("target", "screenshots", "outage.png"));
            String past = (String) browser.evaluate("document.getElementById('past').textContent");
            assertFalse(past.contains("cknowledge") || past.contains("is back"), past);
            assertEquals(List.of(), browser.errors());
        }
        assertEquals(9, peers.ask(host, "alarm", "history").out().lines().filter(row -> row.contains("raised, cleared")).count());
    }
}
