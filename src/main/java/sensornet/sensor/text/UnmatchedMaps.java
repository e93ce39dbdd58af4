package sensornet.sensor.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import sensornet.sensor.source.FieldRules;
import sensornet.sensor.source.OptionKey;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.SensorOption;
import sensornet.sensor.source.SensorOptions;

/**
 * Logs a warning if a user's {@code map} option for a particular sensor names a field that the sensor has not sent, for example because of
 * a typo. Each sensor is checked once, at its first line after startup. Not thread-safe.
 */
final class UnmatchedMaps {
    private static final int MAX_SHOWN = 30;

    /** The values of the {@code map} options that have not been checked yet, by sensor id. */
    private final Map<String, List<String>> unchecked;
    private final MappedColumns mapped;
    private final Omissions omissions;

    UnmatchedMaps(SensorOptions options, MappedColumns mapped, Omissions omissions) {
        this.unchecked = options.all().stream().filter(option -> option.key() == OptionKey.MAP && !option.sensor().isEmpty()).distinct()
                .collect(Collectors.groupingBy(SensorOption::sensor,
                        Collectors.mapping(SensorOption::value, Collectors.toCollection(ArrayList::new))));
        this.mapped = mapped;
        this.omissions = omissions;
    }

    /**
     * Notes that the sensor has sent these fields, so that their {@code map} options cause no warning. Call it for fields that
     * {@link #check} does not see, such as a label that became part of a sensor id.
     */
    void noteMatched(String id, List<String> fields) {
        unchecked.getOrDefault(id, new ArrayList<>()).removeIf(map -> fields.contains(map.split(":")[0]));
    }

    /** @param reading the reading parsed from the line, or null if the line produced none */
    void check(String id, List<NamedField> line, Reading reading, FieldRules wanted) {
        if (line.isEmpty() || !unchecked.containsKey(id)) {
            return;
        }
        List<String> sent = line.stream().map(NamedField::sentName).distinct().toList();
        noteMatched(id, sent);
        for (String map : unchecked.remove(id)) {
            String field = map.split(":")[0];
            String target = map.split(":")[1];
            // A map= option may also rename a column that the parser has numbered, such as co2_2. No device sends that name, so the option
            // counts as matched if its target appears in the reading.
            boolean hasRenamed = reading != null && reading.further().containsKey(target) && !sent.contains(target);
            if (!hasRenamed && !mapped.wasSent(id, field, line, wanted)) {
                omissions.say(id + ":map=" + map + " has matched no field of " + id + " so far; it has sent "
                        + sent.stream().limit(MAX_SHOWN).collect(Collectors.joining(", ")));
            }
        }
    }
}
