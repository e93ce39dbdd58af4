package sensornet.internal.choice;

import java.util.Map;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;

/**
 * What {@code peer set} has decided for the whole group.
 *
 * @param fahrenheit whether people are shown °F. Files, JSON numbers and metrics stay in °C
 * @param title what people call the site; empty if it has none
 */
public record GroupSettings(boolean fahrenheit, String title) {
    public static final GroupSettings DEFAULT = new GroupSettings(false, "");
    public static final String KIND = "setting";
    public static final String UNIT = "unit";
    public static final String TITLE = "title";
    private static final String VALUE = "value";

    /** Two look-ups in memory, so callers need no copy that could go stale. */
    public static GroupSettings of(Logbook logbook) {
        return new GroupSettings(value(logbook, UNIT).equals("F"), value(logbook, TITLE));
    }

    private static String value(Logbook logbook, String key) {
        return logbook.get(KIND, key).map(event -> event.field(VALUE)).orElse("");
    }

    /** "C" or "F". */
    public String unit() {
        return fahrenheit ? "F" : "C";
    }

    public static Edit unitEdit(boolean fahrenheit) {
        String unit = fahrenheit ? "F" : "C";
        return Edit.put(KIND, UNIT, Map.of(VALUE, unit, Edit.SUMMARY, "Temperatures are shown in °" + unit));
    }

    /** @param title empty for none */
    public static Edit titleEdit(String title) {
        return Edit.put(KIND, TITLE, Map.of(VALUE, title, Edit.SUMMARY, title.isEmpty() ? "There is no title" : "The title is " + title));
    }
}
