package sensornet.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;
import sensornet.tls.GroupKey;

class LinkDeskTest {
    private static final GroupKey KEY = GroupKey.parse("sensornet-key-" + "07".repeat(32) + "-1d979eda").get(0);

    private final MemoryLogbooks logbooks = new MemoryLogbooks(() -> 0);
    private final Logbook logbook = logbooks.host("a");
    private final LinkDesk desk = new LinkDesk(logbook, List.of(KEY), () -> List.of("failed"));

    private void apply(List<Edit> edits) {
        logbook.append("maria", edits, outcome -> { });
    }

    private Optional<LinkPass> pass(String token) {
        return LinkPass.of(token, logbook, List.of(KEY));
    }

    /** Phones store their tokens, so later releases must read this entry and derive these tokens. */
    @Test
    void storedLinkKeepsItsToken() {
        apply(List.of(Edit.put("link", "salt", Map.of("name", "Anna"))));
        assertThat(pass("33ee42ec2e98903ae0f3720c9fee4284")).hasValueSatisfying(pass -> assertTrue(pass.allowsChanges()));
        assertThat(pass("e000bfdbaa329117b890e9cc23e49afd")).hasValueSatisfying(pass -> assertFalse(pass.allowsChanges()));
        assertThat(pass(KEY.viewToken())).isEmpty();
    }

    @Test
    void onlyTheRevocationOfALinkWithTheSharedTokenSaysThatItsHolderCanStillView() {
        apply(List.of(Edit.put("link", "salt", Map.of("name", "Anna"))));
        apply(desk.add("Ben").edits());
        assertThat(desk.revoke("Anna").warning()).startsWith("\nWarning: ").contains("can still view", "replace the key");
        assertEquals("", desk.revoke("Ben").warning());
    }

    @Test
    void thirtyFirstLinkIsRefusedButExistingOnesAreStillShown() {
        for (int n = 1; n <= 30; n++) {
            apply(desk.add("Person" + n).edits());
        }
        assertThatIllegalArgumentException().isThrownBy(() -> desk.add("Anna")).withMessageContaining("at most 30");
        assertEquals(List.of(), desk.add("person7").edits());
        apply(desk.revoke("Person7").edits());
        assertThat(desk.obstacle()).isEmpty();
    }

    @Test
    void linkThatChangedWithTheKeyIsNotCalledTheExistingOne() {
        apply(desk.add("Anna").edits());
        LinkDesk withNewKey = new LinkDesk(logbook, List.of(GroupKey.random()), List::of);
        assertEquals("This is the link for Anna.", withNewKey.add("anna").text());
    }

    @Test
    void revocationNamesHostsThatAreOffOrHaveFailedButNotRetiredOnes() {
        logbooks.view("a", "b");
        List.of("a", "b", "off", "retired").forEach(host -> apply(List.of(Edit.put("host.permanent", host, Map.of()))));
        apply(List.of(Edit.put("retire", "retired", Map.of())));
        assertThat(desk.absenceWarning()).startsWith("\nWarning: ").contains(" on failed, off, until");
    }
}
