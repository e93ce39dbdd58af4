package sensornet.process.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Browser;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** In a real browser, the owner prints a quarter's report and retires a freezer whose id is that of its host. */
class YearlyJobsIT {
    @RegisterExtension
    final Peers peers = new Peers();
    private PeerProcess host;
    private Browser browser;

    @Test
    void dashboardOpensAQuarterlyReportAndRetiresAndRestoresASensor() throws IOException {
        host = peers.start("lab1", "--keep-data");
        host.feed(List.of("DATA|lab1|" + Instant.now() + "|-20||", "DATA|other|" + Instant.now() + "|4||"));
        Await.until("it has its name", () -> peers.ask(host, "name", "lab1", "Freezer 1").code() == 0);
        assertEquals(0, peers.ask(host, "alarm", "add", "lab1 above -15").code());
        String link = peers.ask(host, "link", "--change").out();
        try (Browser opened = new Browser(390, 844)) {
            browser = opened;
            browser.open("http://" + host.httpAddress() + "/" + link.replaceFirst("(?s).*(#change=\\S+).*", "$1"));
            browser.awaitText("[data-sensor=lab1]", "Freezer 1");
            assertReportOpensForChosenPeriod();
            assertSensorCanBeRetiredAndRestored();
            assertEquals(List.of(), browser.errors());
        }
    }

    private void assertReportOpensForChosenPeriod() throws IOException {
        browser.evaluate("HTMLAnchorElement.prototype.click = function () { window.opened = this.href; }");
        browser.press("#menu", "Report");
        browser.fill("month", (String) browser.evaluate("document.querySelectorAll('dialog [label=Quarter] option')[1].value"));
        browser.press("dialog", "Open");
        String title = PeerHttp.get(host, openedPath()).replaceFirst("(?s).*<h1>(.*?)</h1>.*", "$1");
        assertTrue(title.matches("Sensor report, (January|April|July|October) (\\d{4}) to (March|June|September|December) \\2"), title);

        browser.press("#menu", "Report");
        browser.fill("month", "dates");
        browser.fill("first", "2025-03-30");
        browser.fill("last", "2025-03-29");
        browser.press("dialog", "Open");
        browser.awaitText("dialog .problem", "before the first");
        picture("report-dates");
        browser.fill("last", "2025-03-31");
        browser.press("dialog", "Open");
        assertThat(PeerHttp.get(host, openedPath())).contains("from 30 Mar 2025 00:00 to 1 Apr 2025 00:00");
    }

    private String openedPath() {
        browser.await("the dialog is done", "!document.querySelector('dialog[open]')");
        return (String) browser.evaluate("window.opened.slice(location.origin.length)");
    }

    private void assertSensorCanBeRetiredAndRestored() throws IOException {
        retire();
        browser.press("#done", "Undo");
        awaitWatched();

        retire();
        browser.awaitText("#hidden", "^Freezer 1Retired");
        browser.evaluate("document.getElementById('hidden').closest('details').open = true");
        picture("retired");
        browser.press("#hidden", "Monitor again");
        awaitWatched();
        browser.awaitText("#story", "Retired Freezer 1.*Added the rule .Alarm when Freezer 1 is above -15 °C.");
    }

    private void retire() throws IOException {
        browser.press("[data-sensor=lab1]", "⋯");
        browser.press("dialog", "Retire");
        browser.awaitText("dialog h2", "^Retire Freezer 1");
        picture("retire");
        browser.press("dialog", "Retire");
        browser.awaitText("#done .confirmation", "^Retired Freezer 1[^]*Removed the rule .Alarm when Freezer 1 is above -15 °C");
        browser.await("its tile is gone", "!document.querySelector('[data-sensor=lab1]')");
        assertThat(PeerHttp.get(host, "/alarms")).doesNotContain("above -15");
        assertTrue(PeerHttp.get(host, "/alarms").contains("\"retired\":[]"), "the host is still missed");
    }

    private void awaitWatched() {
        browser.awaitText("[data-sensor=lab1]", "Freezer 1.*-15");
    }

    private void picture(String name) throws IOException {
        browser.screenshot(Path.of("target", "screenshots", name + ".png"));
    }
}
