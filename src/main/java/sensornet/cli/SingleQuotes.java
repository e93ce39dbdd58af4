package sensornet.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rejoins single-quoted arguments. cmd.exe treats single quotes as ordinary characters, and splits the text at its spaces. */
final class SingleQuotes {
    /** Matches an opening quote at a word's start, or after {@code --option=} or {@code ID=}. Other quotes are apostrophes. */
    private static final Pattern OPENING = Pattern.compile("([^\\s']*=)?'(.*)", Pattern.DOTALL);

    private SingleQuotes() {
    }

    /** Joins each single-quoted run of words into one argument. Leaves the words unchanged if the quote is never closed. */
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

    /** Returns the words up to the closing quote, or an empty list if there is none. */
    private static List<String> enclosed(String first, List<String> following) {
        if (first.contains(" ") && first.contains("'")) {
            return List.of(); // The shell did not split this argument, so the quotes are part of the text.
        }
        List<String> inside = new ArrayList<>();
        for (int i = 0; i <= following.size(); i++) {
            String word = i == 0 ? first : following.get(i - 1);
            boolean closes = word.endsWith("'");
            String text = closes ? word.substring(0, word.length() - 1) : word;
            inside.add(text.contains(" ") ? '"' + text + '"' : text); // Restore the double quotes that Java removed.
            if (closes) {
                return inside;
            }
        }
        return List.of();
    }
}
