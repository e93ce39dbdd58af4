package sensornet.process.alarms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.chaos.WallClock;
import sensornet.monitor.notify.NtfyServer;
import sensornet.process.Await;
import sensornet.process.Commands;
import sensornet.process.KeyedLab;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** A new code that nobody scans, on a real peer whose clock the test sets, with a real ntfy. */
class UnconfirmedPhoneIT {
    private static final String FINDING = "\"phone_unconfirmed\",\"severity\":\"advice\",\"subject\":\"Anna\"";
    private static final String SERVER = "ntfy.test";

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void newCodeWithoutATapBecomesAdviceAfterADayAndItsRemedyClearsIt() throws IOException {
        Commands.assumeWorks("cc", "--version");
        WallClock clock = new WallClock(peers.dir().resolve("clock"), WallClock.library(peers.dir()));
        // Under a loopback address, the finding would be omitted because of buttons_local.
        Path hostsFile = Files.writeString(peers.dir().resolve("hosts"), "127.0.0.1 localhost " + SERVER + "\n");
        List<String> env = new ArrayList<>(List.of("env", "JDK_JAVA_OPTIONS=-Djdk.net.hosts.file=" + hostsFile));
        clock.environment().entrySet().forEach(variable -> env.add(variable.toString()));
        try (NtfyServer ntfy = new NtfyServer(peers.dir(), "visitor-request-limit-burst: 100000\n")) {
            KeyedLab lab = new KeyedLab(peers);
            lab.options.addAll(List.of("--notify", "maria=ntfy://" + ntfy.address().replace("127.0.0.1", SERVER) + "/lab?reply=yes"));
            lab.options.addAll(List.of("--notify", "local=ntfy://" + ntfy.address() + "/other?reply=yes"));
            lab.start(PeerProcess.Launch.by(env.toArray(String[]::new)), "a");
            lab.ask("person", "add", "Ben", "--base", "local");
            lab.ask("person", "set", "Ben", "--new-code", "--base", "local");
            lab.ask("person", "add", "Anna", "--base", "maria");
            String topic = lab.ask("person", "set", "Anna", "--new-code", "--base", "maria")
                    .replaceFirst("(?s).*(sensornet-\\w+).*", "$1");
            assertThat(lab.get("a", "/findings")).doesNotContain(FINDING);
            assertThat(lab.ask("logbook")).doesNotContain("notify.code");

            clock.set(Duration.ofHours(25).toSeconds());
            Await.until("the phone is reported", () -> lab.get("a", "/findings").contains(FINDING));
            assertThat(lab.get("a", "/findings")).as("Ben's buttons point to localhost").containsOnlyOnce("phone_unconfirmed");
            assertEquals(0, lab.run("status").code());
            lab.ask("person", "test", "Anna");
            List<Map<?, ?>> tests = ntfy.poll(topic, "");
            Map<?, ?> newest = tests.get(tests.size() - 1);
            Map<?, ?> button = (Map<?, ?>) ((List<?>) newest.get("actions")).get(0);
            assertEquals("I hear it", button.get("label"));
            ntfy.reply(topic, (String) button.get("body"));
            Await.until("the tap clears it", () -> !lab.get("a", "/findings").contains(FINDING));
        }
    }
}
