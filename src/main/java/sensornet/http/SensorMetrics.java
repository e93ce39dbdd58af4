package sensornet.http;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Objects;
import sensornet.monitor.alarm.notice.ProbeRole;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.catalog.SensorProbes;
import sensornet.monitor.query.SensorTable.Last;
import sensornet.monitor.status.StatusJson;
import sensornet.replication.csvfile.SensorFile;

/**
 * The newest values of the sensors for {@code /metrics}. Their number is bounded, because a metrics database cannot
 * handle any number of series.
 */
final class SensorMetrics {
    /** Each sensor has up to six series, and one for each further quantity. */
    private static final int MOST_SENSORS = 10_000;
    /** Series of further quantities, of all sensors together. */
    static final int MOST_VALUES = 50_000;

    private final GaugeSnapshot.Builder temperature = gauge("sensornet_sensor_temperature_celsius", "Last temperature.");
    private final GaugeSnapshot.Builder humidity = gauge("sensornet_sensor_humidity_ratio", "Last relative humidity, 0 to 1.");
    private final GaugeSnapshot.Builder pressure = gauge("sensornet_sensor_pressure_pascals", "Last air pressure.");
    private final GaugeSnapshot.Builder further = gauge("sensornet_sensor_value",
            "Last value of each further quantity, in the unit that its name ends in.");
    private final GaugeSnapshot.Builder heard = gauge("sensornet_sensor_last_reading_timestamp_seconds",
            "Time of the last reading, since the epoch.");
    private final GaugeSnapshot.Builder quiet = gauge("sensornet_sensor_quiet",
            "1 if nothing has come for more than three of the sensor's usual intervals.");
    /** A series of its own, so that a new name does not break the series of the values. */
    private final InfoSnapshot.Builder names = InfoSnapshot.builder().name("sensornet_sensor")
            .help("The name that people have given to a sensor, or else its id.");
    private int values;

    SensorMetrics(List<Last> sensors, Catalog catalog) {
        SensorProbes probes = new SensorProbes(catalog, sensors);
        for (Last l : sensors.subList(0, Math.min(MOST_SENSORS, sensors.size()))) {
            ProbeRole role = probes.role(l);
            boolean hasStopped = role != ProbeRole.LIVING;
            // Nobody wants an alert for a hidden sensor, or for the id that one had with its last battery.
            boolean isMissed = hasStopped && role != ProbeRole.GONE && !catalog.isHidden(l.id());
            if (isMissed || !hasStopped) { // without the flag, a last value would pass for the present one for ever
                l.forEach((name, value) -> quantity(l.id(), name, StatusJson.number(value)));
            }
            names.dataPoint(InfoDataPointSnapshot.builder()
                    .labels(Labels.of("sensor_id", l.id(), "name", Objects.requireNonNullElse(catalog.name(l.id()), l.id()))).build());
            long at = SensorFile.millis(l.timestamp());
            add(heard, at == SensorFile.NO_TIME ? Double.NaN : at / 1e3, "sensor_id", l.id());
            add(quiet, isMissed ? 1 : 0, "sensor_id", l.id());
        }
    }

    private void quantity(String sensor, String name, double value) {
        switch (name) {
            case "temperature_c" -> add(temperature, value, "sensor_id", sensor);
            case "humidity_pct" -> add(humidity, value / 100, "sensor_id", sensor);
            case "pressure_hpa" -> add(pressure, value * 100, "sensor_id", sensor);
            default -> {
                if (!Double.isNaN(value) && values++ < MOST_VALUES) {
                    add(further, value, "sensor_id", sensor, "quantity", name);
                }
            }
        }
    }

    /** Not for a quantity that the sensor does not have. */
    private static void add(GaugeSnapshot.Builder gauge, double value, String... labels) {
        if (!Double.isNaN(value)) {
            gauge.dataPoint(GaugeDataPointSnapshot.builder().value(value).labels(Labels.of(labels)).build());
        }
    }

    private static GaugeSnapshot.Builder gauge(String name, String help) {
        return GaugeSnapshot.builder().name(name).help(help);
    }

    void addTo(List<MetricSnapshot> all) {
        GaugeSnapshot.Builder more = gauge("sensornet_sensor_values_omitted",
                "Further quantities that are not in sensornet_sensor_value, because there are too many.");
        add(more, Math.max(0, values - MOST_VALUES));
        List.of(temperature, humidity, pressure, further, more, heard, quiet).forEach(gauge -> all.add(gauge.build()));
        all.add(names.build());
    }
}
