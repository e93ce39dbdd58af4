package sensornet.export.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import sensornet.catalog.Catalog;
import sensornet.catalog.Derived;
import sensornet.feed.CommittedReading.Value;
import sensornet.internal.quantity.TemperatureScale;
import sensornet.internal.series.Gaps;
import sensornet.internal.text.SensorPattern;
import sensornet.internal.text.UserText;
import sensornet.query.CsvReadings;
import sensornet.query.Heartbeat;
import sensornet.query.NaturalOrder;
import sensornet.query.SensorExtent;
import sensornet.query.SensorHistory;
import sensornet.query.TimeOrderedRows;

/** The record up to one sequence number, by the sensors that people know. It serves one export or report. */
public record RecordView(SensorHistory history, long lastSequence, Catalog catalog, Heartbeat heartbeat) {
    /** For the rows that wait for their turn, of all sensors together. */
    private static final int MEMORY = 6 << 20;
    /** How far around a period readings are looked for, for most sensors and for slow ones. */
    private static final long NEAR_MS = 12 * 3_600_000L;
    private static final long FAR_MS = 10 * Intervals.DAY;

    /**
     * The chosen sensors: in the order of the choice, and otherwise of their names.
     *
     * @throws RequestRefused a sensor or a quantity that was named has no readings
     */
    public List<NamedSensor> sensors(SensorChoice choice) throws IOException {
        Map<String, List<String>> byName = new TreeMap<>(NaturalOrder::compare);
        for (String id : new CsvReadings(history).sensors()) {
            byName.computeIfAbsent(catalog.name(id), name -> new ArrayList<>()).add(id);
        }
        Set<String> chosen = new LinkedHashSet<>();
        for (String wanted : choice.sensors().isEmpty() ? List.of("*") : choice.sensors()) {
            List<String> found = matching(wanted, byName, choice.withHidden());
            if (found.isEmpty() && !choice.sensors().isEmpty()) {
                throw new RequestRefused("--sensor " + RequestRefused.shown(wanted)
                        + " matches no sensor with readings: `status` lists them");
            }
            chosen.addAll(found);
        }
        List<NamedSensor> sensors = new ArrayList<>();
        for (String name : chosen) {
            survey(name, byName.get(name), choice.quantities()).ifPresent(sensors::add);
        }
        for (String quantity : choice.quantities()) {
            if (sensors.stream().noneMatch(sensor -> sensor.quantities().contains(quantity))) {
                throw new RequestRefused("--quantity " + RequestRefused.shown(quantity)
                        + " is none that these sensors have: give the name of a column, such as temperature_c");
            }
        }
        return sensors;
    }

    private List<String> matching(String wanted, Map<String, List<String>> byName, boolean withHidden) {
        for (String name : List.of(catalog.name(wanted), UserText.composed(wanted))) {
            if (!wanted.equals("*") && byName.containsKey(name)) {
                return List.of(name);
            }
        }
        SensorPattern selector = new SensorPattern(wanted);
        return byName.entrySet().stream()
                .filter(sensor -> selector.matches(sensor.getKey()) || sensor.getValue().stream().anyMatch(selector::matches))
                .filter(sensor -> withHidden || !selector.isPattern() || !catalog.isHidden(sensor.getValue().get(0)))
                .map(Map.Entry::getKey).toList();
    }

    private Optional<NamedSensor> survey(String name, List<String> ids, List<String> wanted) throws IOException {
        List<String> held = new ArrayList<>();
        Set<String> measured = new LinkedHashSet<>();
        long earliest = Long.MAX_VALUE;
        long latest = Long.MIN_VALUE;
        for (String id : ids.stream().sorted().toList()) {
            Optional<SensorExtent> extent = SensorExtent.of(history, id, heartbeat);
            if (extent.isPresent()) {
                held.add(id);
                measured.addAll(extent.get().quantities());
                earliest = Math.min(earliest, extent.get().earliest());
                latest = Math.max(latest, extent.get().latest());
            }
        }
        List<String> quantities = wanted.isEmpty()
                ? measured.stream().sorted(Comparator.comparing(quantity -> new Value(quantity, ""), Value.ORDER)).toList()
                : wanted.stream().filter(quantity -> measured.contains(quantity) || catalog.titles(held).containsKey(quantity)
                        || Derived.named(quantity).isPresent() && measured.containsAll(NamedSensor.DERIVED_FROM)).toList();
        return quantities.isEmpty() ? Optional.empty()
                : Optional.of(new NamedSensor(name, held, quantities, earliest, latest, catalog.notes(held.get(0))));
    }

    /**
     * The readings of each sensor, to be read side by side.
     *
     * @param from milliseconds since 1970
     * @param to the same, exclusive
     */
    public List<SensorRows> rows(List<NamedSensor> sensors, long from, long to) throws IOException {
        return rows(sensors, from, to, TemperatureScale.C, false);
    }

    /** With enough readings on both sides to tell the first value and the sensor's pace, so that a day's figures are always the same. */
    public SensorRows rowsAround(NamedSensor sensor, long from, long to) throws IOException {
        return rows(List.of(sensor), from, to, TemperatureScale.C, true).get(0);
    }

    List<SensorRows> rows(List<NamedSensor> sensors, long from, long to, TemperatureScale scale, boolean around) throws IOException {
        int memory = MEMORY / Math.max(1, sensors.stream().mapToInt(sensor -> sensor.ids().size()).sum());
        List<SensorRows> rows = new ArrayList<>();
        for (NamedSensor sensor : sensors) {
            long start = around && from > sensor.earliest() ? from - lead(sensor, from) : from;
            long end = around && to <= sensor.latest() ? to + FAR_MS : to;
            rows.add(new SensorRows(sensor, catalog.titles(sensor.ids()), scale, (id, quantities) -> new TimeOrderedRows(history,
                    new TimeOrderedRows.Question(id, quantities, start, end, lastSequence), memory, heartbeat)));
        }
        return rows;
    }

    private long lead(NamedSensor sensor, long from) throws IOException {
        long[] counts = new long[sensor.quantities().size()];
        for (SensorRows rows = rows(List.of(sensor), from - NEAR_MS, from).get(0); !rows.isDone(); rows.advance()) {
            for (int q = 0; q < counts.length; q++) {
                counts[q] += Double.isNaN(rows.value(q)) ? 0 : 1;
            }
        }
        return Arrays.stream(counts).allMatch(count -> count > Gaps.NEIGHBOURS) ? NEAR_MS : FAR_MS;
    }
}
