package sensornet.domain.choice;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;

/**
 * The group-wide settings of {@code peer set}. The command, its help, {@code POST /set}, the logbook entry and the member of
 * {@code GET /catalog} are all derived from this enum, so a new setting needs only a new constant.
 */
public enum GroupSetting {
    /** The display unit of temperatures, "C" or "F". Files, JSON numbers and metrics stay in °C. */
    UNIT("unit", "C", new Help("the unit of temperatures", "C or F", "Celsius",
            "F", "for messages, status, reports and the dashboard; files stay in Celsius")) {
        @Override
        public String parse(String typed) {
            return switch (typed.toLowerCase(Locale.ROOT)) {
                case "f", "°f", "fahrenheit" -> "F";
                case "c", "°c", "celsius" -> "C";
                default -> throw new IllegalArgumentException("temperatures cannot be shown in '" + typed + "': give C or F");
            };
        }

        @Override
        boolean isKnown(String value) {
            return value.equals("C") || value.equals("F");
        }

        @Override
        String summary(String value) {
            return "Temperatures are shown in °" + value;
        }
    },

    /** The site's display name, or empty if it has none. */
    TITLE("title", "", new Help("the title", "the title, in quotes", "no title", "'Virology, 2nd floor'", "")) {
        @Override
        String summary(String value) {
            return value.isEmpty() ? "There is no title" : "The title is " + value;
        }
    };

    /**
     * A setting's text in {@code peer set --help}.
     *
     * @param subject completes the sentence "Sets ..."
     * @param values describes the accepted values
     * @param undone completes the sentence "Back to ..."
     * @param example a value as it is typed in a shell
     * @param remark a note shown below the example; may be empty
     */
    public record Help(String subject, String values, String undone, String example, String remark) {
    }

    private static final String KIND = "setting";
    private static final String VALUE = "value";

    private final String key;
    private final String defaultValue;
    private final Help help;

    GroupSetting(String key, String defaultValue, Help help) {
        this.key = key;
        this.defaultValue = defaultValue;
        this.help = help;
    }

    public static Optional<GroupSetting> withKey(String key) {
        return Arrays.stream(values()).filter(setting -> setting.key.equals(key)).findAny();
    }

    /** Joins one property of every setting. For example, joining the keys with " or " gives "unit or title". */
    public static String listed(Function<GroupSetting, String> part, String separator) {
        return Arrays.stream(values()).map(part).collect(Collectors.joining(separator));
    }

    /** Returns the group's current {@link #UNIT}. */
    public static TemperatureScale scale(Logbook logbook) {
        return TemperatureScale.valueOf(UNIT.valueIn(logbook));
    }

    /** Returns the setting's name on the command line, in JSON and in the logbook. */
    public String key() {
        return key;
    }

    public String defaultValue() {
        return defaultValue;
    }

    public Help help() {
        return help;
    }

    /** Returns the current value. This is an in-memory lookup, so callers need not cache it. */
    public String valueIn(Logbook logbook) {
        return logbook.get(KIND, key).map(event -> event.field(VALUE)).filter(this::isKnown).orElse(defaultValue);
    }

    /** Returns the logbook edit that stores the value, which must come from {@link #parse} or be the default. */
    public Edit edit(String value) {
        return Edit.put(KIND, key, Map.of(VALUE, value, Edit.SUMMARY, summary(value)));
    }

    /**
     * Converts user input to the value that is stored.
     *
     * @throws IllegalArgumentException if the input is invalid, with a one-line message that says what to enter instead
     */
    public String parse(String typed) {
        return typed;
    }

    /** Whether this release understands a stored value, which may come from a later release. If not, the default applies. */
    boolean isKnown(String value) {
        return true;
    }

    /** Returns the sentence that describes the new value in the command's response and in the logbook. */
    abstract String summary(String value);
}
