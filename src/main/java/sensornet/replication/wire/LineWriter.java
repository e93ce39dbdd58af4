package sensornet.replication.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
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
import sensornet.model.payload.Digits;
import sensornet.model.payload.Ids;

/**
 * Writes one line: {@code WORD:field field field}, without the line feed. Each public method writes whole fields and
 * returns this writer; {@link LineReader} has a counterpart with the same name. A value that no reader would accept is a
 * bug of the caller, and causes an IllegalArgumentException. Not thread-safe.
 *
 * <p>It joins no strings: Java took long to compile that, in the middle of the first flood.
 */
public final class LineWriter {
    /** Bytes that are left free for the fields after a list of spans. */
    private static final int AFTER_SPANS = 512;
    private static final byte[] NO_PAYLOADS = {};

    private byte[] text = new byte[256];
    private int length;
    private boolean inFields;
    /** Kept by reference until {@link #toLine}, so that the readings are copied only once. */
    private byte[] payloads = NO_PAYLOADS;
    private int payloadsAt;

    public LineWriter(String word) {
        put(word);
    }

    /**
     * The line; throws IllegalArgumentException if it is longer than {@link Codec#MAX_LINE}.
     *
     * @param spare how many bytes to leave free behind it
     */
    public byte[] toLine(int spare) {
        int total = length + payloads.length;
        check(total <= Codec.MAX_LINE, "line too long", total);
        byte[] line = new byte[total + spare];
        int after = payloadsAt + payloads.length;
        System.arraycopy(text, 0, line, 0, payloadsAt);
        System.arraycopy(payloads, 0, line, payloadsAt, payloads.length);
        System.arraycopy(text, payloadsAt, line, after, length - payloadsAt);
        return line;
    }

    /** Returns the bytes written so far, without payloads. */
    int length() {
        return length;
    }

    /** Goes back to an earlier {@link #length}, which must lie behind the first field and before the payloads. */
    void truncate(int earlier) {
        length = earlier;
        payloads = NO_PAYLOADS;
        payloadsAt = 0;
    }

    public LineWriter number(long n) {
        return separator().putNumber(n);
    }

    /**
     * Writes {@code n} unless it is {@code usual}. Only as the last field, or in front of another one that is left out then too: so
     * peers that do not know the field can read the line in the usual case.
     */
    public LineWriter numberUnless(long usual, long n) {
        return n == usual ? this : number(n);
    }

    public LineWriter hex(long bits) {
        return separator().putHex(bits);
    }

    /** An id, or another name of the same grammar. */
    public LineWriter id(String id) {
        return separator().putId(id);
    }

    /** A boolean as one of two words. */
    public LineWriter either(boolean value, String ifTrue, String ifFalse) {
        return field(value ? ifTrue : ifFalse);
    }

    public LineWriter constant(Enum<?> value) {
        return field(value.name());
    }

    /** A text for people, only as the last field. It is shortened if necessary, and control characters become spaces. */
    public LineWriter text(String s) {
        StringBuilder clean = new StringBuilder();
        s.codePoints().limit(Grammar.MAX_TEXT / 2)
                .map(c -> Character.isISOControl(c) ? ' ' : c).forEach(clean::appendCodePoint);
        separator();
        for (byte b : clean.toString().getBytes(StandardCharsets.UTF_8)) {
            put(b);
        }
        return this;
    }

    public LineWriter identity(Identity identity) {
        return separator().putIdentity(identity);
    }

    public LineWriter view(ViewId id) {
        return separator().putView(id);
    }

    public LineWriter member(Member member) {
        return separator().putMember(member);
    }

    public LineWriter memberOrNone(Member member) {
        return member == null ? field("-") : member(member);
    }

    public LineWriter ids(List<String> ids) {
        return list(ids, this::putId);
    }

    /** Writes the spans. If they do not fit, it writes only the newest ones. */
    public LineWriter spans(List<ViewSpan> spans) {
        int first = spans.size();
        int room = Codec.MAX_LINE - length - AFTER_SPANS;
        for (; first > 0 && spans.size() - first < Grammar.MAX_LIST; first--) {
            room -= new LineWriter(",").putSpan(spans.get(first - 1)).length;
            if (room < 0) {
                break;
            }
        }
        return list(spans.subList(first, spans.size()), this::putSpan);
    }

    public LineWriter ranges(List<IdRange> ranges) {
        return list(ranges, r -> putHex(r.origin()).put(':').putNumber(r.first()).put("..").putNumber(r.last()));
    }

    /** Texts that another layer reads. */
    public LineWriter tokens(List<String> tokens) {
        return list(tokens, token -> {
            check(!token.isEmpty() && token.charAt(0) != '-' && token.chars().allMatch(Grammar::inToken), "not a token", token);
            put(token);
        });
    }

    public LineWriter standing(Standing standing) {
        return view(standing.tag()).number(standing.last());
    }

    public LineWriter options(GroupOptions options) {
        return number(options.quorum()).id(options.priority())
                .number(options.heartbeatIntervalMs()).number(options.heartbeatTimeoutMs());
    }

    public LineWriter wholeView(View view) {
        return view(view.id()).either(view.quorate(), "quorate", "small")
                .list(view.members(), this::putMember);
    }

    public LineWriter mark(ViewMark mark) {
        return view(mark.id()).number(mark.first());
    }

    public LineWriter entries(Entries entries) {
        Run run = entries.run();
        return number(entries.first()).runHeader(run).payloads(run);
    }

    /** The highest counter of each origin. */
    public LineWriter counters(Map<Identity, Long> lastOf) {
        return list(List.copyOf(lastOf.entrySet()), e -> putIdentity(e.getKey()).put(':').putNumber(e.getValue()));
    }

    public LineWriter runHeader(Run run) {
        return identity(run.origin()).number(run.firstN()).number(run.count());
    }

    /** At most once a line. */
    public LineWriter payloads(Run run) {
        separator();
        payloads = run.payloads();
        payloadsAt = length;
        return this;
    }

    private LineWriter putNumber(long n) {
        if (n < 0 || n > Grammar.MAX_NUMBER) { // A call of check() would box every number.
            throw new IllegalArgumentException("number out of range: " + n);
        }
        room(Digits.MAX_LENGTH);
        length = Digits.decimal(text, length, n);
        return this;
    }

    private LineWriter putHex(long bits) {
        room(Digits.MAX_LENGTH);
        length = Digits.hex(text, length, bits);
        return this;
    }

    private LineWriter putId(String id) {
        check(Ids.isId(id), "not an id", id);
        return put(id);
    }

    private LineWriter putIdentity(Identity identity) {
        return putId(identity.id()).put('/').putHex(identity.incarnation());
    }

    private LineWriter putView(ViewId id) {
        return id.isNone() ? put("0/-/0") : putNumber(id.epoch()).put('/').putIdentity(id.leader());
    }

    private LineWriter putMember(Member member) {
        String host = member.host();
        check(Grammar.isHost(host), "not a host", host);
        check(Grammar.isPort(member.port()), "not a port", member.port());
        putIdentity(member.identity()).put('@');
        return (host.indexOf(':') < 0 ? put(host) : put('[').put(host).put(']')).put(':').putNumber(member.port());
    }

    private LineWriter putSpan(ViewSpan span) {
        return putView(span.id()).put(':').putNumber(span.first()).put("..").putNumber(span.end());
    }

    private <T> LineWriter list(List<T> items, Consumer<T> putItem) {
        check(items.size() <= Grammar.MAX_LIST, "list too long", items.size());
        if (items.isEmpty()) {
            return field("-");
        }
        separator();
        for (int i = 0; i < items.size(); i++) {
            if (i > 0) {
                put(',');
            }
            putItem.accept(items.get(i));
        }
        return this;
    }

    private LineWriter field(String s) {
        return separator().put(s);
    }

    private LineWriter separator() {
        put(inFields ? ' ' : ':');
        inFields = true;
        return this;
    }

    @SuppressWarnings("deprecation") // it takes the low byte of each character, which is right for ASCII
    private LineWriter put(String ascii) {
        room(ascii.length());
        ascii.getBytes(0, ascii.length(), text, length);
        length += ascii.length();
        return this;
    }

    private LineWriter put(int b) {
        room(1);
        text[length++] = (byte) b;
        return this;
    }

    private void room(int more) {
        if (length + more > text.length) {
            text = Arrays.copyOf(text, Math.max(2 * length, length + more));
        }
    }

    private static void check(boolean fine, String what, Object value) {
        if (!fine) {
            throw new IllegalArgumentException(what + ": " + value);
        }
    }
}
