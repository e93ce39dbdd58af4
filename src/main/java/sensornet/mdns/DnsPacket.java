package sensornet.mdns;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** A received DNS packet, classified by what it says about one host name. Also encodes the answers and probes for that name. */
sealed interface DnsPacket {
    /** The records' time to live, in seconds. It is short, so that a client that misses an announcement soon asks again. */
    int TTL = 5;
    int TYPE_A = 1;
    int TYPE_TXT = 16;
    int TYPE_AAAA = 28;
    int TYPE_NSEC = 47;
    int TYPE_ANY = 255;
    int CLASS_IN = 1;
    /** The bit in a DNS record's class field that makes clients replace their cached records. */
    int CACHE_FLUSH = 0x8000;
    int RESPONSE = 0x8000;
    int AUTHORITATIVE = 0x0400;
    int OPCODE = 0x7800;
    int MAX_NAME = 255;
    /** The prefix of the TXT record that identifies the sender's group. */
    String MARK_PREFIX = "sensornet=";

    /** A query for the name's address. */
    record Question(int id, int type) implements DnsPacket {
    }

    /** A response that gives an address for the name. */
    record Answer(Claimant from) implements DnsPacket {
    }

    /** A query from a host that wants to claim the name, and checks whether it is free. */
    record Probe(Claimant from) implements DnsPacket {
    }

    /** An unrelated or malformed packet. */
    record Other() implements DnsPacket {
    }

    /** Parses the packet, which must extend from the start of the buffer to its limit. */
    static DnsPacket read(ByteBuffer in, String name) {
        try {
            int id = in.getChar();
            int flags = in.getChar();
            int questions = in.getChar();
            int answers = in.getChar();
            int authorities = in.getChar();
            int additional = in.getChar();
            DnsPacket asked = new Other();
            if ((flags & OPCODE) != 0) {
                return asked;
            }
            for (int i = 0; i < questions; i++) {
                boolean isOurs = readName(in).equalsIgnoreCase(name);
                int type = in.getChar();
                in.getChar();
                boolean asksForAddress = type == TYPE_A || type == TYPE_AAAA || type == TYPE_ANY;
                if (isOurs && asksForAddress && asked instanceof Other) {
                    asked = new Question(id, type);
                }
            }
            if ((flags & RESPONSE) != 0) {
                return readClaimant(in, name, 0, answers + authorities + additional).<DnsPacket>map(Answer::new).orElseGet(Other::new);
            }
            return readClaimant(in, name, answers, authorities).<DnsPacket>map(Probe::new).orElse(asked);
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException malformed) {
            return new Other();
        }
    }

    /**
     * Reads DNS records, and returns the host that they give for the name, if any. The first {@code skipped} records are ignored: in a
     * query, they are the sender's cached answers and not a claim to the name.
     */
    private static Optional<Claimant> readClaimant(ByteBuffer in, String name, int skipped, int records) {
        Integer address = null;
        String mark = "";
        for (int i = 0; i < skipped + records; i++) {
            boolean counts = readName(in).equalsIgnoreCase(name) && i >= skipped;
            int type = in.getChar();
            in.getChar();
            boolean isGoodbye = in.getInt() == 0;
            int length = in.getChar();
            ByteBuffer data = in.slice(in.position(), length);
            in.position(in.position() + length);
            if (counts && type == TYPE_A && !isGoodbye) {
                address = data.getInt();
            } else if (counts && type == TYPE_TXT) {
                String text = StandardCharsets.ISO_8859_1.decode(data).toString();
                mark = text.startsWith(MARK_PREFIX, 1) ? text.substring(1 + MARK_PREFIX.length()) : mark;
            }
        }
        return address == null ? Optional.empty() : Optional.of(new Claimant(address, mark));
    }

    /** Reads a DNS name, following compression pointers. The step limit guards against pointer loops. */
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
     * Encodes an answer. A multicast answer has an NSEC record, so that clients do not wait for an IPv6 address.
     *
     * @param oneShot the question of a simple resolver, which expects it repeated in the answer; null for a multicast answer
     */
    static byte[] answer(String name, Claimant self, Question oneShot) {
        ByteBuffer out = ByteBuffer.allocate(6 * MAX_NAME);
        byte[] labels = labels(name);
        boolean multicast = oneShot == null;
        boolean hasAddress = multicast || oneShot.type() != TYPE_AAAA;
        out.putChar((char) (multicast ? 0 : oneShot.id())).putChar((char) (RESPONSE | AUTHORITATIVE));
        out.putChar((char) (multicast ? 0 : 1)).putChar((char) (hasAddress ? 1 : 0)).putChar((char) 0).putChar((char) (multicast ? 2 : 0));
        if (!multicast) {
            out.put(labels).putChar((char) oneShot.type()).putChar((char) CLASS_IN);
        }
        char recordClass = (char) (multicast ? CLASS_IN | CACHE_FLUSH : CLASS_IN);
        if (hasAddress) {
            putAddress(out.put(labels), recordClass, self);
        }
        if (multicast) {
            putMark(out.put(labels), recordClass, self);
            byte[] onlyAAndTxt = {0, 3, 0x40, 0, (byte) 0x80};
            out.put(labels).putChar((char) TYPE_NSEC).putChar(recordClass).putInt(TTL).putChar((char) (labels.length + onlyAAndTxt.length))
                    .put(labels).put(onlyAAndTxt);
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    /**
     * Encodes a probe, the query that checks whether the name is free. It requests a multicast answer, because the system's mDNS daemon
     * (Avahi) shares the port, and a unicast answer might be delivered only to that daemon.
     */
    static byte[] probe(String name, Claimant self) {
        ByteBuffer out = ByteBuffer.allocate(6 * MAX_NAME);
        byte[] labels = labels(name);
        out.putInt(0).putChar((char) 1).putChar((char) 0).putChar((char) 2).putChar((char) 0);
        out.put(labels).putChar((char) TYPE_ANY).putChar((char) CLASS_IN);
        putAddress(out.put(labels), (char) CLASS_IN, self);
        putMark(out.put(labels), (char) CLASS_IN, self);
        return Arrays.copyOf(out.array(), out.position());
    }

    private static void putAddress(ByteBuffer out, char recordClass, Claimant self) {
        out.putChar((char) TYPE_A).putChar(recordClass).putInt(TTL).putChar((char) Integer.BYTES).putInt(self.address());
    }

    private static void putMark(ByteBuffer out, char recordClass, Claimant self) {
        byte[] text = (MARK_PREFIX + self.mark()).getBytes(StandardCharsets.ISO_8859_1);
        out.putChar((char) TYPE_TXT).putChar(recordClass).putInt(TTL).putChar((char) (1 + text.length)).put((byte) text.length).put(text);
    }

    private static byte[] labels(String name) {
        ByteBuffer out = ByteBuffer.allocate(name.length() + 2);
        for (String label : name.split("\\.")) {
            out.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
        }
        return out.array();
    }
}
