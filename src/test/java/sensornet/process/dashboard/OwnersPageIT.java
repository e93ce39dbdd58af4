package sensornet.process.dashboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Browser;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** What the owner of four fridges does on the page now and then, on a laptop, an iPhone and an old iPad. */
class OwnersPageIT {
    private static final String TILES = "[...document.querySelectorAll('.tile')].map(tile => tile.getBoundingClientRect())";

    @RegisterExtension
    final Peers peers = new Peers();
    private Browser browser;
    private PeerProcess host;

    @BeforeEach
    void start() throws IOException {
        browser = new Browser(1440, 800);
        browser.size(1440, 800, false);
        host = peers.start("lab1", "--notify", "phone=run:true");
        Peers.awaitOneGroup(List.of(host));
        host.feed(IntStream.rangeClosed(1, 4).mapToObj(n -> "DATA|Fridge-" + n + "|" + Instant.now() + "|5||").toList());
        Peers.awaitSameRows(4, List.of(host));
        run("alarm", "add", "Fridge* outside 2..8");
    }

    @AfterEach
    void stop() throws IOException {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void wideningALimitOnTheDashboardEndsTheAlarmAndShowsInTheLogbook() throws IOException {
        run("note", "Fridge-2", "Restocked");
        browser.open(changeLink());
        browser.await("four tiles fill the screen in two columns", "new Set(" + TILES + ".map(box => box.left)).size === 2 && "
                + TILES + ".at(-1).bottom > 700 && " + TILES + ".at(-1).bottom <= innerHeight");
        host.feed(List.of("DATA|Fridge-1|" + Instant.now() + "|9||"));
        browser.awaitText("#head", "^Alarm: Fridge-1");

        choose("Fridge-1", "Add a rule");
        browser.awaitText("dialog .caution", "^Fridge-1 has another limit, which still raises alarms: below 2 °C or above 8 °C");
        browser.press("dialog", "Cancel");
        choose("Fridge-1", "Change the limit");
        browser.awaitText("dialog .caution", "^This limit applies to Fridge-1, Fridge-2, Fridge-3 and Fridge-4");
        browser.fill("high", "10");
        browser.press("dialog", "Save");
        browser.awaitText("#head", "^All 4 sensors are within their limits");
        browser.awaitText("[data-sensor=Fridge-4] .limits", "2 to 10 °C");

        run("alarm", "add", "Fridge-3 above 7 for 1h");
        browser.awaitText("[data-sensor=Fridge-3] .limits", "2 to 7 °C");
        choose("Fridge-3", "Change the limit");
        browser.press("dialog", "Above 7 °C, after 1 h");
        browser.awaitText("dialog .caution", "^Fridge-3 has another limit, which still raises alarms: below 2 °C or above 10 °C.$");
        browser.press("dialog", "Cancel");
        assertLogbookFiltersWork();
        browser.press("#menu", "Help");
        browser.awaitText("dialog[open]", "When you get an alarm[^]*Colours[^]*Limit and delay[^]*Acknowledge and snooze");
        assertEquals(List.of(), browser.errors());
    }

    private void assertLogbookFiltersWork() {
        choose("Fridge-2", "Show in the logbook");
        awaitKinds("note,rule");
        assertEquals(false, browser.evaluate("/\\dT\\d/.test(document.getElementById('story').textContent)"), "no ISO time");
        filter("sensor", "");
        browser.await("alarms and changes", "document.querySelector('#story [data-kind$=raised]') !== null"
                + " && !document.querySelector('#story [data-kind=start]')");
        filter("topic", "alarms");
        awaitKinds("alarm.cleared,alarm.raised");
        filter("sensor", "Fridge-2");
        browser.await("it says that there is nothing", "document.getElementById('story-empty').checkVisibility()");
        filter("sensor", "");
        filter("topic", "hosts");
        browser.awaitText("#story", "This host started");
    }

    @Test
    void linkPastedIntoTheIphoneHomeScreenAppGrantsWriteAccess() {
        browser.size(390, 844, true);
        browser.prepare("Object.defineProperty(navigator, 'maxTouchPoints', {value: 5}); navigator.standalone = false");
        browser.open(changeLink());
        browser.press("#home-offer", "Show me how");
        browser.awaitText("dialog", "Add to Home Screen");
        browser.evaluate("addEventListener('copy', () => window.copied = String(getSelection()))");
        browser.tap("dialog .copy button");
        browser.awaitText("dialog .copy button", "Copied");
        String copied = (String) browser.evaluate("window.copied");

        browser.evaluate("localStorage.clear()");
        browser.prepare("navigator.standalone = true");
        browser.open(page() + "index.html");
        browser.press("#home-offer", "Paste the link");
        browser.fill("token", copied);
        browser.press("dialog", "Allow");
        browser.awaitText("#home-offer", "^$");
        browser.press("#tools", "Daily check");
        browser.fill("author", "Maria");
        browser.press("dialog", "Checked");
        browser.awaitText("#checked", "by Maria");

        browser.press("#menu", "Stop allowing changes here");
        browser.press("dialog", "Stop");
        browser.awaitText("#access", "^Read-only");
    }

    @Test
    void safari15ShowsTheWallDisplayAndAnOlderBrowserGetsATooOldNotice() {
        browser.prepare("delete AbortSignal.timeout");
        browser.open(page() + "?wall");
        browser.awaitText("#wall li", "^Fridge-15.0 °C");

        browser.prepare("delete Array.prototype.findLast");
        browser.open(page());
        browser.await("only the notice is shown", "/^This browser is too old[^]*or later.$/.test(document.body.innerText.trim())");
    }

    private void choose(String sensor, String job) {
        browser.press("[data-sensor=" + sensor + "]", "⋯");
        browser.press("dialog", job);
    }

    private void filter(String name, String value) {
        browser.await(value + " is offered", "document.querySelector('#story-" + name + " [value=\"" + value + "\"]') !== null");
        browser.evaluate("{ const list = document.getElementById('story-" + name + "'); list.value = '" + value + "';"
                + " list.dispatchEvent(new Event('change')); }");
    }

    private void awaitKinds(String kinds) {
        browser.await("the logbook has " + kinds,
                "[...new Set([...document.querySelectorAll('#story [data-kind]')].map(row => row.dataset.kind))].sort().join() === '"
                + kinds + "'");
    }

    private String page() {
        return "http://" + host.httpAddress() + "/";
    }

    private String changeLink() {
        return run("link", "--change").lines().findFirst().orElseThrow();
    }

    private String run(String... words) {
        Jar.Ended ended = peers.ask(host, words);
        assertEquals(0, ended.code(), ended::toString);
        return ended.out();
    }
}
