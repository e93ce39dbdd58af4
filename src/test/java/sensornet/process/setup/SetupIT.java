package sensornet.process.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sensornet.FreePorts;
import sensornet.cli.setup.JoinLine;
import sensornet.monitor.notify.NtfyServer;
import sensornet.process.Await;
import sensornet.process.Commands;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.TerminalSession;
import sensornet.process.WalkSite;
import sensornet.replication.store.directory.RenameMark;
import sensornet.tls.GroupKey;

/** Setup around a start of the service, on one host. */
class SetupIT extends SetupSite {
    private static final String TOPIC = "sensornet-\\w{20}";

    private static long tests(NtfyServer ntfy, String topic) {
        return ntfy.poll(topic, "").stream().filter(message -> message.get("message").toString().contains("This is a test")).count();
    }

    @Test
    void addingAPersonInSetupSendsTestMessagesOnlyToThatPerson() throws IOException {
        try (NtfyServer ntfy = new NtfyServer(peers.dir(), "")) {
            String first = setUpForMaria(ntfy);
            assertThat(first).contains("This is the owner's link");
            install("b");
            assertThat(join("b", first, "")).contains("This host reaches channel Maria.");

            String added;
            try (TerminalSession setup = setup("")) {
                setup.await("13  Add a person").answer("want to do", "13").answer("Name of the person", "Anna")
                        .answer("When to notify Anna", "30m")
                        .answer("Press Enter", "").answer("without tapping", "").await("Not confirmed yet: Anna.")
                        .await("read-only").await("Alarms go to Anna, Maria.").awaitExit(0);
                added = setup.screen();
            }
            List.of("#change=", JoinLine.PREFIX, "Starting", WalkSite.first(TOPIC, first))
                    .forEach(words -> assertFalse(added.contains(words), added));
            assertEquals(2, tests(ntfy, WalkSite.first("sensornet-\\w+", added)), "one when she is added, and one that rings");
            assertEquals(1, tests(ntfy, WalkSite.first(TOPIC, first)));
            try (TerminalSession setup = setup("")) {
                setup.answer("want to do", "11").await("stay in the group: Anna").answer("Which to remove", "").answer("Replace the", "yes")
                        .await("that you are removing: Anna.").answer("change anyway", "no").awaitExit(2);
            }
            try (TerminalSession setup = setup("--no-start")) {
                setup.answer("want to do", "14").await("2  Anna").answer("Whom to remove", "2").await("Alarms go to Maria.").awaitExit(0);
            }
            assertPersonAddedOfflineIsALocalChannel(ntfy);
        }
    }

    private void assertPersonAddedOfflineIsALocalChannel(NtfyServer ntfy) throws IOException {
        running.remove("a").kill9();
        try (TerminalSession setup = change("a", "")) {
            setup.answer("want to do", "13").answer("Name of the person", "Anna").answer("When to notify Anna", "30m");
            start("a", setup);
            setup.await("read-only").answer("Press Enter", "").await("Test of Anna from a: sent").answer("without tapping", "")
                    .await("view it in private").awaitExit(0);
            assertFalse(setup.screen().contains(JoinLine.PREFIX), setup.screen());
            assertEquals(1, tests(ntfy, WalkSite.first(TOPIC, setup.screen())));
        }
        assertThat(doctor()).contains("channel Anna is on a, but not on b");
        try (TerminalSession setup = setup("")) {
            setup.answer("want to do", "").await(JoinLine.PREFIX).awaitExit(0);
            join("b", setup.screen(), "");
        }
        assertThat(doctor()).doesNotContain("but not on");
        try (TerminalSession setup = change("a", "")) {
            finish("a", setup.answer("want to do", "14").await("2  Anna").answer("Whom to remove", "2").await("read-only link works"));
        }
        Await.until("doctor names the host that has her", () -> doctor().contains("channel Anna is on b, but not on a"));
    }

    private String setUpForMaria(NtfyServer ntfy) throws IOException {
        try (TerminalSession setup = change("a", "--bind 127.0.0.1 --sensor 'exec:echo temp=-20'")) {
            setup.answer("title", "Virology").answer("Sensor name", "Freezer 1").answer("Alarm limit", "above -15")
                    .answer("defrost itself?", "yes").answer("Alarm delay [90m]", "").answer("ntfy.sh?", "no")
                    .answer("own ntfy", "http://" + ntfy.address()).answer("Your name", "Maria").answer("buttons", "")
                    .answer("45 minutes", "no").answer("daily summary", "no").answer("first Monday", "no").answer("Ping URL", "");
            start("a", setup);
            setup.await("for 1 h 30 min").await("The title is Virology").answer("Press Enter", "").await("Tap 'I hear it'");
            ntfy.tap(ntfy.poll(WalkSite.first(TOPIC, setup.screen()), "").get(0), "I hear it");
            setup.answer("without tapping", "").await("The phone has answered.")
                    .await("The service has recorded a: temperature -20 °C").awaitExit(0);
            return setup.screen();
        }
    }

    @Test
    void setupOnAReinstalledHostReportsASensorWithoutAValueAndLostSensorsAndChannels() throws IOException {
        String first;
        try (TerminalSession setup = change("a", "--yes --bind 127.0.0.1 --sensor 'follow:echo radio,,4.5,,; exec sleep 600'")) {
            first = finish("a", setup);
        }
        assertTrue(first.contains("The service has recorded radio: temperature 4.5 °C"), first);
        install("b");
        String oldCard = join("b", first, "--sensor 'exec:echo temp=-20' --sensor 'exec:echo temp=-80' --notify sms=text:cat"
                + " --sensor listen:" + FreePorts.next());
        assertTrue(oldCard.contains("recorded b-2: temperature -80 °C") && !oldCard.contains("Warning"), oldCard);
        running.remove("b").kill9();
        Files.move(etc, etc.resolveSibling("old-card"));
        install("b");
        try (TerminalSession setup = change("b", "--join --yes --bind 127.0.0.1 --sensor 'exec:echo no probe >&2; exit 1'")) {
            start("b", setup.answer("", WalkSite.first(JoinLine.PREFIX + "\\S+", first)));
            setup.await("Waiting up to a minute").await("b has reported no value", Await.PATIENCE.multipliedBy(2)).await("no probe")
                    .await("has not read them since it rejoined: b-2.").await("no longer has these channels: sms.").awaitExit(0);
        }
        assertThat(doctor()).contains("channel sms gets no alarms: no running host has channel sms; b restarted without its data");
        Jar.Ended retired = Jar.run("retire", "sms", "--data-dir", etc.resolve("data").toString());
        assertTrue(retired.out().contains("Channel sms is no longer reported as missing"), retired::toString);
        assertThat(doctor()).doesNotContain("has channel sms");
    }

    @Test
    void aNewHostUnderARetiredNameIsMonitoredAgain() throws IOException {
        Path sent = Files.createFile(etc.resolve("sent"));
        String first;
        try (TerminalSession setup = change("a", "--yes --bind 127.0.0.1 --sensor mock --notify 'run:cat >>" + sent + "'")) {
            first = finish("a", setup);
        }
        install("b");
        String probe = "--sensor 'exec:echo temp=-20'";
        assertThat(join("b", first, probe)).doesNotContain("retire");
        onFirstHost("alarm", "add", "b above -15");
        onFirstHost("alarm", "add", "host b missing for 1s");
        running.remove("b").kill9();
        Await.until("the failure is reported", () -> missingHostAlarms(sent) == 1);
        onFirstHost("retire", "b");

        Files.move(etc, etc.resolveSibling("old-card"));
        install("b");
        String replacement = join("b", first, probe);
        assertTrue(replacement.contains("No longer retired: b") && replacement.contains("  sudo peer retire b"), replacement);
        assertThat(doctor()).doesNotContain("but retired");
        running.remove("b").kill9();
        Await.until("the replacement's failure is reported", () -> missingHostAlarms(sent) == 2);

        onFirstHost("retire", "b");
        assertFalse(join("b", first, probe + " --fsync").contains("No longer retired"), "an existing host stays retired");
        Await.until("doctor gives the advice", () -> doctor().contains("advice: host b is running but retired"));
    }

    /** Setup gives the first sensor its host's id, and {@code retire --undo} falls back to a sensor if no host is retired. */
    @Test
    void reinstallingAHostDoesNotReactivateARetiredSensorWhoseIdIsThePeerId() throws IOException {
        String first;
        try (TerminalSession setup = change("a", "--yes --bind 127.0.0.1 --sensor mock")) {
            first = finish("a", setup);
        }
        install("b");
        join("b", first, "--sensor mock");
        onFirstHost("name", "b", "Freezer 2");
        onFirstHost("alarm", "add", "Freezer 2 above 99");
        onFirstHost("retire", "Freezer 2");
        running.remove("b").kill9();
        Files.move(etc, etc.resolveSibling("old-card"));
        install("b");
        join("b", first, "--sensor none");
        assertThat(onFirstHost("alarm", "list")).contains("The group has no rules");
    }

    private String onFirstHost(String... command) {
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(List.of("--data-dir", etc.resolveSibling("etc-a").resolve("data").toString()));
        Jar.Ended ended = Jar.run(words.toArray(String[]::new));
        assertEquals(0, ended.code(), ended::toString);
        return ended.out();
    }

    private static long missingHostAlarms(Path sent) {
        return Commands.output("cat", sent.toString()).lines().filter(line -> line.contains("\"state\":\"raised\""))
                .filter(line -> line.contains("Host b has been missing")).count();
    }

    @Test
    void setupRejectsARelativeScriptPathAndSuggestsWhereToInstallTheScript() throws IOException {
        assertTrue(Files.writeString(etc.resolve("read.sh"), "echo temp=1").toFile().setExecutable(true));
        String before = Files.readString(etc.resolve("peer.env"));
        for (String option : List.of("--sensor exec:./read.sh", "--sensor 'f=follow:sh read.sh 1'", "--notify 'run:./read.sh?after=5m'")) {
            try (TerminalSession setup = setup("--yes " + option)) {
                setup.await("its working directory is /").await("use /usr/local/bin/read.sh").awaitExit(2);
            }
        }
        assertEquals(before, Files.readString(etc.resolve("peer.env")));
        try (TerminalSession setup = setup("--bind 127.0.0.1 --no-start")) {
            setup.answer("title", "").answer("Sensors to record", "exec:./read.sh").await("its working directory is /")
                    .answer("Sensors to record", "exec:cd " + etc + " && ./read.sh").await("Sensor name");
        }
    }

    @Test
    void freezerWithProbesOnTwoHostsStillRaisesAnAlarmAfterOneHostFails() throws IOException {
        Path air = Files.writeString(etc.resolve("air"), "{\"temperature\": -20}");
        String options = "--bind 127.0.0.1 --sensor-interval 1s --sensor 'exec:cat " + air + "'";
        PeerProcess first;
        String line;
        Files.createFile(etc.resolve("restarting"));
        try (TerminalSession setup = setup(options)) {
            setup.answer("title", "").answer("Sensor name", "Freezer 1").answer("Alarm limit", "above -15 for 1s")
                    .answer("ntfy.sh?", "no").answer("own ntfy", "");
            first = start("a", setup);
            setup.await("Alarm when Freezer 1 is above -15").await("Alarms go to nobody.").await("'Add a channel'").awaitExit(0);
            assertFalse(setup.screen().contains("ntfy://"), setup::screen);
            line = WalkSite.first(JoinLine.PREFIX + "\\S+", setup.screen());
        }
        install("b");
        Path told = etc.resolve("told");
        Files.createFile(etc.resolve("restarting"));
        try (TerminalSession setup = setup("--join --notify 'run:cat >>" + told + "' " + options)) {
            setup.answer("Paste", line).answer("Sensor name", "Freezer 1").answer("Alarm limit", "above -15 for 1s");
            start("b", setup);
            setup.answer("Does b measure Freezer 1 too?", "yes").await("is merged with a").await("rule already exists").awaitExit(0);
        }
        first.kill9();
        Files.writeString(air, "{\"temperature\": -5}");
        Await.until("the thaw is told", () -> told.toFile().length() > 0 && Commands.output("cat", "" + told).contains("is at -5"));
    }

    @Test
    void setupPrintsAWorkingRemoveCommandForAnOlderRuleThatIsKept() throws IOException {
        try (NtfyServer ntfy = new NtfyServer(peers.dir(), "")) {
            setUpForMaria(ntfy);
            try (TerminalSession setup = setup("")) {
                setup.answer("want to do", "2").answer("Sensors to name", "1").answer("Sensor name", "").answer("Alarm limit", "-15 for 2h")
                        .answer("Remove the older rule", "").await("still raises alarms")
                        .await("The group monitors Freezer 1.").awaitExit(0);
                assertFalse(setup.screen().contains(JoinLine.PREFIX), setup::screen);
                String rule = WalkSite.first("(?<=peer alarm remove ').*(?=')", setup.screen());
                Jar.Ended removed = Jar.run("alarm", "remove", rule, "--data-dir", etc.resolve("data").toString());
                assertTrue(rule.endsWith("90m") && removed.out().contains("Removed"), removed::toString);
            }
        }
    }

    @Test
    void failedFirstStartupPrintsTheJoinLineAndThatTheOptionsAreSaved() throws IOException {
        Files.createFile(etc.resolve("broken"));
        try (TerminalSession setup = setup("--yes --bind 127.0.0.1 --sensor mock")) {
            setup.await("tries again").await("sensornet-join:").await("the options are saved").awaitExit(1);
        }
    }

    @Test
    void ctrlCDuringTheRestartBringsTheOldOptionsBack() throws IOException {
        firstSetup("");
        Files.createFile(Files.createDirectories(etc.resolve("data/a")).resolve("journal"));
        String before = Files.readString(etc.resolve("peer.env"));
        Path copy = etc.resolve("peer.env.before-setup");
        Files.createFile(etc.resolve("restarting"));
        try (TerminalSession setup = setup("--fsync")) {
            setup.await("Starting");
            assertEquals(before, Files.readString(copy));
            setup.answer("", TerminalSession.CTRL_C).await("Restoring the old");
            Files.delete(etc.resolve("restarting"));
            setup.await("the old options were restored, and the peer runs").awaitExit(130);
        }
        assertEquals(before, Files.readString(etc.resolve("peer.env")));
        assertFalse(Files.exists(copy));
    }

    @Test
    void renameThatFailsToStartIsTakenBackWithItsData() throws IOException {
        firstSetup("");
        Files.createFile(Files.createDirectories(etc.resolve("data/a")).resolve("journal"));
        Files.createFile(etc.resolve("restarting"));
        try (TerminalSession setup = setup("--yes --peer-id b --copy=false")) {
            setup.await("Starting");
            new RenameMark(etc.resolve("data/b")).moveData(); // The peer does this before it can fail.
            Files.move(etc.resolve("restarting"), etc.resolve("broken"));
            setup.await("the old options were restored").awaitExit(1);
        }
        new RenameMark(etc.resolve("data/a")).moveData();
        assertTrue(Files.exists(etc.resolve("data/a/journal")));
    }

    @Test
    void setupTestsOnlyANewChannelAndRejoiningKeepsAChannelAddedOnlyOnThisHost() throws IOException {
        firstSetup("--notify 'anna=run:touch " + etc.resolve("anna") + "' --notify ntfy://127.0.0.1:1/lab");
        Files.createFile(etc.resolve("restarting"));
        try (TerminalSession setup = setup("--yes --notify 'ben=run:touch " + etc.resolve("ben") + "'")) {
            start("a", setup);
            setup.await("Test of ben from a: sent").awaitExit(0);
        }
        assertTrue(Files.exists(etc.resolve("ben")));
        assertFalse(Files.exists(etc.resolve("anna")));

        List<GroupKey> keys = GroupKey.read(etc.resolve("group.key"));
        try (TerminalSession setup = setup("--yes --no-start --notify ntfy://127.0.0.1:1/own")) {
            setup.awaitExit(0);
        }
        try (TerminalSession setup = setup("--join --yes --no-start")) {
            setup.answer("", new JoinLine("a", keys, Map.of()).text()).await("is removed").awaitExit(0);
        }
        assertThat(Files.readString(etc.resolve("peer.env"))).contains(":1/own");
        assertThat(Files.readString(etc.resolve("peer.env"))).doesNotContain(":1/lab");
    }
}
