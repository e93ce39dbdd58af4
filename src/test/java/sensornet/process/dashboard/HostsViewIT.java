package sensornet.process.dashboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Browser;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** The Hosts view in a real browser, while real peers fail and merge. */
class HostsViewIT {
    private static final Pattern MESSAGE = Pattern.compile("(Sent|Received) ([A-Z_]+) (?:to|from) (\\S+): (.*)");
    /** Takes each arrow's hosts from the lifelines that its ends touch. */
    private static final String ARROWS = """
            [...document.querySelectorAll('#election .arrow')].map(arrow => {
              const hostAt = end => document.querySelector(`.lifeline text[x="${arrow.querySelector('line').getAttribute(end)}"]`);
              return `${arrow.querySelector('.word').textContent} from ${hostAt('x1').textContent} to ${hostAt('x2').textContent}`
                + arrow.querySelector('title').textContent.replace(/^[^:]*/, '');
            })""";
    private static final String STEPS =
            "[...document.querySelectorAll('#election li')].slice(1, -1).map(step => step.textContent.replace(/ at \\d+ ms/, ''))";

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void electionDiagramShowsExactlyTheMessagesThatItsHostLogged() throws IOException {
        try (Browser browser = new Browser(1440, 1300)) {
            List<PeerProcess> three = Stream.of("peer1", "peer2", "peer3").map(id -> peers.start(id, "--show-election")).toList();
            PeerProcess leader = Peers.awaitOneGroup(three);
            List<PeerProcess> survivors = Peers.without(three, leader);
            record(leader, "porch", 3);
            Peers.awaitSameRows(3, three);

            browser.open("http://" + survivors.get(0).httpAddress() + "/");
            browser.awaitText("#leader", "Leader: " + leader.id());
            browser.await("two rounds have passed", requestsFor("/status") + " > 2");
            assertEquals(true, browser.evaluate(requestsFor("/group") + " === 0"), "a closed view fetches nothing");
            browser.tap("#leader");
            browser.awaitText("#election-fold[open]", "no election.*stop the peer on " + leader.id());
            browser.awaitText("[data-host=" + leader.id() + "]", "leader.*Sensorsporch.*log ends at #3");

            List<Integer> linesBefore = survivors.stream().map(peer -> peer.log().size()).toList();
            leader.kill9();
            PeerProcess winner = Peers.awaitOneGroup(survivors);
            String view = winner.lastView().viewId();
            browser.awaitText("#election", winner.id() + " won.*" + leader.id() + " was lost: its process ended");
            browser.awaitText("#group-facts", "View " + view + " Leader " + winner.id() + " Heartbeat every 0.5 s Timeout 5 s");

            // A join uses some of the same messages, and must not replace the diagram.
            // On a busy machine, a short join timeout would make it lead a group of its own, and then merge.
            Peers.awaitOneGroup(List.of(survivors.get(0), survivors.get(1), peers.start(leader.id(), "--join-timeout", "30s")));
            for (int i = 0; i < survivors.size(); i++) {
                PeerProcess host = survivors.get(i);
                openHostsView(browser, host);
                browser.awaitText("#election", "messages that " + host.id() + " sent");
                browser.awaitText("#events", "is back.*View " + view + " Election.*Failure " + leader.id());
                List<String> logged = messagesUntilNextView(host, linesBefore.get(i));
                assertTrue(logged.size() >= 3, logged.toString());
                assertEquals(logged, browser.evaluate(ARROWS));
                assertEquals(logged, browser.evaluate(STEPS));
                browser.awaitText(".lifeline:has(.lost)", leader.id());
                if (host != winner) {
                    browser.awaitText("#election a", winner.id());
                }
            }
            browser.screenshot(Path.of("target", "screenshots", "hosts-election.png"));
            assertEquals(List.of(), browser.errors());
        }
    }

    @Test
    void afterTwoGroupsMergeBothHostsShowTheRenumberedReadings() throws IOException {
        try (Browser browser = new Browser(390, 844)) {
            PeerProcess cellar = peers.start("cellar");
            PeerProcess apart = peers.startAt(peers.dir().resolve("data"), "attic",
                    List.of("--sensor", "stdin", "--keep-data", "--broadcast-port", "" + Peers.freeUdpPort()));
            record(cellar, "wine", 12);
            record(apart, "roof", 2);
            apart.terminate();
            apart.exitCode();
            assertEquals(0, peers.ask(cellar, "alarm", "add", "wine above 30").code());

            PeerProcess attic = peers.start("attic", "--keep-data");
            cellar.awaitLogged("Merged attic into this group");
            attic.awaitLogged("Merged into the group of cellar");
            attic.awaitLogged("2 renumbered readings are back in the log, which now ends at sequence 14");
            for (PeerProcess host : List.of(cellar, attic)) {
                openHostsView(browser, host);
                browser.awaitText("#events", "Merge Merged");
                browser.awaitText("[data-host=attic]", "member.*Sensorsroof");
                browser.awaitText("#log", "^#14atticroof2.0 °C#13atticroof1.0 °C#12cellarwine12.0 °C.*#5cellarwine5.0 °C$");
                assertEquals(true, browser.evaluate("!document.querySelector('.fold[open]')"), "a group with rules starts folded");
            }
        }
    }

    @Test
    void hungLeaderIsMarkedOverdueAndElectionPanelOpensUnlessTheUserClosedIt() throws IOException {
        try (Browser browser = new Browser(1440, 900)) {
            browser.size(1440, 900, false);
            List<PeerProcess> three = Stream.of("peer1", "peer2", "peer3")
                    .map(id -> peers.start(id, "--heartbeat-timeout", "15s")).toList();
            PeerProcess leader = Peers.awaitOneGroup(three);
            List<PeerProcess> members = Peers.without(three, leader);
            record(leader, "porch", 1);
            assertEquals(0, peers.ask(leader, "alarm", "add", "porch above 30").code());
            openHostsView(browser, leader);
            for (PeerProcess member : members) {
                browser.awaitText("[data-host=" + member.id() + "]:not(.overdue) .heartbeat", "^Last heard . s ago$");
            }

            openHostsView(browser, members.get(0));
            browser.awaitText("#election-fold:not([open])", "no election");
            assertEquals(1L, browser.evaluate("document.querySelectorAll('.heartbeat:not(:empty)').length"),
                    "a member monitors only the leader");
            leader.pause();
            browser.awaitText(".overdue:has(.tag.leader)", leader.id() + ".*Last heard \\d+ s ago · timeout in \\d+ s");
            browser.awaitText("#election-fold[open]", "COORDINATOR before.*" + leader.id() + " was lost");
            browser.await("two arrows are on the first screen",
                    "document.querySelectorAll('.arrow')[1].getBoundingClientRect().bottom < innerHeight");
            leader.resume();
            browser.awaitText("#events", leader.id() + " is back( after \\d\\d s)?[.]");

            browser.tap("#election-fold summary");
            PeerProcess successor = Peers.awaitOneGroup(three);
            successor.pause();
            browser.awaitText(".overdue h3", successor.id());
            successor.kill9();
            browser.awaitText("#election-fold:not([open])", successor.id() + " was lost");
            // The wait includes the silence before the kill.
            browser.awaitText("#events", "New readings waited [1-9].*" + successor.id() + " was lost");
            assertEquals(List.of(), browser.errors());
        }
    }

    private static void openHostsView(Browser browser, PeerProcess host) {
        browser.open("http://" + host.httpAddress() + "/index.html#view=hosts");
        browser.awaitText("#peer", host.id());
    }

    private static String requestsFor(String path) {
        return "performance.getEntriesByType('resource').filter(one => new RegExp('" + path + "($|[/?])').test(one.name)).length";
    }

    private static void record(PeerProcess host, String sensor, int readings) throws IOException {
        Instant first = Instant.now().minusSeconds(readings);
        host.feed(IntStream.rangeClosed(1, readings).mapToObj(n -> "DATA|" + sensor + "|" + first.plusSeconds(n) + "|" + n + "||")
                .toList());
        Peers.awaitSameRows(readings, List.of(host));
    }

    private static List<String> messagesUntilNextView(PeerProcess host, int firstLine) {
        List<String> messages = new ArrayList<>();
        for (String line : host.log().stream().skip(firstLine).takeWhile(text -> !text.contains("Updated group view")).toList()) {
            Matcher message = MESSAGE.matcher(line);
            if (message.find()) {
                String other = message.group(3);
                String hosts = message.group(1).equals("Sent") ? host.id() + " to " + other : other + " to " + host.id();
                messages.add(message.group(2) + " from " + hosts + ": " + message.group(4));
            }
        }
        return messages;
    }
}
