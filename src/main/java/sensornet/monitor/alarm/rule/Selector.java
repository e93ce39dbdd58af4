package sensornet.monitor.alarm.rule;

import sensornet.base.text.SensorPattern;
import sensornet.base.text.UserText;

/**
 * Selects sensors or hosts by id, by name, or by a pattern in which {@code *} stands for any text.
 *
 * @param bearer the id that had this name when the rule was added, or empty. It keeps the sensor monitored after a rename
 */
public record Selector(String text, String bearer) {
    public Selector {
        text = UserText.composed(text);
    }

    public Selector(String text) {
        this(text, "");
    }

    public boolean isPattern() {
        return text.indexOf('*') >= 0;
    }

    /** Returns whether the name matches. For any pattern, the worst-case time is O(pattern length * name length). */
    public boolean matches(String name) {
        return SensorPattern.matches(text, name);
    }

    /** Returns the selected sensor's current name, following any rename. For a pattern or a host, returns the selector's text. */
    public String currentName(SensorNames names) {
        if (bearer.isEmpty()) {
            return text;
        }
        return names.name(names.isName(text) ? text : bearer);
    }

    /** Returns the selector as it is written in a rule, quoted if necessary. */
    @Override
    public String toString() {
        if (text.matches("[A-Za-z0-9._*-]+") && !text.equalsIgnoreCase("host")) {
            return text;
        }
        return '"' + text.replace("\"", "\"\"") + '"';
    }
}
