package sensornet.domain.series;

import java.util.stream.Stream;
import sensornet.base.json.JsonWriter;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.StateWords;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.domain.quantity.ValueKind;

/** Writes a column's meaning as JSON, so that the dashboard need not guess it from the column's name. */
public final class MeaningJson {
    private MeaningJson() {
    }

    /** Writes an object with a member for each column. */
    public static JsonWriter all(JsonWriter json, Stream<String> columns) {
        json.beginObject();
        columns.distinct().map(ColumnMeaning::of).forEach(meaning -> one(json.name(meaning.column()), meaning, meaning.kind()));
        return json.endObject();
    }

    public static void one(JsonWriter json, ColumnMeaning meaning, ValueKind kind) {
        json.beginObject().member("label", meaning.heading()).member("unit", meaning.unit().symbol()).member("kind", kind.word());
        if (kind == ValueKind.STATE) {
            StateWords words = meaning.states().orElse(StateWords.OFF_ON);
            json.name("states").beginArray().value(capitalized(words.zero())).value(capitalized(words.one())).endArray();
        }
        if (meaning.isCelsius()) {
            json.member("fahrenheit_offset", Math.round(meaning.shown(0, TemperatureScale.F)));
        }
        if (meaning.isTemperature()) {
            json.member("temperature", true);
        }
        if (meaning.isBattery()) {
            json.member("battery", true);
        }
        if (meaning.isHousekeeping()) {
            json.member("device", true);
        }
        json.endObject();
    }

    private static String capitalized(String word) {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
