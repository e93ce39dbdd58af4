package sensornet.cli.setup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.ByteOrderMark;

/**
 * A file of {@code NAME=VALUE} lines, read as systemd reads an {@code EnvironmentFile}. Immutable. A change keeps every other byte, in
 * whatever encoding the owner wrote comments.
 */
final class EnvFile {
    static final EnvFile EMPTY = new EnvFile("");
    private static final int MAX_BYTES = 256 * 1024;
    private static final String BLANKS = " \t";
    private static final String LINE_ENDS = "\r\n";

    /** One {@code NAME=VALUE} statement. It spans the bytes from {@code start} to {@code end} (exclusive), without the line end. */
    private record Assignment(String name, String value, int line, int start, int end) {
    }

    /** The file's content decoded as ISO 8859-1, so that each char is exactly one byte. */
    private final String text;
    private final List<Assignment> assignments = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    /** The line number of the assignment whose quote is never closed, or 0 if all quotes are closed. */
    private int unclosedQuoteLine;

    private EnvFile(String text) {
        this.text = text;
        Map<String, Integer> seen = new HashMap<>();
        int line = 1;
        int at = 0;
        while (at < text.length()) {
            int end = Math.min(text.length(), parseStatement(at, line) + 1);
            line += (int) text.substring(at, end).chars().filter(c -> c == '\n').count();
            at = end;
        }
        for (Assignment each : assignments) {
            Integer before = seen.put(each.name(), each.line());
            if (before != null) {
                warnings.add(each.name() + " is given twice, in lines " + before + " and " + each.line()
                        + ", and only the last counts: keep one line, with commas between several values");
            }
        }
    }

    static EnvFile of(byte[] bytes) {
        return new EnvFile(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    /** Reads and parses the file. A missing file is treated as empty. */
    static EnvFile read(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        } catch (NoSuchFileException e) {
            return EMPTY;
        } catch (IOException e) {
            throw ConfigFiles.failure("read", file, e);
        }
        if (bytes.length > MAX_BYTES) {
            throw new IOException(file + " is larger than " + MAX_BYTES / 1024 + " KiB, which is too large for an options file:"
                    + " move it away");
        }
        EnvFile read = of(bytes);
        if (read.text.indexOf(0) >= 0) {
            throw new IOException(file + " is not plain text, so the service cannot read it: save it as UTF-8");
        }
        if (read.unclosedQuoteLine > 0) {
            throw new IOException(file + ": the quote in line " + read.unclosedQuoteLine + " is never closed: add the closing quote");
        }
        return read;
    }

    /** Parses one statement and returns its end offset. Warnings do not quote the line, because it may contain a password. */
    private int parseStatement(int start, int line) {
        int end = start;
        while (end < text.length() && !isAt(end, LINE_ENDS)) {
            end++;
        }
        String first = text.substring(start, end);
        int equals = first.indexOf('=');
        if (first.isBlank() || "#;".indexOf(first.strip().charAt(0)) >= 0) {
            return end;
        }
        StringBuilder value = new StringBuilder();
        end = equals < 0 ? end : parseValue(start + equals + 1, value, line);
        String name = first.substring(0, Math.max(0, equals)).strip();
        if (name.matches("[A-Za-z_]\\w*")) {
            String decoded = new String(value.toString().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
            assignments.add(new Assignment(name, decoded, line, start, end));
        } else {
            warnings.add("line " + line + " is ignored by the service: " + remedy(first, name));
        }
        return end;
    }

    private static String remedy(String ignoredLine, String name) {
        if (name.startsWith("export ")) {
            return "remove the word export";
        }
        if (ignoredLine.startsWith(new String(ByteOrderMark.UTF_8.getBytes(), StandardCharsets.ISO_8859_1))) {
            return "save the file without a byte order mark";
        }
        return "write NAME=VALUE";
    }

    /**
     * Parses a value into {@code value} and returns its end offset. Unlike in a shell, quotes are special only before the first unquoted
     * character, and # does not start a comment.
     */
    private int parseValue(int start, StringBuilder value, int line) {
        int at = start;
        while (isAt(at, BLANKS + "'\"")) {
            at = isAt(at, BLANKS) ? at + 1 : parseQuoted(at, value, line);
        }
        int length = value.length();
        for (; at < text.length() && !isAt(at, LINE_ENDS); at++) {
            boolean escaped = isAt(at, "\\");
            at += escaped ? 1 : 0;
            if (at < text.length() && !isAt(at, LINE_ENDS)) {
                value.append(text.charAt(at));
            }
            length = escaped || !isAt(at, BLANKS) ? value.length() : length;
        }
        value.setLength(length);
        return Math.min(at, text.length());
    }

    private int parseQuoted(int start, StringBuilder value, int line) {
        char quote = text.charAt(start);
        for (int at = start + 1; at < text.length(); at++) {
            if (text.charAt(at) == quote) {
                return at + 1;
            }
            boolean escaped = quote == '"' && isAt(at, "\\") && isAt(at + 1, "\"\\`$\n");
            at += escaped ? 1 : 0;
            if (!escaped || !isAt(at, "\n")) {
                value.append(text.charAt(at));
            }
        }
        unclosedQuoteLine = line;
        return text.length();
    }

    private boolean isAt(int at, String characters) {
        return at < text.length() && characters.indexOf(text.charAt(at)) >= 0;
    }

    /** Returns the variables by name. If a name is assigned several times, the last value wins. */
    Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        assignments.forEach(each -> values.put(each.name(), each.value()));
        return values;
    }

    /** Returns a warning, with a suggested fix, for each malformed line and each duplicate assignment. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Returns this file with the variable set, by replacing its last assignment or appending a new one. */
    EnvFile with(String name, String value) {
        Assignment last = assignments.stream().filter(each -> each.name().equals(name)).reduce((a, b) -> b).orElse(null);
        if (value.equals(last == null ? "" : last.value())) {
            return this;
        }
        String line = new String((name + "=" + quote(value)).getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        if (last != null) {
            return new EnvFile(text.substring(0, last.start()) + line + text.substring(last.end()));
        }
        String ended = text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
        // The blank line stops a trailing backslash from continuing into the new assignment.
        return new EnvFile(ended + (ended.endsWith("\\\n") ? "\n" : "") + line + "\n");
    }

    /** Quotes the value, if necessary, so that both systemd and a shell read it unchanged. */
    static String quote(String value) {
        if (value.matches("[\\w./:@,=+%-]*")) {
            return value;
        }
        return value.contains("'") ? '"' + value.replaceAll("[\"\\\\`$]", "\\\\$0") + '"' : "'" + value + "'";
    }

    byte[] bytes() {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
