package sensornet.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import sensornet.base.text.UserText;
import sensornet.cli.common.UsageException;
import sensornet.client.SensorStatus;
import sensornet.model.payload.Ids;
import sensornet.sensor.source.Texts;

/** Resolves the names given to {@code tail --sensor} to ids, since rows contain ids but no names. */
final class NamedSensors {
    private NamedSensors() {
    }

    /**
     * Expands each name to the ids of all its probes. An id is kept unchanged, even if no sensor has it yet.
     *
     * @param warn receives a warning for each unknown id, since it may be a misspelt name
     */
    static List<String> ids(List<String> typed, List<SensorStatus> known, Consumer<String> warn) throws UsageException {
        List<String> ids = new ArrayList<>();
        for (String word : typed) {
            ids.addAll(ids(word, known, warn));
        }
        return ids;
    }

    private static List<String> ids(String word, List<SensorStatus> known, Consumer<String> warn) throws UsageException {
        if (known.stream().anyMatch(sensor -> sensor.ids().contains(word))) {
            return List.of(word);
        }
        for (SensorStatus sensor : known) {
            if (sensor.name().equals(UserText.composed(word)) && !sensor.ids().isEmpty()) {
                return sensor.ids();
            }
        }
        String unknown = "no sensor has the id or name " + Texts.shown(word);
        String advice = ": 'peer status' lists the sensors, and 'peer export' also finds a former name";
        if (!Ids.isId(word)) {
            throw new UsageException(unknown + advice);
        }
        warn.accept(unknown + " so far" + advice);
        return List.of(word);
    }
}
