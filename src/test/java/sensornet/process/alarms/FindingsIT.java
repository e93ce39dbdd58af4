package sensornet.process.alarms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sensornet.FreePorts;
import sensornet.client.HttpText;
import sensornet.client.PeerClient;
import sensornet.domain.health.FindingList;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.monitor.notify.NtfyServer;
import sensornet.process.Await;
import sensornet.process.Browser;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.replication.wire.Codec;
import sensornet.replication.wire.Message;

/** One fault a row, and what the five views say of it, on two real peers with a real ntfy and browser. */
class FindingsIT {
    private static final String RULE = "fz* above -15";

    @RegisterExtension
    final Peers peers = new Peers();
    private final List<PeerProcess> hosts = new ArrayList<>();
    private final ScheduledExecutorService oldHost = Executors.newSingleThreadScheduledExecutor();
    private NtfyServer ntfy;
    private HttpServer webhook;
    private volatile int webhookStatus = 200;
    private int webhookPortOfB;
    private int silentSeconds;

    @FunctionalInterface
    private interface Step {
        void on(FindingsIT lab) throws IOException;
    }

    /**
     * @param words what each view has to say
     * @param exit of {@code status}
     * @param state of the freezer
     */
    private record Row(String kind, String words, boolean isWell, int exit, String state, Step fault) {
        Row(String kind, String words, boolean isWell, int exit, Step fault) {
            this(kind, words, isWell, exit, "ok", fault);
        }

        @Override
        public String toString() {
            return kind;
        }
    }

    static Stream<Row> rows() {
        return Stream.of(
                new Row("buttons_local", "channel phone, such as Acknowledge, may not work", true, 0, lab -> lab.start(-20, RULE)),
                new Row("no_value", "has never reported a value", false, 3,
                        lab -> lab.start(-20, RULE, "--sensor", "fz9=exec:echo bad password hunter2 >&2; exit 1")),
                new Row("channel_failing", "503", false, 0, lab -> {
                    lab.start(-20, RULE);
                    lab.webhookStatus = 503;
                    assertEquals(1, lab.peers.ask(lab.hosts.get(0), "alarm", "test").code());
                }),
                new Row("channel_unreachable", "b cannot reach channel hook", false, 0, lab -> {
                    lab.webhookPortOfB = FreePorts.next();
                    lab.start(-20, RULE);
                    assertEquals(1, lab.peers.ask(lab.hosts.get(0), "alarm", "test").code());
                }),
                new Row("no_limit", "fz1 has rules but no limit", false, 0, lab -> lab.start(18, "fz1 silent for 1h")),
                new Row("limit_far", "fz1 is unlikely to raise an alarm", false, 0, lab -> lab.start(-20, "fz1 above 15")),
                new Row("past_limit", "fz1 is at 6 °C, above -15 °C for 25 h", false, 0, "past_limit",
                        lab -> lab.start(6, RULE + " for 2d")),
                new Row("sensor_quiet", "not monitored", false, 0, "silent", lab -> {
                    lab.silentSeconds = 35 * 60;
                    lab.start(-20, RULE + " for 90m");
                }),
                new Row("no_rule", "o rule monitors fz1", true, 0, "no_rule", lab -> {
                    lab.start(-20, RULE);
                    lab.change("alarm", "remove", RULE);
                }),
                new Row("alarm_silent", "silent", false, 0, "alarm", lab -> {
                    lab.start(-20, RULE);
                    lab.change("alarm", "add", "fz1 silent for 1s");
                    Await.until("it is acknowledged", () -> lab.peers.ask(lab.hosts.get(0), "alarm", "ack", "fz1").code() == 0);
                }),
                new Row("host_retired", "b is running but retired", true, 0, lab -> {
                    lab.start(-20, RULE);
                    lab.change("retire", "b");
                }),
                new Row("old_release", "z is too old for this group", false, 0, lab -> {
                    lab.start(-20, RULE);
                    lab.dialAsOldRelease(lab.hosts.get(0));
                }));
    }

    @BeforeEach
    void serve() throws IOException {
        ntfy = new NtfyServer(peers.dir(), "visitor-request-limit-burst: 100000");
        webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            exchange.sendResponseHeaders(webhookStatus, -1);
            exchange.close();
        });
        webhook.start();
        webhookPortOfB = webhook.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        oldHost.shutdownNow();
        Optional.ofNullable(ntfy).ifPresent(NtfyServer::close);
        Optional.ofNullable(webhook).ifPresent(server -> server.stop(0));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void statusDoctorSummaryPhoneAndDashboardReportTheSameFinding(Row row) throws IOException {
        row.fault().on(this);
        Await.until("both hosts have one list with " + row.kind(), () -> {
            FindingList list = findings(hosts.get(0));
            return list.isWell() == row.isWell() && list.equals(findings(hosts.get(1)))
                    && list.all().stream().anyMatch(each -> each.kind().equals(row.kind()));
        });
        assertFalse(findings(hosts.get(0)).json().contains("hunter2"), "what a program prints stays on its host");
        for (PeerProcess host : hosts) {
            assertSays(row, peers.ask(host, "status").out());
            Jar.Ended doctor = peers.execute(List.of("doctor", "--peer-id", host.id()));
            assertTrue(doctor.code() == 3 && doctor.out().contains(row.words()), doctor::toString);
            assertEquals(row.isWell(), doctor.out().lines().allMatch(line -> line.startsWith("advice: ")), doctor::toString);
        }
        PeerClient client = new PeerClient(new HttpText(null), hosts.get(1).httpAddress(), 30_000);
        assertEquals(row.state(), client.sensorsByName(1).get("fz1").state());
        String inTable = Map.of("alarm", "alarm", "past_limit", "past its limit", "silent", "quiet since")
                .getOrDefault(row.state(), "id fz");
        assertTrue(peers.ask(hosts.get(1), "status").out().matches("(?s).*\nfz1 [^\n]*  " + inTable + ".*"), inTable);
        assertEquals(row.exit(), peers.ask(hosts.get(1), "status").code());
        String summary = peers.ask(hosts.get(0), "summary", "show").out();
        if (!row.state().equals("no_rule")) { // then it lists what is unwatched, and is never well
            assertSays(row, summary);
        }
        assertFalse(row.state().equals("past_limit") && summary.contains("problem"), summary);
        ntfy.reply("status");
        Await.until("the button is answered", () -> !ntfy.titled("Status").isEmpty());
        String button = (String) ntfy.titled("Status").get(0).get("message");
        assertSays(row, button);
        assertEquals(!List.of("ok", "no_rule").contains(row.state()), button.contains(" ago)"), button);
        try (Browser browser = new Browser(900, 500)) {
            browser.open("http://" + hosts.get(0).httpAddress() + "/");
            String colour = !row.isWell() ? ":is(.warn, .bad)" : row.state().equals("ok") ? ".good" : ".plain";
            browser.awaitText("#health" + colour, row.words());
            browser.awaitText("[data-sensor=fz]" + Map.of("alarm", ".alarm", "past_limit", ".beyond", "silent", ".quiet")
                    .getOrDefault(row.state(), ":not(.alarm, .beyond, .quiet)"), "fz1");
            browser.await("all is drawn", "!document.body.matches('.loading')");
            browser.screenshot(Path.of("target", "screenshots", "finding-" + row.kind() + ".png"));
        }
    }

    private static void assertSays(Row row, String text) {
        assertTrue(text.contains(row.words()), text);
        assertEquals(row.isWell(), text.toLowerCase(Locale.ROOT).contains("all is well"), text);
    }

    /** Host a has the freezer, with a whole day of readings, and its turn to send. Host b stands by. */
    private void start(int celsius, String rule, String... optionsOfB) throws IOException {
        PeerProcess a = start("a", "--sensor", "stdin");
        start("b", optionsOfB.length > 0 ? optionsOfB : new String[] {"--sensor", "none"});
        a.feed(IntStream.rangeClosed(-150, 0).mapToObj(n -> "{\"timestamp\":\"" + Instant.now().plusSeconds(600L * n - silentSeconds)
                + "\",\"sensor\":\"fz\",\"temperature\":" + celsius + "}").toList());
        Peers.awaitSameRows(151, hosts);
        Await.until("the freezer has its name", () -> peers.ask(a, "name", "fz", "fz1").code() == 0);
        change("alarm", "add", rule);
    }

    private PeerProcess start(String id, String... more) throws IOException {
        List<String> options = options(more);
        options.addAll(List.of("--notify", "phone=ntfy://" + ntfy.address() + "/lab?reply=yes",
                "--notify", "hook=http://127.0.0.1:" + (id.equals("b") ? webhookPortOfB : webhook.getAddress().getPort()) + "/"));
        PeerProcess host = peers.startAt(peers.dir().resolve("data"), id, options);
        host.awaitLogged("Updated group view");
        hosts.add(host);
        return host;
    }

    /** Dials the host every second, as the leader of a group of release 0.13.0 does. */
    private void dialAsOldRelease(PeerProcess host) {
        Member old = new Member(new Identity("z", 0x5e4509L << 40), "127.0.0.1", 9);
        byte[] hello = Codec.framed(new Message.Hello(Message.VERSION, "sensors", old));
        String address = (String) ((Map<?, ?>) PeerHttp.status(host).get("peer")).get("address");
        int port = Integer.parseInt(address.replaceAll(".*:", ""));
        oldHost.scheduleWithFixedDelay(() -> {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream().write(hello);
                socket.getInputStream().read();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, 0, 1, TimeUnit.SECONDS);
    }

    private List<String> options(String... more) {
        return Stream.of(Peers.QUICK, List.of("--broadcast-port", "" + peers.broadcastPort()), List.of(more)).flatMap(List::stream)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static FindingList findings(PeerProcess host) {
        try {
            return new PeerClient(new HttpText(null), host.httpAddress(), 30_000).get(FindingList.PATH, PeerClient::findings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void change(String... words) {
        Jar.Ended ended = peers.ask(hosts.get(0), words);
        assertEquals(0, ended.code(), ended::toString);
    }
}
