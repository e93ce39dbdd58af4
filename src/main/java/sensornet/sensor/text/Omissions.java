package sensornet.sensor.text;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reports values that are not recorded although their line is: once for each name, and then it only counts them. Not
 * thread-safe.
 */
final class Omissions {
    /** How many names are reported. If a source has more, the others are only counted. */
    private static final int MOST_NAMES = 200;
    /** How many names the summary has. */
    private static final int SHOWN = 20;

    private final Consumer<String> log;
    private final Map<String, Long> counts = new LinkedHashMap<>();
    /** Names from one line, which are reported together: a radio sensor may have ten of them. */
    private final List<String> texts = new ArrayList<>();
    private final Set<String> said = new HashSet<>();
    private long total;

    Omissions(Consumer<String> log) {
        this.log = log;
    }

    void add(String name, String message) {
        if (isNew(name)) {
            log.accept(message + " (said once, more are counted)");
        }
    }

    /** Adds a value that is text and was never meant to be a number. */
    void addText(String name) {
        if (isNew(name)) {
            texts.add(name);
        }
    }

    /** Call at the end of each line. */
    void endLine() {
        if (!texts.isEmpty()) {
            log.accept("text is not recorded: " + String.join(", ", texts) + " (said once, more are counted)");
            texts.clear();
        }
    }

    private boolean isNew(String name) {
        total++;
        Long before = counts.get(name);
        if (before == null && counts.size() == MOST_NAMES) {
            return false;
        }
        counts.put(name, before == null ? 1 : before + 1);
        return before == null;
    }

    void say(String message) {
        log.accept(message);
    }

    void sayOnce(String subject, Supplier<String> message) {
        if (said.size() < MOST_NAMES && said.add(subject)) {
            log.accept(message.get());
        }
    }

    long total() {
        return total;
    }

    /** How many values were left out, and how many of each name. */
    String summary() {
        List<String> shown = new ArrayList<>();
        counts.forEach((name, n) -> {
            if (shown.size() < SHOWN) {
                shown.add(name + " " + n);
            }
        });
        return total + " values were not recorded: " + String.join(", ", shown) + (counts.size() > SHOWN ? ", ..." : "");
    }
}
