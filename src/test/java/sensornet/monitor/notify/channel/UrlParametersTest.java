package sensornet.monitor.notify.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.raised;
import static sensornet.monitor.notify.Notices.sender;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.ErrandContext;
import sensornet.monitor.notify.StandIn;
import sensornet.monitor.notify.delivery.SendResult.Verdict;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;

/** What the less usual parts of a URL, and of a service's answer, do to a request. Sends only to a stand-in on loopback. */
@Timeout(60)
class UrlParametersTest {
    private static final List<Notice> ALARM = List.of(raised("f"));
    private static final List<Notice> ALL_CLEAR = List.of(cleared("f"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a bare name is a channel      | slack://A/B/C/lab?         | "channel":"#lab"
            a plus marks an id            | slack://A/B/C/+C12?        | "channel":"C12"
            a person keeps the sign       | slack://A/B/C/@anna?       | "channel":"@anna"
            a bot has a default channel   | slack://xoxb-1?            | "channel":"#general"
            Discord is asked to confirm   | discord://1/t?             | /1/t?wait=true
            also in a thread              | discord://1/t?thread=5&    | /1/t?thread_id=5&wait=true
            a logic app has its version   | workflows://h/a/s?         | api-version=2016-06-01&
            and so has Power Automate     | workflows://h/a/s?pa=yes&  | api-version=2022-03-01-preview&
            """)
    void chatRequestUsesTheChannelAndParametersOfItsUrl(String what, String url, String expected) throws IOException {
        try (StandIn server = new StandIn()) {
            sender(url + "server=http://" + server.address()).send(ALARM, "");
            String request = server.last().target() + " " + server.last().body();
            assertTrue(request.contains(expected), what + ": " + request);
        }
    }

    @ParameterizedTest
    @CsvSource({"low, -2, -2", "moderate, -1, -1", "normal, 0, 0", "high, 1, 0", "'', 1, 0", "-1, -1, -1"})
    void allClearOnPushoverUsesTheAlarmsPriorityCappedAtNormal(String priority, String ofAlarm, String ofAllClear) {
        PushoverSender pushover = (PushoverSender) sender("pover://u@t?priority=" + priority);
        assertThat(pushover.request(new ReadableMessage(ALARM), "").body).endsWith("&priority=" + ofAlarm);
        assertThat(pushover.request(new ReadableMessage(ALL_CLEAR), "").body).endsWith("&priority=" + ofAllClear);
    }

    @Test
    void allClearOnNtfyKeepsTheConfiguredMinimumPriority() {
        assertEquals("min",
                ((NtfySender) sender("ntfy://box/lab?priority=min")).request(new ReadableMessage(ALL_CLEAR), "").headers.get("X-Priority"));
    }

    @ParameterizedTest
    @CsvSource({"secret@box/lab?auth=token, Bearer secret", ":secret@box/lab?auth=token, Bearer secret",
        "tk_1@box/lab?auth=basic, Basic dGtfMTo=", "tk_1:p@box/lab, Basic dGtfMTpw"})
    void authParameterSelectsBearerOrBasicAuthorization(String url, String authorization) {
        assertEquals(authorization,
                ((NtfySender) sender("ntfy://" + url)).request(new ReadableMessage(ALARM), "").headers.get("Authorization"));
    }

    @ParameterizedTest
    @CsvSource({"'', Sensornet", "from=l@x.org, Sensornet", "from=Lab, Lab", "from=Lab+One<l@x.org>, Lab One", "from=Lab&name=Cold, Cold"})
    void mailSenderNameComesFromTheUrlAndDefaultsToSensornet(String parameters, String name) {
        assertEquals(name, ((MailSender) sender("mailto://u:p@x.org?" + parameters)).account.fromName);
    }

    @Test
    void transientHttpStatusesAreRetryableAnd400IsARefusal() {
        assertEquals(List.of(Verdict.FAILED, Verdict.FAILED, Verdict.FAILED, Verdict.FAILED, Verdict.REFUSED),
                List.of(408, 425, 429, 500, 400).stream().map(status -> new WebCall.Reply(status, 0, "", 0).result("").verdict()).toList());
    }

    @Test
    void remainingQuotaIsReadFromTheNtfyServer() throws IOException {
        try (StandIn server = new StandIn()) {
            Sender ntfy = sender("ntfy://" + server.address() + "/lab");
            server.answer(200, "{\"id\":\"x\",\"expires\":1,\"limits\":{\"messages\":1000},\"stats\":{\"messages_remaining\":250}}");
            ntfy.send(ALARM, "");
            assertEquals(new ServiceAnswer.Quota(0.25), ntfy.perform(new Errand.AskQuota(), new ErrandContext()).answer());
        }
    }

    @Test
    void ntfyChannelWithButtonsCanReadItsQuotaBeforeSendingAnyMessage() throws IOException {
        try (StandIn server = new StandIn()) {
            server.answer(200, "{\"limits\":{\"messages\":100},\"stats\":{\"messages_remaining\":35}}");
            Sender sender = NtfySender.of(new ChannelUrl("ntfy://" + server.address() + "/lab?reply=yes")).get(0);
            assertEquals(0.35, ((ServiceAnswer.Quota) sender.perform(new Errand.AskQuota(), null).answer()).left(), 1e-9);
        }
    }

    @Test
    void quotaResetsAtTheServersResetTimeAndNotAtMidnight() throws IOException {
        try (StandIn server = new StandIn()) {
            NtfyQuota quota = new NtfyQuota(new NtfyEndpoint(new ChannelUrl("ntfy://lab"), "http://" + server.address(), "lab"), false);
            long resetMs = Instant.parse("2026-03-02T07:00:00Z").toEpochMilli();
            LongConsumer publishHoursBefore = hours -> quota.published(new WebCall.Reply(200, 0, "{\"id\":\"x\",\"expires\":1}",
                    resetMs - hours * 3_600_000));
            publishHoursBefore.accept(10);
            server.answer(200, "{\"limits\":{\"messages\":100},\"stats\":{\"messages_remaining\":35,\"reset_at\":"
                    + resetMs / 1_000 + "}}");
            quota.refresh();
            assertEquals(3_600_000, quota.minIntervalMs(), 60_000, "ten spare messages in ten hours");
            publishHoursBefore.accept(1);
            assertEquals(0.34, quota.left().left(), 1e-9);
            publishHoursBefore.accept(-1);
            assertEquals(0.99, quota.left().left(), 1e-9);
        }
    }

    @Test
    void ntfy429UsesRetryAfterAsTheRetryDelayWithAMinimumOfTenSeconds() throws IOException {
        try (StandIn server = new StandIn()) {
            Sender ntfy = sender("ntfy://" + server.address() + "/lab");
            server.answer(429, "{}", Map.of("Retry-After", "5"));
            assertEquals(10_000, ntfy.send(ALARM, "").retryAfterMs());
            server.answer(429, "{}", Map.of("Retry-After", "30"));
            assertEquals(30_000, ntfy.send(ALARM, "").retryAfterMs());
        }
    }

    @Test
    void siteDarkMessageGetsANewSequenceIdOnceThePreviousOneWasDelivered() throws IOException {
        try (StandIn server = new StandIn()) {
            server.answer(200, "{\"id\":\"x\",\"sequence_id\":\"probe\"}");
            Sender ntfy = sender("ntfy://" + server.address() + "/lab?dark=45m");
            ntfy.perform(new Errand.Renew(new ServiceAnswer.Scheduled("probe", Long.MAX_VALUE, 0), 2_700_000), new ErrandContext());
            assertEquals("probe", server.last().headers().getFirst("X-Sequence-ID"));
            ntfy.perform(new Errand.Renew(new ServiceAnswer.Scheduled("probe", 0, 0), 2_700_000), new ErrandContext());
            assertNotEquals("probe", server.last().headers().getFirst("X-Sequence-ID"));
        }
    }
}
