package sensornet.alarm;

import java.util.Collection;
import java.util.Optional;
import sensornet.base.text.NearestWord;

/** Finds the closest match for a mistyped name. */
public final class Nearest {
    private Nearest() {
    }

    /** Returns the name with the smallest edit distance, however large. Ignores case and {@code *} wildcards. */
    public static Optional<String> of(String typed, Collection<String> names) {
        return NearestWord.of(typed, names);
    }
}
