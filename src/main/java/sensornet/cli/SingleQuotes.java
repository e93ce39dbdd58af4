package sensornet.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** cmd.exe knows no single quotes: it passes them on, and splits what they enclose at its blanks. This joins the pieces again. */
final class SingleQuotes {
    /** A quote opens at the start of a word, or after {@code --option=} or {@code ID=}. Any other is an apostrophe. */
    private static final Pattern OPENING = Pattern.compile("([^\\s']*=)?'(.*)", Pattern.DOTALL);

    private SingleQuotes() {
    }

    /** Words whose quote is never closed stay as they are. */
    static List<String> join(List<String> words) {
        List<String> joined = new ArrayList<>();
        int at = 0;
        while (at < words.size()) {
            Matcher opening = OPENING.matcher(words.get(at));
            List<String> inside = opening.matches() ? enclosed(opening.group(2), words.subList(at + 1, words.size())) : List.of();
            joined.add(inside.isEmpty() ? words.get(at) : Objects.toString(opening.group(1), "") + String.join(" ", inside));
            at += Math.max(1, inside.size());
        }
        return joined;
    }

    /** The words up to the closing quote; none if there is no such quote. */
    private static List<String> enclosed(String first, List<String> following) {
        if (first.contains(" ") && first.contains("'")) {
            return List.of(); // the shell has kept it together, so the quotes are part of the text
        }
        List<String> inside = new ArrayList<>();
        for (int i = 0; i <= following.size(); i++) {
            String word = i == 0 ? first : following.get(i - 1);
            boolean closes = word.endsWith("'");
            String text = closes ? word.substring(0, word.length() - 1) : word;
            inside.add(text.contains(" ") ? '"' + text + '"' : text); // only double quotes keep a blank in a word; Java removed them
            if (closes) {
                return inside;
            }
        }
        return List.of();
    }
}
