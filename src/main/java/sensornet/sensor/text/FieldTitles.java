package sensornet.sensor.text;

import java.util.Collections;
import java.util.Map;
import sensornet.base.BoundedMap;
import sensornet.domain.quantity.TitleMeaning;

/**
 * Interprets field names in a device's messages: {@code Box temp}, for example, is a temperature. Uses {@link TitleMeaning}, the same rules
 * that {@code peer import} applies to column headings (titles). The rules are slow and devices repeat their field names, so results are
 * cached. Thread-safe.
 */
final class FieldTitles {
    private static final int MAX_CACHED = 4000;
    private static final TitleMeaning OTHER = TitleMeaning.of("", "");
    private static final Map<String, TitleMeaning> CACHE = Collections.synchronizedMap(BoundedMap.of(MAX_CACHED));

    private FieldTitles() {
    }

    static TitleMeaning of(String title) {
        return title.length() > NamedFields.LONG_NAME ? OTHER : CACHE.computeIfAbsent(title, text -> TitleMeaning.of(text, ""));
    }

    static TitleMeaning of(Field field) {
        if (field.path().startsWith(Meaning.FURTHER)) {
            return OTHER;
        }
        return of(field.name().equalsIgnoreCase("value") ? field.path() : field.name());
    }

    /** Returns whether the field is clearly a temperature, humidity or pressure: its name is just the quantity, or includes a unit. */
    static boolean isClear(Field field) {
        TitleMeaning title = of(field);
        if (!title.isUnderstood() || field.name().length() <= 2 || Character.isDigit(field.name().charAt(0))) {
            return false;
        }
        return (title.isNamed() && title.qualifiers().isEmpty()) || !title.unit().isEmpty();
    }
}
