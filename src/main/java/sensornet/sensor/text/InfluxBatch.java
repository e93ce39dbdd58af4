package sensornet.sensor.text;

import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Splits the body of a request in InfluxDB's line protocol into points. A point is one line, such as {@code room temp=21.5,note="ok"},
 * except that a quoted value may contain line breaks. A quoted value that has line breaks or is very long would not be recorded, so this
 * class replaces the value with {@code "..."}. The other fields of the point are kept.
 */
final class InfluxBatch implements Iterator<String> {
    /** A quoted value of this length or more is replaced, since it cannot be a number, a state or an id. */
    private static final int MAX_TEXT_LENGTH = 256;

    private final String text;
    private int at;

    InfluxBatch(String text) {
        this.text = text;
    }

    @Override
    public boolean hasNext() {
        return at < text.length();
    }

    @Override
    public String next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        StringBuilder point = new StringBuilder();
        boolean isComment = text.charAt(at) == '#';
        boolean inFields = false;
        int from = at;
        for (; at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r'; at++) {
            inFields |= text.charAt(at) == ' ' && at > from && text.charAt(at - 1) != '\\' && !isComment;
            int end = inFields && text.charAt(at) == '"' && text.charAt(at - 1) == '=' ? closingQuote() : -1;
            if (end > 0 && (end - at > MAX_TEXT_LENGTH || text.substring(at, end + 1).lines().count() > 1)) {
                point.append(text, from, at).append("\"...");
                from = end;
            }
            at = Math.max(at, end);
        }
        point.append(text, from, at);
        at += text.startsWith("\r\n", at) ? 2 : 1;
        return point.toString();
    }

    /**
     * Returns the index of the closing quote, or -1 if the next quote does not end a field. This keeps an unterminated string from
     * consuming the following points.
     */
    private int closingQuote() {
        int end = at + 1;
        while (end < text.length() && text.charAt(end) != '"') {
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        return end == text.length() - 1 || (end < text.length() && ", \r\n".indexOf(text.charAt(end + 1)) >= 0) ? end : -1;
    }
}
