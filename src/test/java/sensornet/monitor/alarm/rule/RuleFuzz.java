package sensornet.monitor.alarm.rule;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import sensornet.domain.quantity.TemperatureScale;

/** Any text is either a rule that every host reads the same from the logbook, or is refused in one line. */
public final class RuleFuzz {
    private RuleFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        check(new String(input, StandardCharsets.UTF_8));
    }

    public static List<byte[]> seeds() {
        return Stream.of("freezer* above -15 for 20m", "\"Tank 1\" level_pct outside 20..90 until 30 during 22:00-06:00 UTC to anna",
                "Door 1 open during Mon-Fri,Sun UTC to a,b", "a co2_ppm above 1400,5 ppm",
                "a unchanged for 1h30m", "a silent", "host pi* missing for 5m").map(rule -> rule.getBytes(StandardCharsets.UTF_8)).toList();
    }

    /** Returns whether it is a rule. */
    static boolean check(String text) {
        Rule rule;
        try {
            rule = RuleParser.parse(text);
        } catch (RuleException e) {
            if (e.getMessage().lines().count() != 1) {
                throw new AssertionError("not one line: " + e.getMessage(), e);
            }
            return false;
        }
        try {
            if (!RuleParser.parse(rule.text()).equals(rule) || Sentences.describe(rule, rule.subject().text(),
                    TemperatureScale.C).lines().count() != 1) {
                throw new AssertionError("reads back as another rule: " + text);
            }
        } catch (RuleException e) {
            throw new AssertionError("does not read back: " + text, e);
        }
        return true;
    }
}
