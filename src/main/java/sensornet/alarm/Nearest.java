package sensornet.alarm;

import java.util.Collection;
import java.util.Optional;
import sensornet.base.text.NearestWord;

/** Finds the name that somebody meant. */
public final class Nearest {
    private Nearest() {
    }

    /** The name that the fewest edits lead to, however many. Case and the stars of a pattern do not count. */
    public static Optional<String> of(String typed, Collection<String> names) {
        return NearestWord.of(typed, names);
    }
}
