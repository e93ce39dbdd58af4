package sensornet.replication.logbook;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The content of a logbook event. If a limit is exceeded, the constructor throws IllegalArgumentException with a one-line message for the
 * user.
 *
 * @param kind the type of entry, such as {@code rule}: 1-32 characters from {@code a-z 0-9 _ . -}, beginning with a letter
 * @param key any text of up to {@link #MAX_KEY} characters
 * @param fields up to {@link #MAX_FIELDS} texts of up to {@link #MAX_TEXT} characters each; their names have the same syntax as a kind
 */
public record Edit(Action action, String kind, String key, Map<String, String> fields) {
    public static final int MAX_KEY = 1_000;
    public static final int MAX_TEXT = 2_000;
    public static final int MAX_FIELDS = 32;
    /** The maximum combined size of the key, field names and field values, in UTF-8 bytes. */
    public static final int MAX_BYTES = 8_192;
    /** The name of the field with a human-readable sentence, which {@code peer logbook} prints instead of the other fields. */
    public static final String SUMMARY = "summary";
    private static final int MAX_NAME = 32;

    /** What an event does to the state of its kind and key. */
    public enum Action {
        /** Sets the value. */
        PUT,
        /** Removes the values that its author had seen. The key then takes no memory. */
        REMOVE,
        /** Changes no value. The event appears only in the logbook's history. */
        LOG
    }

    public Edit {
        Objects.requireNonNull(action);
        checkName(kind);
        if (fields.size() > MAX_FIELDS) {
            throw new IllegalArgumentException("a logbook event has " + fields.size() + " fields; the limit is " + MAX_FIELDS);
        }
        int bytes = checkText("the " + kind, key, MAX_KEY);
        for (Map.Entry<String, String> field : fields.entrySet()) {
            checkName(field.getKey());
            bytes += field.getKey().length() + checkText("the " + field.getKey(), field.getValue(), MAX_TEXT);
        }
        if (bytes > MAX_BYTES) {
            throw new IllegalArgumentException("the " + kind + " has " + bytes + " bytes of text; shorten it to " + MAX_BYTES);
        }
        fields = Collections.unmodifiableMap(new TreeMap<>(fields));
    }

    public static Edit put(String kind, String key, Map<String, String> fields) {
        return new Edit(Action.PUT, kind, key, fields);
    }

    public static Edit remove(String kind, String key) {
        return remove(kind, key, Map.of());
    }

    /** Creates a removal whose {@code fields} add details to the history, such as the reason. */
    public static Edit remove(String kind, String key, Map<String, String> fields) {
        return new Edit(Action.REMOVE, kind, key, fields);
    }

    private static void checkName(String name) {
        boolean valid = !name.isEmpty() && name.length() <= MAX_NAME;
        for (int i = 0; valid && i < name.length(); i++) { // A regex would be slow: every event is checked at startup.
            char c = name.charAt(i);
            boolean isLetter = c >= 'a' && c <= 'z';
            boolean isDigit = c >= '0' && c <= '9';
            boolean isSeparator = c == '_' || c == '.' || c == '-';
            valid = i == 0 ? isLetter : isLetter || isDigit || isSeparator;
        }
        if (!valid) {
            throw new IllegalArgumentException("the name of a logbook kind or field must have 1-32 characters from a-z 0-9 _ . -");
        }
    }

    /** Validates the text, and returns its UTF-8 size. Rejects unpaired surrogates, which would reach other hosts altered. */
    static int checkText(String what, String text, int limit) {
        if (text.length() > limit) {
            throw new IllegalArgumentException(what + " has " + text.length() + " characters; shorten it to " + limit);
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (!new String(bytes, StandardCharsets.UTF_8).equals(text)) {
            throw new IllegalArgumentException(what + " is not valid Unicode; type it again");
        }
        return bytes.length;
    }
}
