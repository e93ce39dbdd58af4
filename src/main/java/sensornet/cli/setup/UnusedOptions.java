package sensornet.cli.setup;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import sensornet.PeerConfig;
import sensornet.base.text.NearestWord;
import sensornet.client.AlarmStatus;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.sensor.source.SensorOption;

/** Finds options of this host that have no effect. */
final class UnusedOptions {
    private UnusedOptions() {
    }

    /** Returns the ids of the configured channels that the running group does not list for the host. */
    static List<String> channelsNotInUse(PeerConfig config, String host, AlarmStatus alarms) {
        return config.notifySettings().specs().stream().map(ChannelSpec::id).filter(id -> alarms.channels().stream()
                .noneMatch(channel -> channel.name().equals(id) && channel.hosts().contains(host))).toList();
    }

    /**
     * Returns a warning for each unknown sensor id in a {@code --sensor-option}. A peer cannot reject such options at startup, because a
     * device or program may report under that id later.
     */
    static List<String> optionsForNoSensor(PeerConfig config, Collection<String> recorded) {
        Set<String> known = new TreeSet<>(recorded);
        config.sensing().sensors().forEach(spec -> known.add(spec.id()));
        return config.sensing().sensors().stream().flatMap(spec -> spec.options().all().stream())
                // A gateway whose uploads are split into sensors by name may have no readings under its own id.
                .filter(option -> !option.value().endsWith(":name"))
                .map(SensorOption::sensor).distinct()
                // HOST-1 was the first sensor's id in release 0.1.0.
                .filter(id -> !id.isEmpty() && !known.contains(id) && !id.equals(config.peerId() + "-1"))
                .map(id -> "--sensor-option " + id + ":... has no effect, since no sensor has that id: correct or remove it"
                        + NearestWord.of(id, known).map(near -> " (the nearest is " + near + ")").orElse("")).toList();
    }
}
