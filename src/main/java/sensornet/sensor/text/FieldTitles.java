package sensornet.sensor.text;

import java.util.Collections;
import java.util.Map;
import sensornet.base.BoundedMap;
import sensornet.internal.quantity.TitleMeaning;

/** Reads the names of live fields as the import reads titles. That is slow, and devices repeat their names. Any thread. */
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
        return field.path().startsWith(Meaning.FURTHER) ? OTHER : of(field.name().equalsIgnoreCase("value") ? field.path() : field.name());
    }

    /** Whether it names a main quantity so clearly that it is no chance text: alone, or with its unit. */
    static boolean isClear(Field field) {
        TitleMeaning title = of(field);
        return title.isUnderstood() && (title.isNamed() && title.qualifiers().isEmpty() || !title.unit().isEmpty())
                && !Character.isDigit(field.name().charAt(0)) && field.name().length() > 2;
    }
}
