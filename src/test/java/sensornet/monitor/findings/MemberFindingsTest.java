package sensornet.monitor.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.domain.health.Finding;
import sensornet.domain.health.FindingList;
import sensornet.domain.health.SilentSensor;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.View;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.status.Snapshot;
import sensornet.monitor.status.StatusSource;
import sensornet.replication.logbook.Roster;

class MemberFindingsTest {
    private static final Member SELF = new Member(Identity.drawn("a", 1), "127.0.0.1", 1);

    @ParameterizedTest
    @CsvSource({"true,true,[]", "false,true,[below_quorum]", "true,false,[catching_up]"})
    void missingQuorumOrIncompleteLogbookIsReportedAsTrouble(boolean isQuorate, boolean isCaughtUp, String expected) {
        assertEquals(expected, troubles(List.of(SELF), isQuorate, isCaughtUp).stream().map(Finding::kind).toList().toString());
    }

    @Test
    void enoughHostsWithoutAQuorumAreToldToLowerItAndNotToStartOthers() {
        Member withNewDisk = new Member(Identity.drawn("b", 1), "127.0.0.1", 2);
        assertTrue(troubles(List.of(SELF, withNewDisk), false, true).get(0).remedy().contains("run them with --quorum 1"));
        assertTrue(troubles(List.of(SELF), false, true).get(0).remedy().contains("repair the network"));
    }

    private static List<Finding> troubles(List<Member> members, boolean isQuorate, boolean isCaughtUp) {
        Snapshot state = new Snapshot(null, SELF, "g", null, null, new View(null, members, isQuorate), true, true, 2, 0, 0, 0, 0, 0,
                null, 0, List.of(), 0, 0, List.of(), null, 0, null, null, null, List.of(), null, List.of(), List.of(), null);
        Roster roster = new Roster("a", members.stream().map(Member::id).toList(), isQuorate, isCaughtUp);
        return new FindingList(MemberFindings.ofView(state, roster, "")).of(Finding.Severity.TROUBLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no address yet for --bind eth0", "eth0 is down. To use wlan0, run sudo peer setup --yes --bind wlan0"})
    void theRemedyOfAnUnreachableHostEndsWithTheCause(String cause) {
        Finding finding = MemberFindings.ofSelf("a", new StatusSource.Troubles(cause, List.of(), Set.of()), Catalog.EMPTY).get(0);
        assertEquals("check its cable or Wi-Fi, or choose its network with peer setup. Cause: " + cause, finding.remedy());
    }

    @ParameterizedTest
    @CsvSource({"follow,,true", "follow,exit code 1,false", "exec,,false"})
    void outputBufferingIsNamedAsAPossibleCauseOnlyForASilentFollowSourceWithNoError(String source, String reason, boolean isSuggested) {
        StatusSource.Troubles troubles = new StatusSource.Troubles(null, List.of(new SilentSensor("s", source, reason)), Set.of());
        assertEquals(isSuggested, MemberFindings.ofSelf("a", troubles, Catalog.EMPTY).get(0).remedy().contains("buffering"));
    }
}
