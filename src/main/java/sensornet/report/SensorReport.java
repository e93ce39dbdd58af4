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
import java.util.function.UnaryOperator;
import sensornet.base.Internal;
import sensornet.export.table.Intervals;
import sensornet.export.table.NamedSensor;
import sensornet.export.table.RecordView;
import sensornet.export.table.RequestRefused;
import sensornet.export.table.SensorChoice;
import sensornet.export.table.SensorRows;
import sensornet.internal.series.Figures;
import sensornet.internal.timeline.PastRules;
import sensornet.internal.timeline.SensorTimeline;
import sensornet.query.PassingDigest;
import sensornet.query.TimeOrderedRows;

/** One report. The constructor refuses what cannot be done, so that a refusal never follows half a page. */
public final class SensorReport {
    /** What is in memory at once: all sensors of a page, because it begins with their overview, or one sensor of a CSV file. */
    private static final int MAX_CHARTS = 600;
    private static final int MAX_DAY_ROWS = 50_000;
    private static final int MAX_EXCURSIONS = 60_000;
    private static final long SETUP_MS = 3_600_000;

    private final ReportRequest request;
    private final ReportSource source;
    private final RecordView record;
    private final List<NamedSensor> sensors = new ArrayList<>();
    private final ReportPeriod period;
    private final int charts;
    private final long expiredBefore;

    /** @throws RequestRefused a sensor is unknown, the period has not begun, or the report is too large */
    public SensorReport(ReportRequest request, ReportSource source) throws IOException {
        this.request = request;
        this.source = source;
        record = source.record();
        SensorChoice choice = request.choice();
        List<NamedSensor> chosen = record.sensors(choice, request.from(), request.to(),
                SensorTimeline.of(source.logbook(), source.now(), record.catalog(), record.history(), record.heartbeat()));
        period = ReportPeriod.of(request.from(), end(chosen), request.zone());
        expiredBefore = source.firstSequence() > 1 ? Math.min(period.to(), record.history().beginning()) : Long.MIN_VALUE;
        boolean isDefault = choice.sensors().isEmpty() && !choice.withHidden();
        for (NamedSensor sensor : chosen) {
            if (!isDefault || !isLeftOverFromSetup(sensor)) {
                sensors.add(choice.quantities().isEmpty() ? withWatchedDerived(sensor) : sensor);
            }
        }
        charts = sensors.stream().mapToInt(sensor -> sensor.quantities().size()).sum();
        if (!request.isCsv() && (charts > MAX_CHARTS || (long) charts * period.days().size() > MAX_DAY_ROWS)) {
            throw new RequestRefused("the report would have " + charts + " charts of " + period.days().size()
                    + " days each, which is too large: narrow it with --sensor, --quantity or a shorter period, or use --format csv");
        }
        if (sensors.stream().anyMatch(sensor -> sensor.quantities().size() * period.days().size() > MAX_DAY_ROWS)) {
            throw new RequestRefused("a sensor has too many quantities for a report this long: use --quantity, or a shorter period");
        }
    }

    /** A second probe reports under its id for some minutes before it gets its sensor's name. Those rows are the room's. */
    private static boolean isLeftOverFromSetup(NamedSensor sensor) throws IOException {
        PastRules rules = sensor.life().rules();
        boolean isNameless = sensor.life().probes().stream().allMatch(probe -> probe.stint().id().equals(sensor.name()));
        boolean hasJoinedAnother = sensor.life().idsAt(SensorTimeline.TODAY).isEmpty();
        return isNameless && hasJoinedAnother && sensor.latest() - sensor.earliest() < SETUP_MS
                && sensor.life().columns(Long.MAX_VALUE).stream()
                        .allMatch(column -> rules.watchedUntil(column, Long.MAX_VALUE) == Long.MIN_VALUE);
    }

    /** Whether its very first reading lies in the period. */
    private boolean isNew(NamedSensor sensor, List<QuantitySummary> summaries) {
        if (sensor.earliest() <= period.from() || sensor.earliest() >= period.to() || expiredBefore > period.from()) {
            return false;
        }
        // Once rows have expired, its oldest one may be the end of a long silence. A new sensor gets its first rule at that time.
        return expiredBefore == Long.MIN_VALUE || summaries.stream().map(summary -> summary.range().at(period.from()))
                .anyMatch(term -> term.isBeforeFirstRule() && Math.abs(term.set() - sensor.earliest()) < Intervals.DAY);
    }

    /** A derived quantity, or another name of a main column, that has limits can be out of range, so it belongs in the report. */
    private NamedSensor withWatchedDerived(NamedSensor sensor) throws IOException {
        List<String> quantities = new ArrayList<>(sensor.quantities());
        for (String column : sensor.life().columns(period.to())) {
            if (!quantities.contains(column) && range(sensor, column).hasLimits()) {
                quantities.add(column);
            }
        }
        return sensor.with(quantities);
    }

    private AllowedRange range(NamedSensor sensor, String column) throws IOException {
        return new AllowedRange(sensor.life().rules().limits(column, period.to()), sensor.life().service(), period);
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

    /** Whether the report that begins with this text has no sensor. Such a report has only a few kilobytes. */
    @Internal
    public static boolean isEmpty(String beginning) {
        return beginning.contains(ReportPage.NO_READINGS) || beginning.equals(ReportCsv.HEADER);
    }

    /** Leaves the stream open. */
    public void writeTo(OutputStream stream) throws IOException {
        Writer out = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
        if (request.isCsv()) {
            ReportCsv csv = new ReportCsv(out, period, expiredBefore);
            for (NamedSensor sensor : sensors) {
                csv.write(summarize(sensor, 0, false, UnaryOperator.identity()));
            }
        } else {
            writePage(out);
        }
        out.flush();
    }

    private void writePage(Writer out) throws IOException {
        boolean hashesRows = !request.withFullHash() && Fingerprint.isLong(source);
        RowsHash hash = new RowsHash(record, period);
        List<List<QuantitySummary>> all = new ArrayList<>();
        for (NamedSensor sensor : sensors) {
            PassingDigest digest = hash.begin(sensor);
            all.add(summarize(sensor, MAX_EXCURSIONS / charts, false, hashesRows ? digest::follow : UnaryOperator.identity()));
            if (hashesRows) {
                hash.add(sensor, digest);
            }
        }
        PeriodAlarms alarms = new PeriodAlarms(source.logbook(), sensors, period, source.now());
        new ReportPage(out, request, source, period, alarms).write(all, expiredBefore,
                hashesRows ? hash.fingerprint(Fingerprint.LONG_RECORD) : Fingerprint.ofRecord(source, sensors, period));
    }

    private List<QuantitySummary> summarize(NamedSensor sensor, int mostExcursions, boolean mayUpload,
            UnaryOperator<TimeOrderedRows> onOpen) throws IOException {
        List<QuantitySummary> summaries = new ArrayList<>();
        for (String quantity : sensor.quantities()) {
            summaries.add(new QuantitySummary(sensor, quantity, period, range(sensor, quantity), mostExcursions));
        }
        SensorRows rows = record.rowsAround(sensor, period.from(), period.to(), onOpen);
        for (; !rows.isDone() && (rows.time() < period.to() || !summaries.stream().allMatch(QuantitySummary::isComplete)); rows.advance()) {
            for (int q = 0; q < summaries.size(); q++) {
                summaries.get(q).add(rows.stint(), rows.time(), rows.value(q));
            }
        }
        summaries.forEach(summary -> summary.finish(source.now(), mayUpload));
        if (isNew(sensor, summaries)) {
            summaries.forEach(QuantitySummary::beginRecording);
        }
        return summaries;
    }

    /** The figures of the whole period, by the sensor's name and the column. */
    public Map<String, Map<String, Figures>> totals() throws IOException {
        Map<String, Map<String, Figures>> totals = new LinkedHashMap<>();
        for (NamedSensor sensor : sensors) {
            // A summary has the findings for what is silent now.
            for (QuantitySummary summary : summarize(sensor, 0, true, UnaryOperator.identity())) {
                totals.computeIfAbsent(sensor.name(), name -> new LinkedHashMap<>()).put(summary.quantity(), summary.total());
            }
        }
        return totals;
    }
}
