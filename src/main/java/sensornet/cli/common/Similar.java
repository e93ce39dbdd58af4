package sensornet.cli.common;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import sensornet.base.text.NearestWord;

/** Guesses which command or option a user meant. No guess is better than a wrong one. */
public final class Similar {
    private static final int MOST_GUESSES = 3;
    private static final int SHORTEST_BEGINNING = 3;

    private Similar() {
    }

    /** {@code did you mean X?} with the word that is a slip away, or else with those that begin like it; "" if there is none. */
    public static String to(String typed, Collection<String> words) {
        Map<String, String> byPlain = new TreeMap<>();
        words.forEach(word -> byPlain.put(plain(word), word));
        String wanted = plain(typed).equals("id") ? "peer-id" : plain(typed);
        List<String> guesses = NearestWord.slip(wanted, byPlain.keySet()).map(List::of)
                .orElseGet(() -> byPlain.keySet().stream().filter(word -> beginsAlike(wanted, word)).toList());
        if (guesses.isEmpty() || guesses.size() > MOST_GUESSES) {
            return "";
        }
        return "did you mean " + String.join(" or ", guesses.stream().map(byPlain::get).toList()) + "?";
    }

    /** {@code --sensor_interval_seconds} means {@code --sensor-interval}, but {@code --sensor-name} does not mean {@code --sensor}. */
    private static boolean beginsAlike(String typed, String word) {
        boolean stopsEarly = typed.length() >= SHORTEST_BEGINNING && word.startsWith(typed);
        boolean goesOn = word.contains("-") && typed.startsWith(word + "-");
        return stopsEarly || goesOn;
    }

    private static String plain(String word) {
        return word.toLowerCase(Locale.ROOT).replace('_', '-').replaceFirst("^-+", "");
    }
}
