package sensornet.process.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.process.WalkSite.COMPUTER;
import static sensornet.process.WalkSite.NTFY;
import static sensornet.process.WalkSite.first;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import sensornet.monitor.notify.DummyModem;
import sensornet.process.Await;
import sensornet.process.Commands;
import sensornet.process.Lan;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.TerminalSession;
import sensornet.process.WalkSite;

/**
 * The steps of {@link WalkIT} for {@code docs/guide/high-availability.md}, with its commands and with seconds for its minutes. Freezer 1
 * has a probe on both hosts, and six further freezers have one on lab1. lab2 has the UPS and the modem. The owner's computer stands for the
 * Internet.
 */
final class PlugWalk {
    static final int EQUIPPED = 2;

    private static final String QUICK = " --sensor-interval 1s " + String.join(" ", Peers.QUICK);
    private static final List<String> ONLY_ON_LAB1 = IntStream.rangeClosed(2, 7).mapToObj(n -> "Freezer" + n).toList();
    /** ntfy plays the ping service too: each call puts off a message that it has scheduled. */
    private static final String PING = "'http://" + NTFY + "/ping/publish?sid=check&delay=10s&message=stopped' --ping-interval 2s";

    private final WalkSite site;
    private final Lan lan;
    private final DummyUps ups;
    private final DummyModem modem;
    private final Path secondProbe;
    private PeerProcess lab1;
    private PeerProcess lab2;
    /** What follows the port in the URL that setup has printed. */
    private String devicePath;

    PlugWalk(WalkSite site, Lan lan, DummyUps ups) throws IOException {
        this.site = site;
        this.lan = lan;
        this.ups = ups;
        modem = new DummyModem(site.peers.dir());
        secondProbe = Files.writeString(site.peers.dir().resolve("second-probe"), "temp=-20\n");
    }

    /** The page's command that begins so. */
    private static String documented(String start) throws IOException {
        return documented("guide/high-availability.md", start);
    }

    private static String documented(String page, String start) throws IOException {
        return first("(?m)(?<=^sudo peer )" + start + ".*", Files.readString(Path.of("docs", page)));
    }

    private String run(int host, String command) {
        return Commands.output(site.peer(lan, host, "set -a; . ./peer.env;", command));
    }

    /** Changes the options, for the next start. */
    private String configure(int host, String setup) {
        return Commands.output(site.peer(lan, host, "", setup + " --no-start --config-dir \"$0\""));
    }

    private String phone() {
        return WalkSite.phone(lan, "lab");
    }

    private void awaitPhone(String words) {
        Await.until("the phone says " + words, () -> phone().contains(words));
    }

    private void join(int host, String screen, String options) throws IOException {
        Path line = Files.writeString(site.peers.dir().resolve("join-line"), first("sensornet-join:\\S+", screen) + "\n");
        configure(host, "setup --join --yes --peer-id lab" + host + " --bind " + Lan.INTERFACE + QUICK + options + " <'" + line + "'");
    }

    private void assertDeviceIsHeardBy(int host) {
        assertEquals("200", lan.get(COMPUTER, Lan.address(host) + ":8086", devicePath + "&temp=-1" + host).substring(0, 3));
    }

    void setUp() throws IOException {
        site.install(1);
        configure(1, "setup --yes --peer-id lab1 --bind " + Lan.INTERFACE + QUICK + " --notify 'ntfy://" + NTFY + "/lab?dark=30s'"
                + " --sensor 'exec:echo temp=-20' --sensor 'rack=exec:printf %s,,-20,,\\\\n " + String.join(" ", ONLY_ON_LAB1) + "'");
        String listen = documented("reference/http-devices.md", "setup --sensor listen:");
        devicePath = first("(?<=:8086)/in/\\S+", configure(1, listen)).replace("freezer1", "cellar");
        String screen = configure(1, documented("setup --ping").replace("https://hc-ping.com/YOUR-UUID", PING));
        lab1 = site.startHost(lan, 1);

        site.install(EQUIPPED);
        join(EQUIPPED, screen, " --sensor 'exec:cat " + secondProbe + "' --notify \"" + modem.channel() + '"');
        configure(EQUIPPED, documented("setup --yes --sensor \"mains="));
        lab2 = site.startHost(lan, EQUIPPED);
        Peers.awaitOneGroup(List.of(lab1, lab2));
        Await.until("the UPS is recorded", () -> Files.exists(site.etc(1).resolve("data/lab1/mains.csv")));

        for (String command : List.of("name lab1 'Freezer 1'", "name lab2 'Freezer 1'", "alarm add 'Freezer* above -15'",
                "alarm add 'host * missing for 2s'", documented("name mains"), documented("alarm add 'Mains").replace("20s", "2s"))) {
            run(1, command);
        }
        Await.until("the probes of Freezer 1 are a pair", this::isPairFormed);
    }

    /** A pair forms only after both probes have reported a few times, which must happen before a host is pulled. */
    private boolean isPairFormed() {
        try {
            return Files.readString(site.etc(EQUIPPED).resolve("data/lab2/logbook")).contains("|twin=true|");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void assertSetupIsComplete() throws IOException {
        Await.until("nothing is found", () -> Commands.output(site.peer(lan, 1, "", "doctor --config-dir \"$0\" | cat"))
                .startsWith("Nothing found"));
        assertThat(run(1, "alarm list")).doesNotContain("second host");
        try (TerminalSession setup = site.terminal(lan, 1, "setup")) {
            setup.answer("want to do", "").await("sensornet-join:").await("Setup is done").awaitExit(0);
        }
    }

    void pullAHost() throws IOException {
        assertDeviceIsHeardBy(1);
        lan.pullCable(1); // first, so that nobody hears its sockets close
        lab1.kill9();
        awaitPhone("Host lab1 has been missing");
        String unwatched = first("(?<=unwatched: )[^\"]*", phone());
        assertTrue(ONLY_ON_LAB1.stream().allMatch(unwatched::contains) && !unwatched.contains("Freezer 1"), unwatched);
        assertDeviceIsHeardBy(EQUIPPED);

        lab1.exitCode();
        site.wipe(1);
        lan.plugIn(1);
        join(1, configure(EQUIPPED, "setup --yes"), " --sensor 'exec:echo temp=-20'");
        lab1 = site.startHost(lan, 1);
        lab1.awaitLogged("members=[lab1, lab2]");
        assertDeviceIsHeardBy(1);
    }

    /** lab1 has no UPS, and stays off. */
    void pullTheMains() throws IOException {
        assertFalse(phone().contains("Mains power has been off"), this::phone);
        ups.status("OB DISCHRG");
        lan.pullCable(1);
        lab1.kill9();
        awaitPhone("Mains power has been off since");
        ups.status("OL CHRG");
        awaitPhone("Mains power is on again");

        run(EQUIPPED, "alarm add 'mains silent for 3s'");
        ups.killDriver();
        awaitPhone("Mains power has been silent");
        lab2.awaitLogged("Error: Driver not connected");
    }

    void pullTheUplink() throws IOException {
        String calls = "/ping/json?poll=1";
        Await.until("the ping service is called", () -> lan.get(COMPUTER, NTFY, calls + "&scheduled=1").contains("stopped"));
        lan.moveToIsland(COMPUTER);
        String before = lan.get(COMPUTER, NTFY, calls); // with its short time, the loss of a host may have set it off

        Files.writeString(secondProbe, "temp=-5\n");
        Await.until("an SMS tells of the second probe", () -> String.join("", modem.parts()).contains("Freezer 1 (lab2) is at -5"));
        Await.until("the ping service misses the calls", () -> !lan.get(COMPUTER, NTFY, calls).equals(before));
        awaitPhone("The site is dark");
        first("Last values[^\"]*Freezer 1 \\(lab2\\): -20", phone());
        assertFalse(phone().contains("is at -5"), "the uplink is gone");
    }
}
