package sensornet.notify.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.notify.ChannelHealth;

@Tag("long")
class SendProblemTest {
    @Test
    void failedOperationAndHttpOrSmtpStatusAreParsedFromTheErrorText() {
        assertEquals(new SendProblem(SendProblem.DARK, 403, 0, ", HTTP 429"), SendProblem.parse("on lab1, dark=: HTTP 403, HTTP 429"));
        assertEquals(new SendProblem("", 0, 451, " later"), SendProblem.parse("SMTP 451 later"));
    }

    @Test
    void serverErrorThatMentionsTheDarkOptionIsReportedAsAMessageDeliveryFailure() {
        ChannelHealth health = new ChannelHealth("anna", "ntfy", 0, List.of("a"), 1, "on a, HTTP 400, unknown dark=: 45m", false);
        String finding = health.finding().orElseThrow().toString();
        assertTrue(finding.contains("messages may not reach channel anna"), finding);
    }
}
