package sensornet.http.mdns;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;

/** Fuzz target: whatever comes to port 5353. */
public final class DnsFuzz {
    static final String NAME = "lab.local";
    static final Claimant HOST = new Claimant(0xc0a8070a, "open/9999");
    /** Asks for the pointer of x.local, and then for the address of LAB.local, whose last label is a pointer. */
    static final byte[] QUESTIONS = HexFormat.of().parseHex("123400000002000000000000" + "0178056c6f63616c00000c0001"
            + "034c4142c00e00018001");

    private DnsFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] packet) {
        if (DnsPacket.read(ByteBuffer.wrap(packet), NAME) instanceof DnsPacket.Question question) {
            byte[] answer = assertDoesNotThrow(() -> DnsPacket.unicastAnswer(NAME, HOST, question));
            if (DnsPacket.read(ByteBuffer.wrap(answer), NAME) instanceof DnsPacket.Question) {
                throw new AssertionError("two members would answer each other for ever");
            }
        }
    }

    public static List<byte[]> seeds() {
        return assertDoesNotThrow(() -> List.of(QUESTIONS.clone(), DnsPacket.answer(NAME, HOST), DnsPacket.probe(NAME, HOST)));
    }
}
