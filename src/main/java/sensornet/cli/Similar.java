package sensornet.cli;

import java.util.Collection;
import sensornet.base.text.NearestWord;

/** Guesses which word a user meant. */
final class Similar {
    private Similar() {
    }

    /** {@code did you mean X? } with the word that is at most two typing errors away or begins like it; "" if there is none. */
    static String to(String typed, Collection<String> words) {
        return NearestWord.completing(typed, words).map(w -> "did you mean " + w + "?").orElse("");
    }
}
