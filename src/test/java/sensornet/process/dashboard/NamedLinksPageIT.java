package sensornet.process.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.monitor.notify.NtfyServer;
import sensornet.process.Await;
import sensornet.process.Browser;
import sensornet.process.Commands;
import sensornet.process.KeyedLab;
import sensornet.process.Peers;

/** The owner and a colleague use named links, each in a browser of her own. */
class NamedLinksPageIT {
    private static final String TILE = ".tile[data-sensor=f1]";
    private static final String STORED = "localStorage.getItem('sensornet.change')";

    @RegisterExtension
    final Peers peers = new Peers();
    private KeyedLab lab;
    private NtfyServer ntfy;
    private Browser owner;
    private Browser anna;

    @BeforeEach
    void open() throws IOException {
        lab = new KeyedLab(peers);
        owner = new Browser(390, 844);
        owner.size(390, 844, true);
    }

    @AfterEach
    void close() throws IOException {
        for (Browser browser : new Browser[] {owner, anna}) {
            if (browser != null) {
                browser.close();
            }
        }
        if (ntfy != null) {
            ntfy.close();
        }
    }

    @Test
    void colleagueDefrostsUnderHerNameFailsOverAndIsLockedOutByTheRevocation() throws IOException {
        Commands.assumeWorks("zbarimg", "--version");
        ntfy = new NtfyServer(peers.dir(), "visitor-request-limit-burst: 100000\n");
        lab.options.addAll(List.of("--notify", "maria=ntfy://" + ntfy.address() + "/lab?reply=yes"));
        lab.start("a", "b", "c");
        lab.host("b").feed(List.of("DATA|f1||-20||", "DATA|f2||-20||"));
        Await.until("the rule finds its sensor", () -> lab.run("alarm", "add", "f* above -15").code() == 0);
        lab.ask("person", "add", "Ben", "--after", "0s");
        open(owner, "a", lab.key.changeToken());
        String link = addLinkForAnna();

        anna = new Browser(390, 844);
        anna.size(390, 844, true);
        anna.open(link);
        anna.awaitText("#access", "^Write access as Anna\\.$");
        defrostAndCheck();
        anna.view("Alarms");
        anna.awaitText("#channels", "Ben");
        assertEquals(null, anna.evaluate("document.querySelector('#channels button, :is(#add-person, #links):not([hidden])')"));
        picture(anna, "alarms");

        lab.kill("a");
        anna.awaitText("#peer", "^[bc]$");
        anna.awaitText("#access", "^Write access as Anna");
        owner.awaitText("#peer", "^[bc]$");
        owner.press("header", "Who can make changes");
        owner.press("dialog", "Revoke");
        picture(owner, "revoke");
        owner.press("dialog form", "Revoke");
        owner.awaitText("#done", "Warning: .* on a, until.*Revoked the link for Anna");
        picture(owner, "revoked");

        anna.await("her open tab is locked", "document.getElementById('link') && !document.getElementById('peer')");
        picture(anna, "locked");
        lab.host("b").feed(List.of("DATA|f2||-4||"));
        String ben = lab.ask("person", "show", "Ben").replaceFirst("(?s).*(sensornet-\\w+).*", "$1");
        for (String topic : List.of("lab", ben)) {
            Await.until(topic + " gets the thaw", () -> ntfy.poll(topic, "").toString().contains("f2 is at -4"));
        }
        assertThat(lab.get("b", "/alarms")).contains("\"state\":\"raised\"").doesNotContain("\"state\":\"acknowledged\"");
    }

    private String addLinkForAnna() throws IOException {
        owner.press("header", "Who can make changes");
        owner.press("dialog", "Add a link");
        owner.fill("name", "Anna");
        owner.press("dialog form", "Add");
        owner.awaitText("dialog", "Let Anna scan");
        String link = Commands.output("zbarimg", "--nodbus", "-q", "--raw", picture(owner, "code").toString()).strip();
        assertEquals(link, owner.evaluate("document.querySelector('dialog input').value"));
        owner.view("Alarms");
        owner.press("#channels", "Edit");
        owner.awaitText("dialog .menu", "Give write access");
        picture(owner, "person");
        owner.press("dialog", "Give write access");
        owner.awaitText("dialog", "Let Ben scan");
        owner.press("dialog", "All links");
        owner.awaitText("dialog .list", "AnnaAdded .*BenAdded ");
        picture(owner, "list");
        owner.press("dialog", "Close");
        return link;
    }

    private void defrostAndCheck() throws IOException {
        anna.press(TILE, "⋯");
        anna.press("dialog", "Start maintenance");
        anna.fill("comment", "defrost");
        anna.fill("length", "8h");
        assertEquals(false, anna.evaluate("Boolean(document.querySelector('dialog [name=author]'))"));
        anna.press("dialog", "Start");
        anna.awaitText(TILE + " .snoozed", "^defrost .by Anna.");
        anna.press("#tools", "Daily check");
        anna.fill("author", "Carl");
        anna.press("dialog", "Checked");
        anna.awaitText("#checked", "by Carl");
        anna.evaluate("document.getElementById('menu').open = true");
        picture(anna, "menu");
    }

    @Test
    void ownerKeepsHerTokenWhenSheOpensAColleaguesLinkButAStaleTokenIsReplaced() {
        lab.start("a");
        String token = lab.tokenFor("Anna");
        open(owner, "a", lab.key.changeToken());
        open(owner, "a", token);
        owner.awaitText("#done", "keeps the owner’s write access, instead of the link for Anna");
        assertEquals(lab.key.changeToken(), owner.evaluate(STORED));

        owner.evaluate("localStorage.setItem('sensornet.change', 'of-an-earlier-key')");
        open(owner, "a", token);
        owner.awaitText("#access", "^Write access as Anna");
        open(owner, "a", lab.key.changeToken());
        owner.awaitText("#access", "^Write access\\.$");
        assertEquals(lab.key.changeToken(), owner.evaluate(STORED));
    }

    @Test
    void ownerWhoHasTriedAColleaguesLinkStillViewsOnEveryHostAfterRevokingIt() {
        lab.start("a", "b");
        open(owner, "a", lab.key.changeToken());
        owner.open("http://" + lab.host("a").httpAddress() + "/?token=" + lab.viewTokenFor("Anna") + "#change=" + lab.tokenFor("Anna"));
        owner.awaitText("#done", "keeps the owner’s write access");
        lab.ask("link", "--revoke", "Anna");
        assertEquals(true, owner.evaluate("fetch('status').then(response => response.ok)"));
        lab.kill("a");
        owner.awaitText("#peer", "^b$");
    }

    @Test
    void failoverKeepsAColleaguesLinkAlthoughTheBrowserOnceHadTheOwnersOnTheOtherHost() {
        lab.start("a", "b");
        open(owner, "a", lab.key.changeToken());
        open(owner, "b", lab.tokenFor("Anna"));
        owner.awaitText("#access", "^Write access as Anna");
        lab.kill("b");
        owner.awaitText("#peer", "^a$");
        owner.awaitText("#access", "^Write access as Anna");
    }

    @Test
    void tabInWhichStopWasChosenGivesUpTheTokenOnEachHostThatItMovesTo() throws IOException {
        lab.start("a", "b", "c");
        List.of("c", "b", "a").forEach(host -> open(owner, host, lab.key.changeToken()));
        owner.awaitText("#access", "^Write access");
        owner.press("header", "Stop allowing changes here");
        owner.awaitText("dialog", "clear the browser’s history and site data");
        pictures("stop");
        owner.press("dialog form", "Stop");
        owner.open("http://" + lab.host("a").httpAddress() + "/index.html"); // The choice outlasts a reload.
        for (int move = 1; move <= 2; move++) {
            failOver();
            assertEquals(null, owner.evaluate(STORED));
        }
    }

    @Test
    void tabThatNeverHadWriteAccessClearsNothingWhenItFailsOver() {
        lab.start("a", "b");
        open(owner, "b", lab.key.changeToken());
        open(owner, "a", "");
        failOver();
        assertEquals(lab.key.changeToken(), owner.evaluate(STORED));
    }

    /** Kills the host that the owner's tab shows, and waits until the tab shows another. */
    private void failOver() {
        owner.await("the tab knows another host", "!document.body.matches('.loading')");
        String host = (String) owner.evaluate("document.getElementById('peer').textContent");
        lab.kill(host);
        owner.awaitText("#peer", "^(?!" + host + ")[abc]$");
    }

    @Test
    void ownerKeepsHerTokenIfTheHostDoesNotSayWhoseItIs() throws IOException {
        lab.start("a");
        String token = lab.tokenFor("Anna");
        open(owner, "a", lab.key.changeToken());
        for (String failure : List.of("Promise.reject(new TypeError())", "Promise.resolve(new Response('', {status: 503}))")) {
            replaceWhoami(failure);
            open(owner, "a", token);
            owner.awaitText("#done", "Open the link again");
            assertEquals(lab.key.changeToken(), owner.evaluate(STORED));
        }
        pictures("unanswered");
    }

    /** Gives each later whoami request the result of this JavaScript expression. */
    private void replaceWhoami(String result) {
        owner.prepare("{ const next = fetch;"
                + " window.fetch = (url, options) => url === 'links/whoami' ? " + result + " : next(url, options); }");
    }

    @Test
    void removeAndNewCodeDoNotClaimARevocationThatHasNotHappened() throws IOException {
        lab.options.addAll(List.of("--notify", "maria=ntfy://127.0.0.1:1/lab?reply=yes"));
        lab.start("a");
        lab.host("a").feed(List.of("DATA|f1||-20||"));
        List.of("Anna", "Cara").forEach(name -> lab.ask("person", "add", name));
        List.of("Anna", "Cara Lopez").forEach(lab::tokenFor);
        Await.until("the rule finds its sensor", () -> lab.run("alarm", "add", "f1 above -15 to Anna").code() == 0);
        open(owner, "a", lab.key.changeToken());
        submitForPerson("Anna", "Remove");
        owner.awaitText("dialog form", "Removal also revokes the link for Anna.*edit that rule first.*still allows changes");
        pictures("blocked");
        submitForPerson("Cara", "New code");
        owner.awaitText("dialog .caution", "Warning: no link was revoked.*Cara-Lopez");
        pictures("other-name-code");
        submitForPerson("Cara", "Remove");
        owner.awaitText("#done .warning", "Warning: no link was revoked.*Cara-Lopez");
        pictures("other-name-removed");
    }

    private void submitForPerson(String name, String action) {
        owner.evaluate("import('./alarms/people.js').then(people => people.edit('" + name + "', 0))");
        owner.press("dialog .menu", action);
        owner.press("dialog form", action);
    }

    @Test
    void newCodeSaysThatItRevokesTheLinkAndOffersANewOne() throws IOException {
        lab.options.addAll(List.of("--notify", "maria=ntfy://127.0.0.1:1/lab?reply=yes"));
        lab.start("a");
        lab.ask("person", "add", "Anna");
        String before = lab.tokenFor("Anna");
        open(owner, "a", lab.key.changeToken());
        owner.view("Alarms");
        owner.press("#channels", "Edit");
        owner.press("dialog .menu", "New code");
        owner.awaitText("dialog form", "The link for Anna is revoked too");
        owner.press("dialog form", "New code");
        owner.press("dialog", "Next: new link");
        owner.awaitText("dialog", "Added a link for Anna");
        picture(owner, "again");
        assertThat(owner.evaluate("document.querySelector('dialog input').value")).asString().endsWith(lab.tokenFor("Anna"))
                .doesNotContain(before);
    }

    @Test
    void mistypedLinkIsForgottenAndTheRightOneEndsTheWarning() {
        lab.start("a");
        open(owner, "a", "revoked");
        owner.awaitText("#done", "does not accept that link");
        owner.press("header", "Allow changes here");
        owner.fill("token", "typo");
        owner.press("dialog", "Allow");
        owner.awaitText("dialog .problem", "does not accept that link");
        assertEquals(null, owner.evaluate(STORED));
        owner.fill("token", lab.tokenFor("Anna"));
        owner.press("dialog", "Allow");
        owner.awaitText("#done", "^This browser now has write access");
        owner.awaitText("#access", "^Write access as Anna");
    }

    @Test
    void linkThatAHostDoesNotKnowYetWorksOnceTheHostHasCaughtUp() throws IOException {
        lab.start("a");
        String token = lab.tokenFor("Anna");
        lab.kill("a");
        lab.start("b");
        open(owner, "b", token);
        owner.awaitText("#done", "does not accept that link");
        owner.awaitText("#access", "^Read-only");
        lab.start("a");
        Await.until("b has caught up", () -> lab.whoami("b", token).startsWith("200"));
        owner.press("header", "Settings");
        owner.await("the dialog needs no link", "document.querySelector('dialog .locked').hidden");
        owner.fill("title", "Virology");
        owner.press("dialog", "Save");
        owner.awaitText("#group", "^Virology$");
        owner.awaitText("#access", "^Write access as Anna");
    }

    private void open(Browser browser, String host, String token) {
        String page = "http://" + lab.host(host).httpAddress();
        browser.open(page + "/healthz"); // A link that differs only after the # would load nothing.
        browser.open(page + "/?token=" + lab.key.viewToken() + "#change=" + token);
        browser.awaitText("#peer", host);
    }

    private void pictures(String name) throws IOException {
        for (int width : List.of(1440, 390)) {
            owner.size(width, 844, width == 390);
            picture(owner, name + "-" + width);
        }
    }

    private static Path picture(Browser browser, String name) throws IOException {
        Path file = Path.of("target", "screenshots", "links-" + name + ".png");
        browser.screenshot(file);
        return file;
    }
}
