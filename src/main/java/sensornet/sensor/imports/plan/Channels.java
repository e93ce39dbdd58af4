package sensornet.sensor.imports.plan;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Names the channels (probes) of a multi-probe logger after the words in which their column titles differ. */
final class Channels {
    private static final Pattern SCALE_LETTER = Pattern.compile("(?i)(?:(?<=[ _-])|(?<=temp))[cfk](?![\\p{L}\\d])");

    private Channels() {
    }

    /** Reads the F in "Temp F" as a probe name, not a temperature scale, if "Temp B" also exists. The same applies to C and K. */
    static void readLetters(List<ValueColumn> columns) {
        Set<String> titles = columns.stream().map(ValueColumn::title).collect(Collectors.toSet());
        for (ValueColumn column : columns) {
            Matcher found = SCALE_LETTER.matcher(column.title());
            if (found.find()) {
                char letter = found.group().charAt(0);
                String second = found.replaceFirst(Character.isUpperCase(letter) ? "B" : "b");
                if (titles.contains(second)) {
                    column.setMeasure(Measure.of(second, "").renamed("b", String.valueOf(Character.toLowerCase(letter))));
                }
            }
        }
    }

    /** Assigns a channel to each column of one quantity. Columns that differ only in their unit share a channel. */
    static void separate(List<ValueColumn> columns) {
        for (ValueColumn column : columns) {
            Measure own = column.measure();
            boolean hasTwin = columns.stream().anyMatch(other -> other != column && other.measure().unit().equals(own.unit())
                    && other.measure().qualifiers().equals(own.qualifiers()));
            column.setChannel(hasTwin ? "column-" + column.handle() : String.join("-", own.qualifiers()));
        }
    }
}
