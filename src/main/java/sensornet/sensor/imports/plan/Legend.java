package sensornet.sensor.imports.plan;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A line above the table that explains one title, as {@code TG : mean temperature in 0.1 °C} does. */
record Legend(String title, String text) {
    /** Matches "title: text". Comment markers and the column's character positions, such as "17-21", may precede the title. */
    private static final Pattern FORM = Pattern.compile("[#/*;\\d\\s-]*+([^:=]{1,40}?)\\s*(?:[:=]| - )\\s*(.+)");

    static Optional<Legend> of(String line) {
        Matcher found = FORM.matcher(line);
        return found.matches() ? Optional.of(new Legend(found.group(1), found.group(2).replace("&#176;", "\u00b0")))
                : Optional.empty();
    }

    static Optional<Legend> find(List<Legend> all, ValueColumn column) {
        return all.stream().filter(each -> each.title.equalsIgnoreCase(column.title())).findFirst();
    }

    /** Derives the measure from the text's first words and its unit. Later words, such as a height, would be taken for a location. */
    Measure measure() {
        Measure whole = Measure.of(text, "");
        Measure start = Measure.of(text.replaceFirst("(?:[(\\[,;]| in ).*", ""), "");
        return new Measure(start.quantity(), start.quantity() == whole.quantity() ? whole.unit() : "", start.qualifiers(),
                start.isMeasured(), start.isNamed());
    }
}
