package sensornet.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The words of a rule, taken one by one. A name in quotes is one word; inside it, a doubled quote stands for one. */
final class RuleTokenizer {
    private static final String OPENING = "\"'\u201c\u201e";
    /** Phones type the curly ones by themselves. */
    private static final String CLOSING = "\"'\u201d\u201c";

    private record Word(String text, String written, boolean isQuoted) {
    }

    private final List<Word> words = new ArrayList<>();
    private int next;

    RuleTokenizer(String rule) throws RuleException {
        for (int i = 0; i < rule.length(); ) {
            if (isBlank(rule.charAt(i))) {
                i++;
            } else {
                i = OPENING.indexOf(rule.charAt(i)) >= 0 ? quoted(rule, i) : plain(rule, i);
            }
        }
    }

    private static boolean isBlank(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c);
    }

    private int plain(String rule, int from) {
        int end = from;
        while (end < rule.length() && !isBlank(rule.charAt(end))) {
            end++;
        }
        words.add(new Word(rule.substring(from, end), rule.substring(from, end), false));
        return end;
    }

    private int quoted(String rule, int from) throws RuleException {
        String quote = String.valueOf(CLOSING.charAt(OPENING.indexOf(rule.charAt(from))));
        int end = rule.indexOf(quote, from + 1);
        while (end >= 0 && rule.startsWith(quote, end + 1)) {
            end = rule.indexOf(quote, end + 2);
        }
        String text = end < 0 ? "" : rule.substring(from + 1, end);
        if (text.isBlank() || text.chars().anyMatch(Character::isISOControl)) {
            throw new RuleException("a name in quotes needs some text on one line, and a closing quote, as in \"Freezer 1\" above -15");
        }
        words.add(new Word(text.replace(quote + quote, quote), rule.substring(from, end + 1), true));
        return end + 1;
    }

    boolean hasNext() {
        return next < words.size();
    }

    /** The word so many places ahead, in lower case; empty if there is none, or if it is in quotes and so is no keyword. */
    String peek(int ahead) {
        Word word = next + ahead < words.size() ? words.get(next + ahead) : null;
        return word == null || word.isQuoted() ? "" : word.text().toLowerCase(Locale.ROOT);
    }

    /** @param wanted what the rule lacks if there is no further word */
    String take(String wanted) throws RuleException {
        if (!hasNext()) {
            throw new RuleException("the rule " + (next == 0 ? "is empty" : "ends after " + words.get(next - 1).written()) + ": add "
                    + wanted);
        }
        return words.get(next++).text();
    }

    /** How many words are left. */
    int left() {
        return words.size() - next;
    }

    /** Writes that behind the word that was taken last. */
    void extendLast(String ending) {
        Word word = words.get(next - 1);
        words.set(next - 1, new Word(word.text() + ending, word.text() + ending, false));
    }

    /** A list with commas, which people also write with a blank after each. */
    String takeList(String wanted) throws RuleException {
        StringBuilder list = new StringBuilder(take(wanted));
        while (list.charAt(list.length() - 1) == ',') {
            list.append(take(wanted));
        }
        return list.toString();
    }

    /** What follows the name that the rule begins with, be that one word in quotes or several without. */
    String after(String name) throws RuleException {
        for (int left = name.split(" ", -1).length; left > 0; ) {
            left -= take("a sensor").split(" ", -1).length;
        }
        return words.stream().skip(next).map(Word::written).collect(Collectors.joining(" "));
    }

    @Override
    public String toString() {
        return words.stream().map(Word::written).collect(Collectors.joining(" "));
    }
}
