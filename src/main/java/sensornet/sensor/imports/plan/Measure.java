package sensornet.sensor.imports.plan;

import java.util.List;
import java.util.regex.Pattern;
import sensornet.domain.quantity.TitleMeaning;
import sensornet.sensor.source.Quantity;

/**
 * What the title of a column says about its values, as {@link TitleMeaning} reads it. "Freezer temp (°F)" has the quantity temperature,
 * the unit "f", and the qualifier "freezer".
 *
 * @param quantity the main quantity that the column may become; null if there is none
 */
record Measure(Quantity quantity, String unit, List<String> qualifiers, boolean isMeasured, boolean isNamed) {
    /** Whether the title has a unit or names a main quantity. */
    static boolean isKnown(String title) {
        return of(title, "").quantity != null || TitleMeaning.hasUnit(title);
    }

    /** @param cellUnit the unit found in the cells, which takes precedence over the title's unit */
    static Measure of(String text, String cellUnit) {
        TitleMeaning title = TitleMeaning.of(text, cellUnit);
        return new Measure(Quantity.measuring(title.quantity()), title.unit(), title.qualifiers(), title.isMeasured(), title.isNamed());
    }

    /** Returns a copy in which the qualifier {@code word} is replaced by {@code other}. */
    Measure renamed(String word, String other) {
        return new Measure(quantity, unit, qualifiers.stream().map(each -> each.equals(word) ? other : each).toList(), isMeasured, isNamed);
    }

    boolean hasQualifier(Pattern word) {
        return qualifiers.stream().anyMatch(each -> word.matcher(each).matches());
    }

    /** Whether every qualifier either matches the pattern or means "average". */
    boolean hasOnlyQualifiers(Pattern word) {
        return qualifiers.stream().allMatch(each -> word.matcher(each).matches() || Vocabulary.AVERAGE.matcher(each).matches());
    }
}
