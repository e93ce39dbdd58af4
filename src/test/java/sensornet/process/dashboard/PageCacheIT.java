package sensornet.process.dashboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Browser;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** What a real browser keeps of the page. */
class PageCacheIT {
    /** An answer without a body counts as 300 bytes. */
    private static final String FETCHED_MODULES = "performance.getEntriesByType('resource')"
            + ".filter(e => e.name.endsWith('.js') && e.transferSize > 300).map(e => new URL(e.name).pathname).join()";

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void afterAnUpgradeOnlyChangedModulesAreFetchedAndTheBackButtonLoadsTheNewVersion() throws IOException {
        // It stands before the jar, so a change of this file is as good as an upgrade.
        Path module = Files.createDirectories(peers.dir().resolve("release/page/common")).resolve("dom.js");
        String source = Files.readString(Path.of("src/main/resources/page/common/dom.js"));
        String classPath = peers.dir().resolve("release") + File.pathSeparator + Path.of("target/peer.jar").toAbsolutePath();
        try (Browser browser = new Browser(800, 600)) {
            PeerProcess.Launch launch = PeerProcess.Launch.of("-cp", classPath, "sensornet.cli.PeerCommand");
            PeerProcess peer = peers.startAt(peers.dir(), "attic", launch, List.of("--broadcast-port", "" + peers.broadcastPort()));
            String page = "http://" + peer.httpAddress() + "/";
            for (long release = 1; release <= 3; release++) {
                Files.writeString(module, source + "window.release = " + release + ";");
                if (release < 3) {
                    browser.open(page);
                } else {
                    browser.evaluate("history.back()");
                }
                browser.await("release " + release + " runs", "window.release === " + release);
                if (release == 2) { // after Back, the browser also fetches a file that the reload has interrupted
                    assertEquals("/common/dom.js", browser.evaluate(FETCHED_MODULES));
                }
                // Otherwise the browser may keep the running page, which reloads itself at an upgrade like any open one.
                browser.evaluate("document.cookie = 'visit=' + window.release");
                browser.open(page + "healthz");
                browser.await("the page is left", "!window.release");
            }
        }
    }
}
