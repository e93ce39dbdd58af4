package sensornet.sensor.imports.file;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.commons.io.function.IOSupplier;
import sensornet.base.json.JsonReader;

/** Converts JSON to a table. Accepts a sequence of objects, an array of objects, or such an array inside an object. */
final class JsonRows {
    private static final String COMMENT = "(?:\\s*+(?:#|//|```).*+)";
    private static final Pattern START = Pattern.compile(COMMENT + "*+\\s*+(?:\\[\\s*+){0,2}\\{\\s*+[\"}]");
    private static final Pattern LIST_OF_TIMES = Pattern.compile("(?i)\"(?:time|timestamp|date)s?\"\\s*+:\\s*+\\[\\s*+\"?\\d{4}[-\\d]");
    private static final Pattern LIST_OF_OBJECTS = Pattern.compile("\\[\\s*\\{");
    private static final Pattern MEMBER = Pattern.compile("\"([^\"]++)\"\\s*+:\\s*+\"?([^\"\\r\\n,]++)");
    private static final int HEAD = 512;
    private static final int MAX_REMARKS = 5_000;
    private static final int MAX_REMARK_LENGTH = 80;

    private final TextFile text;
    private final CellFile rows;
    /** The members outside the row objects. */
    private final Map<String, String> metadata = new HashMap<>();
    private final List<String> remarks = new ArrayList<>();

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
        return head.toString().strip();
    }

    Sheet read() throws IOException {
        String start = head(text, FileLimits.LINE);
        String head = start.replaceFirst('^' + COMMENT + "{0,50}+\\s*+", "");
        String comments = start.substring(0, start.length() - head.length());
        MEMBER.matcher(comments).results().forEach(member -> remark(member.group(1), member.group(2)));
        List<String> lines = head.lines().filter(each -> !each.isBlank()).limit(2).map(String::strip).toList();
        boolean isLines = lines.size() == 2 && lines.stream().allMatch(each -> each.startsWith("{")) && !opensList(lines, head);
        if (!isLines && LIST_OF_TIMES.matcher(head).find() && !LIST_OF_OBJECTS.matcher(head).find()) {
            throw new UnreadableFile("this JSON has a list for each column: export CSV, or JSON with one object for each reading");
        }
        try (TextFile.Cursor all = text.open()) {
            if (isLines) {
                addLines(all);
            } else if (!head.startsWith("[") && wrapsList(head)) {
                addWrapped(new Pass(all));
            } else {
                addObjects(new Pass(all));
            }
        }
        // ThingSpeak gives the names of field1, field2 and so on before the array.
        List<String> titles = rows.titles().stream().map(key -> key.matches("field\\d") ? metadata.getOrDefault(key, key) : key).toList();
        return Sheet.titled(() -> text.encoding() + ", JSON", rows, titles, remarks);
    }

    /** Returns whether the first of two lines opens an array that the second continues, so the first is not a row by itself. */
    private boolean opensList(List<String> lines, String head) throws IOException {
        return !lines.get(0).endsWith("}") && LIST_OF_OBJECTS.matcher(String.join("", lines)).find() && wrapsList(head);
    }

    /** Whether the file is one object with a list of objects in it. */
    private boolean wrapsList(String head) throws IOException {
        try (TextFile.Cursor start = text.open()) {
            Pass pass = new Pass(start);
            pass.skipTo('{');
            pass.object();
            return !pass.skipTo('{') && LIST_OF_OBJECTS.matcher(head).find();
        } catch (UnreadableFile e) {
            return true; // The object is too long to be one reading, so assume that it wraps a list.
        }
    }

    private void addLines(TextFile.Cursor all) throws IOException {
        long line = 1;
        for (String each = all.next(); each != null; each = all.next(), line++) {
            String object = each.strip();
            if (!object.isEmpty()) {
                add(line, parsed(object.endsWith(",") ? object.substring(0, object.length() - 1) : object));
            }
        }
    }

    private static Object parsed(String line) {
        try {
            return JsonReader.read(line, digits -> digits);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Ignores the text between the objects, because a logger that appends to an array rarely gets its commas and brackets right. */
    private void addObjects(Pass pass) throws IOException {
        while (pass.skipTo('{')) {
            add(pass.firstLine, pass.object());
        }
    }

    private void addWrapped(Pass pass) throws IOException {
        try {
            while (pass.skipTo('{')) {
                JsonReader.visitNext(pass::read, pass);
            }
        } catch (IllegalArgumentException e) {
            long line = pass.cursor.line();
            if (pass.skipTo('"')) { // More rows or the unit may follow, and Gson cannot continue.
                throw invalid(line, e);
            }
            if (pass.depth > 0) {
                add(line, null); // The file is cut off.
            }
        }
    }

    private static UnreadableFile invalid(long line, Exception cause) {
        return new UnreadableFile("the JSON in line " + line + " is not valid: correct it, or export the file again", cause);
    }

    private void remark(String name, String value) {
        if (isRemark(name) && isRemark(value) && remarks.size() < MAX_REMARKS) {
            metadata.put(name, value);
            remarks.add(name + ": " + value);
        }
    }

    private static boolean isRemark(String part) {
        return !part.isEmpty() && part.length() <= MAX_REMARK_LENGTH;
    }

    /** Adds a row. Anything but an object becomes a row without cells, so that it is still counted. */
    private void add(long line, Object object) throws IOException {
        Map<String, String> values = new LinkedHashMap<>();
        flatten("", object, values);
        rows.add(line, values);
    }

    private static void flatten(String path, Object value, Map<String, String> into) {
        if (value instanceof Map<?, ?> object) {
            object.forEach((name, inner) -> flatten(path.isEmpty() ? name.toString() : path + '.' + name, inner, into));
        } else if (value != null && !path.isEmpty()) {
            into.put(path, value instanceof List ? "a list" : value.toString());
        }
    }

    /** Reads the file once, and limits the length of each object. */
    private final class Pass implements JsonReader.Visitor {
        private final TextFile.Cursor cursor;
        private long firstLine;
        private int length;
        /** The number of open braces, which shows where a damaged object ends. */
        private int depth;
        private boolean isInString;
        private boolean isEscaped;

        Pass(TextFile.Cursor cursor) {
            this.cursor = cursor;
        }

        void restartLimit() {
            firstLine = cursor.line();
            length = 0;
        }

        /** Returns false if the character does not come again. A brace inside a string does not count. */
        boolean skipTo(char wanted) throws IOException {
            while (cursor.peek() >= 0 && (cursor.peek() != wanted || (wanted == '{' && isInString))) {
                trackString(cursor.read());
            }
            restartLimit();
            return cursor.peek() >= 0;
        }

        /** Returns the next object, or skips it and returns null if it is damaged or cut off. */
        Object object() throws IOException {
            depth = 0;
            isInString = false;
            try {
                return JsonReader.next(this::read);
            } catch (IllegalArgumentException e) {
                boolean hasSkippedAnObject = false;
                while (depth > 0 && cursor.peek() >= 0) {
                    hasSkippedAnObject |= read() == '}';
                }
                if (depth > 0 && hasSkippedAnObject) { // The object never ends, so all later rows would count as one damaged row.
                    throw invalid(firstLine, e);
                }
                return null;
            }
        }

        @Override
        public void element(IOSupplier<Object> object) throws IOException {
            restartLimit();
            add(firstLine, object.get());
            restartLimit();
        }

        @Override
        public void other(String name, Object value) {
            restartLimit();
            if (value instanceof String string) {
                remark(name, string);
            }
        }

        int read() throws IOException {
            if (++length > FileLimits.LINE) {
                throw new UnreadableFile("the JSON object in line " + firstLine + " is longer than " + FileLimits.LINE
                        + " characters: export one object for each reading");
            }
            int c = cursor.read();
            trackString(c);
            depth += c == '{' && !isInString ? 1 : 0;
            depth -= c == '}' && !isInString ? 1 : 0;
            return c;
        }

        private void trackString(int c) {
            isInString ^= c == '"' && !isEscaped;
            isInString &= c != '\n'; // A damaged row may lack its closing quote.
            isEscaped = isInString && c == '\\' && !isEscaped;
        }
    }
}
