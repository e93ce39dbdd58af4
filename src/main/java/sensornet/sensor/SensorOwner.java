package sensornet.sensor;

import java.nio.file.Path;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.RepeatFilter;
import sensornet.sensor.source.SettledIds;
import sensornet.sensor.source.SourceSharing;

/**
 * What sensors know of the peer that runs them.
 *
 * @param deviceIds the ids that devices got at earlier startups
 * @param files the sensors that already have a CSV file
 * @param repeats drops the lines of {@code stdin} that are already recorded
 */
public record SensorOwner(String peerId, SettledIds deviceIds, FormerIds files, SourceSharing sharing, RepeatFilter repeats) {
    /** @param directory the peer's data directory */
    public static SensorOwner of(String peerId, Path directory, SourceSharing sharing, RepeatFilter repeats) {
        SettledIds deviceIds = new SettledIds(directory.resolve(DataDirectory.SENSOR_IDS));
        return new SensorOwner(peerId, deviceIds, FormerIds.in(directory), sharing, repeats);
    }

    /** Returns an owner for sensors that continue no earlier id, save none, and are not shared. */
    public static SensorOwner none() {
        return new SensorOwner("", new SettledIds(), FormerIds.NONE, SourceSharing.NONE, RepeatFilter.NONE);
    }
}
