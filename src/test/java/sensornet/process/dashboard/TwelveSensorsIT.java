package sensornet.process.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.monitor.notify.NtfyServer;
import sensornet.process.Await;
import sensornet.process.Browser;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** A small lab on a phone, a laptop and a wall: when all is well, in a thaw, with a dead host, and with a cut uplink. */
class TwelveSensorsIT {
    private static final int SENSORS = 12;
    /** The first so many are on the host that dies. */
    private static final int ON_LAB1 = 7;

    @RegisterExtension
    final Peers peers = new Peers();
    private final Map<Integer, Double> thawed = new ConcurrentHashMap<>();
    private final ScheduledExecutorService probes = Executors.newSingleThreadScheduledExecutor();
    private final List<PeerProcess> hosts = new ArrayList<>();
    private Browser browser;

    @AfterEach
    void stopProbes() {
        probes.shutdownNow();
    }

    @Test
    void dashboardShowsOneHeadlineForAnExcursionAFailedHostOrALostUplink() throws IOException {
        try (Browser opened = new Browser(1366, 660)) {
            browser = opened;
            try (NtfyServer ntfy = new NtfyServer(peers.dir(), "visitor-request-limit-burst: 100000")) {
                setUp(ntfy);
                assertHeadline("well", "#health.good", "^All 12 sensors are within their limits.$");
                awaitCounts(Map.of("#wall .within", SENSORS));
                assertThawIsShownAndSounds();
                assertKilledHostIsShown();
            }
            peers.ask(hosts.get(1), "alarm", "test");
            browser.open(page(""));
            browser.awaitText("#health.bad #head", "^No host can reach the ntfy server: alarms cannot reach you");
            assertThat((String) browser.evaluate("document.getElementById('health').textContent")).doesNotContain("peer alarm");
            assertHeadline("uplink", "#health.bad", ".");
        }
    }

    private void setUp(NtfyServer ntfy) {
        Stream.of("lab1", "lab2", "lab3").forEach(id -> hosts.add(peers.start(id, "--notify", "ntfy://" + ntfy.address() + "/lab")));
        Peers.awaitOneGroup(hosts);
        probes.scheduleAtFixedRate(this::measure, 0, 2, TimeUnit.SECONDS);
        Await.until("all have reported", () -> peers.ask(hosts.get(1), "status").out().contains("p" + SENSORS));
        IntStream.rangeClosed(1, SENSORS).forEach(n -> change("name", "p" + n, (n <= 8 ? "Freezer " + n : "Fridge " + (n - 8))));
        change("place", "Fridge*", "Pharmacy");
        IntStream.rangeClosed(1, 8).forEach(n -> change("place", "Freezer " + n, n <= 5 ? "Basement" : "Room 2.14"));
        change("alarm", "add", "Freezer* above -15 for 20m");
        change("alarm", "add", "Fridge* outside 2..8 for 20m");
    }

    private void measure() {
        for (int n = 1; n <= SENSORS; n++) {
            PeerProcess host = hosts.get(n <= ON_LAB1 ? 0 : 1 + n % 2);
            try {
                host.feed(List.of("DATA|p" + n + "|" + Instant.now() + "|" + thawed.getOrDefault(n, (n <= 8 ? -21 : 4) + n / 16.0) + "||"));
            } catch (IOException e) {
                if (host.isAlive()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    private void assertThawIsShownAndSounds() throws IOException {
        thawed.putAll(Map.of(2, -4.0, 10, 8.5));
        assertHeadline("thaw", "#health.warn", "^Freezer 2 .Basement. is at -4 °C, above -15 °C for .*; alarm in (19|20) min.$");
        awaitCounts(Map.of("#wall .beyond", 2, "#wall .within", 10));

        browser.awaitText("#sound", "^Sound is off$");
        browser.evaluate("window.beeps = 0; const start = OscillatorNode.prototype.start;"
                + " OscillatorNode.prototype.start = function (at) { window.beeps++; start.call(this, at); }");
        browser.press("header", "Sound"); // by a script, which is no touch
        browser.awaitText("#sound", "^The browser blocks sound");
        browser.tap("#sound");
        browser.awaitText("#sound", "^Sound is on$");
        browser.await("one beep for the tap", "window.beeps >= 1");
        browser.evaluate("window.beeps = 0");
        change("alarm", "add", "p2 above -10");
        browser.await("it sounds again and again", "window.beeps >= 6");
        assertHeadline("alarm", "#health.bad", "^Alarm: Freezer 2 .Basement. is at -4.0 °C");

        browser.tap("#sound");
        browser.awaitText("#sound", "^Sound is on$");
        change("alarm", "ack", "p2");
        browser.awaitText("#wall .handled", "Freezer 2");
        assertEquals(0L, browser.evaluate("new Promise(done => { let beeps = 0; OscillatorNode.prototype.start = () => beeps++;"
                + " setTimeout(() => done(beeps), 2500); })"), "the page's own timer for the sound has run meanwhile");

        browser.open(page("#view=alarms"));
        browser.press("#rules tr:last-child", "Edit");
        browser.await("the editor shows the name", "document.querySelector('dialog [name=rule]')?.value === '\"Freezer 2\" above -10'");
        thawed.clear();
        browser.awaitText("#health.good #head", "^All 12");
        change("alarm", "remove", "\"Freezer 2\" above -10");
    }

    private void assertKilledHostIsShown() throws IOException {
        hosts.get(0).kill9();
        assertHeadline("host", "#health.warn", "^Freezer . and 6 more are not monitored. The host lab1 has been missing since ");
        awaitCounts(Map.of("#wall .quiet.old", ON_LAB1, "#wall .within", 5, "#notes li", 0));
        change("alarm", "add", "host lab1 missing for 5s");
        assertHeadline("host-alarm", "#health.bad", "^Alarm: Host lab1 has been missing since .* 7 sensors unwatched.$");
        awaitCounts(Map.of("#notes li", 0));
        assertThreeAlarmsShareOneHeadline();
        change("retire", "lab1");
        IntStream.rangeClosed(1, ON_LAB1).forEach(n -> change("hide", "p" + n));
    }

    private void assertThreeAlarmsShareOneHeadline() throws IOException {
        thawed.putAll(Map.of(8, -4.0, 10, 12.0));
        change("alarm", "add", "p8 above -10");
        change("alarm", "add", "p10 above 10");
        assertHeadline("three", "#health.bad", "^(2 out of range · 1 host down · 7 unmonitored|3 alarms: .* 7 sensors are unmonitored.)$");
        browser.awaitText(".wall #head", "^3 alarms: Freezer 8, Fridge 2 and host lab1. 7");
        browser.size(390, 844, true);
        browser.open(page(""));
        awaitCounts(Map.of("#alarms details:not([open])", 3, "#health .main:not([hidden])", 1));
        browser.await("each is short", "[...document.querySelectorAll('#alarms li')].every(row => row.offsetHeight < 60)");
        browser.view("Hosts");
        browser.awaitText("[data-host=lab1]", "missing for.*SensorsOnly here: Freezer 1, Freezer 2");
        browser.awaitText("[data-host=lab2]", "SensorsOnly here: Freezer 8, Fridge 2 and Fridge 4Channelsntfy");
        browser.view("Charts");
        browser.awaitText("#h-history", "^Room 2.14$");
        awaitCounts(Map.of("#panels .legend li", 3));
        thawed.clear();
    }

    /** Ends on the wall. */
    private void assertHeadline(String name, String banner, String head) throws IOException {
        browser.size(1366, 660, false);
        browser.open(page(""));
        picture(name + "-laptop", banner, head);
        if (name.equals("well")) {
            browser.await("all fit", "document.getElementById('tiles').getBoundingClientRect().bottom <= innerHeight");
        }
        browser.size(390, 844, true);
        picture(name + "-phone", banner, head);
        // A phone's browser takes some 140 pixels for its own bars.
        browser.await(name + " shows the first row of tiles",
                "[...document.querySelectorAll(document.querySelector('.tile.alarm') ? '.tile.alarm' : '.tile')]"
                + ".some(tile => tile.getBoundingClientRect().bottom < 700)");
        browser.size(1920, 1080, false);
        browser.open(page("?wall"));
        picture(name + "-wall", banner, head);
        browser.await("no place is cut off", "[...document.querySelectorAll('#wall small')].every(e => e.scrollWidth <= e.clientWidth)");
    }

    private void picture(String name, String banner, String head) throws IOException {
        browser.awaitText(banner + " #head", head);
        browser.await("all is drawn", "!document.body.matches('.loading')");
        browser.screenshot(Path.of("target", "screenshots", "twelve-" + name + ".png"));
    }

    /** On a busy machine a probe may be late for a moment. */
    private void awaitCounts(Map<String, Integer> counts) {
        counts.forEach((selector, n) -> browser.await(n + " of " + selector,
                "document.querySelectorAll('" + selector + "').length === " + n));
    }

    private String page(String rest) {
        return "http://" + hosts.get(1).httpAddress() + "/" + rest;
    }

    private void change(String... words) {
        Jar.Ended ended = peers.ask(hosts.get(1), words);
        assertEquals(0, ended.code(), ended::toString);
    }
}
