package sensornet.base.json;

import java.io.IOException;
import java.io.Reader;
import org.apache.commons.io.function.IOIntSupplier;

/**
 * Feeds text to Gson in small pieces, because Gson reports neither its position nor whether a string had quotes. It also disguises what
 * devices print for a failed probe, such as {@code N/A} or nothing at all, so that Gson reads it as a word and keeps the other values.
 */
final class GsonInput extends Reader {
    /** Outside a string, Gson would take these for comments, separators or quotes. */
    private static final String SIGNS = "/\\#;='";
    /** A sign is moved by this much, into the private use area. The character itself stands for an empty value. */
    private static final char MASK = '\ue000';

    private final IOIntSupplier text;
    private long count;
    private int last;
    private boolean isLastHeldBack;
    private boolean isInString;
    private boolean isEscaped;
    private boolean awaitsValue;

    GsonInput(IOIntSupplier text) {
        this.text = text;
    }

    /** Returns an unquoted word as the text has it. */
    static String unmasked(String word) {
        String original = word;
        for (int i = 0; i < SIGNS.length(); i++) {
            original = original.replace((char) (MASK + SIGNS.charAt(i)), SIGNS.charAt(i));
        }
        return original.charAt(0) == MASK ? "" : original;
    }

    /** Returns the number of characters that were taken from the text. */
    long count() {
        return count;
    }

    boolean endedWithQuote() {
        return last == '"';
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int n = 0;
        for (int c = next(); c >= 0; c = next()) {
            buffer[offset + n++] = (char) c;
            if (n == length || endsPiece(c)) {
                break;
            }
        }
        return n == 0 ? -1 : n;
    }

    private int next() throws IOException {
        if (isLastHeldBack) {
            isLastHeldBack = false;
            return last;
        }
        last = text.getAsInt();
        count += last < 0 ? 0 : 1;
        if (isInString) {
            isInString = isEscaped || last != '"';
            isEscaped = !isEscaped && last == '\\';
            return last;
        }
        if (last <= ' ') {
            return last;
        }
        isInString = last == '"';
        isLastHeldBack = awaitsValue && (last == ',' || last == '}');
        awaitsValue = last == ':';
        if (isLastHeldBack) {
            return MASK;
        }
        return SIGNS.indexOf(last) < 0 ? last : MASK + last;
    }

    private static boolean endsPiece(int c) {
        return switch (c) {
            case '"', ',', '{', '}', ']' -> true;
            default -> false;
        };
    }

    @Override
    public void close() {
        // The caller owns the text.
    }
}
