package sensornet.cli.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.monitor.alarm.rule.Condition;

class ShortLimitsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"-15||above -15", "−15 °C|22|above -15°C", "-5|-20|above -5", "5F||above 5F",
        "-70 for 1h|-80|above -70 for 1h", "2-8||outside 2..8", "+2 °C – +8 °C||outside +2°C..+8°C", "2..8||outside 2..8",
        "outside 2-8 for 5m||outside 2..8 for 5m", "36-46 f||outside 36..46f", "-15 to -25||outside -25..-15",
        "-25--15||outside -25..-15", "2,5-7,5||outside 2,5..7,5", "> 8||above 8", "<-30||below -30",
        "2 - 8||outside 2..8", "-10|0|above -10"})
    void unambiguousShorthandIsExpandedToAFullLimit(String answer, Double celsius, String limits) {
        assertEquals(limits, ShortLimits.expand(answer, celsius));
        assertTrue(SensorSettings.parse(limits).condition() instanceof Condition.Limits);
    }

    @ParameterizedTest
    @CsvSource({"8,5,'below 8'", "15,-20,'above 15'", "-2,4,'below -2'", "0,,'below 0'", "-30,-20,'below -30'", "-25-15,,-25 to -15",
        "-25 -15,,-25 to 15", "0 -20,,0 to -20", "0,-20,'below 0'", "-20,-20,'below -20'"})
    void ambiguousShorthandIsRefusedWithASuggestion(String answer, Double celsius, String hint) {
        String refusal = assertThrows(IllegalArgumentException.class, () -> ShortLimits.expand(answer, celsius)).getMessage();
        assertTrue(refusal.contains(hint), refusal);
    }

    @ParameterizedTest
    @ValueSource(strings = {"above −15 °C", "outside 2..8 °C for 1h", "outside 8..2", "humidity above 80", "between 2 and 8", "2-8-9"})
    void answerThatIsNotShorthandIsLeftUnchanged(String answer) {
        assertEquals(answer, ShortLimits.expand(answer, null));
    }

    @ParameterizedTest
    @CsvSource({"36-46F, below 36 °F or above 46 °F.", "5 f, above 5 °F.", "2-8 for 1h, below 2 °C or above 8 °C for 1 h."})
    void limitIsEchoedInTheUnitThatWasTyped(String answer, String words) throws IOException {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        InputStream typed = new ByteArrayInputStream(("Fridge\n" + answer + "\n\n").getBytes(UTF_8));
        SensorSettings.ask(new Prompter(typed, new PrintStream(screen, true, UTF_8), true), "p1", "a probe", List.of(), null);
        assertTrue(screen.toString(UTF_8).contains("Alarm when it is " + words), screen::toString);
    }

    @Test
    void randomShorthandRangesExpandToLimitsWithTheSameSignedBounds() {
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            double from = random.nextInt(-900, 900) / 10.0;
            double to = random.nextInt(-900, 900) / 10.0;
            List<String> between = from < 0 && to >= 0 ? List.of(" to ", "..") : List.of(" to ", "..", "-", " – ");
            String answer = from + between.get(random.nextInt(between.size())) + to;
            Condition.Limits read = (Condition.Limits) SensorSettings.parse(ShortLimits.expand(answer, null)).condition();
            assertEquals(List.of(Math.min(from, to), Math.max(from, to)), List.of(read.low(), read.high()), answer);
        }
    }
}
