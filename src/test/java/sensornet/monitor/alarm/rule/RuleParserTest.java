package sensornet.monitor.alarm.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.domain.quantity.TemperatureScale;

class RuleParserTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        freezer* above -15 for 20m | a sensor that matches freezer* is above -15 °C for 20 min.
        tank level_pct below 20 until 30 to anna | tank (level) is below 20 %, until it is back at 30 % or above; notify only anna.
        "Kühl 1" outside 36..46F | Kühl 1 is below 2.22 °C or above 7.78 °C.
        'Anna''s' OUTSIDE -25..-15 until -17 | Anna's is below -25 °C or above -15 °C, until it is back at -17 °C or below.
        “Cold room” above 38F for 1h30m | Cold room is above 3.33 °C for 1 h 30 min.
        a humidity above 80% during 22:00-6:00 UTC | a (humidity) is above 80 %, between 22:00 and 06:00 (UTC).
        a pressure below −1.5 to x for 90s | a (pressure) is below -1.5 hPa for 1 min 30 s; notify only x.
        a above -15 °C until -1 F for 1m | a is above -15 °C for 1 min, until it is back at -18.33 °C or below.
        a humidity outside 40..60 % | a (humidity) is below 40 % or above 60 %.
        a above 5 for 1 h 30 min to x | a is above 5 °C for 1 h 30 min; notify only x.
        a above 5 for 20 Minutes | a is above 5 °C for 20 min.
        a silent for 2days 1hour | a is silent for 2 days 1 h.
        Freezer 1 above -15,5 | Freezer 1 is above -15.5 °C.
        Room 2 co2_ppm above 1400 ppm | Room 2 (co2) is above 1400 ppm.
        a voltage_phase_c above 250 | a (voltage phase c) is above 250.
        door open for 5m | door is open for 5 min.
        door open above 0 | door is open.
        a battery_ok below 1 | a (battery) is low.
        a above 5 during Sat, Sun UTC to x,y | a is above 5 °C, on Sat,Sun (UTC); notify only x and y.
        a above 5 during mon-fri 22:00-06:00 UTC | a is above 5 °C, on Mon-Fri between 22:00 and 06:00 (UTC).
        a unchanged | a is unchanged for 1 h.
        a co2_ppm silent for 2d | a (co2) is silent for 2 days.
        host above 60 | host is above 60 °C.
        host pi* missing | a host that matches pi* is missing for 2 min.
        """)
    void validRuleIsParsedAndDescribedInPlainEnglish(String rule, String words) throws RuleException {
        assertEquals("Alarm when " + words, Sentences.describe(RuleParser.parse(rule), RuleParser.parse(rule).subject().text(),
                TemperatureScale.C));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        `` | is empty
        a | add above N
        a abve 5 | did you mean above?
        a humidity blow 5 | did you mean below?
        a contact open | above 0 or below 1
        a above 5 during Mo-Fr UTC | not a valid day or time range
        "a above 5 | closing quote
        a above | add a number
        a co2_ppm above 1,400 | write 1400 or 1.400
        a above NaN | is not a valid number
        a humidity above 38F | does not match
        a outside 8..2 | lower number first
        a outside 2...8 | is not a valid range
        a above 5 for 20 | with a unit
        a above 5 for 2 0m | with a unit
        a above 5 for 2 months | with a unit
        a above 5 for 400d | longer than a year
        a above 5 for 1m for 2m | twice
        a above 5 until 6 | in the alarm range
        a silent until 6 | works only with 'above', 'below' or
        a above 5 during 8:00-25:00 UTC | not a valid time range
        a above 5 during 8:00-9:00 | add a time zone
        a above 5 during 8:00-9:00 Europe/Berln | did you mean Europe/Berlin?
        a above 5 and b below 3 | is unexpected
        host a gone | write host a missing
        """)
    void invalidRuleIsRefusedWithAHelpfulMessage(String rule, String advice) {
        String message = assertThrows(RuleException.class, () -> RuleParser.parse(rule)).getMessage();
        assertTrue(message.contains(advice), message);
    }

    @Test
    void fahrenheitRuleIsEquivalentToTheSameLimitInCelsius() throws RuleException {
        assertTrue(RuleParser.parse("a above 41F").means(RuleParser.parse("\"a\" temperature above 5.0 for 0")));
    }

    @Test
    void ruleHoursFollowLocalTimeAcrossADaylightSavingChange() throws RuleException {
        DailyWindow night = RuleParser.parse("a above 5 during 22:00-06:00 Europe/Berlin").during();
        assertEquals(List.of(false, true, true, false), List.of("24T19:59", "24T20:00", "25T04:59", "25T05:00").stream()
                .map(time -> night.contains(Instant.parse("2026-10-" + time + ":00Z").toEpochMilli())).toList());
    }

    @Test
    void wildcardPatternMatchesTheSameNamesAsTheEquivalentRegularExpression() {
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            String pattern = word(random, "ab*");
            String name = word(random, "ab");
            assertEquals(name.matches(pattern.replace("*", ".*")), new Selector(pattern).matches(name), pattern + " " + name);
        }
        assertFalse(new Selector("*a".repeat(100) + "b").matches("a".repeat(200)));
    }

    private static String word(Random random, String letters) {
        return random.ints(random.nextInt(7), 0, letters.length()).mapToObj(i -> letters.substring(i, i + 1)).reduce("", String::concat);
    }

    @Test
    @Tag("long")
    void randomTextEitherRoundTripsAsARuleOrIsRefusedInOneLine() {
        List<String> words = List.of("a", "\"b c\"", "'", "host", "missing", "above", "below", "outside", "silent", "unchanged", "humidity",
                "5", "open", "Fri-Mon", "Sat,", "1,5", "ppm",
                "-1e99", "38F", "2..8", "..", "for", "until", "during", "to", "1m", "0", "00:00-24:00", "UTC", "+99", "\n", "\"\"\"", "*");
        Random random = new Random(2);
        int accepted = 0;
        for (int i = 0; i < 20_000; i++) {
            String text = List.of("", "a above 5 ", "a ", "a outside 2..8 ").get(i % 4)
                    + String.join(" ", random.ints(random.nextInt(5), 0, words.size()).mapToObj(words::get).toList());
            accepted += RuleFuzz.check(text) ? 1 : 0;
        }
        assertTrue(accepted > 1_000, accepted + " rules");
    }
}
