package sensornet.internal.quantity;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a title and a unit say about a column of numbers. The unit decides before the word.
 *
 * @param quantity null unless it is a temperature, a relative humidity (a percentage) or a pressure
 * @param unit of a temperature or pressure, as {@link UnitsInText} spells it; empty if it is not said
 * @param qualifiers the words that tell it from other columns of its quantity
 * @param isMeasured false for a dew point, a maximum, a set point and the like
 * @param isNamed whether a word says the quantity, and not only the unit
 * @param isUnderstood whether the whole title says so, and not only a part of it. It takes that where nobody sees a plan
 */
public record TitleMeaning(Dimension quantity, String unit, List<String> qualifiers, boolean isMeasured, boolean isNamed,
                           boolean isUnderstood) {
    private static final Pattern SCALE_LETTER = Pattern.compile("(?:deg)?[cfk]");
    private static final Pattern SHORT = Pattern.compile("[tp]|ta");
    /** These also stand for radio frequency and blood pressure. */
    private static final Pattern AMBIGUOUS = Pattern.compile("rf|bp");
    /** As in {@code temp_x10}. */
    private static final Pattern SCALED = Pattern.compile("x|tenths|deci|centi|milli");
    private static final Pattern BRACKETS = Pattern.compile("[(\\[]([^)\\]]*)[)\\]]");

    public static boolean hasUnit(String title) {
        return BRACKETS.matcher(title).results().anyMatch(found -> UnitsInText.isUnit(found.group(1).strip()));
    }

    /** Whether a sign, a word or brackets say the scale of temperature. A bare letter, as in "Room F", may mean something else. */
    public static boolean spellsScale(String title) {
        return !UnitsInText.temperature(TitleWords.plain(title)).isEmpty();
    }

    /** @param written the unit that the cells have; it beats the title's */
    public static TitleMeaning of(String text, String written) {
        String plain = TitleWords.plain(text);
        String title = plain.replaceAll("(?i)\\d+ ?min\\b", " ");
        String scale = UnitsInText.temperature(written.isEmpty() && !plain.strip().equals("K") ? plain : written); // that is potassium
        String pressure = written.equals("bar") ? written : UnitsInText.pressure(written.isEmpty() ? plain : written);
        String both = plain + ' ' + written;
        boolean isPercent = both.contains("%");
        boolean hasOtherUnit = written.isEmpty() ? hasUnit(plain) && !plain.matches("(?i).*[(\\[](?:deg(?:rees)?|\u00b0|in)[)\\]].*")
                : !written.matches("(?i)deg(?:rees)?|\u00b0");
        if (!scale.isEmpty() || pressure.isEmpty() && !isPercent && !hasOtherUnit && names(title, TitleWords.TEMPERATURE)) {
            return of(Dimension.TEMPERATURE, scale, title, TitleWords.TEMPERATURE, both);
        }
        if (UnitsInText.isRelativeHumidity(both) || (isPercent || !hasOtherUnit || both.matches("(?i).*(?:percent|pct).*"))
                && names(title, TitleWords.HUMIDITY) || isPercent && TitleWords.of(title).equals(List.of("h"))) {
            return of(Dimension.PERCENTAGE, "", title, TitleWords.HUMIDITY, both);
        }
        if (!pressure.isEmpty() || names(title, TitleWords.PRESSURE) && !isPercent) {
            return of(Dimension.PRESSURE, pressure, title, TitleWords.PRESSURE, both);
        }
        return new TitleMeaning(null, "", List.of(), false, false, false);
    }

    private static boolean names(String title, Pattern stem) {
        return TitleWords.of(title).stream().anyMatch(word -> stem.matcher(word).find());
    }

    private static TitleMeaning of(Dimension quantity, String said, String title, Pattern stem, String withUnit) {
        List<String> qualifiers = new ArrayList<>();
        List<String> ofSerials = new ArrayList<>(TitleWords.of(title));
        ofSerials.removeAll(TitleWords.of(TitleWords.withoutHexIds(title)));
        String unit = said;
        for (String word : TitleWords.of(title)) {
            Matcher found = stem.matcher(word);
            for (String part : found.find() ? List.of(word.substring(0, found.start()), word.substring(found.end())) : List.of(word)) {
                boolean isLetter = SCALE_LETTER.matcher(part).matches() || part.equals("inf");
                if (quantity == Dimension.TEMPERATURE && isLetter && !ofSerials.contains(word)) {
                    unit = unit.isEmpty() ? part.substring(part.length() - 1) : unit;
                    qualifiers.addAll(part.equals("inf") ? List.of("in") : List.of());
                } else if (!part.isEmpty() && !TitleWords.NEUTRAL.matcher(part).matches() && !SHORT.matcher(part).matches()
                        || quantity == Dimension.PRESSURE && part.startsWith("rel")) {
                    qualifiers.add(part);
                }
            }
        }
        if (title.matches("(?i).* in [\u00b0%(\\[]?(?:[CF%]|rh|hpa|mbar|celsius|fahrenheit)\\b.*|.* in %.*")) {
            qualifiers.remove("in"); // "Temperature in °F"
        }
        boolean isOther = qualifiers.stream().filter(word -> !ofSerials.contains(word))
                .anyMatch(word -> TitleWords.NOT_MEASURED.matcher(word).matches()
                        || quantity == Dimension.PERCENTAGE && TitleWords.OTHER_HUMIDITY.matcher(word).matches());
        TitleMeaning part = new TitleMeaning(quantity, unit, qualifiers, !isOther, names(title, stem), false);
        return new TitleMeaning(quantity, unit, qualifiers, !isOther, part.isNamed, !isOther && part.isWhole(title, stem, withUnit));
    }

    /** The last noun says what a thing is: {@code wort_temp} is a temperature whatever wort may be, and {@code temp_wait} is none. */
    private boolean isWhole(String title, Pattern stem, String withUnit) {
        if (title.strip().length() < 2 && !withUnit.contains("%") || says(SCALED)
                || quantity == Dimension.PRESSURE && says(TitleWords.MEDIUM)) {
            return false;
        }
        List<String> words = TitleWords.of(title);
        if (quantity == Dimension.PERCENTAGE ? UnitsInText.isRelativeHumidity(withUnit)
                : isNamed ? !unit.isEmpty() : !unit.equals("k") && !withUnit.matches(".*[(\\[][CFcf][)\\]].*")) {
            return true; // the unit leaves no doubt
        }
        String before = isNamed ? words.stream().takeWhile(word -> !stem.matcher(word).find()).collect(Collectors.joining(" ")) : "";
        String prefix = words.stream().filter(word -> stem.matcher(word).find()).findFirst().map(word -> stem.split(word, 2)[0]).orElse("");
        List<String> inFront = List.of((before + ' ' + prefix).split(" "));
        return (withUnit.contains("%") || words.stream().noneMatch(AMBIGUOUS.asMatchPredicate())) && qualifiers.stream()
                .allMatch(word -> inFront.contains(word) || Stream.of(TitleWords.PLACE, TitleWords.MEDIUM, TitleWords.MEASURED)
                        .anyMatch(known -> known.matcher(word).matches()));
    }

    public boolean says(Pattern word) {
        return qualifiers.stream().anyMatch(each -> word.matcher(each).matches());
    }
}
