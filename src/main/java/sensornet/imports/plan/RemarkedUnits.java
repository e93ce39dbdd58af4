package sensornet.imports.plan;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.imports.cell.Title;
import sensornet.imports.cell.UnitText;

/** The units that the lines above a table state. */
record RemarkedUnits(List<String> remarks) {
    private static final Pattern STATED = Pattern.compile("(?i)#? ?(.*?)[ _]?(?:units?|einheit)\\b[:= ]+(.+)");
    private static final Pattern US_UNITS = Pattern.compile("(?i).*units?(?: system)?[:= ]+(?:imperial|english|us|u\\.s\\.)(?:\\W.*)?");
    private static final Pattern LAST_LETTER = Pattern.compile("[:= ]([CFcf])$");

    /** The unit of one column, as in "Level unit: ft", or "UNIT: ft" below "LEVEL"; empty if there is none. */
    String of(String title) {
        for (int i = 0; i < remarks.size(); i++) {
            Matcher stated = STATED.matcher(remarks.get(i));
            if (stated.matches() && UnitText.isUnit(stated.group(2))
                    && title.equalsIgnoreCase(stated.group(1).isEmpty() && i > 0 ? remarks.get(i - 1) : stated.group(1))) {
                return stated.group(2);
            }
        }
        return "";
    }

    /** The scales of temperature in the lines that speak of units; failing that, in any, such as the limits of an alarm. */
    List<String> scales() {
        List<String> stated = scales(remark -> Title.of(remark).has(Vocabulary.UNIT));
        return stated.isEmpty() ? scales(remark -> true) : stated;
    }

    private List<String> scales(Predicate<String> which) {
        return remarks.stream().filter(which).map(RemarkedUnits::scale).filter(scale -> !scale.isEmpty()).distinct().toList();
    }

    private static String scale(String remark) {
        if (US_UNITS.matcher(remark).matches() && UnitText.temperature(remark).isEmpty()) {
            return "f";
        }
        boolean isAboutScale = Title.of(remark).has(Vocabulary.UNIT) || Title.of(remark).has(Vocabulary.TEMPERATURE);
        if (!isAboutScale) {
            return UnitText.temperature(remark.replaceAll("\\(.\\)|^.$", "")); // in such a line, (C) is a copyright
        }
        Matcher letter = LAST_LETTER.matcher(remark);
        return UnitText.temperature(letter.find() ? letter.group(1) : remark);
    }

    /** Whether a line gives the unit of a temperature, as "Temperature unit: Fahrenheit" does. */
    boolean speaksOfTemperature() {
        return scales(remark -> Title.of(remark).has(Vocabulary.UNIT) && !US_UNITS.matcher(remark).matches()).size() == 1;
    }

    /** Empty unless a line about units names one. */
    String pressure() {
        return remarks.stream().filter(remark -> Title.of(remark).has(Vocabulary.UNIT)).map(UnitText::pressure)
                .filter(unit -> !unit.isEmpty()).findFirst().orElse("");
    }
}
