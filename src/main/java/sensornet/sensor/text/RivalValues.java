package sensornet.sensor.text;

import java.util.ArrayList;
import java.util.List;
import sensornet.domain.quantity.TitleMeaning;
import sensornet.sensor.source.FieldNames;
import sensornet.sensor.source.FieldRules;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Texts;

/**
 * Handles a list item with two numbers that could be its value: {@code {"type":"temperature","v":2.9,"current":-18.5}}. Both become extra
 * fields, here {@code v_temperature} and {@code current_temperature}. A sensor that already records {@code v} keeps doing so.
 */
final class RivalValues {
    /** The name prefix that marks a field as an alternative to the {@code v} value before it. The prefix is not part of the column name. */
    static final String MARK = Meaning.FURTHER + ' ';

    private RivalValues() {
    }

    /**
     * Returns the fields, with each value from an ambiguous key {@code v} ("value" or volts) renamed to an extra field such as
     * {@code v_temperature}. If the sensor already records the value in another column, the value stays there and a finding is reported.
     */
    static List<Field> settled(String id, List<Field> sent, KeptColumns kept, FieldRules wanted) {
        List<Field> fields = sent;
        for (int i = 0; i + 1 < sent.size(); i++) {
            Field value = sent.get(i);
            Field rival = sent.get(i + 1);
            if (!rival.path().startsWith(MARK) || value.path().startsWith(Meaning.FURTHER)) {
                continue;
            }
            String extra = FieldNames.of("v " + value.path());
            String other = FieldNames.of(rival.path().substring(Meaning.FURTHER.length()));
            boolean isSettled = kept.has(id, wanted, extra) || wanted.names().containsKey(other);
            String column = isSettled ? null : formerColumn(id, value, kept, wanted);
            if (column == null) {
                fields = new ArrayList<>(fields);
                fields.set(i, new Field(Meaning.FURTHER + extra, Meaning.FURTHER + extra, value.text(), value.quoted()));
            } else {
                Unit main = Unit.of(column);
                kept.doubt(id, true, Texts.shown(extra + ": " + value.text()) + " as its " + column,
                        Texts.shown(other + ": " + rival.text()), extra + ':' + column, other + ':' + column,
                        List.of(main == null ? column : main.quantity().column, other));
            }
        }
        return fields;
    }

    /** Returns the column in which the sensor already records this value, as a {@code map} target, or null if there is none. */
    private static String formerColumn(String id, Field value, KeptColumns kept, FieldRules wanted) {
        String name = FieldNames.of(value.path());
        if (kept.has(id, wanted, name)) {
            return wanted.names().getOrDefault(name, name);
        }
        TitleMeaning title = FieldTitles.of(value);
        Quantity quantity = Quantity.measuring(title.quantity());
        return title.isMeasured() && kept.hasMain(id, quantity) ? Unit.of(quantity, title.unit()).mapped() : null;
    }
}
