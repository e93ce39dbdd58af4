package sensornet.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.notify.ChannelHealth;

class ChannelFindingsTest {
    @ParameterizedTest
    @CsvSource({"ping,0,true,[TROUBLE no_channel]", "ping,0,false,[ADVICE no_channel]", "ntfy,0,true,[ADVICE no_dark]", "ntfy,1,true,[]"})
    void aPingTellsOfDarknessButOfNoAlarm(String kind, long darkMs, boolean hasRules, String expected) {
        ChannelHealth channel = new ChannelHealth("c", kind, 0, List.of("a", "b"), 0, "", false, darkMs);
        assertEquals(expected, ChannelFindings.of(List.of(channel), hasRules).stream().map(each -> each.severity() + " " + each.kind())
                .toList().toString());
    }
}
