package sensornet.sensor;

import java.nio.file.Path;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.SettledIds;
import sensornet.sensor.source.SourceSharing;
import sensornet.store.DataDirectory;

/**
 * What sensors know of the peer that runs them.
 *
 * @param deviceIds the ids that devices got at earlier startups
 * @param files the sensors that already have a CSV file
 */
public record SensorOwner(String peerId, SettledIds deviceIds, FormerIds files, SourceSharing sharing) {
    /** @param directory the peer's data directory */
    public static SensorOwner of(String peerId, Path directory, SourceSharing sharing) {
        return new SensorOwner(peerId, new SettledIds(directory.resolve(DataDirectory.SENSOR_IDS)), FormerIds.in(directory), sharing);
    }

    /** Returns an owner for sensors that continue no earlier id, save none, and are not shared. */
    public static SensorOwner none() {
        return new SensorOwner("", new SettledIds(), FormerIds.NONE, SourceSharing.NONE);
    }
}
