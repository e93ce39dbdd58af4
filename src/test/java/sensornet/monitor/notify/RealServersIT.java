package sensornet.monitor.notify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static sensornet.monitor.notify.Notices.raised;
import static sensornet.monitor.notify.Notices.saying;
import static sensornet.monitor.notify.Notices.sender;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sensornet.FreePorts;
import sensornet.base.Threads;
import sensornet.base.json.JsonReader;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.channel.Sender;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;
import sensornet.process.Await;

/** A real ntfy without an upstream, and a real mailpit without its version check, both on loopback. */
@Timeout(120)
class RealServersIT {
    private static final String TEXT = "Kühlraum 冷 is at -12.5 °C";
    private static final List<Notice> ONE = List.of(raised("f"));

    @TempDir
    Path directory;
    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : started) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void ntfyAccepts900AlarmsAsOneMessageAndARateLimitedSendReturnsARetryDelay() throws IOException {
        String server = freeAddress();
        Path config = Files.writeString(directory.resolve("ntfy.yml"), "upstream-base-url: \"\"\nvisitor-request-limit-burst: 6\n"
                + "visitor-request-limit-replenish: 1h\nlisten-http: \"" + server + "\"\n");
        start(server, "ntfy", "serve", "--config", config.toString());
        String url = "ntfy://" + server + "/lab";
        assertEquals(server, sender(url).server(), "nothing may go to the hosted one");
        assertEquals(SendResult.SENT, sender(url).send(List.of(saying("f", TEXT)), "http://page.invalid/"));
        assertEquals(SendResult.SENT, sender(url).send(IntStream.range(0, 900).mapToObj(i -> saying("s" + i, TEXT)).toList(), ""));
        List<Map<?, ?>> got = get(server, "/lab/json?poll=1").lines().<Map<?, ?>>map(RealServersIT::object).toList();
        assertEquals(List.of(TEXT, "Alarm", 5.0, "http://page.invalid/", saying("f", TEXT).key()),
                List.of("message", "title", "priority", "click", "sequence_id").stream().map(got.get(0)::get).toList());
        assertEquals("900 alarms", got.get(1).get("title"));
        assertNull(got.get(1).get("attachment"));
        SendResult limited = IntStream.range(0, 10).mapToObj(i -> sender(url).send(ONE, "")).filter(r -> !r.isSent()).findFirst()
                .orElseThrow();
        assertTrue(limited.problem().text().startsWith("HTTP 429, limit reached") && limited.retryAfterMs() > 0, limited.toString());
    }

    private static SendResult prove(Sender sender) {
        return sender.perform(new Errand.Prove(), new ErrandContext());
    }

    @Test
    void connectionCheckDetectsNtfyAccessErrorsWithoutUsingQuota() throws IOException {
        try (NtfyServer ntfy = new NtfyServer(directory, "visitor-message-daily-limit: 1\nauth-default-access: read-only\nauth-file: "
                + directory.resolve("users.db"))) {
            ntfy.administer("user", "add", "anna");
            Sender phone = sender("ntfy://anna:pw@" + ntfy.address() + "/lab?reply=yes");
            assertEquals(SendResult.refused(SendProblem.parse("HTTP 403, forbidden")), prove(phone));
            ntfy.administer("access", "anna", "lab", "write");
            assertEquals(SendResult.refused("HTTP 401, unauthorized"), prove(sender("ntfy://anna:typo@" + ntfy.address() + "/lab")));
            assertTrue(prove(phone).isSent());
            assertEquals("buttons_refused", phone.findings("c").get(0).kind());
            ntfy.administer("access", "everyone", "lab-reply", "write");
            assertEquals(SendResult.SENT, prove(phone));
            assertEquals("buttons_local", phone.findings("c").get(0).kind());
            assertEquals(List.of(), ntfy.poll("scheduled=1"));
            assertEquals(SendResult.SENT, phone.send(ONE, ""));
        }
    }

    @Test
    void siteDarkMessageIsReplacedOnRenewalAndRenewedLessOftenOnLowQuota() throws IOException {
        try (NtfyServer ntfy = new NtfyServer(directory, "visitor-message-daily-limit: 12\nvisitor-request-limit-burst: 20")) {
            Sender phone = sender("ntfy://" + ntfy.address() + "/lab?dark=30s");
            ErrandContext context = new ErrandContext();
            for (int i = 0; i < 30; i++) {
                if (i < 5) {
                    assertTrue(phone.perform(new Errand.Renew(null, 3_600_000), context).isSent());
                }
                phone.perform(new Errand.AskQuota(), context); // more often than requests are allowed
            }
            assertEquals(1, ntfy.titled("The site is dark").size());
            assertEquals(new ServiceAnswer.Quota(0.5), phone.perform(new Errand.AskQuota(), context).answer());
            assertEquals(SendResult.SENT, phone.send(ONE, ""));
            ServiceAnswer.Scheduled next = (ServiceAnswer.Scheduled) phone
                    .perform(new Errand.Renew(new ServiceAnswer.Scheduled("gone-out", 0, 0), 30_000), context).answer();
            assertTrue(next.renewMs() > 10_000 && !next.id().equals("gone-out"), next.toString());
            phone.perform(new Errand.Tell(Memo.brief(Notice.digest(""), "", TEXT, "x", "")), context);
            assertEquals(1, ntfy.titled(TEXT).size());
            SendResult limited = IntStream.range(0, 5).mapToObj(i -> phone.send(ONE, "")).filter(r -> !r.isSent()).findFirst()
                    .orElseThrow();
            assertTrue(limited.problem().text().contains("daily") && limited.retryAfterMs() >= 1_800_000, limited.toString());
        }
    }

    @Test
    void lastValuesOf500SensorsAreTruncatedToFitAPushMessage() throws IOException {
        try (NtfyServer ntfy = new NtfyServer(directory, "")) {
            ErrandContext context = new ErrandContext();
            IntStream.range(0, 500).forEach(i -> context.lastValues.add("Kühlraum " + i + ": -20.5 °C"));
            assertTrue(sender("ntfy://" + ntfy.address() + "/lab").perform(new Errand.Renew(null, 3_600_000), context).isSent());
            String message = get(ntfy.address(), "/lab/json?poll=1&scheduled=1");
            assertTrue(message.contains("Kühlraum 30: -20.5 °C") && message.contains(" more") && message.getBytes(UTF_8).length < 1_750,
                    message);
        }
    }

    @Test
    void longAlarmListsAndSummariesFitAPushMessageAndKeepTheAcknowledgeButton() throws IOException {
        try (NtfyServer ntfy = new NtfyServer(directory, "")) {
            Sender phone = sender("ntfy://" + ntfy.address() + "/lab?reply=yes&priority=5");
            ErrandContext context = new ErrandContext();
            context.link = "http://sensors-k7mp.local:8080/";
            for (int count : List.of(25, 900)) {
                phone.tell(IntStream.rangeClosed(1, count).mapToObj(i -> saying("%016d".formatted(i), TEXT + " <&>")).toList(), context);
            }
            context.ringing.put("a1", context.label("1", ""));
            phone.tell(List.of(Notices.cleared("2")), context);
            String summary = "Day\nOpen: Freezer 1 is at -5 °C" + "\nFreezer 3: -22 to -19.5 °C".repeat(498);
            phone.perform(new Errand.Tell(new Memo(Notice.digest(""), "s", "Day", summary, "", true, "", List.of("", "Freezer 1"))),
                    context);
            phone.tell(List.of(Notices.cleared("2"), raised("1")), context);
            for (String message : get(ntfy.address(), "/lab/json?poll=1").split("\n")) {
                assertTrue(message.getBytes(UTF_8).length < 1_750, message); // with the server's own fields; a push holds it twice
            }
            List<Map<?, ?>> got = ntfy.poll("");
            assertEquals(List.of(5.0, 5.0, 3.0, 2.0, 5.0), got.stream().map(message -> message.get("priority")).toList());
            assertTrue(((String) got.get(0).get("message")).endsWith("Freezer 24, Freezer 25"), got.get(0).toString());
            assertThat(got.get(0).get("actions").toString()).contains("%016d".formatted(25));
            assertNull(got.get(2).get("actions"));
            assertThat(got.get(3).get("actions").toString()).matches(".*ack a1.*Checked.*");
            String shown = (String) got.get(3).get("message");
            assertTrue(shown.contains("and " + (501 - shown.lines().count()) + " more"), shown);
            assertEquals("1 alarm: Freezer 1 (Kühlraum); 1 cleared", got.get(4).get("title"));
        }
    }

    @Test
    void ntfyAlarmWithAnAcknowledgeButtonHasADashboardButtonAndNoDefaultClickUrl() throws IOException {
        try (NtfyServer ntfy = new NtfyServer(directory, "")) {
            String url = "ntfy://" + ntfy.address() + "/lab";
            Sender phone = sender(url + "?reply=yes");
            ErrandContext context = new ErrandContext();
            context.link = "http://lab.invalid/";
            phone.tell(ONE, context);
            phone.send(ONE, "");
            sender(url + "?reply=yes&click=https://wiki.invalid/").tell(ONE, context);
            sender(url).tell(ONE, context);
            phone.tell(List.of(Notices.cleared("f")), context);
            Errand summary = new Errand.Tell(new Memo(Notice.digest(""), "s", "Day", "Open: Freezer 1 is at -5 °C", "", true, "",
                    List.of("Freezer 1")));
            phone.perform(summary, context);
            context.ringing.put("a1", context.label("1", ""));
            phone.perform(summary, context);
            assertEquals(List.of(
                    "null: [Acknowledge, Status, Dashboard http://lab.invalid/#sensor=f]",
                    "null: [Acknowledge, Status]",
                    "https://wiki.invalid/: [Acknowledge, Status, Dashboard http://lab.invalid/#sensor=f]",
                    "http://lab.invalid/#sensor=f: []",
                    "http://lab.invalid/#sensor=f: [Status]",
                    "http://lab.invalid/: [Checked, Status]",
                    "null: [Acknowledge, Checked, Status]"), ntfy.poll("").stream().map(RealServersIT::clickAndButtons).toList());
        }
    }

    private static String clickAndButtons(Map<?, ?> message) {
        List<?> buttons = message.get("actions") instanceof List<?> actions ? actions : List.of();
        return message.get("click") + ": " + buttons.stream().<Map<?, ?>>map(button -> (Map<?, ?>) button)
                .map(button -> button.get("label") + (button.get("action").equals("view") ? " " + button.get("url") : "")).toList();
    }

    @Test
    void pollSinceTheLastAlarmReturnsOnlyTheSiteDarkMessageRenewedAfterIt() throws IOException {
        try (NtfyServer ntfy = new NtfyServer(directory, "visitor-request-limit-burst: 100000")) {
            Sender phone = sender("ntfy://" + ntfy.address() + "/lab");
            phone.perform(new Errand.Renew(new ServiceAnswer.Scheduled("early", Long.MAX_VALUE, 0), 11_000), new ErrandContext());
            Errand renew = new Errand.Renew(new ServiceAnswer.Scheduled("renewed", Long.MAX_VALUE, 0), 11_000);
            phone.perform(renew, new ErrandContext());
            phone.send(ONE, "");
            phone.perform(renew, new ErrandContext());
            Await.until("both have gone out", () -> ntfy.poll("").size() == 3);
            assertEquals(List.of("renewed"), ntfy.poll("since=" + ntfy.titled("Alarm").get(0).get("id")).stream()
                    .map(message -> message.get("sequence_id")).toList());
        }
    }

    @Test
    void temporarySmtpErrorDoesNotDropTheReportAttachment() throws IOException {
        String smtp = freeAddress();
        String api = mailpit(smtp, "--enable-chaos", "--chaos-triggers", "Recipient:451:50");
        Sender mail = sender("mailto://" + smtp + "?from=lab@example.org");
        Errand summary = new Errand.Tell(new Memo(Notice.digest(""), "s", "Month: all is well", "Month: all is well.", "", true, "token",
                List.of()));
        for (int i = 0; i < 25; i++) {
            mail.perform(summary, new ErrandContext());
        }
        assertEquals(List.of("Month: all is well 1.0"), ((List<?>) object(get(api, "/api/v1/messages")).get("messages")).stream()
                .map(got -> ((Map<?, ?>) got).get("Subject") + " " + ((Map<?, ?>) got).get("Attachments")).distinct().toList());
    }

    @Test
    void summaryMailHasTheReportAttachedUnlessItIsTooLarge() throws IOException {
        String smtp = freeAddress();
        String api = mailpit(smtp, "--max-message-size", "1");
        Sender mail = sender("mailto://" + smtp + "?from=lab@example.org");
        Errand summary = new Errand.Tell(new Memo(Notice.digest(""), "s", "Month", "All is well", "", true, "token", List.of()));
        ErrandContext context = new ErrandContext();
        assertEquals(SendResult.SENT, mail.perform(summary, context));
        assertEquals(context.report, get(api, "/api/v1/message/latest/part/2"));
        context.report = "<p>long</p>\n".repeat(100_000);
        assertEquals(SendResult.SENT, mail.perform(summary, context));
        assertThat(get(api, "/api/v1/message/latest")).contains("could not be attached");
    }

    @Test
    void mailTextCannotInjectHeadersAndAnUnknownRecipientIsRefused() throws IOException {
        String smtp = freeAddress();
        String api = mailpit(smtp, "--smtp-allowed-recipients", "^anna@");
        String url = "mailto://" + smtp + "?from=lab@example.org&to=";
        assertEquals(SendResult.SENT, sender(url + "anna@example.org")
                .send(List.of(saying("f", TEXT + "\r\nBcc: anna@b.example\r\n.\r\n<b>")),
                "http://page.invalid/"));
        Map<?, ?> mail = object(get(api, "/api/v1/message/latest"));
        assertTrue(((String) mail.get("Subject")).startsWith("Alarm: " + TEXT), mail.toString());
        assertEquals(TEXT + "  Bcc: anna@b.example  .  <b>\n\nhttp://page.invalid/", ((String) mail.get("Text")).replace("\r", "").strip());
        assertEquals(List.of(List.of(), ""), List.of(mail.get("Bcc"), mail.get("HTML")));
        assertTrue(((String) mail.get("MessageID")).startsWith(saying("f", "").key()), mail.toString());
        SendResult unknown = sender(url + "bob@example.org").send(ONE, "");
        assertEquals(SendResult.Verdict.REFUSED, unknown.verdict(), unknown.toString());
        assertEquals(unknown, prove(sender(url + "bob@example.org")));
        assertEquals(SendResult.refused("the server offers no STARTTLS: check the port and mode="),
                sender("mailtos://anna:pw@" + smtp + "?to=anna@example.org").send(ONE, ""));
    }

    @Test
    void mailLogsInOverTlsOnlyWithATrustedServer() throws IOException, GeneralSecurityException, InterruptedException {
        SSLContext trusting = new ServerCertificate(directory).write();
        SSLContext usual = SSLContext.getDefault();
        Files.writeString(directory.resolve("users"), "anna:p/w\n");
        for (String mode : List.of("starttls", "ssl")) {
            String smtp = freeAddress();
            String api = mailpit(smtp, "--smtp-tls-cert", "cert.pem", "--smtp-tls-key", "key.pem", "--smtp-auth-file", "users",
                    mode.equals("ssl") ? "--smtp-require-tls" : "--smtp-require-starttls");
            String rest = "@" + smtp + "?from=anna@example.org&mode=" + mode;
            SendResult untrusted = sender("mailtos://anna:p%2Fw" + rest).send(ONE, "");
            assertTrue(untrusted.problem().text().contains("not trusted"), untrusted.toString());
            SSLContext.setDefault(trusting);
            try {
                assertEquals(SendResult.refused(SendProblem.of(SendProblem.Reason.LOGIN_REFUSED,
                        "SMTP 535, the server refuses the user or the password: 5.7.8 Authentication credentials"
                        + " invalid")), sender("mailtos://anna:wrong" + rest).send(ONE, ""));
                assertFalse(sender("mailtos://anna:p%2Fw" + rest.replace("127.0.0.1", "localhost")).send(ONE, "").isSent(), "another name");
                assertEquals(SendResult.SENT, sender("mailtos://anna:p%2Fw" + rest).send(ONE, ""));
                assertEquals(SendResult.SENT, prove(sender("mailtos://anna:p%2Fw" + rest)));
                assertEquals(SendResult.Verdict.REFUSED, prove(sender("mailtos://anna:wrong" + rest)).verdict());
            } finally {
                SSLContext.setDefault(usual);
            }
            assertEquals(1.0, object(get(api, "/api/v1/messages")).get("total"));
        }
    }

    @Test
    void mailGreetsWithAnAddressLiteralUnlessTheUrlHasAName() throws IOException {
        String smtp = freeAddress();
        String api = mailpit(smtp);
        for (String helo : List.of("", "lab1.example.org", "[IPv6:2001:db8::1]")) {
            String url = "mailto://" + smtp + "?from=lab@example.org" + (helo.isEmpty() ? "" : "&helo=" + helo);
            assertEquals(SendResult.SENT, sender(url).send(List.of(raised("f" + helo.length())), ""));
            assertThat(get(api, "/api/v1/message/latest/raw")).contains("Received: from " + (helo.isEmpty() ? "[127.0.0.1]" : helo) + " (");
        }
    }

    /** This spelling of the loopback address counts as another machine. */
    private static String asRemote(String address) {
        return address.replace("127.0.0.1", "[::ffff:127.0.0.1]");
    }

    @Test
    void mailPasswordStaysOffAServerWithoutTlsUnlessItIsLocalOrTheUrlAllowsIt() throws IOException {
        String smtp = freeAddress();
        String api = mailpit(smtp, "--smtp-auth-accept-any", "--smtp-auth-allow-insecure");
        String url = "mailto://anna:pw@" + asRemote(smtp) + "?from=anna@example.org";
        for (SendResult result : List.of(prove(sender(url)), sender(url).send(ONE, ""))) {
            assertEquals(SendProblem.Reason.TLS_REQUIRED, result.problem().reason());
            assertThat(result.problem().text()).contains("no STARTTLS", "mode=insecure");
        }
        assertEquals(0.0, object(get(api, "/api/v1/messages")).get("total"));
        for (String allowed : List.of(url + "&mode=insecure", url.replace("anna:pw@", ""), url.replace(asRemote(smtp), smtp))) {
            assertEquals(SendResult.SENT, sender(allowed).send(ONE, ""));
        }
        assertEquals(sender(url).traits(), sender(url + "&mode=insecure").traits());
        assertEquals("example.org:25", sender("mailto://anna:pw@example.org").server());
    }

    @Test
    void mailPasswordUsesStartTlsAlthoughTheUrlDoesNotAskForIt() throws IOException, GeneralSecurityException, InterruptedException {
        SSLContext trusting = new ServerCertificate(directory).write();
        SSLContext usual = SSLContext.getDefault();
        String smtp = freeAddress();
        mailpit(smtp, "--smtp-tls-cert", "cert.pem", "--smtp-tls-key", "key.pem", "--smtp-auth-accept-any", "--smtp-require-starttls");
        String url = "mailto://" + asRemote(smtp) + "?user=anna&pass=pw&from=anna@example.org";
        SendProblem untrusted = prove(sender(url)).problem();
        assertEquals(SendProblem.Reason.TLS_REQUIRED, untrusted.reason());
        assertThat(untrusted.text()).contains("not trusted", "mode=insecure");
        SSLContext.setDefault(trusting);
        try {
            assertEquals(SendResult.SENT, sender(url).send(ONE, ""));
        } finally {
            SSLContext.setDefault(usual);
        }
    }

    /** Returns the address of its API. */
    private String mailpit(String smtp, String... more) throws IOException {
        String api = freeAddress();
        List<String> words = new ArrayList<>(List.of("mailpit", "--disable-version-check", "--smtp-disable-rdns", "--smtp", smtp,
                "--listen", api, "--database", "mail" + started.size() + ".db"));
        words.addAll(List.of(more));
        start(smtp, words.toArray(String[]::new));
        awaitPort(api);
        return api;
    }

    private void start(String address, String... words) throws IOException {
        assumeTrue(Arrays.stream(System.getenv("PATH").split(File.pathSeparator)).anyMatch(d -> Files.isExecutable(Path.of(d, words[0]))),
                words[0] + " is not installed");
        ProcessBuilder builder = new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        // No variable may give them a relay or an upstream.
        builder.environment().keySet().removeIf(name -> name.startsWith("NTFY_") || name.startsWith("MP_"));
        started.add(builder.start());
        awaitPort(address);
    }

    private void awaitPort(String address) throws IOException {
        for (int i = 0; i < 1_500 && started.get(started.size() - 1).isAlive(); i++) {
            try {
                new Socket("127.0.0.1", Integer.parseInt(address.split(":")[1])).close();
                return;
            } catch (IOException e) {
                Threads.sleep(20);
            }
        }
        throw new AssertionError("it does not listen: " + Files.readString(directory.resolve("output")));
    }

    private static String freeAddress() throws IOException {
        return "127.0.0.1:" + FreePorts.next();
    }

    private static String get(String server, String path) throws IOException {
        try (InputStream in = URI.create("http://" + server + path).toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static Map<?, ?> object(String json) {
        return (Map<?, ?>) JsonReader.read(json, Double::valueOf);
    }
}
