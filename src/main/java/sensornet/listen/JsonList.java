package sensornet.listen;

import java.util.regex.Pattern;

/** Converts a JSON array of objects to one object per line, without building a parse tree for a large batch. */
final class JsonList {
    private static final Pattern START = Pattern.compile("\\s*+\\[\\s*+\\{");

    private JsonList() {
    }

    static boolean is(String text) {
        return START.matcher(text).lookingAt();
    }

    /** Splits the array into lines. Only its outer structure is checked here; the line parser validates each object. */
    static String lines(String text) {
        String list = text.strip();
        StringBuilder lines = new StringBuilder(list.length());
        int depth = 0;
        boolean inString = false;
        for (int i = 1; i < list.length() - 1; i++) {
            char c = list.charAt(i);
            if (inString && c == '\\') {
                lines.append(c).append(list.charAt(++i));
            } else if (inString || c == '"') {
                inString ^= c == '"';
                lines.append(c);
            } else if (depth == 0 && !isAllowedBetweenObjects(c)) {
                throw broken();
            } else if (depth == 0 && c == ',') {
                lines.append('\n');
            } else {
                depth += changeOfDepth(c);
                lines.append(c < ' ' ? ' ' : c); // Replace line breaks, so that each object stays on one line.
            }
        }
        if (depth != 0 || inString || !list.endsWith("]")) {
            throw broken();
        }
        return lines.toString();
    }

    private static boolean isAllowedBetweenObjects(char c) {
        return c <= ' ' || c == ',' || c == '{';
    }

    private static int changeOfDepth(char c) {
        return switch (c) {
            case '{', '[' -> 1;
            case '}', ']' -> -1;
            default -> 0;
        };
    }

    private static Rejection broken() {
        return new Rejection(400, "the body is not one whole JSON list of objects: nothing of it is recorded");
    }
}
