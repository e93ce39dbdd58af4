package sensornet.monitor.alarm.book;

import java.util.Objects;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.SensorNames;

/**
 * Identifies one rule applied to one sensor or host. A key has one alarm at a time, unless both sides of a network partition raised one.
 *
 * @param rule the rule's text; for a built-in alarm, the quantity that is no longer being reported, or an empty string
 * @param sensor the sensor's name, so that an alarm continues when the sensor gets a new id
 * @param host the host or, for the silence alarm of a probe in a redundant pair, that probe's id
 */
public record AlarmKey(Alarm.Kind kind, String rule, String sensor, String host) {
    public static AlarmKey of(Alarm.Source source, SensorNames names) {
        return new AlarmKey(source.kind(), source.kind().hasRule() ? source.rule() : source.quantity(),
                source.sensor().isEmpty() ? "" : names.name(source.sensor()), source.host());
    }

    /** Implemented explicitly, because Java generates a record's default method on first use, which would delay the first alarm. */
    @Override
    public int hashCode() {
        return Objects.hash(kind, rule, sensor, host);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AlarmKey key && kind == key.kind && Objects.equals(rule, key.rule)
                && Objects.equals(sensor, key.sensor) && Objects.equals(host, key.host);
    }
}
