package sensornet.status;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import sensornet.feed.Arrival;
import sensornet.payload.QuantityNames;
import sensornet.query.CsvReadings;
import sensornet.query.SensorHistory;

/** @deprecated the class of release 0.2.0; use {@link sensornet.query.SensorTable} */
@Deprecated
public final class SensorTable {
    private static final int ROWS = 9;

    private final CsvReadings files;

    @FunctionalInterface
    public interface Quantities {
        void quantity(String name, String value);
    }

    public record Last(String id, long sequence, String timestamp, List<String> columns, String line, Pace pace) {
        public Last(String id, long sequence, String timestamp, String temperature, String humidity, String pressure) {
            this(id, sequence, timestamp, QuantityNames.COLUMNS,
                    String.join(",", Long.toString(sequence), timestamp, id, temperature, humidity, pressure), new Pace(0, -1));
        }

        public String temperature() {
            return value("temperature_c");
        }

        public String humidity() {
            return value("humidity_pct");
        }

        public String pressure() {
            return value("pressure_hpa");
        }

        private String value(String column) {
            return line.split(",", -1)[columns.indexOf(column)];
        }

        public void forEach(Quantities sink) {
            target().forEach(sink::quantity);
        }

        public List<String> further() {
            return target().further();
        }

        public Instant quietSince(Instant now) {
            return target().quietSince(now);
        }

        sensornet.query.SensorTable.Last target() {
            return new sensornet.query.SensorTable.Last(id, sequence, timestamp, columns, line,
                    new sensornet.query.Pace(pace.heard(), pace.usualMillis()));
        }
    }

    public SensorTable(Path directory) {
        files = new CsvReadings(new SensorHistory(directory));
    }

    /** Reads the end of every file. */
    public synchronized List<Last> sensors() {
        sensornet.query.SensorTable table = new sensornet.query.SensorTable(files, () -> { });
        try {
            for (String id : files.sensors()) {
                files.after(id, 0, ROWS).forEach(reading -> table.reading(reading, new Arrival(Arrival.Kind.LATE, reading.millis())));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return table.sensors().stream().map(last -> new Last(last.id(), last.sequence(), last.timestamp(), last.columns(), last.line(),
                new Pace(last.pace().heard(), last.pace().usualMillis()))).toList();
    }
}
