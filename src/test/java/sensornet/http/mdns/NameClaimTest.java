package sensornet.http.mdns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NameClaimTest {
    /** Two strangers on one link, on which a packet takes no time. The second begins so much later. */
    private static List<Integer> names(long later) {
        List<Claimant> hosts = List.of(new Claimant(0x0a000001, "a"), new Claimant(0xc0a80001, "b"));
        List<NameClaim> claims = List.of(new NameClaim(), new NameClaim());
        claims.get(0).probe(1, 0);
        claims.get(1).probe(1, later);
        for (long now = 0; now < 10_000; now += 10) {
            for (int i = 0; i < 2; i++) {
                NameClaim own = claims.get(i);
                NameClaim other = claims.get(1 - i);
                if (own.step(now) == NameClaim.Step.PROBE && own.number() == other.number()) {
                    other.onStrangersProbe(hosts.get(1 - i), hosts.get(i), now);
                    if (other.isHeld()) {
                        own.onStrangersAnswer(now);
                    }
                }
            }
        }
        return claims.stream().filter(NameClaim::isHeld).map(NameClaim::number).toList();
    }

    @Test
    void firstClaimantKeepsTheNameAndTheHigherAddressWinsATie() {
        assertEquals(List.of(1, 2), names(3_000));
        assertEquals(List.of(2, 1), names(0));
    }

    @Test
    void conflictingMdnsAnswerSuspendsAnAnnouncedNameWithoutChoosingANewOne() {
        NameClaim claim = new NameClaim();
        claim.probe(1, 0);
        assertEquals("[PROBE, PROBE, PROBE, ANNOUNCE]", Stream.of(250, 500, 750, 1_000).map(claim::step).toList().toString());
        claim.onStrangersAnswer(2_000);
        claim.onStrangersAnswer(2_001);
        assertFalse(claim.isHeld());
        assertEquals(1, claim.number());
    }

    @Test
    void storedNameIsRestoredOnlyForTheSameGroup(@TempDir Path dir) {
        new KeptName("lab", 2, "10.0.0.1").write(dir);
        assertEquals("lab-2.local", KeptName.read(dir, "lab").name());
        assertEquals("ship.local", KeptName.read(dir, "ship").name());
    }
}
