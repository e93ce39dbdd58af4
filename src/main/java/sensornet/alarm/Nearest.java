package sensornet.alarm;

import java.util.Collection;
import java.util.Optional;
import sensornet.base.text.NearestWord;

/** Finds the closest match for a mistyped name. */
public final class Nearest {
    private Nearest() {
    }

    /** Returns the closest name by edit distance, however far. Ignores case and {@code *}, and favours names containing the text. */
    public static Optional<String> of(String typed, Collection<String> names) {
        return NearestWord.of(typed, names);
    }
}
