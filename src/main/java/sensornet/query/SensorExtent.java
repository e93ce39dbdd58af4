package sensornet.query;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/**
 * What a sensor's file holds, according to its time index.
 *
 * @param earliest the least time of its readings, in milliseconds since 1970
 * @param latest the greatest
 * @param quantities those that have a value in any row
 */
public record SensorExtent(long earliest, long latest, List<String> quantities) {
    /** Empty if the sensor has no readings. */
    public static Optional<SensorExtent> of(SensorHistory history, String sensor, Heartbeat heartbeat) throws IOException {
        try {
            Survey found = FileBlocks.visit(history, sensor, heartbeat, Survey::new);
            return found.names.isEmpty() ? Optional.empty() : Optional.of(new SensorExtent(found.earliest, found.latest, found.names));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private static final class Survey implements FileBlocks.Visitor {
        private long earliest = Long.MAX_VALUE;
        private long latest = Long.MIN_VALUE;
        private List<String> names = List.of();

        @Override
        public void block(FileBlocks.Block block) {
            earliest = Math.min(earliest, block.earliest());
            latest = Math.max(latest, block.latest());
        }

        @Override
        public void quantities(List<String> withValues) {
            names = withValues;
        }
    }
}
