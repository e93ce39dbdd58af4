package sensornet.imports.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.imports.cell.Title;
import sensornet.imports.cell.UnitText;
import sensornet.sensor.source.Quantity;

/**
 * What a title and a unit say about a column of numbers. The unit decides before the word.
 *
 * @param quantity null for any other than the three main ones
 * @param unit of a temperature or pressure, as {@link UnitText} spells it; empty if it is not said
 * @param qualifiers the words that tell it from other columns of its quantity
 * @param isMeasured false for a dew point, a maximum, a set point and the like
 * @param isNamed whether a word says the quantity, and not only the unit
 */
record Measure(Quantity quantity, String unit, List<String> qualifiers, boolean isMeasured, boolean isNamed) {
    private static final Pattern SCALE_LETTER = Pattern.compile("(?:deg)?[cfk]");
    private static final Pattern SHORT = Pattern.compile("[tp]|ta");
    private static final Pattern BRACKETS = Pattern.compile("[(\\[]([^)\\]]*)[)\\]]");

    /** Whether the title has a unit or names a main quantity. */
    static boolean isKnown(String title) {
        return of(title, "").quantity != null || hasUnit(title);
    }

    static boolean hasUnit(String title) {
        return BRACKETS.matcher(title).results().anyMatch(found -> UnitText.isUnit(found.group(1).strip()));
    }

    /** @param written the unit that the cells have; it beats the title's */
    static Measure of(String text, String written) {
        String plain = Vocabulary.plain(text);
        Title title = Title.of(plain.replaceAll("(?i)\\d+ ?min\\b", " "));
        String scale = written.isEmpty() ? UnitText.temperature(plain) : UnitText.temperature(written);
        String pressure = written.equals("bar") ? written : UnitText.pressure(written.isEmpty() ? plain : written);
        String both = plain + ' ' + written;
        boolean isPercent = both.contains("%");
        boolean hasOtherUnit = written.isEmpty() ? hasUnit(plain) && !plain.matches("(?i).*[(\\[](?:deg(?:rees)?|\u00b0|in)[)\\]].*")
                : !written.matches("(?i)deg(?:rees)?|\u00b0");
        if (!scale.isEmpty() || pressure.isEmpty() && !isPercent && !hasOtherUnit && names(title, Vocabulary.TEMPERATURE)) {
            return of(Quantity.TEMPERATURE, scale, title, Vocabulary.TEMPERATURE);
        }
        if (UnitText.isRelativeHumidity(both) || (isPercent || !hasOtherUnit || both.matches("(?i).*(?:percent|pct).*"))
                && names(title, Vocabulary.HUMIDITY) || isPercent && title.words().equals(List.of("h"))) {
            return of(Quantity.HUMIDITY, "", title, Vocabulary.HUMIDITY);
        }
        if (!pressure.isEmpty() || names(title, Vocabulary.PRESSURE) && !isPercent) {
            return of(Quantity.PRESSURE, pressure, title, Vocabulary.PRESSURE);
        }
        return new Measure(null, "", List.of(), false, false);
    }

    private static boolean names(Title title, Pattern stem) {
        return title.words().stream().anyMatch(word -> stem.matcher(word).find());
    }

    private static Measure of(Quantity quantity, String said, Title title, Pattern stem) {
        List<String> qualifiers = new ArrayList<>();
        String unit = said;
        for (String word : title.words()) {
            Matcher found = stem.matcher(word);
            for (String part : found.find() ? List.of(word.substring(0, found.start()), word.substring(found.end())) : List.of(word)) {
                if (quantity == Quantity.TEMPERATURE && (SCALE_LETTER.matcher(part).matches() || part.equals("inf"))) {
                    unit = unit.isEmpty() ? part.substring(part.length() - 1) : unit;
                    qualifiers.addAll(part.equals("inf") ? List.of("in") : List.of());
                } else if (!part.isEmpty() && !Vocabulary.NEUTRAL.matcher(part).matches() && !SHORT.matcher(part).matches()
                        || quantity == Quantity.PRESSURE && part.startsWith("rel")) {
                    qualifiers.add(part);
                }
            }
        }
        if (title.text().matches("(?i).* in [\u00b0%(\\[]?(?:[CF%]|rh|hpa|mbar|celsius|fahrenheit)\\b.*|.* in %.*")) {
            qualifiers.remove("in"); // "Temperature in °F"
        }
        boolean isOther = qualifiers.stream().anyMatch(word -> Vocabulary.NOT_MEASURED.matcher(word).matches()
                || quantity == Quantity.HUMIDITY && Vocabulary.OTHER_HUMIDITY.matcher(word).matches());
        return new Measure(quantity, unit, qualifiers, !isOther, names(title, stem));
    }

    /** With another word in place of one of its qualifiers. */
    Measure renamed(String word, String other) {
        return new Measure(quantity, unit, qualifiers.stream().map(each -> each.equals(word) ? other : each).toList(), isMeasured, isNamed);
    }

    boolean says(Pattern word) {
        return qualifiers.stream().anyMatch(each -> word.matcher(each).matches());
    }

    /** Whether it has no qualifiers but such. */
    boolean saysOnly(Pattern word) {
        return qualifiers.stream().allMatch(each -> word.matcher(each).matches() || Vocabulary.AVERAGE.matcher(each).matches());
    }
}
