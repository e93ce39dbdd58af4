package sensornet.process.alarms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.FreePorts;
import sensornet.base.json.JsonReader;
import sensornet.monitor.notify.NtfyServer;
import sensornet.process.Await;
import sensornet.process.Browser;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** An owner, a deputy, a late siren and a webhook that is down: who is told of an alarm, and do page and commands say so? */
class WhoIsToldIT {
    /** The dashboard adds the day to a time that is not today, as the deputy's is in the half hour before midnight. */
    private static final String TIME = "([^.]+, )?[0-9: -]+(.[AP]M)?";

    @RegisterExtension
    final Peers peers = new Peers();

    private PeerProcess host;

    @Test
    void dashboardAndAlarmListShowCompletedFailingAndUpcomingNotifications() throws IOException {
        try (Browser browser = new Browser(390, 844);
                NtfyServer ntfy = new NtfyServer(peers.dir(), "visitor-request-limit-burst: 100000")) {
            host = peers.start("a", "--notify", "owner=ntfy://" + ntfy.address() + "/lab?reply=yes", "--notify", "siren=run:true?after=10m",
                    "--notify", "hook=http://127.0.0.1:" + FreePorts.next() + "/");
            Peers.awaitOneGroup(List.of(host));
            measure("fridge", -20);
            measure("freezer", -20);
            Await.until("the deputy is added", () -> peers.ask(host, "person", "add", "deputy").code() == 0);
            assertThat(ask("alarm", "add", "fridge above 50 to siren")).contains("nobody is notified immediately");
            assertThat(ask("alarm", "add", "fridge above -15 to deputy")).doesNotContain("nobody is notified");
            assertThat(ask("alarm", "add", "freezer above -15 to owner,deputy,hook")).doesNotContain("nobody is notified");

            measure("freezer", -4);
            browser.size(390, 844, true);
            browser.open("http://" + host.httpAddress() + "/");
            browser.awaitText("#alarms .who", "^Sent to owner at " + TIME + ". A message to hook is waiting because sending fails."
                    + " deputy will be notified at " + TIME + " unless somebody acknowledges.$");
            browser.awaitText(".tile[data-sensor=freezer]", "-4.0");
            browser.screenshot(Path.of("target", "screenshots", "told.png"));
            assertRouteAndAlarmListShowDeliveries();

            ask("alarm", "ack", "freezer");
            browser.awaitText("#alarms .who", "no need to notify deputy.$");
            measure("fridge", -4);
            Await.until("a rule that names only her tells her at once", () -> ask("alarm", "list").contains("    Sent to deputy at "));
            assertEquals(List.of(), browser.errors());

            assertConflictingTopicsGiveOneFinding(ntfy);
        }
    }

    private void assertRouteAndAlarmListShowDeliveries() {
        Map<?, ?> board = (Map<?, ?>) JsonReader.read(PeerHttp.get(host, "/alarms").substring("200 ".length()));
        List<?> told = (List<?>) ((Map<?, ?>) ((List<?>) board.get("alarms")).get(0)).get("told");
        assertEquals(List.of("owner sent", "hook failing", "deputy due"),
                told.stream().map(one -> ((Map<?, ?>) one).get("channel") + " " + ((Map<?, ?>) one).get("state")).toList());
        List<Instant> times = told.stream().map(one -> Instant.parse((String) ((Map<?, ?>) one).get("at"))).toList();
        assertEquals(30 * 60, Duration.between(times.get(1), times.get(2)).toSeconds(), 1, "the webhook was due at once");
        String list = ask("alarm", "list");
        assertTrue(list.matches("(?s).*since [^\n]*\n    Sent to owner at " + TIME + ".\n    A message to hook is waiting because[^\n]*\n"
                + "    deputy will be notified at " + TIME + " unless somebody acknowledges.\n.*"), list);
        assertThat(peers.ask(host, "status").out()).doesNotContain("Sent to");
    }

    private void assertConflictingTopicsGiveOneFinding(NtfyServer ntfy) {
        PeerProcess other = peers.start("b", "--notify", "owner=ntfy://" + ntfy.address() + "/old?reply=yes");
        Await.until("the hosts are named", () -> PeerHttp.get(other, "/findings").contains("topics or servers: one on a and another on b"));
        assertEquals(2, PeerHttp.get(other, "/findings").split("topics or servers").length, "once");
    }

    private void measure(String sensor, int value) throws IOException {
        host.feed(List.of("DATA|" + sensor + "|" + Instant.now() + "|" + value + "||"));
        Await.until(sensor + " is known", () -> PeerHttp.get(host, "/sensors").contains("\"" + sensor + "\""));
    }

    private String ask(String... words) {
        Jar.Ended ended = peers.ask(host, words);
        assertEquals(0, ended.code(), ended::toString);
        return ended.out();
    }
}
