package sensornet.feed.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import sensornet.feed.CommittedReading;
import sensornet.feed.CommittedReading.Value;

/**
 * Writes a stream of rows of many sensors in one {@link RowFormat}. In CSV a row has the six common columns and ends with
 * its last value. So the lines of a sensor without further quantities do not depend on what the others measure. A header
 * line comes at the beginning of the record, and before a row with a quantity that the last header does not name. Memory:
 * one header. Not thread-safe.
 */
public final class RowOutput {
    /** A header with more columns is not continued: the next one names only those of its row. */
    static final int MOST_FURTHER = 250;
    private static final List<String> IDENTITY = List.of("origin", "n", "position");
    private static final long NANOS_PER_MS = 1_000_000;
    /** The length of a timestamp with milliseconds. */
    private static final int TO_MILLIS = "2026-01-01T00:00:00.000Z".length();

    /** Takes lines without their line feed. */
    @FunctionalInterface
    public interface Lines {
        void line(String text) throws IOException;
    }

    /** What a row tells about where it comes from. */
    public enum Provenance {
        NONE,
        /**
         * The peer that took the reading ({@code origin}), that peer's own counter ({@code n}) and the {@code position}: in CSV after the
         * six columns, in JSON at the end. A quantity with one of these names gets {@code q_} in front, so that no name stands twice.
         */
        NAMED,
        /** The same for a reader of CSV that tells the three by their places, and passes the names of the quantities on. */
        BY_PLACE
    }

    private final RowFormat format;
    private final Provenance provenance;
    private final Supplier<? extends Collection<String>> expected;
    private final Lines out;
    private boolean headerDue;
    /** The further quantities that the last header names, with their place after the six columns. */
    private final Map<String, Integer> places = new HashMap<>();
    private final List<String> names = new ArrayList<>();

    /**
     * @param header whether the stream begins with a header line, if the format has one
     * @param expected names of further quantities that will probably come, so that one header is enough; asked once, at the
     *     first header
     */
    public RowOutput(RowFormat format, Provenance provenance, boolean header, Supplier<? extends Collection<String>> expected, Lines out) {
        this.provenance = provenance;
        this.format = format;
        this.headerDue = header && format == RowFormat.CSV;
        this.expected = expected;
        this.out = out;
    }

    /** @param position of the reading; not used with {@link Provenance#NONE} */
    public void row(CommittedReading reading, String position) throws IOException {
        out.line(switch (format) {
            case CSV -> csv(reading, position);
            case JSON -> provenance == Provenance.NONE ? format.line(reading) : json(reading, position);
            case INFLUX -> RowFormat.point(reading, ownNanos(reading));
        });
    }

    /**
     * InfluxDB keeps one point for each sensor and time, so there the identity becomes the digits after the millisecond, unless the sensor
     * sent some. The counter distinguishes readings of one origin, and keeps their order. The hash usually distinguishes two origins.
     */
    private static long ownNanos(CommittedReading reading) {
        return reading.timestamp().length() > TO_MILLIS ? 0 : Math.floorMod(reading.counter() + reading.origin().hashCode(), NANOS_PER_MS);
    }

    private static String json(CommittedReading reading, String position) {
        List<String> taken = reading.values().stream().map(Value::quantity).toList();
        List<Value> values = reading.values().stream().map(value -> new Value(apart(value.quantity(), taken), value.digits())).toList();
        return RowFormat.openObject(reading.with(values)).append(",\"origin\":\"").append(reading.origin()).append("\",\"n\":")
                .append(reading.counter()).append(",\"position\":\"").append(position).append("\"}").toString();
    }

    /** A name for the quantity that is no part of the identity, nor the name of another one. */
    private static String apart(String quantity, List<String> taken) {
        if (!IDENTITY.contains(quantity)) {
            return quantity;
        }
        String name = "q_" + quantity;
        while (taken.contains(name)) {
            name = "q_" + name;
        }
        return name;
    }

    private String csv(CommittedReading reading, String position) throws IOException {
        List<Value> further = new ArrayList<>(0);
        boolean named = true;
        for (Value value : reading.values()) {
            if (value.isFurther()) {
                further.add(value);
                named &= places.containsKey(value.quantity());
            }
        }
        if (headerDue || !named) {
            header(further);
        }
        StringBuilder line = RowFormat.sixColumns(reading);
        if (provenance != Provenance.NONE) {
            line.append(',').append(reading.origin()).append(',').append(reading.counter()).append(',').append(position);
        }
        further.sort(Comparator.comparing(value -> places.get(value.quantity())));
        int columns = 0;
        for (Value value : further) {
            int place = places.get(value.quantity());
            line.append(",".repeat(place + 1 - columns)).append(value.digits());
            columns = place + 1;
        }
        return line.toString();
    }

    private void header(List<Value> further) throws IOException {
        if (places.isEmpty()) {
            expected.get().forEach(this::add);
        }
        for (int again = 0; again < 2; again++) {
            further.forEach(value -> add(value.quantity()));
            if (names.size() <= MOST_FURTHER) {
                break;
            }
            names.clear();
            places.clear();
        }
        headerDue = false;
        List<String> columns = new ArrayList<>(RowFormat.COLUMNS);
        if (provenance != Provenance.NONE) {
            columns.addAll(IDENTITY);
        }
        names.forEach(name -> columns.add(provenance == Provenance.NAMED ? apart(name, names) : name));
        out.line(String.join(",", columns));
    }

    private void add(String name) {
        if (places.putIfAbsent(name, names.size()) == null) {
            names.add(name);
        }
    }

    /** The stream ends: writes the header if there was no row. */
    public void end() throws IOException {
        if (headerDue) {
            header(List.of());
        }
    }
}
