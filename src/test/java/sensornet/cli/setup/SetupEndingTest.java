package sensornet.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.Finding;
import sensornet.monitor.findings.MemberFindings;

class SetupEndingTest {
    private static final Finding ALONE = Finding.advice(MemberFindings.ALONE, "a", "a is alone", "");

    @Test
    void nextStepSuggestsSettingLimitsBeforeAddingASecondHost() {
        String text = new SetupEnding(List.of(), List.of("owner"), List.of(ALONE)).text(false);
        assertTrue(text.endsWith("'Names and limits'."), text);
    }

    @Test
    void nextStepSuggestsFixingAProblemBeforeLimitsOrASecondHost() {
        Finding dead = Finding.trouble("no_value", "a", "a has given no value", "check its cable");
        assertEquals("The group monitors no sensor. Alarms go to owner.\nNext, resolve this: a has given no value: check its cable.",
                new SetupEnding(List.of(), List.of("owner"), List.of(dead, ALONE)).text(false));
    }
}
