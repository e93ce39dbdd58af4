package sensornet.http.mdns;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSECRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/** A received DNS packet, classified by what it says about one host name. Also encodes the answers and probes for that name. */
sealed interface DnsPacket {
    /** The records' time to live, in seconds. It is short, so that a client that misses an announcement soon asks again. */
    int TTL = 5;
    /** The bit in a DNS record's class field that makes clients replace their cached records. */
    int CACHE_FLUSH = 0x8000;
    Set<Integer> ADDRESS_QUESTIONS = Set.of(Type.A, Type.AAAA, Type.ANY);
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

    /** Parses the buffer's remaining bytes. Never throws. */
    static DnsPacket read(ByteBuffer in, String name) {
        try {
            return classify(new Message(in), Name.fromString(name, Name.root));
        } catch (IOException | RuntimeException malformed) {
            // dnsjava parses every type of record, and rejects some contents with unchecked exceptions.
            return new Other();
        }
    }

    private static DnsPacket classify(Message message, Name name) {
        if (message.getHeader().getOpcode() != Opcode.QUERY) {
            return new Other();
        }
        if (message.getHeader().getFlag(Flags.QR)) {
            List<Record> claims = recordsOf(name, message, Section.ANSWER, Section.AUTHORITY, Section.ADDITIONAL);
            return claimant(claims).<DnsPacket>map(Answer::new).orElseGet(Other::new);
        }
        // The answer section of a query holds the sender's cached answers, which are not a claim to the name.
        Optional<Claimant> prober = claimant(recordsOf(name, message, Section.AUTHORITY));
        if (prober.isPresent()) {
            return new Probe(prober.get());
        }
        for (Record question : recordsOf(name, message, Section.QUESTION)) {
            if (ADDRESS_QUESTIONS.contains(question.getType())) {
                return new Question(message.getHeader().getID(), question.getType());
            }
        }
        return new Other();
    }

    /** Ignores the records' class, because mDNS uses its top bit to flush caches and to ask for a unicast response. */
    private static List<Record> recordsOf(Name name, Message message, int... sections) {
        return IntStream.of(sections).mapToObj(message::getSection).flatMap(List::stream)
                .filter(record -> record.getName().equals(name)).toList();
    }

    /** Returns the host that the records give, if any. An address with a TTL of 0 is a goodbye and not a claim. */
    private static Optional<Claimant> claimant(List<Record> records) {
        Integer address = null;
        String mark = "";
        for (Record record : records) {
            if (record instanceof ARecord a && a.getTTL() > 0) {
                address = ByteBuffer.wrap(a.rdataToWireCanonical()).getInt();
            } else if (record instanceof TXTRecord txt) {
                String text = String.join("", txt.getStrings());
                mark = text.startsWith(MARK_PREFIX) ? text.substring(MARK_PREFIX.length()) : mark;
            }
        }
        return address == null ? Optional.empty() : Optional.of(new Claimant(address, mark));
    }

    /** Encodes a multicast answer. It has an NSEC record, so that clients do not wait for an IPv6 address. */
    static byte[] answer(String name, Claimant self) throws TextParseException {
        Name owner = Name.fromString(name, Name.root);
        int flushing = DClass.IN | CACHE_FLUSH;
        Message message = response(0);
        message.addRecord(address(owner, flushing, self), Section.ANSWER);
        message.addRecord(new TXTRecord(owner, flushing, TTL, MARK_PREFIX + self.mark()), Section.ADDITIONAL);
        message.addRecord(new NSECRecord(owner, flushing, TTL, owner, new int[] {Type.A, Type.TXT}), Section.ADDITIONAL);
        return message.toWire();
    }

    /** Encodes the answer to a simple resolver, which expects its question repeated, and does not know the cache-flush bit. */
    static byte[] unicastAnswer(String name, Claimant self, Question question) throws TextParseException {
        Name owner = Name.fromString(name, Name.root);
        Message message = response(question.id());
        message.addRecord(Record.newRecord(owner, question.type(), DClass.IN), Section.QUESTION);
        if (question.type() != Type.AAAA) {
            message.addRecord(address(owner, DClass.IN, self), Section.ANSWER);
        }
        return message.toWire();
    }

    /**
     * Encodes a probe, the query that checks whether the name is free. It requests a multicast answer, because the system's mDNS daemon
     * (Avahi) shares the port, and a unicast answer might be delivered only to that daemon.
     */
    static byte[] probe(String name, Claimant self) throws TextParseException {
        Name owner = Name.fromString(name, Name.root);
        Message message = new Message(0);
        message.addRecord(Record.newRecord(owner, Type.ANY, DClass.IN), Section.QUESTION);
        message.addRecord(address(owner, DClass.IN, self), Section.AUTHORITY);
        message.addRecord(new TXTRecord(owner, DClass.IN, TTL, MARK_PREFIX + self.mark()), Section.AUTHORITY);
        return message.toWire();
    }

    private static Message response(int id) {
        Message message = new Message(id);
        message.getHeader().setFlag(Flags.QR);
        message.getHeader().setFlag(Flags.AA);
        return message;
    }

    private static Record address(Name owner, int recordClass, Claimant self) {
        return new ARecord(owner, recordClass, TTL, ByteBuffer.allocate(Integer.BYTES).putInt(self.address()).array());
    }
}
