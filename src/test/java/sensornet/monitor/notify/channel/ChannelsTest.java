package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.raised;
import static sensornet.monitor.notify.Notices.saying;
import static sensornet.monitor.notify.Notices.sender;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.base.Threads;
import sensornet.base.json.JsonReader;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.ErrandContext;
import sensornet.monitor.notify.StandIn;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.monitor.notify.delivery.SendResult;

/** Sends only to stand-ins on loopback. For the hosted services it looks at the request that would be made. */
@Timeout(60)
class ChannelsTest {
    private static final List<Notice> ONE = List.of(raised("f"));
    private StandIn server;

    @BeforeEach
    void start() throws IOException {
        server = new StandIn();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ntfy://lab                           | https://ntfy.sh/lab          |
            ntfy://ntfy.sh/lab?format=text       | https://ntfy.sh/lab          |
            ntfy://lab?token=tk_1                | https://ntfy.sh/lab          | Bearer tk_1
            ntfy://a/a?mode=cloud                | https://ntfy.sh/a            |
            ntfy://box/lab                       | http://box/lab               |
            ntfy://box:81?to=lab                 | http://box:81/lab            |
            NTFYS://tk_1@box:8443/lab/           | https://box:8443/lab         | Bearer tk_1
            ntfys://u:p%40s+s@[::1]/lab          | https://[::1]/lab            | Basic dTpwQHMrcw==
            """)
    void appriseStyleNtfyUrlSetsTheRequestUriAndAuthorization(String url, String uri, String authorization) {
        WebCall call = ((NtfySender) sender(url)).request(new ReadableMessage(ONE), "");
        assertEquals(uri, call.uri.toString());
        assertEquals(authorization, call.headers.get("Authorization"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mailto://anna:p@gmail.com                         | smtp.gmail.com:587 STARTTLS anna@gmail.com anna@gmail.com anna@gmail.com
            mailto://anna:p@yahoo.com/b+c@x.org               | smtp.mail.yahoo.com:465 SSL anna@yahoo.com anna@yahoo.com b+c@x.org
            mailtos://anna:p@x.org?smtp=mx.x.org              | mx.x.org:587 STARTTLS anna anna@x.org anna@x.org
            mailtos://a@x.org:p@mx.x.org?mode=ssl             | mx.x.org:465 SSL a@x.org a@x.org a@x.org
            mailtos://x.org:465?user=a&pass=p&from=L<l@x.org> | x.org:465 SSL a l@x.org l@x.org
            mailto://relay?to=Bo:b@x.org                      | relay:25 INSECURE  sensornet@relay b@x.org
            """)
    void appriseStyleMailUrlSetsTheServerTlsModeLoginSenderAndRecipient(String url, String meaning) {
        MailSender mail = (MailSender) sender(url);
        assertEquals(meaning, String.join(" ", mail.server(), mail.account.security.name(), mail.account.login, mail.account.from,
                mail.destination()));
    }

    @Test
    void telegramAndPushoverUseTheirPublicApisByDefault() {
        assertEquals("https://api.telegram.org/bot12:a-B/sendMessage",
                ((TelegramSender) sender("tgram://bot12%3Aa-B/5/")).request(new ReadableMessage(ONE), "").uri.toString());
        assertEquals("https://api.pushover.net/1/messages.json",
                ((PushoverSender) sender("pover://u@t")).request(new ReadableMessage(ONE), "").uri.toString());
    }

    @Test
    void webhookGetsTheAlarmAsJsonWithAnIdempotencyKey() {
        assertEquals(SendResult.SENT, sender("http://u:p@" + server.address() + "/in?a=%20&after=1m&b=2").send(ONE, "http://page/"));
        StandIn.Got got = server.last();
        assertEquals("POST /in?a=%20&b=2", got.method() + " " + got.target());
        assertEquals(List.of(ONE.get(0).key(), "Basic dTpw", "application/json"),
                List.of("Idempotency-Key", "Authorization", "Content-Type").stream().map(got.headers()::getFirst).toList());
        assertEquals(Map.of("key", ONE.get(0).key(), "alarm", "f", "state", "raised", "rule", "* above -15", "sensor", "f", "value", -12.5,
                "since", "1970-01-01T00:00:00Z", "text", "f raised", "link", "http://page/"), JsonReader.read(got.body(), Double::valueOf));
        String host = NoticeJson.of(new Notice("h", Notice.State.RAISED, 0, "r", "", "pi", null, 0, "t", ""), "");
        assertTrue(host.contains("\"host\":\"pi\"") && !host.contains("sensor"), host);
    }

    @Test
    void httpStatusDecidesTheSendResultAndRedirectsAreNotFollowed() {
        Sender hook = sender("http://" + server.address() + "/secret");
        server.answer(404, "no /secret here");
        assertEquals(SendResult.refused(SendProblem.parse("HTTP 404")), hook.send(ONE, ""));
        server.answer(401, "", Map.of("WWW-Authenticate", "Basic realm=x"));
        assertEquals(SendResult.refused("HTTP 401"), hook.send(ONE, ""));
        server.answer(307, "", Map.of("Location", "/elsewhere"));
        assertEquals(SendResult.refused("HTTP 307, a redirect; give the final URL"), hook.send(ONE, ""));
        assertEquals(SendResult.Verdict.REFUSED, WebhookSender.ping("http://" + server.address()).send(List.of(), "").verdict());
        server.answer(429, "", Map.of("Retry-After", "7"));
        assertEquals(SendResult.failed(SendProblem.parse("HTTP 429"), 7_000), hook.send(ONE, ""));
        server.answer(503, "", Map.of("Retry-After", "Fri, 01 Jan 2100 00:00:00 GMT"));
        assertTrue(hook.send(ONE, "").retryAfterMs() > 1_000_000);
        server.answer(200, "x".repeat(3_000_000));
        assertEquals(SendResult.SENT, hook.send(ONE, ""));
        assertEquals(7, server.requests().size());
    }

    @Test
    @Tag("long")
    void requestTimesOutIfTheServerTricklesItsResponse() throws IOException {
        try (ServerSocket slow = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Threads.start("trickle", () -> {
                try (Socket socket = slow.accept()) {
                    socket.getOutputStream().write("HTTP/1.1 200 OK".getBytes(UTF_8));
                    for (int i = 0; i < 5_000 && Threads.sleep(20); i++) {
                        socket.getOutputStream().write('K');
                    }
                } catch (IOException e) {
                    // The client has left, as it should.
                }
            });
            WebCall call = new WebCall(URI.create("http://127.0.0.1:" + slow.getLocalPort() + "/"), "text/plain", "x");
            assertEquals(SendResult.failed(SendProblem.TIMEOUT), call.send(reply -> reply.result(""), 300));
        }
    }

    @Test
    void secondRequestSucceedsIfTheServerClosesTheFirstConnectionLate() throws IOException {
        try (ServerSocket late = new ServerSocket(0, 2, InetAddress.getByName("127.0.0.1"))) {
            Threads.start("closes-late", () -> {
                for (int i = 0; i < 2; i++) {
                    answerAndCloseLate(late);
                }
            });
            WebCall call = new WebCall(URI.create("http://127.0.0.1:" + late.getLocalPort() + "/"), "text/plain", "x\n");
            assertEquals(SendResult.SENT, call.send(reply -> reply.result("")));
            assertEquals(SendResult.SENT, call.send(reply -> reply.result("")));
        }
    }

    /** Obeys {@code Connection: close} without repeating it, and at the worst moment: when the next request has begun. */
    private static void answerAndCloseLate(ServerSocket server) {
        try (Socket socket = server.accept()) {
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            boolean close = false;
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                close |= line.equalsIgnoreCase("Connection: close");
                if (line.equals("x")) {
                    socket.getOutputStream().write("HTTP/1.1 204 No Content\r\n\r\n".getBytes(UTF_8));
                    if (close) {
                        in.read();
                        return;
                    }
                }
            }
        } catch (IOException e) {
            // The test is over.
        }
    }

    @Test
    void ntfy429WithoutRetryAfterGivesATenSecondRetryDelay() {
        server.answer(429, "{\"code\":42901,\"error\":\"limit reached for lab\"}");
        Sender ntfy = sender("ntfy://" + server.address() + "/lab");
        assertEquals(server.address(), ntfy.server(), "nothing may go to the real one");
        assertEquals(SendResult.failed(SendProblem.parse("HTTP 429, limit reached for ****"), 10_000), ntfy.send(ONE, ""));
    }

    @Test
    void dashboardLinkSelectsASensorOnlyIfTheMessageIsAboutASingleSensor() {
        Sender bot = sender("tgram://12:tok/-100?server=http://" + server.address());
        server.answer(200, "{\"ok\":true,\"result\":{}}");
        ErrandContext context = new ErrandContext();
        context.link = "http://page/";
        Map.of(List.of("f"), "#sensor=f", List.of("f", "g"), "", List.of(""), "").forEach((sensors, end) -> {
            bot.tell(sensors.stream().map(id -> saying(id, "warm")).toList(), context);
            assertTrue(server.last().body().contains("http://page/" + end + "\""), server.last().body());
        });
    }

    @Test
    void telegramGetsPlainTextAndItsErrorsAndRetryDelayAreParsed() {
        Sender bot = sender("tgram://12:tok/-100:7?server=http://" + server.address());
        assertEquals(server.address(), ((TelegramSender) bot).request(new ReadableMessage(ONE), "").uri.getAuthority(),
                "nothing may go to the real one");
        server.answer(200, "{\"ok\":true,\"result\":{}}");
        assertEquals(SendResult.SENT, bot.send(List.of(saying("f", "<b>*Kühl*")), "http://page/"));
        assertEquals("/bot12:tok/sendMessage", server.last().target());
        assertEquals(Map.of("chat_id", "-100", "message_thread_id", 7.0, "text", "Alarm\n<b>*Kühl*\nhttp://page/", "disable_notification",
                false,
                "link_preview_options", Map.of("is_disabled", true)), JsonReader.read(server.last().body(), Double::valueOf));
        server.answer(429, "{\"ok\":false,\"description\":\"Too Many\",\"parameters\":{\"retry_after\":31}}");
        assertEquals(SendResult.failed(SendProblem.parse("HTTP 429, Too Many"), 31_000), bot.send(ONE, ""));
        server.answer(400, "{\"ok\":false,\"description\":\"chat not found\\nfor tok\"}");
        assertEquals(SendResult.refused("HTTP 400, chat not found for ****"), bot.send(ONE, ""));
        server.answer(200, "<html>Log in to this network</html>");
        assertEquals(SendResult.failed("HTTP 200, but not from Telegram"), bot.send(ONE, ""));
    }

    @Test
    void pushoverSendSucceedsOnStatus1IsForbiddenOnStatus0AndIsRetryableOnHttp500() {
        Sender pushover = sender("pover://ukey@atoken/a/b?priority=emergency&server=http://" + server.address());
        assertEquals(server.address(), ((PushoverSender) pushover).request(new ReadableMessage(ONE), "").uri.getAuthority(),
                "nothing may go to the real one");
        server.answer(200, "{\"status\":1}");
        assertEquals(SendResult.SENT, pushover.send(List.of(saying("f", "a&user=b")), ""));
        assertEquals("token=atoken&user=ukey&device=a%2Cb&title=Alarm&message=a%26user%3Db&priority=2&retry=900&expire=3600",
                server.last().body());
        pushover.send(List.of(cleared("f")), "");
        assertTrue(server.last().body().endsWith("&priority=0"), "an all-clear is no emergency");
        server.answer(200, "{\"status\":0,\"errors\":[\"ukey is invalid\"]}");
        assertEquals(SendResult.forbidden(SendProblem.of("HTTP 200, **** is invalid")), pushover.send(ONE, ""));
        server.answer(429, "{\"status\":0}");
        assertEquals(SendResult.forbidden(SendProblem.parse("HTTP 429")), pushover.send(ONE, ""));
        server.answer(500, "");
        assertEquals(SendResult.failed(SendProblem.of("HTTP 500"), 5_000), pushover.send(ONE, ""));
    }

    @Test
    void combinedMessageShowsTheCurrentStateFirstAndFitsTheSizeLimit() {
        ReadableMessage mixed = new ReadableMessage(List.of(raised("f/1"), cleared("f/1"), raised("g/1"), cleared("g/1"), raised("g/2")));
        assertEquals("1 alarm, 2 past alarms: g/2 raised\nf/1 raised. Then: f/1 cleared\nBefore that: g/1 raised",
                mixed.title() + ": " + mixed.text(1_024));
        String many = new ReadableMessage(IntStream.range(0, 500).mapToObj(i -> saying("s" + i, "冷凍庫 " + i)).toList()).text(1_024);
        assertTrue(many.getBytes(UTF_8).length <= 1_024 && many.contains("and " + (501 - many.lines().count()) + " more"), many);
        String single = new ReadableMessage(List.of(saying("f", "🧊".repeat(2_000)))).text(1_024);
        assertTrue(single.getBytes(UTF_8).length <= 1_024 && single.matches("(🧊)+\\.\\.\\."), single);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void commandGetsJsonOnStdinAndItsExitCodeDecidesTheResult(@TempDir Path directory) throws IOException {
        Notice notice = saying("f", "$(touch " + directory + "/ran)");
        assertEquals(SendResult.SENT, sender("run:cat > '" + directory + "/in'").send(List.of(notice), ""));
        assertEquals(NoticeJson.of(notice, "") + "\n", Files.readString(directory.resolve("in")));
        assertFalse(Files.exists(directory.resolve("ran")));
        assertEquals(SendResult.failed("the command ended with exit code 3"), sender("run:exit 3").send(ONE, ""));
        assertEquals(SendResult.Verdict.REFUSED, sender("run:" + directory + "/missing").send(ONE, "").verdict());
        assertEquals(SendResult.failed("the command did not end in time, and was killed"),
                new CommandSender("sleep 100", false, 100).send(ONE, ""));
    }

    @Test
    void mailSubjectForTheEndOfASnoozeNamesTheSensorOnce() {
        Memo memo = Memo.watchedAgain("0123456789abcdef", "a", "Freezer 1", "Freezer 1 is watched again: its snooze has ended.");
        assertEquals("Watched again: Freezer 1", new ReadableMessage(memo, Map::of).subject());
    }
}
