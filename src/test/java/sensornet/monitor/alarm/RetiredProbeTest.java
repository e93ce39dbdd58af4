package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.FullTier;
import sensornet.replication.logbook.Edit;

/** The probe lab1-2 of the retired "Vaccines" lies on a bench, and lab1-3 is in the freezer that takes over its name. */
@FullTier
class RetiredProbeTest {
    private final CommandLab lab = new CommandLab();

    private void replace() {
        lab.retire("Vaccines");
        lab.reads("lab1-2", 21);
        assertThat(lab.name("lab1-3", "Vaccines")).contains("\nWarning: the probe lab1-2 stays retired");
        lab.add("Vaccines above -15");
    }

    private void assertOnlyTheNewProbeIsMonitored() {
        assertEquals(List.of(), lab.raised());
        assertTrue(lab.catalog().isHidden("lab1-2") && !lab.catalog().isHidden("lab1-3"));
        lab.reads("lab1-3", 0);
        assertEquals(List.of("lab1-3"), lab.raised());
    }

    @Test
    void patternRuleIgnoresARetiredProbeWhoseNameIsReused() {
        lab.retire("Freezer 3");
        lab.reads("lab2-2", 21);
        lab.name("lab1-3", "Freezer 3");
        lab.reads("lab1-3", 0);
        assertEquals(List.of("lab1-3"), lab.raised());
    }

    @Test
    void commandsForTheReplacementSensorLeaveTheOldProbeRetired() {
        replace();
        lab.name("Vaccines", "Sera");
        lab.edit("2", "Sera above -14");
        lab.care(desk -> desk.hide("Sera", false));
        lab.care(desk -> desk.show("Sera"));
        lab.retire("Sera");
        lab.undoRetire("Sera");
        assertOnlyTheNewProbeIsMonitored();
    }

    @Test
    void renamingTheNewSensorKeepsItsRuleAndLeavesTheNameWithTheRetiredOne() {
        replace();
        assertEquals("Vaccines is now called Sera", lab.name("Vaccines", "Sera"));
        assertEquals(List.of("Vaccines", "Sera"), List.of(lab.catalog().name("lab1-2"), lab.catalog().name("lab1-3")));
        assertOnlyTheNewProbeIsMonitored();
    }

    @Test
    void openAlarmOfTheNewSensorSurvivesItsRename() {
        replace();
        lab.reads("lab1-3", 0);
        assertEquals(List.of("lab1-3"), lab.raised());
        lab.name("Vaccines", "Sera");
        assertEquals(List.of("lab1-3"), lab.raised());
        assertEquals(1, lab.group.board("lab1").alarms().size());
    }

    @Test
    void ruleStoredByAnOlderReleaseForTheReplacementLeavesTheOldProbeRetired() {
        replace();
        lab.group.member("lab2").logbook.append("anna", Edit.put("rule", "Vaccines above -15", Map.of("bearer", "lab1-2")));
        lab.group.settle();
        lab.name("Vaccines", "Sera");
        assertOnlyTheNewProbeIsMonitored();
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "rule", "undo"})
    void retiredProbeIsMonitoredAgainWhenItsIdIsGivenANameOrARuleOrIsUnretired(String how) {
        replace();
        switch (how) {
            case "name" -> lab.name("lab1-2", "Freezer 1");
            case "rule" -> lab.add("lab1-2 above -10");
            default -> lab.undoRetire("lab1-2");
        }
        assertThat(lab.raised()).contains("lab1-2");
    }

    @Test
    void hidingARetiredProbeByIdDoesNotAffectItsReplacement() {
        replace();
        assertEquals("The retired probe lab1-2 is hidden and no longer recorded", lab.care(desk -> desk.hide("lab1-2", true)));
        assertTrue(lab.catalog().isStopped("lab1-2") && !lab.catalog().isStopped("lab1-3"));
        assertThrows(IllegalArgumentException.class, () -> lab.care(desk -> desk.show("lab1-2")));
        assertOnlyTheNewProbeIsMonitored();
    }

    @Test
    void addingARuleUnrelatedToTheRetiredProbeLeavesTheCatalogVersionUnchanged() {
        replace();
        long version = lab.catalog().version();
        lab.add("Freezer 1 above -10");
        assertEquals(version, lab.catalog().version());
    }

    @ParameterizedTest
    @ValueSource(strings = {"lab1-2", "lab1-3"})
    void undoingTheRetirementOfATwoProbeSensorMonitorsBothProbesAgain(String warm) {
        lab.name("lab1-3", "Vaccines");
        lab.retire("Vaccines");
        lab.undoRetire("Vaccines");
        lab.reads(warm, 0);
        assertEquals(List.of(warm), lab.raised());
    }

    @Test
    void retiredProbeReactivatedByANewRuleStaysMonitoredAfterLaterEdits() {
        lab.retire("Vaccines");
        lab.add("Vaccines above -15");
        lab.care(desk -> desk.hide("Vaccines", false));
        lab.name("lab1-3", "Vaccines");
        lab.edit("2", "Vaccines above -14");
        lab.reads("lab1-2", 21);
        assertEquals(List.of("lab1-2"), lab.raised());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void undoingARetirementRestoresTheRuleAlthoughItsSensorNameWasReused(boolean otherHasSameRule) {
        lab.name("Vaccines", "Sera");
        lab.retire("Sera");
        lab.name("lab1-3", "Vaccines");
        if (otherHasSameRule) {
            lab.add("Vaccines outside -30..-15");
        }
        lab.undoRetire("Sera");
        lab.reads("lab1-2", 0);
        lab.reads("lab1-3", 0);
        assertEquals(otherHasSameRule ? List.of("lab1-2", "lab1-3") : List.of("lab1-2"), lab.raised());
    }
}
