package sensornet.base.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import sensornet.base.Internal;

/** Finds the name that somebody meant. */
@Internal
public final class NearestWord {
    private static final int FEW_ERRORS = 2;
    private static final int LETTERS_PER_ERROR = 3;

    private NearestWord() {
    }

    /** The name that the fewest edits lead to, however many. Case and the stars of a pattern do not count. */
    public static Optional<String> of(String typed, Collection<String> names) {
        String wanted = typed.replace("*", "").toLowerCase(Locale.ROOT);
        return names.stream().min(Comparator.<String>comparingInt(name -> {
            String lower = name.toLowerCase(Locale.ROOT);
            int edits = edits(wanted, lower);
            return wanted.length() > FEW_ERRORS && lower.contains(wanted) ? Math.min(edits, FEW_ERRORS) : edits;
        }).thenComparing(Comparator.naturalOrder()));
    }

    /** The end of a refusal, if a word is a slip of the finger away; otherwise empty. */
    public static String hint(String typed, Collection<String> words) {
        return of(typed, words).filter(w -> typed.length() > FEW_ERRORS
                        && edits(typed.toLowerCase(Locale.ROOT), w.toLowerCase(Locale.ROOT)) <= FEW_ERRORS)
                .map(w -> "; did you mean " + w + "?").orElse("");
    }

    /** The word that is a slip of the finger away, or begins like the text. Both are compared {@linkplain #plain plainly}. */
    public static Optional<String> completing(String typed, Collection<String> words) {
        String wanted = plain(typed);
        return words.stream().filter(word -> isSlip(wanted, plain(word)) || wanted.length() > FEW_ERRORS && plain(word).startsWith(wanted))
                .min(Comparator.comparingInt(word -> edits(wanted, plain(word))));
    }

    /** In lower case, without the dashes of an option, and with a hyphen for each underscore. */
    public static String plain(String word) {
        return word.toLowerCase(Locale.ROOT).replace('_', '-').replaceFirst("^-+", "");
    }

    /** A short word may have fewer errors, since two edits turn it into many others: stop into setup, or id into bind. */
    private static boolean isSlip(String typed, String word) {
        return edits(typed, word) <= Math.min(FEW_ERRORS, typed.length() / LETTERS_PER_ERROR);
    }

    /** The Levenshtein distance, except that two swapped neighbours count as one edit. */
    private static int edits(String a, String b) {
        int[] earlier = {};
        int[] previous = IntStream.rangeClosed(0, b.length()).toArray();
        for (int i = 0; i < a.length(); i++) {
            int[] current = new int[previous.length];
            current[0] = i + 1;
            for (int j = 0; j < b.length(); j++) {
                current[j + 1] = Math.min(previous[j] + (a.charAt(i) == b.charAt(j) ? 0 : 1), Math.min(previous[j + 1], current[j]) + 1);
                if (i > 0 && j > 0 && a.charAt(i) == b.charAt(j - 1) && a.charAt(i - 1) == b.charAt(j)) {
                    current[j + 1] = Math.min(current[j + 1], earlier[j - 1] + 1);
                }
            }
            earlier = previous;
            previous = current;
        }
        return previous[b.length()];
    }
}
