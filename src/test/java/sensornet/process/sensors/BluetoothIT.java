package sensornet.process.sensors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Browser;
import sensornet.process.Commands;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.TerminalSession;
import sensornet.tls.GroupKey;

/** {@code --sensor bluetooth} with a stand-in for its script. The script has tests of its own in {@code src/test/python}. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the source needs Linux")
class BluetoothIT {
    private static final String OURS = "ble-a4c13800ab01";
    private static final String THEIRS = "ble-d0000000cd02";
    private static final String BOTH = "A4:C1:38:00:AB:01,D0:00:00:00:CD:02";

    @RegisterExtension
    final Peers peers = new Peers();
    private final ScheduledExecutorService radio = Executors.newSingleThreadScheduledExecutor();

    /** It prints what is appended to its host's file. */
    @BeforeEach
    void replacePython() throws IOException {
        Path standIn = Files.writeString(Files.createDirectory(peers.dir().resolve("bin")).resolve("python3"), """
                #!/bin/sh
                test "$2" != --check || exit 0
                test ! -e "$AIR.problem" || { echo start >>"$AIR.starts"; cat "$AIR.problem" >&2; exit 1; }
                echo "listening $2" >&2
                test ! -e "$AIR.found" || cat "$AIR.found" >&2
                exec tail -n +1 -f --pid=$PPID "$AIR"
                """);
        assertTrue(standIn.toFile().setExecutable(true));
    }

    @AfterEach
    void switchOff() {
        radio.shutdownNow();
    }

    @Test
    void thermometerReceivedByTwoHostsLosesNoReadingWhenOneHostIsKilled() throws IOException {
        PeerProcess founder = Peers.awaitOneGroup(List.of(start("c", true)));
        List<PeerProcess> all = List.of(start("a", false), start("b", true), founder);
        PeerProcess dying = Peers.awaitOneGroup(all);
        PeerProcess far = all.get(0);
        PeerProcess near = all.get(1);
        assertEquals("c", dying.id());
        AtomicInteger sent = new AtomicInteger();
        radio.scheduleWithFixedDelay(() -> send(OURS, -sent.incrementAndGet() / 10.0, 90, "b", "c"), 0, 500, TimeUnit.MILLISECONDS);
        send(THEIRS, 21, 10, "b", "c");
        Await.until("all know the model", () -> PeerHttp.get(far, "/sensors").contains("\"model\":\"Govee H5075\""));
        change(far, "name", OURS, "Freezer 1");
        change(far, "alarm", "add", "\"Freezer 1\" above 5");
        change(far, "alarm", "add", "\"Freezer 1\" silent for 20s");
        Await.until("both hear it", () -> PeerHttp.get(far, "/status").contains("\"hosts\":[\"b\",\"c\"]"));
        Await.until("it is recorded for longer than a mute source is given", () -> far.csv().rowCount(OURS) > 20);
        assertTrue(PeerHttp.get(far, "/findings").contains("\"well\":true"), () -> PeerHttp.get(far, "/findings"));
        assertEquals(0, peers.ask(far, "status").code());

        dying.kill9();
        int atDeath = sent.get();
        Await.until("more than the rule's time has passed", Duration.ofMinutes(2), () -> sent.get() > atDeath + 50);
        int last = sent.get();
        List<String> expected = IntStream.rangeClosed(1, last).mapToObj(number -> String.valueOf(-number / 10.0)).toList();
        Await.until("no packet is missing", () -> temperatures(far).containsAll(expected));
        assertTrue(temperatures(far).size() < sent.get() + atDeath / 2, "without sharing, each packet before the death has two rows");
        assertTrue(PeerHttp.get(far, "/alarms/history").contains("\"alarms\":[]"), () -> PeerHttp.get(far, "/alarms/history"));
        Await.until("the loss is told", () -> PeerHttp.get(near, "/findings").contains("shared sensor Freezer 1: only one host is left"));
        assertFalse(PeerHttp.get(near, "/findings").matches("(?s).*(Weak battery|shared sensors).*"), "of the neighbour's thermometer");

        change(far, "name", THEIRS, "Attic");
        Await.until("a named one counts", () -> PeerHttp.get(near, "/findings").contains("Weak battery: Attic"));
        radio.shutdownNow();
        Await.until("a dead one rings", Duration.ofMinutes(2), () -> PeerHttp.get(far, "/alarms/history").contains("\"kind\":\"silent\""));
    }

    @Test
    void newThermometerCanBeNamedOrDismissedOnThePhoneDashboard() throws IOException {
        PeerProcess host = start("a", true);
        radio.scheduleWithFixedDelay(() -> {
            send(OURS, -18.5, 90, "a");
            send(THEIRS, 21.3, 10, "a");
        }, 0, 2, TimeUnit.SECONDS);
        Peers.awaitOneGroup(List.of(host));
        String ours = "[data-sensor=" + OURS + "]";
        try (Browser browser = new Browser(390, 844)) {
            browser.size(390, 844, true);
            browser.open(peers.ask(host, "link", "--change").out().lines().findFirst().orElseThrow());
            browser.awaitText(ours + " .name", "^New: Govee H5075 AB01$");
            browser.awaitText("[data-sensor=" + THEIRS + "] .name", "^New: INKBIRD IBS-TH2 CD02$");
            browser.await("the page is shown", "!document.body.matches('.loading')");
            browser.screenshot(Path.of("target/screenshots/thermometer-new.png"));
            browser.tap(ours + " .offer .main");
            browser.fill("name", "Freezer 1");
            browser.fill("place", "Cellar");
            browser.fill("appliance", "defrosting");
            browser.await("the dialog fits", "(box => box.scrollHeight === box.clientHeight)(document.querySelector('dialog'))");
            browser.screenshot(Path.of("target/screenshots/thermometer-form.png"));
            browser.fill("appliance", "freezer");
            browser.press("dialog", "Save");
            browser.awaitText(ours, "^Freezer 1.*Limit ≤ -15 °C");
            browser.awaitText(".place", "Cellar");
            browser.screenshot(Path.of("target/screenshots/thermometer-named.png"));
            assertThat(PeerHttp.get(host, "/alarms")).contains("above -15 for 20m");
            browser.press("#tiles", "Not mine");
            browser.await("one plain tile is left", "document.querySelectorAll('.tile, .offer').length === 1");
            assertThat(PeerHttp.get(host, "/catalog")).contains("\"pattern\":\"" + THEIRS + "\",\"stop_recording\":true");
            assertEquals(List.of(), browser.errors());
        }
    }

    @Test
    void unnamedThermometerIsCountedButNotListedInFindingsAndSummary() throws IOException {
        PeerProcess host = start("a", false);
        Peers.awaitOneGroup(List.of(host));
        send(OURS, -18.5, 90, "a");
        send(THEIRS, 21.3, 10, "a");
        Await.until("both are counted", () -> PeerHttp.get(host, "/findings").contains("2 Bluetooth thermometers"));
        change(host, "name", OURS, "Attic");
        for (String view : List.of(PeerHttp.get(host, "/findings"), peers.ask(host, "summary", "show").out())) {
            assertTrue(view.contains("1 Bluetooth thermometer with no name or alarm rule"), view);
            assertTrue(view.contains("Attic"), view);
            assertFalse(view.contains(THEIRS), view);
        }
        assertThat(PeerHttp.get(host, "/sensors")).contains("\"model\":\"Bluetooth thermometer\"");
    }

    @Test
    void hostThatStopsReceivingAMonitoredThermometerGetsAFinding() throws IOException {
        PeerProcess hearing = start("a", true);
        Peers.awaitOneGroup(List.of(hearing, start("b", true)));
        AtomicReference<String[]> inRange = new AtomicReference<>(new String[] {"a", "b"});
        AtomicInteger sent = new AtomicInteger();
        radio.scheduleWithFixedDelay(() -> send(OURS, -sent.incrementAndGet() / 10.0, 90, inRange.get()), 0, 500, TimeUnit.MILLISECONDS);
        Await.until("both have heard it for a while", () -> hearing.csv().rowCount(OURS) > 10);
        change(hearing, "alarm", "add", OURS + " above 5");
        inRange.set(new String[] {"a"});
        Await.until("the group is told", () -> PeerHttp.get(hearing, "/findings").contains("b no longer hears any Bluetooth thermometer"));
        assertEquals(0, peers.ask(hearing, "status").code());
        change(hearing, "alarm", "remove", OURS + " above 5");
        Await.until("an unwatched one does not count", () -> !PeerHttp.get(hearing, "/findings").contains("bluetooth_quiet"));
    }

    @Test
    void repeatedScriptFailureIsLoggedOnceAndItsFindingClearsAfterTheFix() throws IOException {
        String missing = "no Bluetooth decoder is installed: sudo apt install python3-govee-ble";
        Path problem = Files.writeString(peers.dir().resolve("air-a.problem"), missing);
        Path starts = Files.createFile(peers.dir().resolve("air-a.starts"));
        PeerProcess host = start("a", true);
        Await.until("the script has failed three times", () -> starts.toFile().length() >= 3 * "start\n".length());
        assertEquals(1, host.log().stream().filter(line -> line.endsWith("Sensor a: " + missing)).count());
        Await.until("the group is told", () -> PeerHttp.get(host, "/findings").contains("bluetooth_deaf"));
        Files.delete(problem);
        Await.until("it listens", () -> !PeerHttp.get(host, "/findings").contains("bluetooth_deaf"));
        assertTrue(host.log().stream().anyMatch(line -> line.endsWith("listening " + BOTH)), "the script gets the addresses");
    }

    @Test
    void unnamedMonitoredThermometerGetsABatteryFindingAndSetupWarnsIfItIsDropped() throws IOException {
        PeerProcess host = start("a", true);
        Peers.awaitOneGroup(List.of(host));
        send(OURS, -18.5, 10, "a");
        send(THEIRS, 21.3, 10, "a");
        Await.until("both are recorded", () -> host.csv().rowCount(THEIRS) > 0);
        change(host, "alarm", "add", OURS + " above -15");
        Await.until("its battery counts", () -> PeerHttp.get(host, "/findings").contains("Weak battery: " + OURS));

        Path etc = Files.createDirectory(peers.dir().resolve("etc"));
        Files.write(etc.resolve("peer.env"), List.of("PEER_PEER_ID=a", "PEER_SENSOR=bluetooth",
                "PEER_DATA_DIR=" + peers.dir().resolve("data")));
        Jar.Ended other = Jar.run("setup", "--config-dir=" + etc, "--no-start", "--yes", "--sensor=bluetooth:D0:00:00:00:CD:02");
        assertTrue(other.err().contains(OURS + " is not in the new list of Bluetooth addresses"), other::toString);
        Jar.Ended own = Jar.run("setup", "--config-dir=" + etc, "--no-start", "--yes", "--sensor=bluetooth:A4:C1:38:00:AB:01");
        assertEquals(0, own.code(), own::toString);
    }

    /** In a namespace of its own, the kernel seems to have an adapter that is blocked. */
    @Test
    void setupOffersBluetoothAndUnblocksTheAdapterWhenAccepted() throws IOException {
        Commands.assumeWorks("python3", "--version");
        Commands.assumeWorks("unshare", "--map-root-user", "--mount", "true");
        Path rfkill = Files.createDirectories(peers.dir().resolve("class/bluetooth/hci0/rfkill0"));
        Files.writeString(rfkill.resolve("state"), "0");
        Path etc = Files.createDirectory(peers.dir().resolve("etc"));
        Files.writeString(etc.resolve("peer.env"), "PEER_SENSOR=mock\n");
        GroupKey.random().write(etc.resolve("group.key"));
        try (TerminalSession setup = addSensor()) {
            setup.answer("Record the Bluetooth thermometers", "").awaitExit(0);
        }
        assertFalse(Files.readString(etc.resolve("peer.env")).contains("bluetooth"), "a lab with wired probes presses Enter");
        try (TerminalSession setup = addSensor()) {
            setup.answer("Record the Bluetooth thermometers", "yes").answer("Switch it on", "").awaitExit(0);
        }
        assertEquals("0", Files.readString(rfkill.resolve("soft")));
        assertThat(Files.readString(etc.resolve("peer.env"))).contains("mock,bluetooth");
    }

    private TerminalSession addSensor() throws IOException {
        return new TerminalSession(peers.dir(), "unshare", "--map-root-user", "--mount", "sh", "-ec",
                "cd \"$0\"; mount --bind class /sys/class; PATH=$0/bin:$PATH; exec " + Jar.inShell() + " setup --no-start --config-dir etc",
                peers.dir().toAbsolutePath().toString())
                .answer("What do you want to do", "1").answer("Sensors to record", "");
    }

    private PeerProcess start(String id, boolean isInRange) throws IOException {
        Path air = Files.createFile(peers.dir().resolve("air-" + id));
        if (isInRange) {
            Files.write(Path.of(air + ".found"), List.of("found " + OURS + ": Govee H5075", "found " + THEIRS + ": INKBIRD IBS-TH2"));
        }
        List<String> options = new ArrayList<>(Peers.QUICK);
        options.addAll(List.of("--broadcast-port", "" + peers.broadcastPort(), "--sensor", "bluetooth:" + BOTH, "--sensor-interval", "1s",
                "--notify", "run:true"));
        String path = peers.dir().resolve("bin") + ":" + System.getenv("PATH");
        return peers.startAt(peers.dir().resolve("data"), id, PeerProcess.Launch.by("env", "PATH=" + path, "AIR=" + air), options);
    }

    private void send(String id, double celsius, int battery, String... hosts) {
        for (String host : hosts) {
            String line = "{\"sensor_id\": \"" + id + "\", \"temperature_c\": " + celsius + ", \"humidity_pct\": 45.0, \"battery_pct\": "
                    + battery + ", \"rssi\": -7" + host.charAt(0) % 10 + "}\n";
            try {
                Files.writeString(peers.dir().resolve("air-" + host), line, StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void change(PeerProcess host, String... words) {
        Jar.Ended ended = peers.ask(host, words);
        assertEquals(0, ended.code(), ended::toString);
    }

    private static List<String> temperatures(PeerProcess peer) {
        return peer.csv().withoutTornTail().rows().stream().filter(row -> row.sensor().equals(OURS))
                .map(row -> row.values().split(",")[0]).toList();
    }
}
