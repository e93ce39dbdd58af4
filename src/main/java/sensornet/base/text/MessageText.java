package sensornet.base.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.base.Internal;

/** Makes text fit a message. */
@Internal
public final class MessageText {
    /** Room for the line that counts what was left out. */
    private static final int RESERVE = 60;
    private static final Pattern MORE = Pattern.compile("\\.\\.\\. and (\\d{1,9}) more: see the page, or peer alarm list");

    private MessageText() {
    }

    /** One line of valid Unicode with at most {@code limit} chars. */
    public static String line(String text, int limit) {
        StringBuilder line = new StringBuilder();
        text.codePoints().limit(limit + 1L).forEach(c -> line.appendCodePoint(switch (Character.getType(c)) {
            case Character.CONTROL, Character.SURROGATE, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> ' ';
            default -> c;
        }));
        if (line.length() <= limit) {
            return line.toString();
        }
        return line.substring(0, Character.isLowSurrogate(line.charAt(limit - 3)) ? limit - 4 : limit - 3) + "...";
    }

    /** The first lines, and one that counts the rest. Services count bytes or characters; a limit in bytes of UTF-8 fits both. */
    public static List<String> fit(List<String> all, int maxBytes) {
        if (String.join("\n", all).getBytes(UTF_8).length <= maxBytes) {
            return all;
        }
        List<String> lines = new ArrayList<>();
        int room = maxBytes - RESERVE;
        for (String whole : all) {
            String line = whole;
            while (lines.isEmpty() && line.getBytes(UTF_8).length >= room) {
                line = line(line, line.length() * 9 / 10);
            }
            room -= line.getBytes(UTF_8).length + 1;
            if (room < 0) {
                lines.add(more(all.size() - lines.size(), all.get(all.size() - 1)));
                break;
            }
            lines.add(line);
        }
        return lines;
    }

    /** The line that counts the lines left out. The {@code last} of them may be such a count, of an earlier cut. */
    public static String more(int lines, String last) {
        Matcher earlier = MORE.matcher(last);
        return "... and " + (earlier.matches() ? lines - 1 + Integer.parseInt(earlier.group(1)) : lines)
                + " more: see the page, or peer alarm list";
    }
}
