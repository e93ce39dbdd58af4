package sensornet.monitor.notify.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.domain.health.Finding;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.Notices;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;

/** Three hosts check the owner's topic, and Anna and Ben share it as their base. */
@FullTier
class PersonCheckTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 24 * 60 * MINUTE;
    private static final ChannelSpec OWNER = ChannelSpec.of("owner", ChannelSpec.Kind.NTFY, 0);
    private static final SendResult NO_WAY = SendResult.failed(SendProblem.UNREACHABLE);
    private static final SendResult TOO_MANY = SendResult.failed(SendProblem.parse("HTTP 429"), 10_000);

    private final SendingGroup group = new SendingGroup();

    @BeforeEach
    void start() {
        group.traits.put("owner", new ChannelTraits("ntfy", "owner", true, 0));
        List.of("a", "b", "c").forEach(host -> group.start(host, OWNER, ChannelSpec.of("ping", ChannelSpec.Kind.PING, MINUTE)));
        List.of("Anna", "Ben").forEach(name -> group.any().logbook.append("maria", new Person(name, 0, name, "owner").edit("")));
        group.run(5 * MINUTE);
    }

    /** Since the last call, each as its host and channel. */
    private List<String> checks() {
        List<String> checks = group.tries.stream().filter(each -> each.send().errand() instanceof Errand.Prove)
                .map(each -> each.host() + " " + each.send().channel().id()).sorted().toList();
        group.tries.clear();
        return checks;
    }

    /** Returns the receipts of people's channels that do not say "sent". */
    private List<String> test(String host, String to) {
        Notice test = Notices.addressed(Notices.notice("test" + group.now, Notice.State.TEST, 0), to);
        group.tries.clear();
        group.nodes.get(host).logbook.append("maria", test.edit());
        group.run(25_000);
        return group.any().state.receipts(test.key()).stream().filter(receipt -> receipt.status() != Receipt.Status.SENT)
                .filter(receipt -> !receipt.channel().equals("ping"))
                .map(receipt -> receipt.channel() + " " + receipt.status() + " " + receipt.host()).toList();
    }

    @Test
    void everyHostChecksTheBaseChannelDailyAndOneHostChecksEachPerson() {
        List<String> daily = List.of("a Anna", "a Ben", "a owner", "b owner", "c owner");
        assertEquals(daily, checks());
        group.run(DAY);
        assertEquals(daily, checks());
        group.kill("a");
        group.run(5 * MINUTE);
        assertEquals(List.of("b Anna", "b Ben"), checks());
    }

    @Test
    void testOfAllChannelsChecksOnlyTheBaseChannelAndReusesItsResultForPeople() {
        assertEquals(List.of(), test("a", ""));
        assertEquals(List.of("a owner", "b owner", "c owner"), checks());
        group.service = (host, send) -> host.equals("c") ? NO_WAY : SendResult.SENT;
        assertEquals(List.of("Anna FAILED c", "Ben FAILED c", "owner FAILED c"), test("a", ""));
        group.service = (host, send) -> SendResult.SENT;
        assertEquals(List.of(), test("a", ""));
        assertEquals(List.of(), group.troubles("a"));
    }

    @Test
    void testOfOnePersonChecksTheirTopicOnlyOnTheRequestingHost() {
        assertEquals(List.of(), test("b", "Anna"));
        assertEquals(List.of("a owner", "b Anna", "c owner"), checks());
        assertEquals(List.of(), test("b", "Ben"));
        assertEquals(List.of("b Ben"), checks(), "a good result of the base is still fresh");
    }

    @Test
    void testOfOnePersonReportsTheCurrentFailuresOfOtherHosts() {
        group.service = (host, send) -> host.equals("c") ? SendResult.refused("HTTP 401") : SendResult.SENT;
        assertEquals(List.of("Anna FAILED c"), test("b", "Anna"));
        group.service = (host, send) -> SendResult.SENT;
        assertEquals(List.of(), test("b", "Anna"));
    }

    @Test
    void refusalOfOnlyTheOwnersTopicCausesNoFindingForOtherPeople() {
        group.service = (host, send) -> send.channel().equals(OWNER) ? SendResult.refused(SendProblem.parse("HTTP 403")) : SendResult.SENT;
        group.run(DAY);
        assertEquals(List.of("owner"), group.troubles("a").stream().map(Finding::subject).toList());
    }

    @Test
    void dailyCheckReportsAPersonsRefusedTopicEvenIfTheFirstTryCannotConnect() {
        int[] checksOfHer = {0};
        group.service = (host, send) -> {
            if (!send.channel().id().equals("Anna") || !(send.errand() instanceof Errand.Prove)) {
                return SendResult.SENT;
            }
            return checksOfHer[0]++ == 0 ? NO_WAY : SendResult.refused(SendProblem.parse("HTTP 403"));
        };
        group.run(DAY);
        assertEquals(List.of("Anna gets no alarms: channel Anna is broken: on a, HTTP 403"),
                group.troubles("b").stream().map(finding -> finding.line().split(";")[0]).toList());
    }

    @Test
    void lastingRateLimitIsStillReportedAfterTheTestMessageExpires() {
        group.service = (host, send) -> send.errand() == null ? TOO_MANY : SendResult.SENT;
        test("a", "owner");
        group.run(10 * MINUTE);
        assertTrue(group.troubles("a").stream().anyMatch(finding -> finding.subject().equals("owner")));
    }

    @Test
    void unreachableServerStopsThePingWithoutCheckingEachPerson() {
        checks();
        group.service = (host, send) -> send.channel().id().equals("ping") ? SendResult.SENT : NO_WAY;
        group.hand(Notices.addressed(Notices.raised("f"), "Anna"), Notices.addressed(Notices.cleared("f"), "Anna"));
        group.run(5 * MINUTE);
        assertThat(checks()).allMatch(check -> check.endsWith("owner") || check.endsWith("ping"));
        group.run(5 * MINUTE);
        assertEquals(List.of(), group.received("ping"));
        group.service = (host, send) -> SendResult.SENT;
        group.run(5 * MINUTE);
        assertEquals(List.of(), group.troubles("a"));
    }

    @Test
    void refusedTopicOfAPersonIsReportedUntilFixedThoughTheBaseChannelWorks() {
        group.service = (host, send) -> send.channel().id().equals("Anna") && !(send.errand() instanceof Errand.Listen)
                ? SendResult.refused(SendProblem.parse("HTTP 403")) : SendResult.SENT;
        group.run(DAY);
        test("a", "");
        assertEquals(List.of("Anna"), group.troubles("b").stream().map(Finding::subject).distinct().toList());
        group.service = (host, send) -> SendResult.SENT;
        group.run(2 * 60 * MINUTE);
        assertEquals(List.of(), group.troubles("b"));
    }

    @Test
    void connectionCheckThatReturnsARetryDelayIsRepeatedOnlyByTheSameHost() {
        group.service = (host, send) -> new SendResult(SendResult.Verdict.SENT, SendProblem.NONE,
                send.channel().id().equals("Anna") ? 5 * MINUTE : 0);
        test("b", "Anna");
        checks();
        group.service = (host, send) -> SendResult.SENT;
        group.run(60 * MINUTE);
        assertEquals(List.of("b Anna"), checks());
    }

    @Test
    void testMessageWaitsOutARateLimitWithoutExtraChecksOrFindings() {
        long busyUntil = group.now + 5_000;
        group.service = (host, send) -> group.now < busyUntil && send.errand() == null ? TOO_MANY : SendResult.SENT;
        assertEquals(List.of(), test("a", ""));
        assertEquals(List.of("a owner", "b owner", "c owner"), checks());
        assertEquals(List.of(), group.troubles("a"));
    }

    @Test
    void channelWithDifferentTopicsOnDifferentHostsCausesAFinding() {
        assertEquals(List.of(), group.any().state.differences());
        group.traits.put("owner", new ChannelTraits("ntfy", "other", true, 0));
        group.start("b", OWNER);
        assertEquals(List.of("ADVICE channels_differ: alarms to channel owner may go to the wrong destination:"
                + " channel owner uses different topics or servers: one on a, c and another on b"), group.any().state.differences().stream()
                .map(finding -> finding.severity() + " " + finding.kind() + ": " + finding.line().split(";")[0]).toList());
    }
}
