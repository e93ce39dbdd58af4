package sensornet.monitor.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.client.AlarmStatus;
import sensornet.domain.health.Finding;
import sensornet.domain.health.FindingList;
import sensornet.monitor.notify.delivery.ChannelHealth;
import sensornet.monitor.notify.delivery.SendProblem;

class ChannelFindingsTest {
    @ParameterizedTest
    @CsvSource({"ping,0,true,[TROUBLE no_channel]", "ping,0,false,[ADVICE no_channel]", "ntfy,0,true,[ADVICE no_dark]", "ntfy,1,true,[]"})
    void findingIsRaisedIfNoChannelSendsAlarmsOrNoChannelDetectsPowerFailures(String kind, long darkMs, boolean hasRules, String expected) {
        ChannelHealth channel = health("c", kind, 0, List.of("a", "b"), "", darkMs, Map.of());
        assertEquals(expected, ChannelFindings.of(List.of(channel), hasRules).stream().map(each -> each.severity() + " " + each.kind())
                .toList().toString());
    }

    @ParameterizedTest
    @CsvSource({"ntfy,a b,'[channel x is on a, b, but not on c]'", "ntfy,a,'[channel x is on a, but not on b, c]'", "text,a,[only a]",
        "run,a,[only a]"})
    void findingListsTheNonRetiredHostsThatLackANetworkChannel(String kind, String hosts, String expected) {
        FindingList group = new FindingList(List.of(Finding.advice("channel_on_one_host", "x", "advice", "only a")));
        AlarmStatus alarms = new AlarmStatus(List.of(), List.of(new AlarmStatus.Channel("x", kind, List.of(hosts.split(" ")), false)),
                false, List.of("laptop"));
        assertEquals(expected, ChannelFindings.withDifferences(group, List.of("a", "b", "c", "laptop"), alarms).all().stream()
                .map(each -> each.remedy().split(";")[0]).toList().toString());
    }

    @ParameterizedTest
    @CsvSource({"ntfy-618df2,,,,the phone gets no alarms", "Ben,Ben,,,Ben gets no alarms", "sms,,,,channel sms gets no alarms",
        "mail-618df2,,a,,the mail channel gets no alarms if a fails", "ntfy-618df2,,a,HTTP 500,messages may not reach the phone",
        "ntfy-618df2,,a,dark=: HTTP 500,you may not be notified of a power failure",
        "Ben,Ben,a,listening for buttons: HTTP 500,buttons such as Acknowledge may not work for Ben"})
    void findingTextStatesTheConsequenceAndTheRemedyNamesTheChannel(String id, String person, String host, String problem,
            String expected) {
        Finding finding = new ChannelHealth(id, "ntfy", 0, Stream.ofNullable(host).toList(), 0,
                SendProblem.parse(Objects.toString(problem, "")), false, 0, Map.of(), false, true, Objects.toString(person, ""))
                .finding().orElseThrow();
        assertEquals(expected, finding.text());
        assertTrue(finding.remedy().contains("channel " + id), finding.remedy());
    }

    @ParameterizedTest
    @CsvSource({"ntfy,a b,0,'',[]", "ntfy,a,0,'',[channel_on_one_host]", "ping,a b,0,'',[channel_on_one_host]",
        "ntfy,a b,1,'',[channel_on_one_host]", "ntfy,a b,0,no credit,[channel_failing]"})
    void smsOnOneHostIsNotFlaggedIfAnotherImmediateChannelIsOnTwoHosts(String kind, String hosts, long afterMs, String problem,
            String expected) {
        List<ChannelHealth> channels = List.of(health("sms", "text", 0, List.of("a"), problem, 0, Map.of()),
                health("other", kind, afterMs, List.of(hosts.split(" ")), "", 0, Map.of()));
        assertEquals(expected, ChannelFindings.of(channels, true).stream().filter(each -> each.subject().equals("sms"))
                .map(Finding::kind).toList().toString());
    }

    private static ChannelHealth health(String name, String kind, long afterMs, List<String> hosts, String problem, long darkMs,
            Map<String, SendProblem> faults) {
        return new ChannelHealth(name, kind, afterMs, hosts, 0, SendProblem.parse(problem), false, darkMs, faults, false, false, "");
    }

    private static ChannelHealth channel(String kind, String... cutOffHosts) {
        SendProblem fault = SendProblem.UNREACHABLE;
        return health(kind + "-540bcb", kind, 0, List.of("a", "b"), cutOffHosts.length == 0 ? "" : fault.text(), 1,
                Stream.of(cutOffHosts).collect(Collectors.toMap(host -> host, host -> fault)));
    }

    private static List<String> texts(ChannelHealth... channels) {
        return ChannelFindings.of(List.of(channels), true).stream().map(Finding::text).toList();
    }

    @Test
    void serversThatNoHostCanReachAreReportedAsOneFinding() {
        assertEquals(List.of("no host can reach the ntfy server: alarms cannot reach you"),
                texts(channel("ping", "a", "b"), channel("ntfy", "a", "b"), channel("mail", "a", "b"), channel("webhook", "a", "b")));
        assertEquals(List.of("no host can reach the ntfy server"), texts(channel("ntfy", "a", "b"), channel("mail")));
        assertEquals(List.of("no host can reach the webhook server: alarms cannot reach you"), texts(channel("webhook", "a", "b")));
    }

    @Test
    void pingFailingOnOneHostIsDescribedByPurposeInsteadOfItsGeneratedId() {
        assertEquals(List.of("not every host can reach the service that detects power failures"),
                texts(channel("ping", "a"), channel("ntfy")));
        assertEquals("check the network of a, and then try it with peer alarm test",
                ChannelFindings.of(List.of(channel("ping", "a")), true).get(0).remedy());
    }

    @Test
    void findingThatSuggestsAnAlarmTestIncludesTheCommandInItsJson() {
        ChannelHealth refused = health("c", "ntfy", 0, List.of("a"), "HTTP 500", 1, Map.of("a", SendProblem.of("HTTP 500")));
        ChannelHealth refusedOnOne = health("c", "ntfy", 0, List.of("a", "b"), "", 1, Map.of("a", SendProblem.of("HTTP 500")));
        for (ChannelHealth each : List.of(channel("ping", "a"), channel("ntfy", "a"), channel("ntfy", "a", "b"), refused, refusedOnOne)) {
            Finding finding = ChannelFindings.of(List.of(each), true).get(0);
            assertTrue(finding.remedy().contains("with peer alarm test"), finding.remedy());
            assertTrue(new FindingList(List.of(finding)).json().contains("\"command\":\"peer alarm test\""), finding.toString());
        }
    }
}
