package sensornet.process.alarms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.base.json.JsonReader;
import sensornet.monitor.notify.NtfyServer;
import sensornet.process.Await;
import sensornet.process.Browser;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** A freezer with a probe on each of two hosts, as its owner sees it: when one probe is warm, and when that one's host dies. */
class TwoProbesIT {
    private static final String TILE = ".tile[data-sensor=top]";

    @RegisterExtension
    final Peers peers = new Peers();
    private final ScheduledExecutorService probes = Executors.newSingleThreadScheduledExecutor();
    private final List<PeerProcess> hosts = new ArrayList<>();
    private volatile double top = -20;
    private Browser browser;

    @AfterEach
    void stopProbes() {
        probes.shutdownNow();
    }

    @Test
    void sensorWithTwoProbesShowsTheWorseValueAndStaysMonitoredWhenOneFails() throws IOException {
        try (Browser opened = new Browser(390, 844);
                NtfyServer ntfy = new NtfyServer(peers.dir(), "visitor-request-limit-burst: 100000")) {
            browser = opened;
            setUp(ntfy);
            browser.size(390, 844, true);
            browser.open(page(""));
            browser.awaitText(TILE + " .probes", "^2 probes$");
            assertWarmProbeRaisesAlarm(ntfy);
            assertSensorViewShowsBothProbes();
            assertSharedChartShowsBothProbes();
            assertMonitoringSurvivesProbeFailure();
            assertFailedProbeIsMissingUntilRetired();
            assertRemovingTheNameSeparatesProbes();
            assertEquals(List.of(), browser.errors());
        }
    }

    private void setUp(NtfyServer ntfy) {
        Stream.of("lab1", "lab2").forEach(id -> hosts.add(peers.start(id, "--notify", "ntfy://" + ntfy.address() + "/lab?reply=yes")));
        Peers.awaitOneGroup(hosts);
        // The cold probe speaks last for nearly all the time.
        probes.scheduleAtFixedRate(() -> measure(0, "top", top), 0, 2_000, TimeUnit.MILLISECONDS);
        probes.scheduleAtFixedRate(() -> measure(1, "bottom", -21), 100, 2_000, TimeUnit.MILLISECONDS);
        Await.until("both have reported", () -> PeerHttp.get(hosts.get(1), "/sensors").contains("\"matching\":2"));
        ask("name", "top", "Freezer 1");
        ask("name", "bottom", "Freezer 1");
        ask("place", "Freezer 1", "Cellar");
        ask("alarm", "add", "Freezer 1 above -15");
        Await.until("the group knows both hosts", () -> listed("host").equals(List.of("lab1", "lab2")));
    }

    private void measure(int host, String id, double value) {
        try {
            hosts.get(host).feed(List.of("DATA|" + id + "|" + Instant.now() + "|" + value + "||"));
        } catch (IOException e) {
            if (hosts.get(host).isAlive()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void assertWarmProbeRaisesAlarm(NtfyServer ntfy) throws IOException {
        top = -4;
        browser.awaitText("#head", "^Alarm: Freezer 1 .Cellar. is at -4.0 °C, above -15.0 °C since");
        browser.awaitText(TILE + " .big b", "^-4.0$");
        picture("warm");
        assertEquals(List.of("-4.0", "-21.0"), listed("temperature_c"));
        String status = peers.ask(hosts.get(1), "status").out();
        String rows = "\nFreezer 1 \\(top\\) [^\n]* -4.0 [^\n]*host lab1\nFreezer 1 \\(bottom\\) [^\n]* -21.0 ";
        assertTrue(status.matches("(?s).*" + rows + ".*"), status);

        Await.until("the phone rings", () -> !ntfy.titled("Alarm: Freezer 1 (Cellar)").isEmpty());
        ntfy.tap(ntfy.titled("Alarm: Freezer 1 (Cellar)").get(0), "Status");
        Await.until("the phone has the status", () -> !ntfy.titled("Status").isEmpty());
        String message = (String) ntfy.titled("Status").get(0).get("message");
        assertTrue(message.contains("\nFreezer 1 (top): -4 °C") && message.contains("\nFreezer 1 (bottom): -21 °C"), message);
    }

    private void assertSensorViewShowsBothProbes() throws IOException {
        browser.press(TILE, "Freezer 1");
        browser.awaitText("#panels .legend", "^Probe top.* to -4.0 · limit -15.0-4.0Probe bottomlimit -15.0-21.0$");
        browser.awaitText("#probes", "^Probe top on lab1.*-4.0 °Creporting.*Probe bottom on lab2.*-21.0 °Creporting");
        picture("view");
        browser.open(page("#view=tiles"));
    }

    private void assertSharedChartShowsBothProbes() throws IOException {
        measure(1, "other", -18);
        browser.open(page("#view=charts&sensors=top,other&range=all"));
        browser.awaitText("#panels .legend", "^Freezer 1 .probe top.*-4.0Freezer 1 .probe bottom.*-21.0other.*-18.0$");
        picture("charts");
        ask("hide", "other");
        browser.open(page("#view=tiles"));
    }

    private void assertFailedProbeIsMissingUntilRetired() throws IOException {
        assertEquals(List.of("silent", "living"), listed("role"));
        ask("alarm", "add", "host lab1 missing for 1s");
        Await.until("its alarm is acknowledged", () -> peers.ask(hosts.get(1), "alarm", "ack", "lab1").code() == 0);
        browser.awaitText(TILE + " .probes", "^1 of 2 probes missing$");
        picture("lost");
        assertEquals(List.of("lost", "living"), listed("role"));
        String status = peers.ask(hosts.get(1), "status").out();
        assertTrue(status.matches("(?s).*\nFreezer 1 \\(top\\) [^\n]*missing, quiet since.*"), status);
        assertThat(PeerHttp.get(hosts.get(1), "/metrics")).contains("sensor_quiet{sensor_id=\"top\"} 1");

        ask("retire", "lab1");
        Await.until("it is gone", () -> listed("role").equals(List.of("gone", "living")));
        String metrics = PeerHttp.get(hosts.get(1), "/metrics");
        assertTrue(metrics.contains("sensor_quiet{sensor_id=\"top\"} 0") && !metrics.contains("celsius{sensor_id=\"top\"}"), metrics);
        assertThat(peers.ask(hosts.get(1), "status").out()).doesNotContain("(top)");
    }

    private void assertRemovingTheNameSeparatesProbes() {
        ask("name", "top", "--undo");
        browser.awaitText(".tile[data-sensor=bottom]", "Freezer 1");
        assertEquals(null, browser.evaluate("document.querySelector('" + TILE + "')"));
        assertThat(PeerHttp.get(hosts.get(1), "/findings")).doesNotContain("top");
        measure(1, "top", 4);
        browser.awaitText(TILE + " .big b", "^4.0$");
    }

    private void assertMonitoringSurvivesProbeFailure() throws IOException {
        // Until each id has had three turns, one that stops counts as replaced by the other.
        Await.until("the alarms know both as probes", () -> isKnownAsProbe("top") && isKnownAsProbe("bottom"));
        hosts.get(0).kill9();
        browser.awaitText(TILE + " .probes", "^1 of 2 probes silent$");
        browser.awaitText("#head", "^Alarm: Freezer 1 .Cellar. was last at -4.0 °C");
        browser.awaitText(TILE + " .big b", "^-21.0$");
        ask("alarm", "edit", "1", "Freezer 1 above 0");
        browser.awaitText("#health", "Freezer 1 .Cellar.: its probe top has been silent since [^.]*."
                + " Monitoring continues with the other probe.");
        picture("dead");
        assertThat((String) browser.evaluate("document.getElementById('health').textContent")).doesNotContain("not monitored");
        assertEquals(List.of("top", "bottom"), listed("id"));
        String status = peers.ask(hosts.get(1), "status").out();
        assertTrue(status.matches("(?s).*\nFreezer 1 \\(top\\) [^\n]*quiet since [^,]*, the other probe still watches.*"), status);
    }

    private boolean isKnownAsProbe(String id) {
        try {
            return Files.readAllLines(hosts.get(1).dataDir().resolve("lab2/logbook")).stream()
                    .anyMatch(event -> event.contains("|alarm.sensor|" + id + "|") && event.contains("|twin=true|"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** That member of each probe in {@code /sensors}. */
    private List<String> listed(String member) {
        Map<?, ?> answer = (Map<?, ?>) JsonReader.read(PeerHttp.get(hosts.get(1), "/sensors").substring("200 ".length()));
        Map<?, ?> freezer = (Map<?, ?>) ((List<?>) answer.get("sensors")).get(0);
        return ((List<?>) freezer.get("probes")).stream().map(probe -> String.valueOf(((Map<?, ?>) probe).get(member))).toList();
    }

    private void picture(String name) throws IOException {
        browser.screenshot(Path.of("target", "screenshots", "pair-" + name + ".png"));
    }

    private String page(String rest) {
        return "http://" + hosts.get(1).httpAddress() + "/" + rest;
    }

    private void ask(String... words) {
        Jar.Ended ended = peers.ask(hosts.get(1), words);
        assertEquals(0, ended.code(), ended::toString);
    }
}
