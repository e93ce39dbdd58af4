package sensornet.monitor.alarm;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.feed.CommittedReading;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.SensorNames;

/** Names that a test gives and takes back. */
final class GivenNames implements SensorNames {
    final Map<String, String> byId = new LinkedHashMap<>();
    private long version;
    private String chosen = "";

    /** With null, the id has no name any more. */
    void give(String id, String name) {
        byId.compute(id, (same, old) -> name);
        version++;
    }

    /** From now on, that name of a field stands for the temperature of every sensor. */
    void chooseAsTemperature(String field) {
        chosen = field;
        version++;
    }

    @Override
    public String column(String id, String name) {
        return name.equals(chosen) ? Rule.TEMPERATURE : name;
    }

    @Override
    public double value(CommittedReading reading, String quantity) {
        return reading.number(column(reading.sensor(), quantity));
    }

    @Override
    public String name(String id) {
        return byId.getOrDefault(id, id);
    }

    @Override
    public boolean isName(String name) {
        return byId.containsValue(name);
    }

    @Override
    public List<String> ids(String id) {
        return byId.containsKey(id) ? byId.keySet().stream().filter(other -> name(other).equals(name(id))).toList() : List.of(id);
    }

    @Override
    public long version() {
        return version;
    }
}
