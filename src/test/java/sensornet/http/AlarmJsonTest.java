package sensornet.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.notify.delivery.Receipt;
import sensornet.monitor.notify.delivery.SendProblem;

/** The page's form writes a rule anew from these members, and would drop what they do not tell. */
class AlarmJsonTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a above -15 until -17 | "has_until":true
        a below 2 until 3 | "has_until":true
        a outside 2..8 | "low":2.0,"high":8.0,"has_until":false
        a above -15 | "kind":"limit","limit_text":"above 5 °F"
        a humidity unchanged | "kind":"unchanged","limit_text":"humidity unchanged"
        host a missing | "kind":"missing"
        """)
    void ruleJsonIncludesItsKindLimitsAndHysteresisFlag(String rule, String members) throws RuleException {
        AlarmBoard board = new AlarmBoard(List.of(new AlarmBoard.Listed(RuleParser.parse(rule), "anna", 1, 1, "a")), List.of(), List.of(),
                List.of(), Set.of(), List.of(), List.of(), 0, Map.of(), Map.of(), Map.of());
        String json = AlarmJson.board(board, List.of(), Map.of(), Catalog.EMPTY, 0, TemperatureScale.F);
        assertTrue(json.contains(members), json);
    }

    @Test
    void receiptNamesTheReasonOfItsProblem() {
        SendProblem limited = SendProblem.of(SendProblem.Reason.RATE_LIMITED, "HTTP 429");
        String json = AlarmJson.receipts(List.of(new Receipt("phone", Receipt.Status.FAILED, "a", limited)));
        assertThat(json).contains("\"problem\":\"HTTP 429\",\"reason\":\"rate_limited\"");
    }
}
