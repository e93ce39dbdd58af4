package sensornet.monitor.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.text.Normalizer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sensornet.base.text.UserText;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.notify.channel.NtfyTopic;
import sensornet.monitor.notify.delivery.ChannelOffer;
import sensornet.monitor.notify.delivery.Person;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

/** The desk only decides, so none of these URLs is contacted. */
class PeopleDeskTest {
    private static final String OWNER = "owner=ntfy://127.0.0.1:1/lab";
    private static final String BEN = "ben=ntfy://127.0.0.1:2/other";
    private static final Optional<Duration> AT_ONCE = Optional.of(Duration.ZERO);

    private final MemoryLogbooks logbooks = new MemoryLogbooks(() -> 0);
    private final Logbook logbook = logbooks.host("a");
    private int salts;
    private PeopleDesk desk = deskWith(OWNER);

    private PeopleDesk deskWith(String... options) {
        return new PeopleDesk(logbook, Notices.settings(options), () -> "salt" + ++salts);
    }

    private PeopleDesk.Decision apply(PeopleDesk.Decision decision) {
        logbook.append("maria", decision.edits(), outcome -> { });
        return decision;
    }

    private NtfyTopic add(String name) {
        return apply(desk.add(name, Optional.empty(), "")).topic().orElseThrow();
    }

    private static void assertRefused(String words, Runnable request) {
        String line = assertThrows(IllegalArgumentException.class, request::run).getMessage();
        assertTrue(line.contains(words), line);
    }

    /** The expected name comes from another implementation of HMAC. Phones depend on it. */
    @Test
    void personsTopicIsAnHmacKeptOutOfTheLogbookAndChangesIfThePersonIsAddedAgain() {
        NtfyTopic topic = add("Anna");
        assertEquals("http://127.0.0.1:1/sensornet-6f6aed5c493ddc24e0c2be98", topic.address().toString());
        assertThat(logbook.all(Person.KIND).toString()).doesNotMatch(".*(sensornet-|lab|127\\.0).*");
        assertEquals(1_800_000, desk.people().get(0).afterMs());
        apply(desk.setDelay("anna", Duration.ZERO));
        assertEquals(Optional.of(topic), desk.show("Anna").topic());
        assertThat(apply(desk.remove("Anna")).text()).contains("\nWarning: until the group key is changed");
        assertNotEquals(topic, add("Anna"));
    }

    @Test
    void refusesATakenNameAndAThirteenthPerson() {
        add("Zoë");
        assertRefused("already has a channel", () -> add(Normalizer.normalize("ZOË", Normalizer.Form.NFD)));
        assertRefused("already has a channel", () -> add("Owner"));
        IntStream.rangeClosed(2, 12).forEach(n -> add("p" + n));
        assertRefused("can have at most 12 people", () -> add("p13"));
    }

    @Test
    void removalIsRefusedForRuleRecipientsUnknownNamesAndConfiguredChannels() {
        add("Anna");
        add("Ann");
        logbook.append("", Edit.put("rule", "f above 1 to owner,Anna", Map.of()));
        assertRefused("names Anna", () -> desk.remove("anna"));
        apply(desk.remove("Ann"));
        assertRefused("did you mean Anna?", () -> desk.remove("Ann"));
        assertRefused("is not a person: change it with peer setup", () -> desk.remove("owner"));
    }

    @Test
    void withTwoNtfyChannelsTheFirstPersonNeedsTheBaseOptionAndLaterPeopleReuseIt() {
        assertEquals(List.of("owner"), deskWith(OWNER + "?dark=45m", BEN).bases());
        assertEquals(List.of("owner"), deskWith(OWNER, BEN + "?after=30m").bases());
        desk = deskWith(OWNER, BEN);
        assertEquals("", desk.obstacle());
        assertRefused("(ben, owner): choose your own channel with --base (needed only once)", () -> add("Anna"));
        assertRefused("choose one of ben, owner", () -> desk.add("Anna", AT_ONCE, "ownr"));
        apply(desk.add("Anna", AT_ONCE, "owner"));
        assertEquals("http://127.0.0.1:1", add("Cleo").server());
    }

    @Test
    void hostWithoutAnNtfyChannelPointsToAnotherHostOrToSetup() {
        desk = deskWith("http://127.0.0.1:1/hook");
        logbooks.host("b").append("", Edit.put(ChannelOffer.KIND, "b", Map.of("c0", "owner owner ntfy 0 0 ntfy 123456 true 0")));
        logbook.append("", Edit.put(ChannelOffer.KIND, "a", Map.of("c0", "hook hook webhook 0 0 webhook 654321 false 0")));
        logbooks.view("a", "b");
        logbooks.settle();
        assertTrue(desk.obstacle().endsWith("open the dashboard or run this command on b"), desk.obstacle());
        logbooks.view("a");
        assertTrue(desk.obstacle().contains("add it with peer setup"), desk.obstacle());
    }

    @Test
    void replacingTheTopicOfAPersonAddedTwiceLeavesOneEntryWithTheNewestDelay() {
        PeopleDesk.Decision onTheOtherSide = desk.add("Anna", AT_ONCE, "");
        add("Anna");
        apply(onTheOtherSide);
        desk = deskWith(BEN);
        assertRefused("--new-code", () -> desk.show("Anna"));
        assertEquals("http://127.0.0.1:2", apply(desk.newCode("Anna", Optional.empty(), "")).topic().orElseThrow().server());
        assertEquals(List.of(0L), Person.all(logbook).stream().map(Person::afterMs).toList());
    }

    @Test
    void quotaWarningIsGivenOnlyForTwoOrMoreUndelayedTopicsOnThePublicNtfyServer() {
        assertThat(desk.add("Anna", AT_ONCE, "").text()).doesNotContain("Warning");
        desk = deskWith("ntfy://lab");
        assertThat(apply(desk.add("Anna", Optional.empty(), "")).text()).doesNotContain("Warning");
        assertThat(apply(desk.setDelay("Anna", Duration.ZERO)).text()).contains("Warning: 2 topics on ntfy.sh");
        assertThat(desk.add("Ben", AT_ONCE, "").text().lines())
                .anyMatch(line -> line.startsWith("Warning: 3 topics on ntfy.sh") && line.contains("use your own server"));
    }

    @Test
    void addingAPersonAdvisesSettingUpstreamBaseUrlOnlyForASelfHostedNtfyServer() {
        assertFalse(desk.usesPublicServer());
        assertThat(desk.add("Anna", AT_ONCE, "").topic().orElseThrow().advice().toString()).contains("upstream-base-url");
        desk = deskWith("ntfy://lab");
        assertTrue(desk.usesPublicServer());
        assertThat(add("Anna").advice().toString()).doesNotContain("upstream-base-url");
    }

    @Test
    void quotaWarningCountsEachPersonOnceAndSkipsDelayedChannels() {
        desk = deskWith("ntfy://lab", "ben=ntfy://other?after=30m");
        apply(desk.add("Anna", AT_ONCE, ""));
        assertThat(desk.newCode("Anna", AT_ONCE, "").text()).contains("Warning: 2 topics on ntfy.sh");
    }

    @Test
    void responseStatesWhenAPersonIsNotifiedAndWhichMessagesAreLeftOut() {
        String later = apply(desk.add("Anna", Optional.empty(), "")).text();
        assertTrue(later.matches("Added Anna, who is notified if nobody .* 30 min.\n.*The site is dark.*\n.*summaries.*"), later);
        String atOnce = desk.setDelay("Anna", Duration.ZERO).text();
        assertTrue(atOnce.matches("Anna is now notified at once.\n.*The site is dark.*"), atOnce);
    }

    @Test
    void namesInAnyScriptAreNormalisedAndInvalidNamesAreRefused() {
        List.of("प्रिया", "สมศักดิ์", "مُحَمَّد", "王芳", "Ольга")
                .forEach(name -> assertEquals(UserText.composed(name), PersonText.name(name)));
        assertEquals("Mary-ONeil", PersonText.name(" Mary O’Neil "));
        List.of("", "a,b", "<b>", "=1", "a".repeat(33)).forEach(bad -> assertRefused("is not a valid name", () -> PersonText.name(bad)));
    }

    @Test
    void zeroNoneAndNowMeanNoDelayAndInvalidDelaysAreRefused() {
        List.of("0", "0s", "None", "now").forEach(none -> assertEquals(Duration.ZERO, PersonText.delay(none)));
        List.of("30", "-5m", "", "400d").forEach(bad -> assertRefused(bad + "' is not a valid delay", () -> PersonText.delay(bad)));
    }

    @Test
    void anyValidPersonNameParsesAsARulesRecipient() throws RuleException {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            int[] letters = random.ints(0, 0x3100).filter(Character::isAlphabetic).limit(5).toArray();
            String typed = "A " + new String(letters, 0, letters.length).replaceAll("\\p{S}", "");
            String name = PersonText.name(typed);
            assertEquals(name, PersonText.name(name));
            assertEquals(name, RuleParser.parse("f above 1 to " + name).channel());
        }
    }
}
