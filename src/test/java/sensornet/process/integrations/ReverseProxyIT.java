package sensornet.process.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Browser;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.tls.GroupKey;

/** Uses the dashboard in a real browser, through a real nginx with a password and a sub-path. */
class ReverseProxyIT {
    @RegisterExtension
    final Peers peers = new Peers();

    private Browser browser;
    private Nginx nginx;
    private Path keyFile;
    private GroupKey key;
    private PeerProcess lab1;

    @BeforeEach
    void openDashboardThroughProxy() throws IOException {
        browser = new Browser(1440, 900);
        keyFile = peers.dir().resolve("group.key");
        assertEquals(0, Jar.run("key", "--output", keyFile.toString()).code());
        key = GroupKey.read(keyFile).get(0);
        lab1 = peers.start("lab1", "--key-file", keyFile.toString());
        Peers.awaitOneGroup(List.of(lab1));
        nginx = new Nginx(peers.dir(), lab1.httpAddress());
        // A headless browser has no password prompt, but it remembers a login that is part of a URL.
        browser.evaluate("location.assign('" + nginx.dashboard().replace("//", "//" + Nginx.LOGIN + "@") + "healthz')");
        browser.awaitText("body", "alive");
        browser.open(nginx.dashboard() + "?token=" + key.viewToken() + "#change=" + key.changeToken());
        browser.awaitText("#access", "Write access");
    }

    @AfterEach
    void close() throws IOException {
        if (nginx != null) {
            nginx.close();
        }
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void changeIsSavedAndTheSharedLinkHasTheSubPath() {
        setTitle();
        browser.awaitText("#group", "^Virology$");
        browser.press("header", "Share");
        browser.awaitText("dialog .qr + p", "token=");
        assertEquals(nginx.dashboard() + "?token=" + key.viewToken(), browser.evaluate("document.querySelector('dialog a').href"));
        assertThat(browser.errors()).allMatch(error -> error.contains("/favicon.ico"), "caused by the login at /healthz");
    }

    @Test
    void revokedTokenIsForgottenAndTheDialogAsksForANewLink() {
        browser.evaluate("localStorage.setItem('sensornet.change', '" + GroupKey.random().changeToken() + "')");
        setTitle();
        browser.awaitText("dialog .problem", "does not accept that link");
        assertEquals(null, browser.evaluate("localStorage.getItem('sensornet.change')"));
        browser.fill("token", key.changeToken());
        browser.press("dialog", "Save");
        browser.awaitText("#group", "^Virology$");
    }

    @Test
    void stoppedHostIsReportedWithoutTheProxysErrorPage() {
        lab1.kill9();
        browser.awaitText("#head", "lab1 has not answered");
        assertThat((String) browser.evaluate("document.getElementById('text').textContent")).contains("Is the host switched on?");
    }

    @Test
    void tabFailsOverWhenTheHostBehindTheProxyStops() {
        Peers.awaitOneGroup(List.of(lab1, peers.start("lab2", "--key-file", keyFile.toString())));
        browser.await("the tab knows lab2", "document.querySelector('[data-host=lab2] a') !== null");
        lab1.kill9();
        browser.awaitText("#peer", "^lab2$");
    }

    private void setTitle() {
        browser.press("header", "Settings");
        browser.fill("title", "Virology");
        browser.press("dialog", "Save");
    }
}
