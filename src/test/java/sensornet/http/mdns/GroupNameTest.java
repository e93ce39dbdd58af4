package sensornet.http.mdns;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Type;

class GroupNameTest {
    private static final String LAB_LOCAL = "036c6162056c6f63616c00";
    /** The rest of a DNS record after its class: the TTL, the length and the data. */
    private static final String ADDRESS = "00000005" + "0004" + "c0a8070a";
    private static final String MARK = "00000005" + "0014" + "1373656e736f726e65743d6f70656e2f39393939";

    private static DnsPacket readHex(String packet) {
        return read(HexFormat.of().parseHex(packet), "lab.local");
    }

    private static void assertBytes(String expected, byte[] packet) {
        assertEquals(expected, HexFormat.of().formatHex(packet));
    }

    private static DnsPacket read(byte[] packet, String name) {
        return DnsPacket.read(ByteBuffer.wrap(packet), name);
    }

    @Test
    void dnsQuestionIsFoundAmongOthersDespiteUpperCaseAndNameCompression() {
        assertEquals(new DnsPacket.Question(0x1234, Type.A), read(DnsFuzz.QUESTIONS, "lab.local"));
        assertEquals(new DnsPacket.Other(), read(DnsFuzz.QUESTIONS, "x.local"));
    }

    @Test
    void dnsAnswerAndProbePacketsRoundTrip() throws IOException {
        assertEquals(new DnsPacket.Answer(DnsFuzz.HOST), read(DnsPacket.answer("lab.local", DnsFuzz.HOST), "lab.local"));
        assertEquals(new DnsPacket.Probe(DnsFuzz.HOST), read(DnsPacket.probe("lab.local", DnsFuzz.HOST), "lab.local"));
    }

    @Test
    void multicastAnswerFlushesCachesAndDeniesAnIpv6Address() throws IOException {
        assertBytes("000084000000000100000002" + LAB_LOCAL + "00018001" + ADDRESS + "c00c00108001" + MARK
                + "c00c002f8001" + "000000050010" + LAB_LOCAL + "0003400080", DnsPacket.answer("lab.local", DnsFuzz.HOST));
    }

    @Test
    void unicastAnswerRepeatsTheQuestionAndHasNoCacheFlushBit() throws IOException {
        assertBytes("123484000001000100000000" + LAB_LOCAL + "00010001" + "c00c00010001" + ADDRESS,
                DnsPacket.unicastAnswer("lab.local", DnsFuzz.HOST, new DnsPacket.Question(0x1234, Type.A)));
        assertBytes("123484000001000000000000" + LAB_LOCAL + "001c0001",
                DnsPacket.unicastAnswer("lab.local", DnsFuzz.HOST, new DnsPacket.Question(0x1234, Type.AAAA)));
    }

    @Test
    void probeAsksForAMulticastAnswer() throws IOException {
        assertBytes("000000000001000000020000" + LAB_LOCAL + "00ff0001" + "c00c00010001" + ADDRESS + "c00c00100001" + MARK,
                DnsPacket.probe("lab.local", DnsFuzz.HOST));
    }

    @Test
    void cachedAnswerInAQueryIsNotAClaim() {
        assertEquals(new DnsPacket.Question(0, Type.A),
                readHex("000000000001000100000000" + LAB_LOCAL + "00010001" + "c00c00010001" + ADDRESS));
    }

    @Test
    void goodbyeIsNotAClaim() {
        assertEquals(new DnsPacket.Other(), readHex("000084000000000100000000" + LAB_LOCAL + "00018001" + "000000000004c0a8070a"));
    }

    @Test
    void answerIsFoundBesideAnEmptyTxtACompressedNsecAndAnEdnsOption() {
        String emptyTxt = "c00c00108001" + "000000780000";
        String compressedNsec = "c00c002f8001" + "000000780005" + "c00c000140";
        String ownerOption = "00002905a0" + "000011940012" + "0004000e0001020304050607020304050607";
        assertEquals(new DnsPacket.Answer(new Claimant(DnsFuzz.HOST.address(), "")),
                readHex("000084000000000100000003" + LAB_LOCAL + "00018001" + ADDRESS + emptyTxt + compressedNsec + ownerOption));
    }

    @Test
    void nameThatIsTooLongForDnsFailsWithAnExceptionThatTheResponderReports() {
        String name = "x".repeat(64) + ".local";
        assertEquals(new DnsPacket.Other(), read(DnsFuzz.QUESTIONS, name));
        assertThrows(IOException.class, () -> DnsPacket.probe(name, DnsFuzz.HOST));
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
