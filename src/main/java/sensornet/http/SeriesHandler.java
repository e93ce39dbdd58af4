package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import sensornet.base.json.JsonWriter;
import sensornet.feed.RowMask;
import sensornet.model.payload.Ids;
import sensornet.monitor.status.StatusJson;
import sensornet.replication.csvfile.CsvBlocks;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.csvfile.CsvRow;
import sensornet.replication.csvfile.SensorFile;

/**
 * {@code /series?sensor=ID[&since=SEQUENCE][&all]}, for programs written against 0.1.0: the newest rows of a sensor, or with
 * {@code all} its whole file in at most 1,000 points. New programs use {@code /query}, which has an index and all quantities.
 */
final class SeriesHandler implements HttpHandler {
    private static final List<String> QUANTITIES = List.of("temperature_c", "humidity_pct", "pressure_hpa");
    private static final int MAX_NEWEST_ROWS = 600;
    private static final int MAX_POINTS = 1_000;

    /** A chart point: either one row, or each quantity's minimum and maximum over several rows, at the time of the first row. */
    private record Point(long time, double[] min, double[] max) {
        static Point of(CsvRow row) {
            double[] values = IntStream.range(0, QUANTITIES.size()).mapToDouble(row::value).toArray();
            return new Point(row.time(), values, values.clone());
        }

        void include(int quantity, double value) {
            if (!Double.isNaN(value)) {
                min[quantity] = Double.isNaN(min[quantity]) ? value : Math.min(min[quantity], value);
                max[quantity] = Double.isNaN(max[quantity]) ? value : Math.max(max[quantity], value);
            }
        }
    }

    /** Downsamples rows into points that each cover the same number of rows. At the point limit, adjacent points merge in pairs. */
    private static final class Overview implements CsvBlocks.Sink {
        private final Deque<Point> points = new ArrayDeque<>();
        private long rows;
        private long rowsPerPoint = 1;

        @Override
        public void row(CsvRow row) {
            if (rows % rowsPerPoint == 0) {
                if (points.size() == MAX_POINTS) {
                    halve();
                }
                points.add(Point.of(row));
            } else {
                for (int q = 0; q < QUANTITIES.size(); q++) {
                    points.getLast().include(q, row.value(q));
                }
            }
            rows++;
        }

        private void halve() {
            for (int i = 0; i < MAX_POINTS / 2; i++) {
                Point first = points.remove();
                Point second = points.remove();
                for (int q = 0; q < QUANTITIES.size(); q++) {
                    first.include(q, second.min()[q]);
                    first.include(q, second.max()[q]);
                }
                points.add(first);
            }
            rowsPerPoint *= 2;
        }
    }

    private final Path directory;
    private final Function<String, RowMask> masks;
    private final HistoryQuestions questions;

    SeriesHandler(Path directory, Function<String, RowMask> masks, HistoryQuestions questions) {
        this.directory = directory;
        this.masks = masks;
        this.questions = questions;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        Query query = new Query(exchange, "sensor", "since", "all");
        String sensor = query.text("sensor", "");
        QueryHandler.check(Ids.isId(sensor), query, "sensor", "the id of a sensor");
        long since = query.number("since", 0, 0);
        questions.ask(exchange, () -> {
            try {
                Path file = directory.resolve(CsvName.of(sensor));
                JsonWriter json = new JsonWriter().beginObject().member("sensor", sensor);
                RowMask mask = masks.apply(sensor);
                Answers.json(exchange, (query.has("all") ? all(file, mask, json) : newest(file, mask, since, json)).endObject().toString());
            } catch (NoSuchFileException e) {
                Answers.text(exchange, 404, "no sensor with the id " + sensor + " has readings\n");
            }
        });
    }

    private static JsonWriter newest(Path file, RowMask mask, long since, JsonWriter json) throws IOException {
        List<Point> rows = new ArrayList<>();
        json.name("sequence").beginArray();
        try (SensorFile csv = new SensorFile(file)) {
            csv.newestRows(MAX_NEWEST_ROWS, since).stream().filter(row -> !mask.hides(row.sequence(), row.millis())).forEach(row -> {
                json.value(row.sequence());
                double[] values = row.values().stream().limit(QUANTITIES.size()).mapToDouble(StatusJson::number).toArray();
                rows.add(new Point(row.millis(), values, values));
            });
        }
        writeTimes(json.endArray(), rows);
        for (int q = 0; q < QUANTITIES.size(); q++) {
            writeValues(json.name(QUANTITIES.get(q)), rows.stream().map(Point::min).toList(), q);
        }
        return json;
    }

    private static JsonWriter all(Path file, RowMask mask, JsonWriter json) throws IOException {
        Overview overview = new Overview();
        try (CsvBlocks csv = new CsvBlocks(file, row -> mask.hides(row.sequence(), row.time()))) {
            long end = csv.size();
            for (long at = csv.headerLength; at < end && csv.length > 0; at += csv.length) {
                csv.read(at, Integer.MAX_VALUE);
                csv.forEach(overview);
            }
        }
        writeTimes(json.member("rows", overview.rows).member("rows_per_point", overview.rowsPerPoint).member("read", 1.0), overview.points);
        for (int q = 0; q < QUANTITIES.size(); q++) {
            writeValues(json.name(QUANTITIES.get(q) + "_min"), overview.points.stream().map(Point::min).toList(), q);
            writeValues(json.name(QUANTITIES.get(q) + "_max"), overview.points.stream().map(Point::max).toList(), q);
        }
        return json;
    }

    private static void writeTimes(JsonWriter json, Iterable<Point> points) {
        json.name("time").beginArray();
        points.forEach(point -> json.value(point.time()));
        json.endArray();
    }

    private static void writeValues(JsonWriter json, List<double[]> points, int quantity) {
        json.beginArray();
        points.forEach(values -> json.value(values[quantity]));
        json.endArray();
    }
}
