package sensornet.replication.logbook;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import sensornet.model.payload.Ids;

/**
 * The canonical encoding of an event, in the file and on the wire: {@code
 * id|clock|time|host|author|action|kind|key|replaces|name=value|...}. It is printable ASCII without spaces or commas, since users' text is
 * percent-encoded, with {@code +} for a space.
 */
public final class EventText {
    /** The maximum encoded length. It exceeds the longest valid event, and is below the wire protocol's line limit. */
    public static final int MAX_LENGTH = 32_768;
    /** The maximum value of a counter, logical clock or time. The wire protocol has the same limit. */
    static final long MAX_NUMBER = 100_000_000_000_000_000L;
    private static final int FIXED_PARTS = 9;
    private static final String ESCAPED = "%+,|";
    private static final String HEX = "0123456789ABCDEF";

    private EventText() {
    }

    public static String encode(LogbookEvent event) {
        StringBuilder out = new StringBuilder(256).append(event.id()).append('|').append(event.clock()).append('|')
                .append(event.timeMs()).append('|').append(event.host()).append('|');
        escape(event.author(), out).append('|').append(event.action().name().toLowerCase(Locale.ROOT)).append('|').append(event.kind());
        escape(event.key(), out.append('|')).append('|');
        for (int i = 0; i < event.replaces().size(); i++) {
            out.append(i == 0 ? "" : ";").append(event.replaces().get(i));
        }
        event.fields().forEach((name, value) -> escape(value, out.append('|').append(name).append('=')));
        return out.toString();
    }

    /** @throws IllegalArgumentException unless the text is exactly what {@link #encode} produces for some event */
    public static LogbookEvent decode(String text) {
        check(text.length() <= MAX_LENGTH, "too long");
        List<String> parts = List.of(text.split("\\|", -1));
        check(parts.size() >= FIXED_PARTS, "a part is missing");
        check(Ids.isId(parts.get(3)), "not a peer id");
        List<EventId> replaces = new ArrayList<>();
        for (String id : parts.get(8).isEmpty() ? List.<String>of() : List.of(parts.get(8).split(";"))) {
            replaces.add(id(id));
        }
        check(replaces.size() <= LogbookEvent.MAX_REPLACES, "it replaces too many");
        Map<String, String> fields = new HashMap<>();
        for (String field : parts.subList(FIXED_PARTS, parts.size())) {
            int equals = field.indexOf('=');
            check(equals > 0, "a field without a name");
            fields.put(field.substring(0, equals), unescape(field.substring(equals + 1)));
        }
        Edit edit = new Edit(Edit.Action.valueOf(parts.get(5).toUpperCase(Locale.ROOT)), parts.get(6), unescape(parts.get(7)), fields);
        LogbookEvent event = new LogbookEvent(id(parts.get(0)), number(parts.get(1), 1), number(parts.get(2), 0), parts.get(3),
                unescape(parts.get(4)), replaces, edit);
        check(encode(event).equals(text), "not the one spelling"); // The round trip also detects bad escapes and bad UTF-8.
        return event;
    }

    private static EventId id(String text) {
        int dash = text.indexOf('-');
        check(dash > 0, "not an event id");
        return new EventId(Long.parseUnsignedLong(text.substring(0, dash), 16), number(text.substring(dash + 1), 1));
    }

    private static long number(String text, long min) {
        long number = Long.parseLong(text);
        check(number >= min && number <= MAX_NUMBER, "a number out of range");
        return number;
    }

    private static StringBuilder escape(String text, StringBuilder out) {
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            if (b == ' ') {
                out.append('+');
            } else if (b > ' ' && b < 0x7f && ESCAPED.indexOf(b) < 0) {
                out.append((char) b);
            } else {
                out.append('%').append(HEX.charAt(b >> 4 & 0xf)).append(HEX.charAt(b & 0xf));
            }
        }
        return out;
    }

    private static String unescape(String text) {
        if (text.indexOf('%') < 0) {
            return text.replace('+', ' ');
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '%') {
                check(i + 2 < text.length(), "half an escape");
                bytes.write(Integer.parseInt(text, i + 1, i + 3, 16));
                i += 2;
            } else {
                bytes.write(c == '+' ? ' ' : c);
            }
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static void check(boolean valid, String reason) {
        if (!valid) {
            throw new IllegalArgumentException("not a logbook event: " + reason);
        }
    }
}
