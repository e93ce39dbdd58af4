package sensornet.export.table;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** One export. The constructor refuses what cannot be done, so that a refusal never follows half a table. */
public final class TableExport {
    private final ExportRequest request;
    private final RecordView record;
    private final List<NamedSensor> sensors;
    private final List<String> titles = new ArrayList<>();

    /** @throws RequestRefused a sensor is unknown, or the table is too large for its format */
    public TableExport(ExportRequest request, RecordView record) throws IOException {
        this.request = request;
        this.record = record;
        sensors = record.sensors(request.choice(), request.start(), request.end(), record.timeline()).stream()
                .map(sensor -> sensor.during(request.start(), request.end())).toList();
        Set<String> taken = new HashSet<>();
        for (NamedSensor sensor : sensors) {
            for (String title : request.everyMs() == 0 ? ReadingRows.titles(sensor, request.scale())
                    : IntervalRows.titles(sensor, request)) {
                String unique = title;
                for (int n = 2; !taken.add(unique.toLowerCase(Locale.ROOT)); n++) { // databases ignore the case of a column's name
                    unique = title + " " + n;
                }
                titles.add(unique);
            }
        }
        int quantities = sensors.stream().mapToInt(sensor -> sensor.quantities().size()).sum();
        if (request.statistics().contains(Statistic.TIME_MEAN) && quantities > TimeWeights.MAX_COLUMNS) {
            throw new RequestRefused("--stat time-mean would have " + quantities + " columns, but the limit is " + TimeWeights.MAX_COLUMNS
                    + ": choose fewer with --sensor or --quantity");
        }
        if (request.isXlsx()) {
            checkFitsIntoSheet();
        }
        if (request.everyMs() == 0) { // a long table that met a damaged file halfway could not say why it ends
            for (String id : sensors.stream().flatMap(sensor -> sensor.ids().stream()).toList()) {
                record.history().check(id, request.start(), request.end(), record.heartbeat());
            }
        }
    }

    private void checkFitsIntoSheet() throws IOException {
        if (titles.size() > XlsxTable.MAX_COLUMNS) {
            throw new RequestRefused("the table has " + titles.size() + " columns, but Excel allows 16,384: choose fewer with --sensor or"
                    + " --quantity, or use --format csv");
        }
        long first = request.from().orElse(sensors.stream().mapToLong(NamedSensor::earliest).min().orElse(0));
        long last = request.to().orElse(sensors.stream().mapToLong(NamedSensor::latest).max().orElse(0));
        if (request.everyMs() > 0 && (last - first) / request.everyMs() < XlsxTable.MAX_ROWS / 3) {
            return; // no need to count, even if each day ends with a short interval
        }
        long[] rows = {0};
        writeRows((time, cells) -> {
            if (++rows[0] > XlsxTable.MAX_ROWS) {
                throw new RequestRefused("the table has more than the 1,048,576 rows that Excel allows: use "
                        + (request.everyMs() == 0 ? "--every (such as --every 15m)" : "a longer --every")
                        + ", a shorter period with --from and --to, or --format csv");
            }
        });
    }

    /** Leaves the stream open. */
    public void writeTo(OutputStream out) throws IOException {
        if (request.isXlsx()) {
            XlsxTable table = new XlsxTable(out, titles, request.zone());
            writeRows(table);
            table.finish(sensors, request.everyMs() > 0);
        } else {
            CsvTable table = new CsvTable(out, titles, request.zone(), request.everyMs() == 0 || request.everyMs() % 1_000 != 0);
            writeRows(table);
            table.finish();
        }
    }

    private void writeRows(TableSink sink) throws IOException {
        List<SensorRows> rows = record.rows(sensors, request.start(), request.end(), request.scale(), false);
        if (request.everyMs() == 0) {
            ReadingRows.write(rows, sink);
        } else {
            IntervalRows.write(request, record, rows, TimeWeights.of(request, record, sensors), sink);
        }
    }
}
