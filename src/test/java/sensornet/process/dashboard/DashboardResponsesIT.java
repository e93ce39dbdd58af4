package sensornet.process.dashboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Browser;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** Checks how the dashboard shows confirmations, warnings and errors. */
class DashboardResponsesIT {
    @RegisterExtension
    final Peers peers = new Peers();

    private Browser browser;

    @Test
    void warningsAppearOnceAboveConfirmationsAndStayUntilDismissedOrUndone() throws IOException {
        PeerProcess host = peers.start("lab1", "--keep-data", "--notify", "phone=run:true");
        Peers.awaitOneGroup(List.of(host));
        host.feed(List.of("DATA|f1|" + Instant.now() + "|-20||", "DATA|f2|" + Instant.now() + "|-20||"));
        String token = peers.ask(host, "link", "--change").out().replaceFirst("(?s).*(#change=\\S+).*", "$1");
        try (Browser opened = new Browser(390, 844)) {
            browser = opened;
            browser.open("http://" + host.httpAddress() + "/" + token);
            setLimit("f1", "15");
            browser.awaitText("#done .warning:first-child", "^Warning: .*-15 °C");
            setLimit("f2", "-15");
            browser.awaitText("#done .warning > div > p", "^About an earlier change: Alarm when f1 is above 15 °C");
            browser.awaitText("#done .confirmation details:not([open])", "temperature of f2");
            takePictures("responses");
            assertEquals(true, browser.evaluate("document.getElementById('done').offsetHeight < innerHeight / 4"));

            browser.await("the confirmation closes by itself", "!document.querySelector('#done .confirmation')");
            browser.press("#done .warning", "×");
            browser.awaitText("#done", "^$");
            assertEquals(List.of(), browser.errors());
            assertUndoRemovesOnlyItsOwnWarning();
            assertRepeatedWarningIsMerged();
            assertRepeatedErrorIsShownOnce();
        }
    }

    private void setLimit(String sensor, String high) {
        browser.press("[data-sensor=" + sensor + "]", "Set a limit");
        browser.await("the empty form opens", "document.querySelector('dialog[open] [name=high]')?.value === ''");
        browser.fill("high", high);
        browser.press("dialog", "Add");
        browser.awaitText("#done .confirmation p", "^Alarm when " + sensor + " is above " + high + " °C[^.]*.$");
    }

    /** Undo removes the warning of its own change, unless an earlier change had the same warning. */
    private void assertUndoRemovesOnlyItsOwnWarning() {
        for (String warning : List.of("first", "second", "first")) {
            boolean isUndone = !browser.evaluate("document.getElementById('done').textContent").equals("");
            browser.evaluate("import('./common/responses.js').then(m => m.showResponse('Done.\\nWarning: " + warning + "', () => {}))");
            browser.press("#done .confirmation", isUndone ? "Undo" : "×");
            assertEquals("Warning: first",
                    browser.evaluate("[...document.querySelectorAll('#done .warning')].map(one => one.dataset.text).join()"));
        }
        browser.press("#done .warning", "×");
    }

    /** A warning that several changes share stays on top, and the earlier changes are folded. */
    private void assertRepeatedWarningIsMerged() {
        for (String sensor : List.of("f1", "f2", "f3")) {
            browser.evaluate("import('./common/responses.js').then(m => m.showResponse('Added " + sensor + ".\\nWarning: same'))");
        }
        assertEquals("Warning: same", browser.evaluate("document.querySelector('#done .warning p').textContent"));
        browser.awaitText("#done .warning details:not([open])", "^Also from an earlier change.*Added f1.*Added f2");
        browser.press("#done .warning", "×");
    }

    private void assertRepeatedErrorIsShownOnce() {
        for (int i = 0; i < 2; i++) {
            browser.evaluate("import('./common/dialog.js').then(dialog => dialog.act('Add', 'alarms/add', {rule: 'f1 above'}))");
            assertEquals(1L, browser.evaluate("document.querySelectorAll('#done .warning').length"));
        }
    }

    private void takePictures(String name) throws IOException {
        for (int width : List.of(1440, 390)) {
            browser.size(width, 844, width == 390);
            for (String theme : List.of("dark", "light")) {
                browser.dark(theme.equals("dark"));
                browser.screenshot(Path.of("target", "screenshots", name + "-" + width + "-" + theme + ".png"));
            }
        }
    }
}
