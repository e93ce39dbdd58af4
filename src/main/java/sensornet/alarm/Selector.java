package sensornet.alarm;

import sensornet.base.text.SensorPattern;
import sensornet.base.text.UserText;

/**
 * Chooses sensors or hosts: an id, a name, or a pattern in which {@code *} stands for any text.
 *
 * @param bearer the id that had this name when a rule was added, or empty. Renaming a sensor must not leave it unwatched
 */
public record Selector(String text, String bearer) {
    public Selector {
        text = composed(text);
    }

    public Selector(String text) {
        this(text, "");
    }

    /** Names are kept with composed accents, and a Mac may send a letter and its accent apart. ASCII does not load the tables. */
    public static String composed(String text) {
        return UserText.composed(text);
    }

    public boolean isPattern() {
        return text.indexOf('*') >= 0;
    }

    /** Takes time in proportion to the product of both lengths at worst, whatever the pattern. */
    public boolean matches(String name) {
        return SensorPattern.matches(text, name);
    }

    /** What its sensor is called now; for a pattern or a host, its own text. */
    String presentName(SensorNames names) {
        if (bearer.isEmpty()) {
            return text;
        }
        return names.name(names.isName(text) ? text : bearer);
    }

    /** As it stands in a rule. */
    @Override
    public String toString() {
        if (text.matches("[A-Za-z0-9._*-]+") && !text.equalsIgnoreCase("host")) {
            return text;
        }
        return '"' + text.replace("\"", "\"\"") + '"';
    }
}
