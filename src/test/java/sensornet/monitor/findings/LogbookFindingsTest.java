package sensornet.monitor.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.EventId;
import sensornet.replication.logbook.LogbookState;

class LogbookFindingsTest {
    @ParameterizedTest
    @CsvSource({"note, 1000, ''", "note, 1500, logbook_full ADVICE", "import, 3000, logbook_full ADVICE",
        "message, 12000, logbook_full TROUBLE"})
    void nearlyFullLogbookQuotaProducesAFinding(String kind, int values, String expected) {
        LogbookState state = new LogbookState();
        Map<String, String> fields = Map.of("text", "x".repeat(2_000));
        for (int i = 1; i <= values; i++) {
            state.add(state.next(new EventId(1, i), 0, "a", "", Edit.put(kind, "k" + i, fields)));
        }
        assertEquals(expected, LogbookFindings.of(state).stream().map(found -> found.kind() + " " + found.severity())
                .collect(Collectors.joining()));
    }
}
