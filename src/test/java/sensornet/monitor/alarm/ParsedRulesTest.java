package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.book.ParsedRules;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

class ParsedRulesTest extends FreezerScenario {
    @Test
    void parsedRulesAreCachedUntilTheRulesChange() throws RuleException {
        ParsedRules parsed = new ParsedRules(g.member("a").watcher.logbook);
        assertEquals(List.of(), parsed.get());
        watch("freezer above -15");
        assertSame(parsed.get(), parsed.get());
        g.add("freezer below -30");
        assertEquals(List.of("freezer above -15", "freezer below -30"), parsed.get().stream().map(Rule::text).toList());
    }
}
