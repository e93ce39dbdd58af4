package sensornet.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sensornet.FullTier;
import sensornet.cli.common.Opt;
import sensornet.cli.common.UsageException;

/** What setup keeps of a host, and whom it would ring. {@code SetupIT} has the cases with a peer. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "as SetupCommandTest")
@FullTier
class SetupChangeTest {
    private static final String NTFY = "ntfy://127.0.0.1:1/";

    @TempDir
    Path dir;

    private String setup(String host, String input, String... options) throws UsageException, IOException {
        return SetupCommandTest.run(dir, host, input, Stream.concat(Stream.of("--no-start"), Stream.of(options)).toArray(String[]::new));
    }

    private HostOptions options(String host) throws IOException {
        return new HostOptions(dir.resolve(host));
    }

    private void append(String host, String line) throws IOException {
        Files.writeString(Files.createDirectories(dir.resolve(host)).resolve("peer.env"), line + "\n", StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    @Test
    @Tag("long")
    void joinLineKeepsACommandThatSharesItsNameWithAUrlAndNamesTheUrlThatItReplaces() throws Exception {
        String line = setup("a", "", "--yes", "--notify", "anna=" + NTFY + "new");
        String push = options("a").all(Opt.NOTIFY).getFirst();
        setup("b", line, "--yes", "--join", "--notify", "anna=text:cat", "--notify", "anna=ntfy://127.0.0.1:2/old-secret");
        String out = setup("b", line, "--yes", "--join");
        assertEquals(List.of("anna=text:cat", push), options("b").all(Opt.NOTIFY));
        assertThat(out).containsOnlyOnce("is removed").contains("anna=ntfy://127.0.0.1:2/**** is removed").doesNotContain("old-secret");
        assertThat(setup("b", line, "--yes", "--join")).contains("No files were changed").doesNotContain("is removed");
    }

    @Test
    @Tag("long")
    void commandThatIsGivenWithAJoinLineDoesNotReplaceThePastedUrlOfThatName() throws Exception {
        String line = setup("a", "", "--yes", "--notify", "anna=" + NTFY + "anna");
        String push = options("a").all(Opt.NOTIFY).getFirst();
        setup("b", line, "--yes", "--join", "--notify", "anna=text:cat");
        assertEquals(List.of("anna=text:cat", push), options("b").all(Opt.NOTIFY));
        assertThat(setup("b", line, "--yes", "--join", "--notify", "anna=text:cat")).contains("No files were changed");
    }

    @Test
    @Tag("long")
    void setupNamesAChannelThatAnOptionReplacesButNotOneThatOnlyGetsAnotherParameter() throws Exception {
        setup("a", "", "--yes", "--notify", "anna=text:cat", "--notify", "ben=" + NTFY + "ben");
        assertThat(setup("a", "", "--yes", "--notify", "anna=" + NTFY + "anna", "--notify", "ben=" + NTFY + "ben?dark=45m"))
                .containsOnlyOnce("is removed").contains("anna=text:**** is removed from this host.");
    }

    @Test
    void retentionOfTwelveMinutesRequiresForceEvenOnANewHost() throws Exception {
        String refusal = assertThrows(UsageException.class, () -> setup("a", "", "--yes", "--keep-for=12min")).getMessage();
        assertTrue(refusal.contains("a year is 365d"), refusal);
        assertFalse(Files.exists(dir.resolve("a")));
        setup("b", setup("a", "", "--yes", "--force", "--keep-for=12min"), "--yes", "--join");
        assertEquals(List.of("12min"), options("b").all(Opt.KEEP_FOR));
    }

    @Test
    void joiningHostKeepsItsOwnProxyUnlessTheUserChoosesTheJoinLinesProxy() throws Exception {
        append("a", "https_proxy=http://127.0.0.1:2");
        String line = setup("a", "", "--yes").lines().filter(each -> each.startsWith(JoinLine.PREFIX)).findFirst().orElseThrow();
        append("b", "HTTPS_PROXY=http://127.0.0.1:3");
        assertThat(setup("b", line, "--yes", "--join")).contains("keeps its own proxy");
        assertFalse(options("b").variables().containsKey("https_proxy"));
        setup("b", line + "\nno\n", "--join");
        assertEquals("http://127.0.0.1:2", options("b").variables().get("https_proxy"));
        assertEquals("", options("b").variables().get("HTTPS_PROXY"));
    }

    @Test
    @Tag("long")
    void setupShowsTheTopicAndSuggestsATestOnlyForANewChannel() throws Exception {
        setup("a", "", "--yes", "--notify", NTFY + "anna");
        String out = setup("a", "", "--notify", NTFY + "ben");
        assertTrue(out.contains("topic\n  ben\n") && !out.contains("topic\n  anna\n") && out.contains("alarm test"), out);
        assertThat(setup("a", "", "--fsync")).doesNotContain("alarm test");
    }

    @Test
    @Tag("long")
    void pingUrlCanBeSetSkippedOrRemovedAtThePromptAndSettingItShowsTimingAdvice() throws Exception {
        String answers = "a\n127.0.0.1\nnone\n\n\nno\n";
        String out = setup("a", answers + "nonsense\nhttp://127.0.0.1:1/check\n", "--notify", NTFY + "lab");
        assertEquals(List.of("http://127.0.0.1:1/check"), options("a").all(Opt.PING));
        assertTrue(out.contains("period to 1 min and its grace time to 3 min. It then notifies you 4 min after"), out);
        assertTrue(out.contains("'Max priority'") && out.contains("heartbeat interval to 240 s"), out);
        assertThat(setup("a", "\n")).doesNotContain("--ping");
        assertThat(setup("a", "", "--ping-interval", "10m")).contains("notifies you 13 min after");
        setup("a", "12\n\n");
        assertTrue(options("a").has(Opt.PING));
        setup("a", "12\nnone\n");
        assertFalse(options("a").has(Opt.PING));

        assertThat(setup("b", answers, "--notify", NTFY + "lab")).contains("setup --ping URL");
        assertThat(setup("b", "12\nhttp://127.0.0.1:1/check\n")).contains("period to 1 min");
    }

    @Test
    @Tag("long")
    void addedPersonGetsANewTopicWithTheServerAndLoginOfTheExistingNtfyChannel() throws Exception {
        setup("a", "", "--yes", "--notify", "ntfy://lab:pw@127.0.0.1:1/lab?dark=45m&auth=basic");
        String out = setup("a", "13\n\nntfy\n4711\nJörg O'Neill\n30\nsoon\n1 hour\n");
        String channel = options("a").all(Opt.NOTIFY).get(1);
        assertEquals("Jörg-ONeill=ntfy://lab:pw@127.0.0.1:1/TOPIC?auth=basic&priority=5&reply=yes&after=60m",
                channel.replaceFirst("sensornet-\\w{20}", "TOPIC"));
        assertTrue(out.contains("get summaries") && out.contains("peer link\n") && !out.contains("topic\n  lab\n"), out);

        assertThat(setup("a", "14\n1\n")).contains("read-only link works until there is a new key");
        assertEquals(1, options("a").all(Opt.NOTIFY).size());
        assertThat(setup("a", "14\n")).contains("No channel of this host has a person's name");
    }

    @Test
    @Tag("long")
    void addingPeopleWarnsIfNobodyIsNotifiedAtOnceOrTheNtfyQuotaIsAtRisk() throws Exception {
        setup("a", "", "--yes");
        assertFalse(setup("a", "13\nAnna\n\n\n\n").contains("will not get"), "Enter agrees to no outside service");
        assertThat(setup("a", "13\nBen\n30m\nyes\n")).contains("nobody is notified immediately");
        assertThat(setup("a", "13\nAnna\n\n")).doesNotContain("quota");
        assertThat(setup("a", "13\nCarla\nnow\n")).contains("2 topics on ntfy.sh are notified at once");
        String out = setup("a", "13\nanna\nDora\n2h\n");
        assertTrue(out.contains("add the surname") && !out.contains("quota"), out);
        assertTrue(options("a").all(Opt.NOTIFY).get(3).startsWith("Dora=ntfys://ntfy.sh/"), "her topic is reached by TLS too");
    }

    @Test
    void joiningHostSuggestsNoAlarmTestForChannelsFromTheJoinLine() throws Exception {
        String first = setup("a", "", "--yes", "--notify", NTFY + "lab");
        assertThat(setup("b", first, "--yes", "--join")).doesNotContain("alarm test");
        assertThat(setup("c", first, "--yes", "--join", "--notify", "sms=text:cat")).contains("alarm test");
    }

    @Test
    void relativeSensorCommandIsAcceptedForAManuallyStartedPeer() throws Exception {
        setup("a", "", "--yes", "--sensor", "f=exec:./read.sh");
        assertEquals(List.of("f=exec:./read.sh"), options("a").all(Opt.SENSOR));
    }

    @Test
    void aRuleIsShownWithItsSensorsName() {
        assertEquals("\"Freezer 1\" above -15", SensorSettings.shown("'lab1' above -15", "Freezer 1"));
        assertEquals("Freezer 1 above -15", SensorSettings.shown("Freezer 1 above -15", "Freezer 1"));
    }

    @Test
    void defaultDataDirectoryIsStoredAsAnAbsolutePath() throws Exception {
        setup("a", "", "--yes");
        assertEquals(Path.of("data").toAbsolutePath(), options("a").dataDir());
    }
}
