package sensornet.monitor.alarm.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Splits a rule into words for the parser. A quoted name is one word, in which a doubled quote is a literal quote. */
final class RuleTokenizer {
    private static final String OPENING = "\"'\u201c\u201e";
    /** The closing quote for each character of {@link #OPENING}. Phone keyboards insert curly quotes automatically. */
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

    /** Returns an upcoming word in lower case (0 is the next word), or "" if it is missing or quoted and so not a keyword. */
    String peek(int ahead) {
        Word word = next + ahead < words.size() ? words.get(next + ahead) : null;
        return word == null || word.isQuoted() ? "" : word.text().toLowerCase(Locale.ROOT);
    }

    /** Consumes and returns the next word. If none is left, the error asks the user to add {@code wanted}. */
    String take(String wanted) throws RuleException {
        if (!hasNext()) {
            throw new RuleException("the rule " + (next == 0 ? "is empty" : "ends after " + words.get(next - 1).written()) + ": add "
                    + wanted);
        }
        return words.get(next++).text();
    }

    int remaining() {
        return words.size() - next;
    }

    void extendLast(String ending) {
        Word word = words.get(next - 1);
        words.set(next - 1, new Word(word.text() + ending, word.text() + ending, false));
    }

    /** Consumes a comma-separated list, which may have a space after each comma, and returns it without those spaces. */
    String takeList(String wanted) throws RuleException {
        StringBuilder list = new StringBuilder(take(wanted));
        while (list.charAt(list.length() - 1) == ',') {
            list.append(take(wanted));
        }
        return list.toString();
    }

    /** Consumes the name at the start of the rule, which may be several unquoted words, and returns the rest of the rule. */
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
