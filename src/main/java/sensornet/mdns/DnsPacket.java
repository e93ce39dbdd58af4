package sensornet.mdns;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** What a DNS packet means for one name, and the answer for that name. */
sealed interface DnsPacket {
    /** Seconds. Short, so that clients which miss an announcement soon ask again. */
    int TTL = 5;
    int TYPE_A = 1;
    int TYPE_AAAA = 28;
    int TYPE_NSEC = 47;
    int TYPE_ANY = 255;
    int CLASS_IN = 1;
    /** In the class of a record: it replaces what clients remember. */
    int CACHE_FLUSH = 0x8000;
    int RESPONSE = 0x8000;
    int AUTHORITATIVE = 0x0400;
    int OPCODE = 0x7800;
    int MAX_NAME = 255;

    /** Somebody asks for the address of the name. */
    record Question(int id, int type) implements DnsPacket {
    }

    /** Somebody has told an address of the name. */
    record Answer() implements DnsPacket {
    }

    /** It is about something else, or malformed. */
    record Other() implements DnsPacket {
    }

    /** Reads from the start of the buffer to its limit. */
    static DnsPacket read(ByteBuffer in, String name) {
        try {
            int id = in.getChar();
            int flags = in.getChar();
            int questions = in.getChar();
            int answers = in.getChar();
            in.getInt();
            boolean isResponse = (flags & RESPONSE) != 0;
            for (int i = 0; (flags & OPCODE) == 0 && i < questions + (isResponse ? answers : 0); i++) {
                boolean isOurs = readName(in).equalsIgnoreCase(name);
                int type = in.getChar();
                in.getChar();
                if (i >= questions) {
                    boolean isGoodbye = in.getInt() == 0;
                    int length = in.getChar();
                    in.position(in.position() + length);
                    if (isOurs && type == TYPE_A && !isGoodbye) {
                        return new Answer();
                    }
                } else if (isOurs && !isResponse && (type == TYPE_A || type == TYPE_AAAA || type == TYPE_ANY)) {
                    return new Question(id, type);
                }
            }
            return new Other();
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException malformed) {
            return new Other();
        }
    }

    /** Follows compression pointers. The bound on the steps ends a loop of them. */
    private static String readName(ByteBuffer in) {
        StringBuilder name = new StringBuilder();
        ByteBuffer at = in;
        for (int steps = 0; steps < MAX_NAME && name.length() <= MAX_NAME; steps++) {
            int length = at.get() & 0xff;
            if (length == 0) {
                return name.toString();
            }
            if (length >= 0xc0) {
                int target = (length & 0x3f) << 8 | at.get() & 0xff;
                at = in.duplicate().position(target);
            } else {
                byte[] label = new byte[length];
                at.get(label);
                name.append(name.isEmpty() ? "" : ".").append(new String(label, StandardCharsets.ISO_8859_1));
            }
        }
        throw new IllegalArgumentException("a name without an end");
    }

    /**
     * The answer. Its NSEC record says that there is no IPv6 address, for which clients would otherwise wait.
     *
     * @param address four bytes
     * @param oneShot the question of a simple resolver, which wants it repeated in the answer; null for a multicast answer
     */
    static byte[] answer(String name, byte[] address, Question oneShot) {
        ByteBuffer out = ByteBuffer.allocate(4 * MAX_NAME + 64);
        byte[] labels = labels(name);
        boolean multicast = oneShot == null;
        boolean hasAddress = multicast || oneShot.type() != TYPE_AAAA;
        out.putChar((char) (multicast ? 0 : oneShot.id())).putChar((char) (RESPONSE | AUTHORITATIVE));
        out.putChar((char) (multicast ? 0 : 1)).putChar((char) (hasAddress ? 1 : 0)).putChar((char) 0).putChar((char) (multicast ? 1 : 0));
        if (!multicast) {
            out.put(labels).putChar((char) oneShot.type()).putChar((char) CLASS_IN);
        }
        char recordClass = (char) (multicast ? CLASS_IN | CACHE_FLUSH : CLASS_IN);
        if (hasAddress) {
            out.put(labels).putChar((char) TYPE_A).putChar(recordClass).putInt(TTL).putChar((char) address.length).put(address);
        }
        if (multicast) {
            byte[] onlyTypeA = {0, 1, 0x40};
            out.put(labels).putChar((char) TYPE_NSEC).putChar(recordClass).putInt(TTL).putChar((char) (labels.length + onlyTypeA.length))
                    .put(labels).put(onlyTypeA);
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private static byte[] labels(String name) {
        ByteBuffer out = ByteBuffer.allocate(name.length() + 2);
        for (String label : name.split("\\.")) {
            out.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
        }
        return out.array();
    }
}
