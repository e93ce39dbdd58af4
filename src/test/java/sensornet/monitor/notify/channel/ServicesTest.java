package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.late;
import static sensornet.monitor.notify.Notices.notice;
import static sensornet.monitor.notify.Notices.raised;
import static sensornet.monitor.notify.Notices.saying;
import static sensornet.monitor.notify.Notices.sender;
import static sensornet.monitor.notify.Notices.unresolved;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.domain.health.Finding;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.notice.Notice.State;
import sensornet.monitor.notify.ErrandContext;
import sensornet.monitor.notify.StandIn;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.delivery.SendResult.Verdict;
import sensornet.monitor.notify.message.ButtonTap;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;

/** What people see, and what the answers of the services mean. Sends only to a stand-in on loopback. */
@Timeout(60)
class ServicesTest {
    private static final List<Notice> ONE = List.of(raised("f"));
    private static final List<Notice> ODD_NAME = List.of(saying("f", "<!channel> @everyone *[a](b)"));
    private final ErrandContext context = new ErrandContext();
    private StandIn server;

    @BeforeEach
    void start() throws IOException {
        server = new StandIn();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Sender relayed(String url) {
        return sender(url + (url.contains("?") ? "&" : "?") + "server=http://" + server.address());
    }

    private static String shown(Notice... notices) {
        WebCall call = ((NtfySender) sender("ntfy://box/lab")).request(new ReadableMessage(List.of(notices)), "");
        return String.join("|", call.headers.get("X-Title"), call.headers.get("X-Priority"), call.headers.get("X-Tags"), call.body);
    }

    @Test
    void onlyARecoveryIsTitledAllClearAndPastAlarmsHaveTopPriority() {
        assertEquals("All clear|default|white_check_mark|f cleared", shown(cleared("f")));
        assertEquals("Alarm ended, not resolved|default|warning|f ended", shown(unresolved("f")));
        assertEquals("1 alarm ended, not resolved, 1 cleared|default|warning|f ended\ng cleared", shown(cleared("g"), unresolved("f")));
        assertEquals("Alarm|5|rotating_light|f/2 raised", shown(unresolved("f/1"), raised("f/2")));
        assertEquals("Past alarm|5|rotating_light|f raised. Then: f cleared", shown(raised("f"), cleared("f")));
        assertEquals("1 alarm, 2 past alarms|5|rotating_light|f/3 raised\nf/1 raised\nf/2 raised",
                shown(raised("f/3"), late(raised("f/1")), late(cleared("f/1")), late(raised("f/2")), late(cleared("f/2"))));
        assertEquals(true, WebCall.object(NoticeJson.of(late(raised("f")), "")).get("late"));
    }

    @Test
    void ackButtonOfATruncatedNtfyMessageCoversOnlyShownAlarmsAndOmitsTheToken() {
        WebCall call = ((NtfySender) sender("ntfy://tk_secret@box/" + "t".repeat(64) + "?reply=yes"))
                .request(new ReadableMessage(IntStream.range(0, 9).mapToObj(i -> saying("a" + i, "x".repeat(220))).toList()), "");
        String buttons = call.headers.get("X-Actions");
        assertTrue(buttons.matches(".*\"http://box/\\w{58}-reply\".*\"ack a0 a1 a2 a3\".*") && !buttons.contains("secret"), buttons);
    }

    @Test
    void acknowledgeButtonOfAReminderCarriesTheShownValue() {
        ReadableMessage message = new ReadableMessage(
                List.of(raised("aa"), notice("bb", State.REMINDER, 1), notice("cc", State.REMINDER, 1)));
        ButtonTap tap = ButtonTap.parse(ButtonTap.Button.ACKNOWLEDGE.body(message.excerpt(1_000).alarms()), 0, true);
        assertEquals(List.of(Optional.empty(), Optional.of(-12.5), Optional.of(-12.5)),
                Stream.of("aa", "bb", "cc").map(tap::shownValue).toList());
    }

    @Test
    void identicalAlarmsOfTwoRulesShareOneLineAndBothCountAsShown() {
        ReadableMessage message = new ReadableMessage(Stream.of("f", "f*")
                .map(rule -> new Notice(rule, State.RAISED, 0, rule + " above -15", "f", "", null, 0, "f is warm", "")).toList());
        assertEquals(new ReadableMessage.Excerpt("f is warm", List.of("f", "f*")), message.excerpt(1_000));
        assertEquals("Alarm", message.title());
    }

    @Test
    @Tag("long")
    void shortenedMessageFitsTheSizeLimitAndCountsTheAlarmsThatItOmits() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            int count = 1 + random.nextInt(100);
            int maxBytes = 400 + random.nextInt(3_000);
            List<Notice> notices = IntStream.range(0, count)
                    .mapToObj(i -> saying("[" + i + "]", "[" + i + "] " + "冷".repeat(random.nextInt(1 + random.nextInt(400))))).toList();
            ReadableMessage.Excerpt shown = new ReadableMessage(notices, notice -> context.label(notice.sensor(), ""), Map::of)
                    .excerpt(maxBytes);
            assertTrue(shown.text().getBytes(UTF_8).length <= maxBytes, shown.text());
            assertEquals(notices.stream().map(Notice::alarm).filter(shown.text()::contains).toList(), shown.alarms());
            assertTrue(shown.alarms().size() == count || shown.text().contains("and " + (count - shown.alarms().size()) + " more"),
                    shown.text());
        }
    }

    @Test
    void replyStreamContinuesAfterHugeLinesAndMarksOldTapsAsStale() throws IOException {
        String status = "{\"event\":\"message\",\"time\":%d,\"message\":\"status\"}\n";
        String lines = "x".repeat(100_000) + "\n" + "[".repeat(9_000) + "\n" + status.formatted(900) + status.formatted(1_000);
        new NtfyReplies(1_000_000, context::tapped).read(new ByteArrayInputStream(lines.getBytes(UTF_8)));
        assertEquals(List.of("UNKNOWN false", "UNKNOWN false", "STATUS false", "STATUS true"),
                context.taps.stream().map(tap -> tap.button() + " " + tap.isFresh()).toList());
    }

    @Test
    void lowQuotaExtendsTheSiteDarkDelayToAtMostThreeHours() {
        NtfyEndpoint topic = new NtfyEndpoint(new ChannelUrl("ntfy://box/lab"), "http://" + server.address(), "lab");
        NtfyQuota quota = new NtfyQuota(topic, false);
        NtfySchedule schedule = new NtfySchedule(topic, quota, "5");
        Errand.Renew renew = new Errand.Renew(new ServiceAnswer.Scheduled("probe", Long.MAX_VALUE, 0), 45 * 60_000);
        server.answer(200, "{\"id\":\"x\",\"sequence_id\":\"probe\"}");
        schedule.renew(renew, "lab", "", List.of());
        for (int left = 250; left > 58; left--) {
            quota.published(new WebCall.Reply(200, 0, "{}", 12 * 3_600_000));
        }
        assertEquals(150 * 60_000, ((ServiceAnswer.Scheduled) schedule.renew(renew, "lab", "Virology", List.of()).answer()).renewMs());
        assertEquals("10800s", server.last().headers().getFirst("X-Delay"));
        assertTrue(server.last().body().startsWith("Virology has not been heard for 3 h."), server.last().body());
    }

    @Test
    void outdatedNtfyServerIsDetectedByOneTestRequestAndGetsNoSiteDarkMessage() {
        server.answer(200, "{\"id\":\"x\"}");
        Sender ntfy = sender("ntfy://" + server.address() + "/lab?dark=30s");
        for (int i = 0; i < 2; i++) {
            assertThat(ntfy.perform(new Errand.Renew(null, 30_000), context).problem().text()).contains("update ntfy");
        }
        assertEquals(List.of("/lab-probe"), server.requests().stream().map(StandIn.Got::target).toList());
    }

    @Test
    void connectionCheckDetectsBrokenChannelsWithoutSendingAMessageOrRunningACommand(@TempDir Path directory) throws IOException {
        Errand prove = new Errand.Prove();
        server.answer(200, "{\"ok\":true,\"status\":1}");
        List<Sender> senders = List.of(sender("http://" + server.address()), WebhookSender.ping("http://" + server.address() + "/p"),
                relayed("discord://1/t"), relayed("tgram://1:t/7"), relayed("pover://ukey@atoken"));
        senders.forEach(each -> assertEquals(SendResult.SENT, each.perform(prove, context)));
        assertEquals(List.of("/api/webhooks/1/t", "/bot1:t/sendChatAction?chat_id=7&action=typing", "/1/users/validate.json"),
                server.requests().stream().map(StandIn.Got::target).toList());
        server.close();
        senders.forEach(each -> assertEquals(SendProblem.UNREACHABLE, each.perform(prove, context).problem()));

        assumeTrue(File.separatorChar == '/', "a command is proved only with a POSIX shell");
        Path rang = directory.resolve("has rung");
        for (String command : List.of("touch '%s'", "A=1 touch '%s'", "if true; then touch '%s'; fi", "\"$(touch '%s')\"", "f () { :; }")) {
            assertEquals(SendResult.SENT, sender("run:" + command.formatted(rang)).perform(prove, context), command);
        }
        assertFalse(Files.exists(rang));
        assertThat(sender("text:LC_ALL=C.UTF-8 no-such-modem on").perform(prove, context).problem().text()).contains("not found");
        assertThat(sender("run:no-such-siren on").perform(prove, context).problem().text()).contains("not found");
        assertThat(sender("run:'" + Files.createFile(rang) + "'").perform(prove, context).problem().text()).contains("not executable");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tgram://1:t/7       | 403 | {"ok":false,"description":"Forbidden: bot was kicked from the group chat"} | REFUSED
            tgram://1:t/7       | 400 | {"ok":false,"parameters":{"migrate_to_chat_id":-1007}}                    | REFUSED
            tgram://1:t/7       | 404 | {"ok":false,"description":"Not Found"}                                    | REFUSED
            ntfy                | 404 | <h1>Not Found</h1>                                                        | REFUSED
            pover://ukey@atoken | 404 | <h1>Not Found</h1>                                                        | FORBIDDEN
            discord://1/t       | 404 | {"message":"Unknown Webhook","code":10015}                                | REFUSED
            discord://1/t       | 503 | busy                                                                      | FAILED
            slack://A/B/C       | 404 | no_service                                                                | REFUSED
            slack://xoxb-1/#lab | 200 | {"ok":false,"error":"token_revoked"}                                      | REFUSED
            """)
    void connectionCheckFailsWithTheSameResultAsSendingAnAlarm(String url, int status, String body, Verdict verdict) {
        Sender sender = url.equals("ntfy") ? sender("ntfy://" + server.address() + "/lab") : relayed(url);
        server.answer(status, body);
        SendResult proof = sender.perform(new Errand.Prove(), context);
        assertEquals(verdict, proof.verdict());
        assertEquals(sender.send(ONE, ""), proof);
    }

    @Test
    void connectionCheckPassesOnTheExpected400FromSlackOrATelegramChannel() {
        server.answer(400, "invalid_payload");
        assertEquals(SendResult.SENT, relayed("slack://A/B/C").perform(new Errand.Prove(), context));
        // One body for both questions: the action is refused, and the chat is a channel.
        server.answer(400, "{\"ok\":false,\"result\":{\"type\":\"channel\"}}");
        assertEquals(SendResult.SENT, relayed("tgram://1:t/@news").perform(new Errand.Prove(), context));
        assertEquals(List.of("GET"), server.requests().stream().map(StandIn.Got::method).distinct().toList());
    }

    @Test
    void textCommandGetsTitleAndTextOnStdinWithoutShellExpansion(@TempDir Path directory) throws IOException {
        assumeTrue(File.separatorChar == '/', "the command needs a POSIX shell");
        Path got = directory.resolve("got");
        Sender text = sender("text:cat >> '" + got + "'");
        String odd = "is at -4 °C $(touch '" + directory.resolve("ran") + "')";
        context.link = "http://page.invalid/";
        assertEquals(SendResult.SENT, text.tell(List.of(saying("1", odd), saying("2", "is open")), context));
        text.perform(new Errand.Tell(Memo.brief(Notice.digest(""), "", "Acknowledged", "by Jörg", "")), context);
        assertEquals("2 alarms: Freezer 1, Freezer 2 (Kühlraum)\n" + odd + "\nis open\nAcknowledged\nby Jörg\n", Files.readString(got));
        assertFalse(Files.exists(directory.resolve("ran")));
        assertEquals(Verdict.FAILED, sender("text:exit 3").send(ONE, "").verdict());
        assertEquals(Verdict.REFUSED, sender("text:exit 127").send(ONE, "").verdict());
    }

    @Test
    void ntfyUrlWithALocalServerOrLowPriorityCausesFindings() {
        Map.of("localhost/t?reply=yes&dark=45m&priority=4", "[buttons_local, dark_local, low_priority]", "[::1]/t?reply=yes",
                "[buttons_local]", "pi.local/t?reply=yes&dark=45m&priority=max", "[dark_local]", "a.invalid/t?dark=45m&priority=5", "[]")
                .forEach((url, kinds) -> assertEquals(kinds,
                        sender("ntfy://" + url).findings("c").stream().map(Finding::kind).toList().toString()));
    }

    @Test
    void http200WithAnErrorInItsBodyDoesNotCountAsSent() {
        server.answer(200, "<html>Log in</html>");
        assertFalse(sender("ntfy://" + server.address() + "/lab").send(ONE, "").isSent());
        server.answer(200, "OK (not found)");
        assertEquals(Verdict.REFUSED, WebhookSender.ping("http://" + server.address()).send(List.of(), "").verdict());
        server.answer(200, "{\"status\":1,\"info\":\"no active devices\"}");
        assertEquals(SendResult.refused("HTTP 200, but no active devices"), relayed("pover://ukey@atoken").send(ONE, ""));
        server.answer(200, "{\"ok\":false,\"error\":\"not_in_channel\"}");
        assertEquals(SendResult.refused("HTTP 200, not_in_channel"), relayed("slack://xoxb-1/#lab").send(ONE, ""));
    }

    @Test
    void errorForAMigratedTelegramChatNamesTheNewChatId() {
        server.answer(400, "{\"ok\":false,\"description\":\"upgraded\",\"parameters\":{\"migrate_to_chat_id\":-1001234567890}}");
        assertThat(relayed("tgram://1:tok/2").send(ONE, "").problem().text()).contains("chat id -1001234567890");
    }

    @Test
    void pushoverEmergencyCanBeAcknowledgedOnTheDeviceOrCancelled() {
        Sender pushover = relayed("pover://ukey@atoken?priority=emergency");
        server.answer(200, "{\"status\":1,\"receipt\":\"r1\"}");
        ServiceAnswer.Emergency emergency = (ServiceAnswer.Emergency) pushover.send(ONE, "").answer();
        assertEquals(emergency, pushover.perform(new Errand.AskReceipt(emergency), context).answer());
        server.answer(200, "{\"status\":1,\"acknowledged\":1,\"acknowledged_by\":\"ukey\",\"acknowledged_by_device\":\"phone\"}");
        assertEquals(SendResult.SENT, pushover.perform(new Errand.AskReceipt(emergency), context));
        assertEquals("/1/receipts/r1.json?token=atoken", server.last().target());
        assertEquals(List.of(new ButtonTap(ButtonTap.Button.ACKNOWLEDGE, List.of("f"), "phone", 0, true)), context.taps);
        pushover.perform(new Errand.StopRepeats(emergency), context);
        assertEquals("/1/receipts/r1/cancel.json token=atoken", server.last().target() + " " + server.last().body());
    }

    @Test
    void mentionsAndMarkupAreSentAsPlainTextToEachChatService() {
        assertEquals(SendResult.SENT, relayed("slack://T1/B2/c3").send(ODD_NAME, ""));
        assertEquals("/services/T1/B2/c3", server.last().target());
        assertEquals(Map.of("text", "Alarm\n&lt;!channel&gt; @everyone *[a](b)", "mrkdwn", false, "link_names", false,
                "unfurl_links", false), WebCall.object(server.last().body()));
        assertEquals(SendResult.SENT, relayed("discord://1/abc").send(ODD_NAME, ""));
        assertEquals(Map.of("content", "**Alarm**\n\\<!channel> @everyone \\*\\[a](b)", "flags", 4.0,
                "allowed_mentions", Map.of("parse", List.of())), WebCall.object(server.last().body()));
        assertEquals(SendResult.SENT, relayed("workflows://h/abc/sig").send(ODD_NAME, "http://page/"));
        String card = WebCall.object(server.last().body()).toString();
        assertTrue(card.contains("type=AdaptiveCard") && card.contains("type=TextRun, text=" + ODD_NAME.get(0).text()), card);
    }

    /** As Apprise 1.9.9 prints them, and as the services hand them out. Nothing is sent. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ntfy      | ntfys://lab?priority=default&mode=cloud&image=yes&auth=basic&format=text&overflow=upstream
            telegram  | tgram://12%3Aab/-100:7/@lab/?image=False&detect=no&silent=no&preview=no&content=before&mdv=v1&format=html
            pushover  | pover://ukey@atoken//?priority=normal&format=text&overflow=upstream
            mail      | mailtos://a:p@x.org/b%40x.org?pgp=no&cto=15&mode=starttls&from=Lab+One+%3Cl%40x.org%3E&reply=r%40x.org
            slack     | slack://bot@T1/B2/c3/%23lab/%40u/?image=yes&footer=yes&timestamp=yes&blocks=no&mode=hook&format=markdown
            slack     | slack://xoxb-12-ab/%23lab%3A1.2/%2BC12/?mode=bot
            discord   | discord://bot@123/abc/?tts=no&avatar=yes&footer=no&footer_logo=yes&image=no&fields=yes&thread=5
            workflows | workflow://h.example/abc/x/?image=yes&wrap=yes&pa=yes&ver=1&format=markdown&overflow=upstream
            discord   | discord://123/abc/?tts=no&avatar=yes&batch=yes&format=text&retry=0&wait=0.0&optional=no
            pushover  | pover://ukey@atoken//?priority=normal&format=text&retry=0&wait=0.0&optional=no
            pushover  | pover://ukey@atoken//?priority=emergency&expire=3600&interval=900&retry=3
            slack     | https://hooks.slack.com/services/T1/B2/c3
            discord   | https://discord.com/api/webhooks/123/abc?after=5m
            workflows | https://h.example:443/powerautomate/automations/direct/workflows/abc/triggers/manual/paths/invoke?sig=x
            webhook   | https://h.example/workflows/abc/triggers/manual/paths/invoke?sig=x#json
            webhook   | https://h.example/api/webhooks/123/abc
            """)
    void serviceIsDetectedFromAnAppriseOrNativeWebhookUrl(String service, String url) {
        assertEquals(service, sender(url).traits().service());
    }

    @Test
    void routeParameterOfAPowerAutomateUrlBecomesPartOfTheRequestPath() {
        assertEquals("https://h.example/powerautomate/automations/direct/cu/09/workflows/abc/triggers/manual/paths/invoke",
                ((ChatSender) sender("workflows://h.example/abc/x/?pa=yes&route=09")).uri.toString().replaceFirst("\\?.*", ""));
    }

    @Test
    void ntfyUrlGivenAsAWebhookGetsAdviceToUseTheNtfyScheme() {
        assertThat(sender("https://ntfy.sh/secret").advice()).endsWith("write ntfy://TOPIC");
    }

    @Test
    void summaryOfSixtyHealthySensorsReachesNtfyInFullAtLowPriority() {
        String text = "Day: all is well." + "\nFreezer in room 104: -22.4 to -19.5 °C".repeat(60);
        sender("ntfy://" + server.address() + "/lab?reply=yes&priority=5")
                .perform(new Errand.Tell(new Memo(Notice.digest(""), "s", "Day", text, "", true, "", List.of())), context);
        assertEquals("low", server.last().headers().getFirst("X-Priority"));
        assertEquals(text, server.last().body());
    }
}
