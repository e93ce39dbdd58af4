package sensornet.report;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.catalog.Derived;
import sensornet.export.table.NamedSensor;
import sensornet.export.table.RecordView;
import sensornet.export.table.RequestRefused;
import sensornet.export.table.SensorChoice;
import sensornet.export.table.SensorRows;
import sensornet.internal.series.Figures;

/** One report. The constructor refuses what cannot be done, so that a refusal never follows half a page. */
public final class SensorReport {
    /** What is in memory at once: all sensors of a page, because it begins with their overview, or one sensor of a CSV file. */
    private static final int MAX_CHARTS = 600;
    private static final int MAX_DAY_ROWS = 50_000;
    private static final int MAX_EXCURSIONS = 60_000;

    private final ReportRequest request;
    private final ReportSource source;
    private final RecordView record;
    private final List<NamedSensor> sensors;
    private final ReportPeriod period;
    private final LimitHistory limits;
    private final int charts;

    /** @throws RequestRefused a sensor is unknown, the period has not begun, or the report is too large */
    public SensorReport(ReportRequest request, ReportSource source) throws IOException {
        this.request = request;
        this.source = source;
        record = source.record();
        SensorChoice choice = request.choice();
        List<NamedSensor> all = record.sensors(choice);
        limits = new LimitHistory(source.logbook(), choice.quantities().isEmpty() ? all
                : record.sensors(new SensorChoice(choice.sensors(), List.of(), choice.withHidden())), source.now());
        // A sensor that came later has not failed to record. One that has fallen silent has.
        List<NamedSensor> chosen = all.stream().filter(sensor -> sensor.earliest() < request.to() || !choice.sensors().isEmpty()).toList();
        period = ReportPeriod.of(request.from(), end(chosen), request.zone());
        sensors = chosen.stream().map(sensor -> choice.quantities().isEmpty() ? withWatchedDerived(sensor) : sensor).toList();
        charts = sensors.stream().mapToInt(sensor -> sensor.quantities().size()).sum();
        if (!request.isCsv() && (charts > MAX_CHARTS || (long) charts * period.days().size() > MAX_DAY_ROWS)) {
            throw new RequestRefused("the page would have " + charts + " charts of " + period.days().size()
                    + " days: choose fewer with --sensor or --quantity, a shorter time, or --format csv");
        }
        if (sensors.stream().anyMatch(sensor -> sensor.quantities().size() * period.days().size() > MAX_DAY_ROWS)) {
            throw new RequestRefused("a sensor has too many quantities for so many days: use --quantity, or a shorter time");
        }
    }

    /** A derived quantity, or another name of a main column, that has limits can be out of range, so it belongs in the report. */
    private NamedSensor withWatchedDerived(NamedSensor sensor) {
        List<String> quantities = new ArrayList<>(sensor.quantities());
        for (Derived derived : Derived.values()) {
            if (quantities.containsAll(NamedSensor.DERIVED_FROM) && !quantities.contains(derived.quantity())
                    && limits.range(sensor, derived.quantity(), period).hasLimits()) {
                quantities.add(derived.quantity());
            }
        }
        record.catalog().titles(sensor.ids()).keySet().stream().sorted()
                .filter(name -> !quantities.contains(name) && limits.range(sensor, name, period).hasLimits()).forEach(quantities::add);
        return new NamedSensor(sensor.name(), sensor.ids(), quantities, sensor.earliest(), sensor.latest(), sensor.notes());
    }

    /** The future is not without data, so a report ends now, unless readings are dated later. */
    private long end(List<NamedSensor> chosen) throws IOException {
        long end = Math.min(request.to(), Math.max(request.from(), source.now()));
        long present = end;
        for (int i = 0; i < chosen.size() && present < request.to(); i++) {
            for (SensorRows rows = rows(chosen.get(i), present, request.to()); !rows.isDone(); rows.advance()) {
                end = Math.max(end, rows.time() + 1);
            }
        }
        if (end == request.from()) {
            throw new RequestRefused("the period has not begun yet: choose an earlier --month or --from");
        }
        return end;
    }

    private SensorRows rows(NamedSensor sensor, long from, long to) throws IOException {
        return record.rows(List.of(sensor), from, to).get(0);
    }

    /** Leaves the stream open. */
    public void writeTo(OutputStream stream) throws IOException {
        Writer out = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
        if (request.isCsv()) {
            ReportCsv csv = new ReportCsv(out, period);
            for (NamedSensor sensor : sensors) {
                csv.write(summarize(sensor, 0));
            }
        } else {
            List<List<QuantitySummary>> all = new ArrayList<>();
            for (NamedSensor sensor : sensors) {
                all.add(summarize(sensor, MAX_EXCURSIONS / charts));
            }
            new ReportPage(out, request, source, period, new PeriodAlarms(source.logbook(), sensors, period))
                    .write(all, Fingerprint.of(source, sensors, period, request.withFullHash()));
        }
        out.flush();
    }

    private List<QuantitySummary> summarize(NamedSensor sensor, int mostExcursions) throws IOException {
        List<QuantitySummary> summaries = sensor.quantities().stream().map(quantity -> new QuantitySummary(sensor, quantity, period,
                limits.range(sensor, quantity, period), mostExcursions)).toList();
        SensorRows rows = record.rowsAround(sensor, period.from(), period.to());
        for (; !rows.isDone() && (rows.time() < period.to() || !summaries.stream().allMatch(QuantitySummary::isComplete)); rows.advance()) {
            for (int q = 0; q < summaries.size(); q++) {
                if (!Double.isNaN(rows.value(q))) {
                    summaries.get(q).add(rows.time(), rows.value(q));
                }
            }
        }
        summaries.forEach(summary -> summary.finish(source.now()));
        return summaries;
    }

    /** The figures of the whole period, by the sensor's name and the column. No API, as {@link Figures} is none. */
    public Map<String, Map<String, Figures>> totals() throws IOException {
        Map<String, Map<String, Figures>> totals = new LinkedHashMap<>();
        for (NamedSensor sensor : sensors) {
            for (QuantitySummary summary : summarize(sensor, 0)) {
                totals.computeIfAbsent(sensor.name(), name -> new LinkedHashMap<>()).put(summary.quantity(), summary.total());
            }
        }
        return totals;
    }
}
