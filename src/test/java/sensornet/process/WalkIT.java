package sensornet.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The walk of {@code docs/install.md}: its {@code peer} commands as they stand there, and the package's {@code peer.env}. Three
 * network namespaces are the hosts, and a fourth is the owner's computer, with ntfy and the browser. {@code DebianPackageIT} covers
 * the installation; ssh and systemd are not run.
 */
class WalkIT {
    private static final int COMPUTER = 4;
    private static final String NTFY = Lan.address(COMPUTER) + ":8090";
    private static final String NAME = "sensors.local";

    @RegisterExtension
    final Peers peers = new Peers();

    /** The commands of the walk, which ends at the second heading of its rank. */
    private static List<String> walk() throws IOException {
        String[] parts = Files.readString(Path.of("docs", "install.md")).split("\n## ")[1].split("```");
        return IntStream.range(0, parts.length).filter(i -> i % 2 == 1).boxed().flatMap(i -> parts[i].lines())
                .filter(line -> !line.isBlank() && !line.startsWith("PEER_")).toList();
    }

    @Test
    void theWalkHasAtMost15Commands() throws IOException {
        List<String> walk = walk();
        assertTrue(walk.size() <= 15 && walk.get(walk.size() - 1).startsWith("peer report"), walk::toString);
    }

    @Test
    void fromFreshHostsToAnAlarmAndAReportWhileTheHostOfTheOpenPageDies() throws IOException {
        Commands.assumeWorks("ntfy", "--help");
        Commands.assumeWorks("chromium", "--version");
        try (Lan lan = new Lan(COMPUTER); Avahi avahi = new Avahi(lan, COMPUTER, peers.dir())) {
            Process ntfy = startNtfy(lan);
            try {
                type(lan, "peer key");
                List<PeerProcess> hosts = List.of(startHost(lan, 1), startHost(lan, 2), startHost(lan, 3));
                Peers.awaitOneGroup(hosts);
                recordLastMonthAndNow(hosts);

                assertTrue(type(lan, "peer status").contains("3 members"));
                type(lan, "peer name");
                assertTrue(type(lan, "peer alarm").contains("Freezer*"));
                assertTrue(phone(lan).contains("\"message\""), "the test message");
                String link = type(lan, "peer link").lines().findFirst().orElseThrow();
                assertTrue(link.startsWith("http://" + NAME + ":8080/?token="), link);

                Await.until("a host has the group's name", () -> !avahi.resolve(NAME).isEmpty());
                String address = avahi.resolve(NAME);
                int doomed = List.of(Lan.address(1), Lan.address(2), Lan.address(3)).indexOf(address);
                browse(lan, link.replace(NAME, address), hosts.get(doomed));
                Await.until("a living host has the name", () -> !List.of("", address).contains(avahi.resolve(NAME)));

                Peers.without(hosts, hosts.get(doomed)).get(0).feed(List.of("{\"sensor\":\"lab1\",\"temperature\":-5}"));
                assertTrue(typed(lan, "peer alarm add '\"Freezer 1\" above -10'").contains("Freezer 1"));
                Await.until("the phone rings", () -> phone(lan).contains("Freezer 1 is at -5"));
                assertTrue(phone(lan).contains("http://" + NAME + ":8080/"), "the phone has its token for that name only");

                type(lan, "peer report");
                String report = Files.readString(peers.dir().resolve("report.html"));
                assertTrue(report.contains("Freezer 1") && report.contains("Freezer 2") && report.contains("-21.5"), report);
            } finally {
                ntfy.destroyForcibly();
            }
        }
    }

    private Process startNtfy(Lan lan) throws IOException {
        Path config = Files.writeString(peers.dir().resolve("ntfy.yml"), "listen-http: \"" + NTFY + "\"\n");
        return new ProcessBuilder(on(lan, COMPUTER, "ntfy", "serve", "--config", config.toString())).redirectErrorStream(true)
                .redirectOutput(peers.dir().resolve("ntfy.out").toFile()).start();
    }

    private static String phone(Lan lan) {
        return lan.get(COMPUTER, NTFY, "/freezers/json?poll=1");
    }

    /** As the service starts it, with the three lines that the owner sets. */
    private PeerProcess startHost(Lan lan, int host) throws IOException {
        List<String> launch = new ArrayList<>(List.of(on(lan, host, "env")));
        Files.readAllLines(Path.of("src", "deb", "peer.env")).stream().filter(line -> line.startsWith("PEER_"))
                .forEach(line -> launch.add(line.replace("/etc/sensornet", peers.dir().toAbsolutePath().toString())));
        launch.addAll(List.of("PEER_SENSOR=stdin", "PEER_BIND=" + Lan.INTERFACE, "PEER_NOTIFY=ntfy://" + NTFY + "/freezers"));
        return peers.startAt(peers.dir().resolve("host" + host), "lab" + host, PeerProcess.Launch.by(launch.toArray(String[]::new)),
                List.of("--keep-data"));
    }

    private static void recordLastMonthAndNow(List<PeerProcess> hosts) throws IOException {
        String then = YearMonth.now(ZoneOffset.UTC).minusMonths(1).atDay(15) + "T12:00:00Z";
        for (PeerProcess host : hosts) {
            String sensor = "{\"sensor\":\"" + host.id() + "\",";
            host.feed(List.of(sensor + "\"timestamp\":\"" + then + "\",\"temperature\":-21.5}", sensor + "\"temperature\":-20}"));
        }
        Peers.awaitSameRows(2 * hosts.size(), hosts);
    }

    /** Runs the commands of the walk that begin so; each must succeed. */
    private String type(Lan lan, String beginning) throws IOException {
        List<String> commands = walk().stream().filter(command -> command.startsWith(beginning)).toList();
        assertTrue(!commands.isEmpty(), "the walk has no " + beginning);
        return typed(lan, String.join("\n", commands));
    }

    private String typed(Lan lan, String commands) {
        String alias = "peer() { PEER_KEY_FILE=~/group.key \"$java\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar \"$jar\" \"$@\"; }\n";
        return Commands.output(on(lan, COMPUTER, "env", "HOME=" + peers.dir().toAbsolutePath(), "java=" + PeerProcess.javaCommand(),
                "jar=" + PeerProcess.JAR.toAbsolutePath(), "bash", "-ec", "cd; " + alias + commands));
    }

    private static void browse(Lan lan, String link, PeerProcess doomed) {
        lan.run(COMPUTER, Phone.class, link, Long.toString(doomed.pid()));
        assertEquals(137, doomed.exitCode());
    }

    private static String[] on(Lan lan, int host, String... command) {
        List<String> all = new ArrayList<>(lan.host(host).command());
        all.addAll(List.of(command));
        return all.toArray(String[]::new);
    }

    /** A program of its own, because the browser and its driver have to be in the computer's namespace. */
    static final class Phone {
        private static final String SHOWS_FREEZERS = "['Freezer 1', 'Freezer 2'].every("
                + "name => document.getElementById('tiles')?.innerText.includes(name))"
                + " && !document.body.innerText.includes('Asking this host')";

        private Phone() {
        }

        /** Opens a link, and kills the process that serves it. */
        public static void main(String[] args) throws IOException {
            try (Browser browser = new Browser(390, 844)) {
                browser.size(390, 844, true);
                browser.evaluate("location.href = '" + args[0] + "'");
                browser.await("the page shows the freezers", SHOWS_FREEZERS);
                browser.await("it knows the other hosts", "document.querySelectorAll('#hosts a[href^=http]').length >= 2");
                Object first = browser.evaluate("location.host");
                ProcessHandle.of(Long.parseLong(args[1])).orElseThrow().destroyForcibly();
                browser.await("the tab has moved", "location.host !== '" + first + "' && " + SHOWS_FREEZERS);
                browser.await("it tells why", "document.getElementById('done').innerText.includes('stopped answering')");
                browser.screenshot(Path.of("target", "screenshots", "walk.png"));
            }
        }
    }
}
