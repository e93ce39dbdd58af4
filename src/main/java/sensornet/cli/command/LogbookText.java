package sensornet.cli.command;

import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import sensornet.base.json.JsonReader;
import sensornet.replication.logbook.Edit;

/** Formats a logbook event of any kind as one terminal line: time, author, kind and description. */
final class LogbookText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssxxx", Locale.ROOT);

    /** Selects the events to show. A filter sees every event in order, and may keep state. */
    @FunctionalInterface
    interface Filter {
        boolean accept(Map<?, ?> event, Map<?, ?> fields);
    }

    private LogbookText() {
    }

    /**
     * Returns the event's line, or empty if the filter rejects the event.
     *
     * @throws IOException if the JSON is not an event
     */
    static Optional<String> of(String json, ZoneId zone, Filter filter) throws IOException {
        try {
            if (JsonReader.read(json) instanceof Map<?, ?> event && event.get("fields") instanceof Map<?, ?> fields) {
                boolean isShown = filter.accept(event, fields);
                if (!isShown) {
                    return Optional.empty();
                }
                String time = TIME.format(Instant.parse(text(event, "time")).atZone(zone));
                String who = text(event, "author").isEmpty() ? text(event, "host") : text(event, "author");
                return Optional.of(escaped(String.format(Locale.ROOT, "%s  %-16s  %-14s  %s", time, who, text(event, "kind"),
                        describe(event, fields))));
            }
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IOException("the answer is not a logbook: is that a peer's HTTP port?", e);
        }
        throw new IOException("the answer is not a logbook: is that a peer's HTTP port?");
    }

    private static String describe(Map<?, ?> event, Map<?, ?> fields) {
        if (!text(fields, Edit.SUMMARY).isEmpty()) {
            return text(fields, Edit.SUMMARY);
        }
        StringJoiner details = new StringJoiner(", ", ": ", "").setEmptyValue("");
        fields.forEach((name, value) -> details.add(name + " \"" + value + "\""));
        return text(event, "key") + (text(event, "action").equals("remove") ? " removed" : "") + details;
    }

    static String text(Map<?, ?> object, String name) {
        return object.get(name) instanceof String text ? text : "";
    }

    /** Applies JSON escapes to characters that could control a terminal, start a new line or change the text direction. */
    static String escaped(String text) {
        StringBuilder out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean breaksLine = c == 0x2028 || c == 0x2029;
            if (Character.isISOControl(c) || breaksLine || setsDirection(c)) {
                out.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                out.append(c);
            }
        }
        return out.toString();
    }

    /** Returns whether the character is a Unicode bidirectional embedding, override or isolate control. */
    private static boolean setsDirection(char c) {
        return (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
    }
}
