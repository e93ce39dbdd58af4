package sensornet.sensor.text;

import java.util.Collections;
import java.util.Map;
import sensornet.base.BoundedMap;
import sensornet.internal.quantity.TitleMeaning;

/**
 * Tells what the name of a field in a device's message means: {@code Box temp}, for example, is a temperature. The name is read by
 * {@link TitleMeaning}, with the rules that {@code peer import} applies to a title, which is the heading of a column in a file. Those rules
 * are slow and devices repeat their field names, so the results are cached. Any thread may call this class.
 */
final class FieldTitles {
    private static final int MOST = 4000;
    private static final TitleMeaning OTHER = TitleMeaning.of("", "");
    private static final Map<String, TitleMeaning> KNOWN = Collections.synchronizedMap(BoundedMap.of(MOST));

    private FieldTitles() {
    }

    static TitleMeaning of(String title) {
        return title.length() > NamedFields.LONG_NAME ? OTHER : KNOWN.computeIfAbsent(title, text -> TitleMeaning.of(text, ""));
    }

    static TitleMeaning of(Field field) {
        if (field.path().startsWith(Meaning.FURTHER)) {
            return OTHER;
        }
        return of(field.name().equalsIgnoreCase("value") ? field.path() : field.name());
    }

    /** Whether it names a main quantity so clearly that it is no chance text: alone, or with its unit. */
    static boolean isClear(Field field) {
        TitleMeaning title = of(field);
        if (!title.isUnderstood() || field.name().length() <= 2 || Character.isDigit(field.name().charAt(0))) {
            return false;
        }
        return (title.isNamed() && title.qualifiers().isEmpty()) || !title.unit().isEmpty();
    }
}
