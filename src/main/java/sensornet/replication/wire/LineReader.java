package sensornet.replication.wire;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sensornet.model.Entries;
import sensornet.model.GroupOptions;
import sensornet.model.IdRange;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Run;
import sensornet.model.Standing;
import sensornet.model.View;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.model.ViewSpan;
import sensornet.model.payload.Ids;
import sensornet.model.payload.Payload;
import sensornet.model.payload.Scan;

/**
 * A cursor over one line {@code WORD:field field field}. Each public method reads whole fields. If they are malformed it
 * throws {@link WireException}, and nothing else. It accepts only the one spelling that {@link LineWriter} writes (no
 * leading zeros, no second space), so a valid line is written again in the same way. Not thread-safe.
 */
public final class LineReader {
    private static final int END = -1;
    private static final int MAX_WORD = 32;
    /** An identity has an id, a slash and up to 16 hex digits. */
    private static final int MAX_IDENTITY = Ids.MAX_LENGTH + 1 + 16;

    private final byte[] buf;
    private final int limit;
    private final Payload parser;
    private final KnownIdentities known;
    private int pos;
    private boolean inFields;
    private int payloadCount;
    private boolean payloadsHaveFurther;
    private byte[] layout;
    private int layoutEnd;

    /**
     * @param parser is reused for the payloads; null to make a new one
     * @param known has the identities of earlier lines, and gets those of this line; null to parse each identity
     */
    LineReader(byte[] buf, int off, int len, Payload parser, KnownIdentities known) {
        this.parser = parser;
        this.known = known;
        this.buf = buf;
        this.pos = off;
        this.limit = off + len;
    }

    public String word() throws WireException {
        int start = pos;
        while (pos < limit && buf[pos] != ':') {
            pos++;
        }
        check(pos - start <= MAX_WORD, "unknown word");
        return ascii(start);
    }

    /** Checks that nothing follows. */
    public void end() throws WireException {
        check(pos == limit, "something after the last field");
    }

    /** {@code 0 .. 10^17}. */
    public long number() throws WireException {
        separator();
        return rawNumber();
    }

    /** {@code 1 .. 10^17}. */
    public long positive() throws WireException {
        separator();
        return rawPositive();
    }

    public int integer() throws WireException {
        long n = number();
        check(n <= Integer.MAX_VALUE, "number too large");
        return (int) n;
    }

    /** The last field. It is left out if its value is {@code usual}. */
    public long numberOr(long usual) throws WireException {
        if (pos == limit) {
            return usual;
        }
        long n = number();
        check(n != usual, "a field that is to be left out");
        return n;
    }

    /** As {@link #numberOr}, for a smaller number. */
    public int integerOr(int usual) throws WireException {
        long n = numberOr(usual);
        check(n <= Integer.MAX_VALUE, "number too large");
        return (int) n;
    }

    /** The last field: 1, or left out. */
    public boolean isSet() throws WireException {
        long n = numberOr(0);
        check(n <= 1, "not 1 where only 1 has a meaning");
        return n == 1;
    }

    public long hex() throws WireException {
        separator();
        return rawHex();
    }

    public String id() throws WireException {
        separator();
        return rawId();
    }

    public boolean either(String ifTrue, String ifFalse) throws WireException {
        String word = name();
        check(word.equals(ifTrue) || word.equals(ifFalse), "unknown word in a field");
        return word.equals(ifTrue);
    }

    public <E extends Enum<E>> E constant(E[] values) throws WireException {
        String word = name();
        for (E value : values) {
            if (value.name().equals(word)) {
                return value;
            }
        }
        throw new WireException("unknown constant");
    }

    /** The rest of the line. */
    public String text() throws WireException {
        separator();
        String s;
        try {
            s = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(buf, pos, limit - pos)).toString();
        } catch (CharacterCodingException e) {
            throw new WireException("not UTF-8");
        }
        pos = limit;
        check(s.length() <= Grammar.MAX_TEXT, "text too long");
        check(s.codePoints().noneMatch(Character::isISOControl), "control character in a text");
        return s;
    }

    public Identity identity() throws WireException {
        separator();
        return rawIdentity();
    }

    /** Any view id, including {@link ViewId#NONE}. */
    public ViewId view() throws WireException {
        separator();
        return rawView();
    }

    /** Any view id except {@link ViewId#NONE}. */
    public ViewId realView() throws WireException {
        return real(view());
    }

    public Member member() throws WireException {
        separator();
        return rawMember();
    }

    public Member memberOrNone() throws WireException {
        separator();
        return none() ? null : rawMember();
    }

    public List<String> ids() throws WireException {
        return list(this::rawId);
    }

    public List<ViewSpan> spans() throws WireException {
        return list(this::rawSpan);
    }

    public List<IdRange> ranges() throws WireException {
        return list(() -> {
            long origin = rawHex();
            expect(':');
            long first = rawPositive();
            expect('.');
            expect('.');
            long last = rawNumber();
            check(last >= first, "range ends before it begins");
            return new IdRange(origin, first, last);
        });
    }

    /** Texts that another layer reads. */
    public List<String> tokens() throws WireException {
        return list(() -> {
            int start = pos;
            while (Grammar.inToken(peek())) {
                pos++;
            }
            check(pos > start && buf[start] != '-', "not a token");
            return ascii(start);
        });
    }

    public Standing standing() throws WireException {
        return new Standing(view(), number());
    }

    public GroupOptions options() throws WireException {
        return new GroupOptions(integer(), id(), number(), number());
    }

    public View wholeView() throws WireException {
        ViewId id = realView();
        boolean quorate = either("quorate", "small");
        View view = new View(id, list(this::rawMember), quorate);
        check(view.leaderMember() != null, "view without its leader");
        Set<String> ids = new HashSet<>();
        for (Member m : view.members()) {
            check(ids.add(m.id()), "member twice in a view");
        }
        return view;
    }

    public ViewMark mark() throws WireException {
        return new ViewMark(realView(), positive());
    }

    public Entries entries() throws WireException {
        return new Entries(positive(), run());
    }

    public Map<Identity, Long> counters() throws WireException {
        Map<Identity, Long> lastOf = new LinkedHashMap<>();
        for (Map.Entry<Identity, Long> each : list(this::rawCounter)) {
            check(lastOf.put(each.getKey(), each.getValue()) == null, "origin twice");
        }
        return lastOf;
    }

    private Map.Entry<Identity, Long> rawCounter() throws WireException {
        Identity origin = rawIdentity();
        expect(':');
        return Map.entry(origin, rawPositive());
    }

    /** A copy of the payloads, which have the form of readings. {@link #runOf} or {@link #run} checks their number. */
    public byte[] payloads() throws WireException {
        separator();
        int start = pos;
        Payload payload = parser != null ? parser : new Payload();
        payloadCount = 0;
        payloadsHaveFurther = false;
        // Queues count only the bytes of payloads. So a layout that would add more than a quarter is not kept.
        layout = new byte[(limit - pos) / 4];
        layoutEnd = 0;
        while (skip(payload)) {
            pos++;
        }
        layout = layoutEnd <= layout.length ? Arrays.copyOf(layout, layoutEnd) : null;
        check(pos - start <= Run.MAX_BYTES, "too many bytes of payloads");
        return Arrays.copyOfRange(buf, start, pos);
    }

    /** Skips a payload. True if a separator comes next. */
    private boolean skip(Payload payload) throws WireException {
        if (payload.read(buf, pos, limit) < 0) {
            throw new WireException(payload.fault());
        }
        pos = payload.end();
        payloadCount++;
        layoutEnd = payload.saveLayout(layout, layoutEnd);
        payloadsHaveFurther |= payload.further() > 0;
        return peek() == Payload.SEPARATOR;
    }

    /** Reads the header that follows payloads which were just read. */
    public Run runOf(byte[] payloads) throws WireException {
        return checked(new Run(identity(), positive(), integer(), payloads, payloadsHaveFurther, layout));
    }

    /** Reads a header and the payloads after it. */
    public Run run() throws WireException {
        return checked(new Run(identity(), positive(), integer(), payloads(), payloadsHaveFurther, layout));
    }

    private Run checked(Run run) throws WireException {
        check(run.count() == payloadCount, "count is not the number of payloads");
        return run;
    }

    private ViewSpan rawSpan() throws WireException {
        ViewId id = real(rawView());
        expect(':');
        long first = rawPositive();
        expect('.');
        expect('.');
        long end = rawNumber();
        check(end >= first - 1, "span ends before it begins");
        return new ViewSpan(id, first, end);
    }

    private Member rawMember() throws WireException {
        Identity identity = rawIdentity();
        expect('@');
        boolean bracketed = peek() == '[';
        String host = bracketed ? bracketedHost() : rawHost(false);
        expect(':');
        long port = rawNumber();
        check(Grammar.isPort(port), "port out of range");
        return new Member(identity, host, (int) port);
    }

    private String bracketedHost() throws WireException {
        expect('[');
        String host = rawHost(true);
        check(host.indexOf(':') >= 0, "brackets without IPv6");
        expect(']');
        return host;
    }

    private String rawHost(boolean colons) throws WireException {
        int start = pos;
        while (Grammar.inHost(peek()) && (colons || peek() != ':')) {
            pos++;
        }
        check(pos > start && pos - start <= Grammar.MAX_HOST, "not a host");
        return ascii(start);
    }

    private ViewId rawView() throws WireException {
        long epoch = rawNumber();
        expect('/');
        if (epoch > 0) {
            return new ViewId(epoch, rawIdentity());
        }
        expect('-');
        expect('/');
        expect('0');
        return ViewId.NONE;
    }

    private static ViewId real(ViewId id) throws WireException {
        check(!id.isNone(), "no view");
        return id;
    }

    /** Only an identity that ends its field is remembered, so a known text never stands for the start of a longer one. */
    private Identity rawIdentity() throws WireException {
        if (known == null) {
            return parseIdentity();
        }
        int start = pos;
        int end = Scan.indexOf(buf, start, Math.min(limit, start + MAX_IDENTITY + 1), (byte) ' ');
        Identity identity = known.get(buf, start, end);
        if (identity != null) {
            pos = end;
            return identity;
        }
        identity = parseIdentity();
        if (pos == end) {
            known.put(buf, start, end, identity);
        }
        return identity;
    }

    private Identity parseIdentity() throws WireException {
        String id = rawId();
        expect('/');
        return new Identity(id, rawHex());
    }

    private String rawId() throws WireException {
        int start = pos;
        pos = Ids.end(buf, pos, limit);
        check(pos > start, "not an id");
        return ascii(start);
    }

    private long rawPositive() throws WireException {
        long n = rawNumber();
        check(n > 0, "0 where numbers begin with 1");
        return n;
    }

    private long rawNumber() throws WireException {
        int start = pos;
        long n = 0;
        for (int digit; (digit = digit(10)) >= 0; pos++) {
            check(pos - start < 19, "number too large");
            n = n * 10 + digit;
        }
        checkDigits(start);
        check(n >= 0 && n <= Grammar.MAX_NUMBER, "number too large");
        return n;
    }

    private long rawHex() throws WireException {
        int start = pos;
        long n = 0;
        for (int digit; (digit = digit(16)) >= 0; pos++) {
            check(pos - start < 16, "number too large");
            n = n << 4 | digit;
        }
        checkDigits(start);
        return n;
    }

    /** The value of the digit at the cursor, in lower case, or -1. */
    private int digit(int radix) {
        int c = peek();
        int value = c >= '0' && c <= '9' ? c - '0' : c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
        return value < radix ? value : -1;
    }

    private void checkDigits(int start) throws WireException {
        check(pos > start, "not a number");
        check(pos == start + 1 || buf[start] != '0', "leading zero");
    }

    private interface Item<T> {
        T read() throws WireException;
    }

    private <T> List<T> list(Item<T> item) throws WireException {
        separator();
        List<T> items = new ArrayList<>();
        if (none()) {
            return items;
        }
        items.add(item.read());
        while (peek() == ',') {
            pos++;
            check(items.size() < Grammar.MAX_LIST, "list too long");
            items.add(item.read());
        }
        return items;
    }

    /** Reads the mark for "nothing", if it is there. No id begins with it. */
    private boolean none() {
        if (peek() != '-') {
            return false;
        }
        pos++;
        return true;
    }

    private String name() throws WireException {
        separator();
        int start = pos;
        while (Ids.isInside(peek())) {
            pos++;
        }
        check(pos - start <= MAX_WORD, "word too long");
        return ascii(start);
    }

    private void separator() throws WireException {
        expect(inFields ? ' ' : ':');
        inFields = true;
    }

    private void expect(char c) throws WireException {
        check(peek() == c, "a field is missing or malformed");
        pos++;
    }

    private int peek() {
        return pos < limit ? buf[pos] : END;
    }

    @SuppressWarnings("deprecation") // the same as ISO 8859-1; the constructor for all character sets takes long to compile
    private String ascii(int start) {
        return new String(buf, 0, start, pos - start);
    }

    private static void check(boolean fine, String reason) throws WireException {
        if (!fine) {
            throw new WireException(reason);
        }
    }
}
