package sensornet.process.alarms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.monitor.notify.NtfyServer;
import sensornet.process.Await;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** The owner answers from a phone, through a real ntfy. */
class ButtonsIT {
    @RegisterExtension
    final Peers peers = new Peers();

    private List<PeerProcess> start(NtfyServer ntfy, String parameters) {
        List<PeerProcess> all = Stream.of("a", "b")
                .map(id -> peers.start(id, "--keep-data", "--notify", "anna=ntfy://" + ntfy.address() + "/lab?" + parameters)).toList();
        Peers.awaitOneGroup(all);
        return all;
    }

    private static Map<?, ?> await(NtfyServer ntfy, String title) {
        Await.until("a message with the title " + title, () -> !ntfy.titled(title).isEmpty());
        return ntfy.titled(title).get(0);
    }

    @Test
    void statusButtonGetsAReplyAndAcknowledgeTappedWhileAllHostsAreDownAppliesLater() throws IOException {
        try (NtfyServer ntfy = new NtfyServer(peers.dir(), "visitor-request-limit-burst: 100000")) {
            List<PeerProcess> all = start(ntfy, "reply=yes&dark=45m");
            all.get(0).feed(List.of("{\"sensor\":\"freezer\",\"temperature\":-20}"));
            Peers.awaitSameRows(1, all);
            assertEquals(0, Jar.run("alarm", "add", "freezer above -15", "--data-dir", peers.dir().resolve("data").toString(),
                    "--broadcast-port", "" + peers.broadcastPort()).code());
            assertEquals(0, Jar.run("place", "freezer", "Cellar", "--data-dir", peers.dir().resolve("data").toString(),
                    "--broadcast-port", "" + peers.broadcastPort()).code());
            assertEquals(0, Jar.run("instruct", "free*", "Move the \"boxes\" & call.", "--data-dir", peers.dir().resolve("data").toString(),
                    "--broadcast-port", "" + peers.broadcastPort()).code());
            all.get(0).feed(List.of("{\"sensor\":\"freezer\",\"temperature\":-12.031,\"humidity\":40}"));
            Map<?, ?> alarm = await(ntfy, "Alarm: freezer (Cellar)");
            assertTrue(((String) alarm.get("message")).startsWith("freezer is at -12 °C"), alarm.toString());
            assertTrue(((String) alarm.get("message")).endsWith("\nWhat to do: Move the \"boxes\" & call."), alarm.toString());
            for (String pattern : List.of("ack *", "ack freezer", "ack")) {
                ntfy.reply(pattern);
            }
            ntfy.tap(alarm, "Status");
            ntfy.tap(alarm, "Status");
            String status = (String) await(ntfy, "Status").get("message");
            assertTrue(status.contains("ALARM: freezer is at -12") && status.contains("\nfreezer: -12 °C, humidity 40 %")
                    && !status.contains("acknowledged"), status);
            assertNull(await(ntfy, "Status").get("actions"), "on iOS they would replace Acknowledge");
            // A renewal replaces the scheduled message, so a second poll may find none.
            Await.until("one scheduled message", () -> ntfy.titled("The site is dark").size() == 1);

            PeerProcess.kill9(all);
            ntfy.tap(alarm, "Acknowledge");
            start(ntfy, "reply=yes");
            Map<?, ?> acknowledged = await(ntfy, "Acknowledged");
            assertTrue(((String) acknowledged.get("message")).contains("acknowledged by anna: freezer"), acknowledged.toString());
            assertEquals(2.0, acknowledged.get("priority"));
            Await.until("the scheduled message is taken back", () -> ntfy.titled("The site is dark").isEmpty());
            assertEquals(1, ntfy.titled("Status").stream().map(message -> message.get("sequence_id")).distinct().count());
        }
    }

    @Test
    void scheduledSiteDarkMessageHasLastValuesAndUnreachableNtfyIsOneFinding() throws IOException {
        List<PeerProcess> all;
        try (NtfyServer ntfy = new NtfyServer(peers.dir(), "visitor-request-limit-burst: 100000")) {
            all = start(ntfy, "reply=yes&dark=45m");
            all.get(0).feed(List.of("{\"sensor\":\"attic\",\"temperature\":9}", "{\"sensor\":\"freezer\",\"temperature\":-12}"));
            Peers.awaitSameRows(2, all);
            assertEquals(0, Jar.run("alarm", "add", "freezer above -15", "--data-dir", peers.dir().resolve("data").toString(),
                    "--broadcast-port", "" + peers.broadcastPort()).code());
            Await.until("it is renewed after the alarm", () -> ntfy.titled("The site is dark").stream().anyMatch(dark -> dark.get("message")
                    .toString().matches("(?s).*you\\.\nLast values, on \\d+ \\w+ \\d\\d:\\d\\d:\nfreezer: -12 °C.*\nattic: 9 °C.*")));
        }
        for (PeerProcess host : all) {
            Await.until("one line", () -> PeerHttp.get(host, "/findings").contains("the ntfy server: alarms cannot reach you"));
            assertEquals(1, PeerHttp.get(host, "/findings").split("\"kind\": ?\"channel_").length - 1);
            assertThat(PeerHttp.get(host, "/metrics")).contains("sensornet_channels_failing 1");
        }
    }

    @Test
    void theStatusReplyPutsMonitoredValuesFirst() throws IOException {
        try (NtfyServer ntfy = new NtfyServer(peers.dir(), "visitor-request-limit-burst: 100000")) {
            List<PeerProcess> all = start(ntfy, "reply=yes");
            String values = "\"room_temp\":22.4,\"humidity\":40,\"pressure\":990,\"co2_ppm\":500,\"temperature_2_c\":-19.2,\"battery\":90}";
            all.get(0).feed(List.of("{\"sensor\":\"lab1\"," + values, "{\"sensor\":\"lab1-2\"," + values));
            Peers.awaitSameRows(2, all);
            assertEquals(0, peers.ask(all.get(0), "name", "lab1", "Freezer").code());
            for (String rule : List.of("* battery below 10", "lab1-2 room_temp above 30", "Freezer temperature_2_c above -25")) {
                assertEquals(0, peers.ask(all.get(0), "alarm", "add", rule).code());
            }
            Await.until("the alarm is sent", () -> !ntfy.titled("Alarm: Freezer").isEmpty());
            ntfy.tap(ntfy.titled("Alarm: Freezer").get(0), "Status");
            String status = (String) await(ntfy, "Status").get("message");
            assertTrue(status.contains("\nFreezer: temperature 2 -19.2 °C, 22.4 °C, humidity 40 %, pressure 990 hPa ("), status);
            assertTrue(status.contains("\nlab1-2: 22.4 °C, humidity 40 %"), status);
        }
    }

    @Test
    void alarmIsSentAgainWhenTheValueIsMuchWorseThanInTheAcknowledgedMessage() throws IOException {
        try (NtfyServer ntfy = new NtfyServer(peers.dir(), "visitor-request-limit-burst: 100000")) {
            List<PeerProcess> all = start(ntfy, "reply=yes");
            all.get(0).feed(List.of("{\"sensor\":\"freezer\",\"temperature\":-14}"));
            Peers.awaitSameRows(1, all);
            assertEquals(0, Jar.run("alarm", "add", "freezer above -15", "--data-dir", peers.dir().resolve("data").toString(),
                    "--broadcast-port", "" + peers.broadcastPort()).code());
            Map<?, ?> alarm = await(ntfy, "Alarm: freezer");
            all.get(0).feed(List.of("{\"sensor\":\"freezer\",\"temperature\":-10}"));
            // The alarms get a row a moment after the files do.
            Await.until("both have judged it", () -> all.stream().allMatch(peer -> PeerHttp.get(peer, "/alarms").contains("is at -10 ")));
            ntfy.tap(alarm, "Acknowledge");
            assertThat((String) await(ntfy, "Acknowledged").get("message")).contains("freezer is at -10 °C");

            all.get(0).feed(List.of("{\"sensor\":\"freezer\",\"temperature\":-8}"));
            Await.until("a second alarm", () -> ntfy.titled("Alarm: freezer").size() == 2);
            Map<?, ?> worse = ntfy.titled("Alarm: freezer").get(1);
            assertTrue(((String) worse.get("message")).matches("It got worse: freezer is at -8 °C.*acknowledged at -14 °C"),
                    worse.toString());
        }
    }
}
