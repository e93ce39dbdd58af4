package sensornet.cli;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sensornet.base.text.NearestWord;

/** Guesses which word a user meant. */
final class Similar {
    private Similar() {
    }

    /** {@code did you mean X? } with the word that was most likely meant; "" if there is none. */
    static String to(String typed, Collection<String> words) {
        String plain = NearestWord.plain(typed);
        return NearestWord.completing(typed, words).or(() -> onlyOneEndingIn(plain, words)).or(() -> longestBeginningOf(plain, words))
                .map(w -> "did you mean " + w + "?").orElse("");
    }

    /** {@code --id} means {@code --peer-id}, but {@code --timeout} could mean several. */
    private static Optional<String> onlyOneEndingIn(String typed, Collection<String> words) {
        List<String> found = words.stream().filter(word -> NearestWord.plain(word).endsWith("-" + typed)).toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    /** {@code --sensor_interval_seconds} means {@code --sensor-interval}. */
    private static Optional<String> longestBeginningOf(String typed, Collection<String> words) {
        return words.stream().filter(word -> typed.startsWith(NearestWord.plain(word) + "-")).max(Comparator.comparingInt(String::length));
    }
}
