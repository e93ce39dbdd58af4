package sensornet.mdns;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GroupNameTest {
    private static DnsPacket read(byte[] packet, String name) {
        return DnsPacket.read(ByteBuffer.wrap(packet), name);
    }

    @Test
    void dnsQuestionIsFoundAmongOthersDespiteUpperCaseAndNameCompression() {
        assertEquals(new DnsPacket.Question(0x1234, DnsPacket.TYPE_A), read(DnsFuzz.QUESTIONS, "lab.local"));
        assertEquals(new DnsPacket.Other(), read(DnsFuzz.QUESTIONS, "x.local"));
    }

    @Test
    void dnsAnswerAndProbePacketsRoundTrip() {
        assertEquals(new DnsPacket.Answer(DnsFuzz.HOST), read(DnsPacket.answer("lab.local", DnsFuzz.HOST, null), "lab.local"));
        assertEquals(new DnsPacket.Probe(DnsFuzz.HOST), read(DnsPacket.probe("lab.local", DnsFuzz.HOST), "lab.local"));
    }

    @Test
    void packetWithASelfReferencingNamePointerIsIgnored() {
        assertEquals(new DnsPacket.Other(), read(HexFormat.of().parseHex("000000000001000000000000c00c00010001"), "lab.local"));
    }

    @Test
    void parsingRandomlyDamagedDnsPacketsDoesNotThrow() {
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            byte[] seed = DnsFuzz.seeds().get(i % 3);
            byte[] packet = Arrays.copyOf(seed, 1 + random.nextInt(seed.length + 4));
            packet[random.nextInt(packet.length)] = (byte) random.nextInt();
            assertDoesNotThrow(() -> DnsFuzz.fuzzerTestOneInput(packet), () -> HexFormat.of().formatHex(packet));
        }
    }

    @Test
    void secondMemberAnswersAfterADelayUnlessAnotherMemberHasAnswered() {
        ResponseScheduler second = new ResponseScheduler();
        second.onQuestion(0);
        assertEquals(ResponseScheduler.NEVER, second.due(), "it is in no view");
        second.onView(1, 0);
        second.onMemberAnswer();
        assertFalse(second.takeTurn(1_000));
        second.onQuestion(2_000);
        assertFalse(second.takeTurn(2_000));
        assertTrue(second.takeTurn(2_000 + ResponseScheduler.PER_RANK_MS));
    }

    @Test
    void firstMemberAnswersAtOnceButIsRateLimited() {
        ResponseScheduler first = new ResponseScheduler();
        first.onView(0, 0);
        assertTrue(first.takeTurn(0));
        first.onQuestion(1);
        assertEquals(ResponseScheduler.MIN_GAP_MS, first.due());
    }
}
