package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.alarm.rule.Selector;

@FullTier
class RuleIndexTest {
    private static final List<String> IDS = List.of("p1", "p2", "p3", "q1", "q2");
    private static final List<String> NAMES = List.of("Freezer", "freezer", "Kühlraum", "p1");
    private static final List<String> PATTERNS = List.of("*", "p*", "*zer");

    private final Random random = new Random(1);
    private final GivenNames names = new GivenNames();

    @Test
    void theIndexFindsTheSameRulesAsAFullScan() throws RuleException {
        for (int round = 0; round < 500; round++) {
            names.give(anyOf(IDS), random.nextBoolean() ? anyOf(NAMES) : null);
            List<Rule> rules = new ArrayList<>();
            for (int limit = 0; limit < 8; limit++) {
                Selector subject = new Selector(anyOf(anyOf(List.of(IDS, NAMES, PATTERNS))));
                rules.add(RuleParser.parse(subject + " above " + limit).withBearer(random.nextBoolean() ? anyOf(IDS) : ""));
            }
            RuleIndex index = new RuleIndex(rules);
            for (String id : IDS) {
                assertEquals(selecting(id, rules.stream()), selecting(id, index.candidates(id, names)), id + " in round " + round);
            }
        }
    }

    @Test
    void lookupForASensorExcludesTheRulesOfOtherSensors() throws RuleException {
        Rule own = RuleParser.parse("Freezer above -15");
        names.give("p1", "Freezer");
        RuleIndex index = new RuleIndex(List.of(own, RuleParser.parse("p2 above 8")));
        assertEquals(List.of(own), index.candidates("p1", names).toList());
    }

    private Set<Rule> selecting(String id, Stream<Rule> rules) {
        return rules.filter(rule -> names.selects(rule.subject(), id)).collect(Collectors.toSet());
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
