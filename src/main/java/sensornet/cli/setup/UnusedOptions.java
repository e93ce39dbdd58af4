package sensornet.cli.setup;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import sensornet.PeerConfig;
import sensornet.base.text.NearestWord;
import sensornet.client.AlarmStatus;
import sensornet.notify.delivery.ChannelSpec;
import sensornet.sensor.source.SensorOption;

/** Options of this host that have no effect. */
final class UnusedOptions {
    private UnusedOptions() {
    }

    /** Those of the options that the group does not know that host to have. */
    static List<String> channelsNotInUse(PeerConfig config, String host, AlarmStatus alarms) {
        return config.notifySettings().specs().stream().map(ChannelSpec::id).filter(id -> alarms.channels().stream()
                .noneMatch(channel -> channel.name().equals(id) && channel.hosts().contains(host))).toList();
    }

    /** A peer cannot refuse these at its start, since a device or a program may still come up with that id. */
    static List<String> optionsForNoSensor(PeerConfig config, Collection<String> recorded) {
        Set<String> known = new TreeSet<>(recorded);
        config.sensors().forEach(spec -> known.add(spec.id()));
        return config.sensors().stream().flatMap(spec -> spec.options().all().stream())
                .filter(option -> !option.value().endsWith(":name")) // A gateway whose list is split may have no readings of its own.
                .map(SensorOption::sensor).distinct()
                .filter(id -> !id.isEmpty() && !known.contains(id) && !id.equals(config.peerId() + "-1")) // the first one's id in 0.1.0
                .map(id -> "--sensor-option " + id + ":... has no effect, since no sensor has that id: correct or remove it"
                        + NearestWord.of(id, known).map(near -> " (the nearest is " + near + ")").orElse("")).toList();
    }
}
