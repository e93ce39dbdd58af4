package sensornet.cli.setup;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.base.Internal;
import sensornet.internal.choice.ProbeClaim;
import sensornet.internal.choice.ProbeIds;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.source.SettledIds;
import sensornet.store.DataDirectory;

/**
 * The ids of probes as a data directory has them, so that setup needs no peer. A new card has none: there the peer finds them out.
 *
 * @param own this host's devices, which is all that a backup of release 0.4.0 has
 */
@Internal
public record KnownProbes(ProbeIds group, SettledIds own) {
    public static KnownProbes in(Path directory) {
        return new KnownProbes(new SavedLogbook(directory).probes(), new SettledIds(directory.resolve(DataDirectory.SENSOR_IDS)));
    }

    /** Whether the option selects a probe by its serial number, which is its argument then. */
    public static boolean isProbe(SensorSpec spec) {
        return spec.source().equals("hwmon") && ProbeIds.isSerial(spec.argument());
    }

    /** The option's own id, and those of the further devices that it has found. */
    public Stream<String> idsOf(SensorSpec spec) {
        return Stream.concat(Stream.of(spec.id()), own.keys(SettledIds.key(spec.id(), "")).stream().map(own::get));
    }

    /** The id that such an option leads to, if it leaves the choice to the group, and the probe is known or the id taken. */
    public Optional<String> idOf(SensorSpec spec, String host) {
        if (!isProbe(spec) || !spec.isIdByPlace()) {
            return Optional.empty();
        }
        return group.ofProbe(spec.argument()).map(ProbeClaim::id).or(() -> own.keys("").stream()
                .filter(key -> key.contains(SettledIds.key("", spec.argument(), ""))).map(own::get).filter(id -> !group.isTaken(id))
                .findFirst()).or(() -> Optional.of(ProbeIds.spareId(host, spec.argument())).filter(spare -> group.isTaken(spec.id())));
    }
}
