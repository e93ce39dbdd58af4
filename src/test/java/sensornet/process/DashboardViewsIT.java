package sensornet.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks past alarms, the places above the charts, the tiles' small print and the keyboard's focus, in a real browser. */
class DashboardViewsIT {
    @RegisterExtension
    final Peers peers = new Peers();

    private PeerProcess host;
    private Browser browser;

    @BeforeEach
    void openDashboard() throws IOException {
        browser = new Browser(1440, 1400);
        host = peers.start("lab1", "--keep-data", "--notify", "phone=run:true");
        Peers.awaitOneGroup(List.of(host));
        feedFreezers(12, -20);
        command("alarm", "add", "f* above -15 for 0s");
        browser.open(peers.ask(host, "link", "--change").out().lines().findFirst().orElseThrow());
    }

    @AfterEach
    void closeBrowser() throws IOException {
        if (browser != null) {
            browser.close();
            assertEquals(List.of(), browser.errors());
        }
    }

    @Test
    void pastAlarmListShowsTenRowsUntilExpandedAndTappingARowOpensItsChart() throws IOException {
        feedFreezers(12, -9);
        browser.view("Alarms");
        browser.awaitText("#head", "^12 alarms");
        feedFreezers(12, -20);
        browser.awaitText("#past-count", "^12 not acknowledged$");
        browser.awaitText("#past tr:nth-child(10):last-child", "^f.* s-9.0 °CAcknowledge$");
        browser.press("#past-card", "Show more");
        acknowledge("#past tr:nth-child(12) td button");
        browser.awaitText("#past tr:nth-child(12)", "Anna, .*\\d\\d:\\d\\d$");
        awaitFocusIn("#past tr:nth-child(12)");

        Object name = browser.evaluate("document.activeElement.textContent");
        browser.tap("#past tr:nth-child(12) td");
        browser.awaitText("#h-sensor", "^" + name + "$");
        browser.awaitText("#times", " to .*\\d$");
    }

    @Test
    void pastAlarmsAreListedNewestFirstWithHowTheyEnded() throws IOException {
        feedFreezers(1, -9);
        browser.view("Alarms");
        awaitRaised(1);
        feedFreezers(2, -9);
        awaitRaised(2);
        feedFreezers(1, -20);
        browser.awaitText("#past", "f1 is back");
        command("alarm", "remove", "1");
        browser.awaitText("#past", "^f2.*without an all-clear: its rule was removed.*f1 is back");
    }

    @Test
    void focusStaysInTheBannerAfterAcknowledging() throws IOException {
        feedFreezers(1, -9);
        browser.awaitText("#alarms .main", "Acknowledge");
        acknowledge("#alarms .main");
        browser.awaitText("#alarms", "Acknowledged by Anna");
        awaitFocusIn("#alarms li");

        feedFreezers(3, -9);
        browser.awaitText("#acknowledge-all:not([hidden])", "Acknowledge all");
        acknowledge("#acknowledge-all");
        awaitFocusIn("#head");
    }

    @Test
    void tappingAPlaceBesideTheChartTitleShowsThatPlacesSensors() {
        command("place", "f1", "Attic");
        command("place", "f2", "Cellar");
        browser.view("Charts");
        browser.awaitText("#h-history + #chart-places", "^AtticCellar$");
        browser.tap("#chart-places :last-child");
        browser.awaitText("#chart-places [aria-pressed=true]", "^Cellar$");
        browser.awaitText("#panels .legend", "^f2");
    }

    @Test
    void sensorTileShowsItsLimitsScheduleAndWarnsOnlyWhileTheBatteryIsWeak() throws IOException {
        host.feed(List.of("DATA|hall|" + Instant.now() + "|20|||battery=12|battery_ok=0"));
        command("name", "hall", "Main hall");
        command("alarm", "add", "hall above 25 during 08:00-17:00 Pacific/Palau");
        browser.awaitText("[data-sensor=hall]", "Limit ≤ 25 °C .08:00-17:00 Pacific.Palau.*Weak battery");
        browser.awaitText("[data-sensor=hall] .more", "^Battery.12$");
        browser.awaitText("[data-sensor=f1] .battery", "^$");
        host.feed(List.of("DATA|hall|" + Instant.now() + "|20|||battery=95|battery_ok=1"));
        browser.awaitText("[data-sensor=hall] .battery", "^$");
    }

    private void awaitRaised(int count) {
        Await.until("the history has " + count + " open alarms",
                () -> peers.ask(host, "alarm", "history").out().lines().filter(line -> line.contains(" raised ")).count() == count);
    }

    private void command(String... arguments) {
        assertEquals(0, peers.ask(host, arguments).code());
    }

    private void feedFreezers(int count, int degrees) throws IOException {
        host.feed(IntStream.rangeClosed(1, count).mapToObj(n -> "DATA|f" + n + "|" + Instant.now() + "|" + degrees + "||").toList());
    }

    private void acknowledge(String button) {
        browser.evaluate("document.querySelector('" + button + "').focus(); document.activeElement.click()");
        browser.fill("author", "Anna");
        browser.press("dialog", "Acknowledge");
    }

    private void awaitFocusIn(String selector) {
        browser.await("the focus is in " + selector, "document.activeElement.closest('" + selector + "') !== null");
    }
}
