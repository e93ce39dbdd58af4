package sensornet.monitor.notify.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.monitor.notify.delivery.SendProblem.Reason;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;

class SendProblemTest {
    private static SendProblem read(Map<String, String> fields) {
        return SendProblem.read(name -> fields.getOrDefault(name, ""));
    }

    /** These are the texts that 0.15.0 has stored, without any other field. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            on a, dark=: HTTP 403, HTTP 429                                                   | DENIED       | dark=
            on a, HTTP 400, unknown dark=: 45m                                                | OTHER        | ''
            at its last message: HTTP 429, limit reached                                      | RATE_LIMITED | ''
            through the proxy, HTTP 403                                                       | OTHER        | ''
            on a, listening for buttons: the server did not answer in time                    | TIMEOUT      | listening for buttons
            on a, listening for buttons: through the proxy, the server did not answer in time | UNREACHABLE  | listening for buttons
            the name of the server cannot be resolved                                         | UNREACHABLE  | ''
            through the proxy, HTTP 502; directly, the server cannot be reached               | UNREACHABLE  | ''
            the connection broke, or the server speaks another protocol                       | UNREACHABLE  | ''
            """)
    void entryWithOnlyATextYieldsItsReasonAndTask(String text, Reason reason, String task) {
        assertEquals(new SendProblem(reason, text, task), read(Map.of("problem", text)));
    }

    @Test
    void unknownReasonOfALaterReleaseIsTakenFromTheText() {
        assertEquals(Reason.RATE_LIMITED, read(Map.of("problem", "HTTP 429", "reason", "unheard_of")).reason());
    }

    @Test
    void adviceOnEveryHostFollowsTheReasonAndNotTheWording() {
        SendingGroup group = new SendingGroup();
        SendResult timeout = SendResult.failed(SendProblem.of(Reason.TIMEOUT, "no reply"));
        group.service = (host, send) -> send.errand() instanceof Errand.Listen ? timeout : SendResult.SENT;
        group.traits.put("phone", new ChannelTraits("ntfy", "topic", true, 0));
        Stream.of("a", "b").forEach(host -> group.start(host, ChannelSpec.of("phone", ChannelSpec.Kind.NTFY, 0)));
        group.run(600_000);
        Stream.of("a", "b").forEach(host -> assertThat(group.troubles(host).get(0).remedy()).contains("set proxy_buffering off"));
    }
}
