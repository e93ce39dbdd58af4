package sensornet.monitor.alarm.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import sensornet.domain.quantity.TemperatureScale;

class SentencesTest {
    @Test
    void valuesAreRoundedUnlessTheyWouldThenEqualTheLimit() throws RuleException {
        assertEquals("at -12.4 °C", Sentences.at(-12.437, Rule.TEMPERATURE, TemperatureScale.C));
        assertEquals("at 0 °C", Sentences.at(-0.04, Rule.TEMPERATURE, TemperatureScale.C));
        assertEquals("at 3.27 V", Sentences.at(3.2749, "battery_v", TemperatureScale.C));
        assertEquals(" is back at -18.1 °C after 1 h above -15.25 °C; the worst was -15.2 °C",
                Sentences.recovery(RuleParser.parse("f above -15.25"), -18.062, 0, -15.187, "1 h", TemperatureScale.C).text());
        assertEquals(" was above -15 °C; the worst was -14.97 °C",
                Sentences.past(RuleParser.parse("f above -15"), -14.97, "", TemperatureScale.C));
    }
}
