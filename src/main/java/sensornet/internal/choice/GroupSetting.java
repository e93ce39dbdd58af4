package sensornet.internal.choice;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import sensornet.internal.quantity.TemperatureScale;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;

/**
 * The table of what {@code peer set} decides for the whole group. The command and its help, {@code POST /set}, the entry in the logbook
 * and the member of {@code GET /catalog} all follow from it, so a new setting is one more constant.
 */
public enum GroupSetting {
    /** "C" or "F": what people are shown. Files, JSON numbers and metrics stay in °C. */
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

    /** What people call the site; empty if it has none. */
    TITLE("title", "", new Help("the title", "the title, in quotes", "no title", "'Virology, 2nd floor'", "")) {
        @Override
        String summary(String value) {
            return value.isEmpty() ? "There is no title" : "The title is " + value;
        }
    };

    /**
     * The words of {@code peer set --help}.
     *
     * @param subject ends the sentence "Sets ..."
     * @param values what may be given
     * @param undone ends the sentence "Back to ..."
     * @param example a value as it is typed in a shell
     * @param remark stands below the example; may be empty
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

    /** Joins one part of each setting, such as the keys to "unit or title". */
    public static String listed(Function<GroupSetting, String> part, String separator) {
        return Arrays.stream(values()).map(part).collect(Collectors.joining(separator));
    }

    /** The {@link #UNIT} that is in force. */
    public static TemperatureScale scale(Logbook logbook) {
        return TemperatureScale.valueOf(UNIT.valueIn(logbook));
    }

    /** Its name in the command, in JSON and in the logbook. */
    public String key() {
        return key;
    }

    public String defaultValue() {
        return defaultValue;
    }

    public Help help() {
        return help;
    }

    /** The value that is in force. This is a look-up in memory, so callers need no copy that could go stale. */
    public String valueIn(Logbook logbook) {
        return logbook.get(KIND, key).map(event -> event.field(VALUE)).filter(this::isKnown).orElse(defaultValue);
    }

    /** @param value as {@link #parse} gave it, or the default */
    public Edit edit(String value) {
        return Edit.put(KIND, key, Map.of(VALUE, value, Edit.SUMMARY, summary(value)));
    }

    /**
     * Turns a line that a user typed into the value that is stored.
     *
     * @throws IllegalArgumentException one line that says what to give instead
     */
    public String parse(String typed) {
        return typed;
    }

    /** A later release may store a value that this one cannot use. The default then holds here. */
    boolean isKnown(String value) {
        return true;
    }

    /** The sentence that answers the command, and that stands in the logbook. */
    abstract String summary(String value);
}
