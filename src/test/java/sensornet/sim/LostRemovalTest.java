package sensornet.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook.Outcome;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.logbook.LogbookFile;

/** The line that removes a rule rots while its host runs, and the host's partner never had it. The rule must stay removed (A1). */
@Tag("long")
class LostRemovalTest {
    private final ScenarioGroup group = ScenarioGroup.withLogbook(1, "A", "B");

    private SimLogbook logbookOf(String host) {
        return group.sim.logbooks.of(group.host(host));
    }

    private void confirm(Edit edit) {
        List<Outcome> outcome = group.sim.logbooks.append(group.host("A"), edit);
        group.await("an outcome", () -> !outcome.isEmpty());
        assertThat(outcome).containsExactly(Outcome.CONFIRMED);
    }

    private void damage(String actions) {
        MemoryDisk disk = group.sim.logbooks.disk(group.host("A"));
        byte[] bytes = disk.content(LogbookFile.NAME);
        for (String action : actions.split(" ")) {
            bytes[new String(bytes, StandardCharsets.US_ASCII).indexOf("|" + action + "|rule|old|") + 1] ^= 1;
        }
        disk.rot(LogbookFile.NAME, bytes);
    }

    @ParameterizedTest
    @CsvSource({"false, remove", "true, remove", "true, put", "true, put remove"})
    void ruleStaysRemovedOnBothHosts(boolean partnerHasTheRule, String damagedLines) throws IOException {
        group.withNineRows(partnerHasTheRule ? new String[] {"A", "B"} : new String[] {"A"});
        confirm(Edit.put("rule", "kept", Map.of()));
        confirm(Edit.put("rule", "old", Map.of()));
        if (partnerHasTheRule) {
            group.crash("B");
            group.awaitView("A");
        }
        confirm(Edit.remove("rule", "old"));
        damage(damagedLines);
        group.start("B");
        group.awaitView("A", "B");
        group.run(11_000); // The invariant logbook-caught-up does not expect a repair while B is still catching up.
        logbookOf("A").repair();
        group.run(30_000);
        group.crash("A");
        group.start("A");
        group.awaitView("A", "B");
        for (String host : List.of("A", "B")) {
            assertThat(logbookOf(host).logbook.all("rule")).as(host).extracting(rule -> rule.key()).containsExactly("kept");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"put", "remove", "put remove"})
    void removalIsNotRepeatedIfThePartnerHasIt(String damagedLines) throws IOException {
        group.withNineRows("A", "B");
        confirm(Edit.put("rule", "old", Map.of()));
        confirm(Edit.remove("rule", "old"));
        group.run(11_000);
        damage(damagedLines);
        logbookOf("A").repair();
        group.run(30_000);
        String file = new String(group.sim.logbooks.disk(group.host("A")).content(LogbookFile.NAME), StandardCharsets.US_ASCII);
        assertThat(file).containsOnlyOnce("|put|rule|old|").containsOnlyOnce("|remove|rule|old|");
    }
}
