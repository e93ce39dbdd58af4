package sensornet.imports.file;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.json.JsonReader;

/** Converts JSON to a table. Accepts a sequence of objects, an array of objects, or such an array inside an object. */
final class JsonRows {
    private static final String COMMENT = "(?:\\s*+(?:#|//|```).*+)";
    private static final Pattern START = Pattern.compile(COMMENT + "*+\\s*+(?:\\[\\s*+){0,2}\\{\\s*+[\"}]");
    private static final Pattern MEMBER = Pattern.compile("\"([^\"]{1,80})\"\\s*:\\s*\"?((?<=\")[^\"]{1,80}(?=\")|-?\\d[\\d.]{0,20})");
    private static final Pattern LIST_OF_TIMES = Pattern.compile("(?i)\"(?:time|timestamp|date)s?\"\\s*+:\\s*+\\[\\s*+\"?\\d{4}[-\\d]");
    private static final Pattern LIST_OF_OBJECTS = Pattern.compile("\\[\\s*\\{");
    private static final int HEAD = 512;

    private final TextFile text;
    private final CellFile rows;
    /** The JSON text outside the row objects, up to {@link FileLimits#LINE} characters. Its members become the table's remarks. */
    private final StringBuilder envelope = new StringBuilder();

    JsonRows(TextFile text, CellFile rows) {
        this.text = text;
        this.rows = rows;
    }

    static boolean isJson(TextFile text) throws IOException {
        return START.matcher(head(text, HEAD)).lookingAt();
    }

    private static String head(TextFile text, int length) throws IOException {
        StringBuilder head = new StringBuilder();
        try (TextFile.Cursor start = text.open()) {
            for (int c = start.read(); c >= 0 && head.length() < length; c = start.read()) {
                head.append((char) c);
            }
        }
        return text.decode(head.toString()).strip();
    }

    Sheet read() throws IOException {
        String head = head(text, FileLimits.LINE).replaceFirst('^' + COMMENT + "{0,50}+\\s*+", "");
        List<String> lines = head.lines().filter(each -> !each.isBlank()).limit(2).map(String::strip).toList();
        boolean isLines = lines.size() == 2 && lines.stream().allMatch(each -> each.startsWith("{")) && !opensList(lines);
        if (!isLines && LIST_OF_TIMES.matcher(head).find() && !LIST_OF_OBJECTS.matcher(head).find()) {
            throw new UnreadableFile("this JSON has a list for each column: export CSV, or JSON with one object for each reading");
        }
        boolean isList = !isLines && (head.startsWith("[") || wrapsList());
        try (TextFile.Cursor all = text.open()) {
            if (isLines) {
                long line = 1;
                for (String each = all.next(); each != null; each = all.next(), line++) {
                    String object = each.strip();
                    add(line, object.endsWith(",") ? object.substring(0, object.length() - 1) : object);
                }
            } else {
                addObjects(new Pass(all), isList);
            }
        }
        Map<String, String> metadata = new HashMap<>();
        List<String> remarks = new ArrayList<>();
        for (Matcher member = MEMBER.matcher(text.decode(envelope.toString())); member.find();) {
            metadata.put(member.group(1), member.group(2));
            remarks.add(member.group(1) + ": " + member.group(2));
        }
        // ThingSpeak gives the names of field1, field2 and so on before the array.
        List<String> titles = rows.titles().stream().map(key -> key.matches("field\\d") ? metadata.getOrDefault(key, key) : key).toList();
        return Sheet.titled(() -> text.encoding() + ", JSON", rows, titles, remarks);
    }

    /** Returns whether the first of two lines opens an array that the second continues, so the first is not a row by itself. */
    private boolean opensList(List<String> lines) throws IOException {
        return !lines.get(0).endsWith("}") && LIST_OF_OBJECTS.matcher(String.join("", lines)).find() && wrapsList();
    }

    /** Whether the file is one object with a list of objects in it. */
    private boolean wrapsList() throws IOException {
        try (TextFile.Cursor start = text.open()) {
            Pass pass = new Pass(start);
            pass.skipToObject();
            String first = pass.object();
            if (first == null) {
                return true; // The object is too long to be one reading, so assume that it wraps a list.
            }
            boolean hasSecond = pass.skipToObject();
            return !hasSecond && LIST_OF_OBJECTS.matcher(first).find();
        }
    }

    /** @param inList whether only array elements become rows, and not the objects that enclose the array */
    private void addObjects(Pass pass, boolean inList) throws IOException {
        int previous = ' '; // the last non-whitespace character
        boolean quoted = false;
        for (int c = pass.next(); c >= 0; c = pass.next()) {
            boolean mayBeginRow = !inList || previous == '[' || previous == ',';
            if (c == '{' && !quoted && mayBeginRow) {
                addObject(pass);
                previous = '}';
                continue;
            }
            if (envelope.length() < FileLimits.LINE) {
                envelope.append((char) c);
            }
            quoted ^= c == '"' && previous != '\\';
            if (c == '\\' && previous == '\\') {
                previous = '/'; // An escaped backslash must not escape the next character.
            } else if (!Character.isWhitespace(c)) {
                previous = c;
            }
        }
    }

    private void addObject(Pass pass) throws IOException {
        long first = pass.line;
        String object = pass.object();
        if (object == null) {
            throw new UnreadableFile("the JSON object in line " + first + " is longer than " + FileLimits.LINE
                    + " characters: export one object for each reading");
        }
        add(first, text.decode(object));
    }

    /** Adds a JSON object as a row. Text that is not a valid object becomes a row without cells, so that it is still counted. */
    private void add(long line, String object) throws IOException {
        if (object.isEmpty()) {
            return;
        }
        Map<String, String> values = new LinkedHashMap<>();
        try {
            flatten("", JsonReader.read(object, digits -> digits), values);
        } catch (IllegalArgumentException e) {
            values.clear();
        }
        rows.add(line, values);
    }

    private static void flatten(String path, Object value, Map<String, String> into) {
        if (value instanceof Map<?, ?> object) {
            object.forEach((name, inner) -> flatten(path.isEmpty() ? name.toString() : path + '.' + name, inner, into));
        } else if (value != null && !path.isEmpty()) {
            into.put(path, value instanceof List ? "a list" : value.toString());
        }
    }

    /** Reads the file character by character, and tracks the line number. */
    private static final class Pass {
        private final TextFile.Cursor cursor;
        private long line = 1;

        Pass(TextFile.Cursor cursor) {
            this.cursor = cursor;
        }

        /** Returns the next character, or -1 at the end of the file. */
        int next() throws IOException {
            int c = cursor.read();
            line += c == '\n' ? 1 : 0;
            return c;
        }

        /** Skips past the next opening brace. Returns false if there is none. */
        boolean skipToObject() throws IOException {
            int c = next();
            while (c >= 0 && c != '{') {
                c = next();
            }
            return c >= 0;
        }

        /** Returns the object whose opening brace was just read, or null if it is too long. At the end of the file it may be incomplete. */
        String object() throws IOException {
            StringBuilder object = new StringBuilder("{");
            boolean quoted = false;
            boolean escaped = false;
            for (int depth = 1; depth > 0;) {
                int c = next();
                if (c < 0) {
                    break;
                }
                if (object.append((char) c).length() > FileLimits.LINE) {
                    return null;
                }
                quoted ^= c == '"' && !escaped;
                escaped = quoted && c == '\\' && !escaped;
                if (!quoted && c == '{') {
                    depth++;
                } else if (!quoted && c == '}') {
                    depth--;
                }
            }
            return object.toString();
        }
    }
}
