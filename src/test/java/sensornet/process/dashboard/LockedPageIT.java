package sensornet.process.dashboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Browser;
import sensornet.process.Jar;
import sensornet.process.Peers;
import sensornet.tls.GroupKey;

/** A colleague follows the link of a message, in a real browser that has no token. */
class LockedPageIT {
    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void lockedDashboardShowsWhomToAskAndAPastedTokenLinkOpensTheSensor() throws IOException {
        Path keyFile = peers.dir().resolve("group.key");
        assertEquals(0, Jar.run("key", "--output", keyFile.toString()).code());
        GroupKey key = GroupKey.read(keyFile).get(0);
        try (Browser browser = new Browser(1180, 700)) {
            String page = "http://" + peers.start("attic", "--key-file", keyFile.toString()).httpAddress() + "/";
            browser.open(page + "#sensor=attic");
            browser.awaitText("main", "Ask whoever looks after");
            browser.screenshot(Path.of("target", "screenshots", "locked-wide.png"));
            browser.size(390, 844, true);

            paste(browser, page);
            browser.awaitText("#problem", "has no token");
            paste(browser, "<" + page + "?token=" + GroupKey.random().viewToken() + ">.");
            browser.awaitText("#problem", "does not work here");
            browser.screenshot(Path.of("target", "screenshots", "locked-phone.png"));

            // Another host has printed this link. Its tokens hold here too.
            paste(browser, " http://127.0.0.1:1/?token=" + key.viewToken() + "#change=" + key.changeToken());
            browser.awaitText("#sensor h2", "attic");
            browser.awaitText("#access", "^Write access");
            browser.open(page + "index.html");
            browser.awaitText("#peer", "attic");
            assertEquals(List.of(), browser.errors().stream().filter(error -> !error.contains("status of 401")).toList());
        }
    }

    private static void paste(Browser browser, String link) {
        browser.evaluate("document.getElementById('link').value = '" + link + "'");
        browser.press("form", "Open");
    }
}
