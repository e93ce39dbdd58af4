package sensornet.report;

import static sensornet.report.ReportText.fixed;
import static sensornet.report.ReportText.html;
import static sensornet.report.ReportText.isolated;

import java.io.IOException;
import java.io.Writer;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import sensornet.alarm.AlarmRecords.PastAlarm;
import sensornet.alarm.Spans;
import sensornet.catalog.Note;
import sensornet.export.table.Intervals;
import sensornet.export.table.NamedSensor;
import sensornet.report.Excursions.Excursion;
import sensornet.report.HtmlTable.Column;

/** The pages of one sensor: for each quantity its chart, days and excursions; then its other alarms and its notes. */
final class SensorSection {
    private final Writer out;
    private final ReportPeriod period;
    private final List<QuantitySummary> summaries;
    private final NamedSensor sensor;
    private final List<PastAlarm> alarms;
    /** Those that stand beside no excursion. */
    private final Set<PastAlarm> otherAlarms;

    SensorSection(Writer out, ReportPeriod period, List<QuantitySummary> summaries, List<PastAlarm> alarms) {
        this.out = out;
        this.period = period;
        this.summaries = summaries;
        this.alarms = alarms;
        sensor = summaries.get(0).sensor().during(period.from(), period.to());
        otherAlarms = new LinkedHashSet<>(alarms);
    }

    void write(String anchor) throws IOException {
        out.write("<section id=\"" + anchor + "\">\n");
        for (QuantitySummary summary : summaries) {
            boolean isEmpty = summary.total().readings() + summary.total().excludedReadings() == 0;
            out.write("<h2" + (isEmpty ? ">" : " class=\"page\">") + isolated(sensor.name()) + ": " + html(summary.title().with(""))
                    + "</h2>\n<p>" + facts(summary) + "</p>\n");
            if (summary.total().readings() > 0) {
                out.write(ReportChart.of(summary, period, sensor.notes()));
            }
            if (!isEmpty) {
                days(summary);
            }
            excursions(summary);
        }
        otherAlarms();
        notes();
        out.write("</section>\n");
    }

    private String facts(QuantitySummary summary) {
        Figures total = summary.total();
        String limits = summary.range().words(summary.title());
        String text = sensor.ids().equals(List.of(sensor.name())) ? "" : "Recorded as " + html(String.join(", ", sensor.ids())) + ". ";
        text += limits.isEmpty() ? "No limits. " : "Limits: " + html(limits) + ". ";
        text += total.readings() == 0 ? marked("No readings in this period.") : "Readings: " + ReportText.count(total.readings()) + ".";
        if (total.excludedReadings() > 0) {
            text += " Excluded readings: " + ReportText.count(total.excludedReadings()) + ", from " + amount(summary, summary.excludedMin())
                    + " to " + amount(summary, summary.excludedMax()) + ".";
        }
        double kinetic = total.meanKineticTemperature();
        return text + (Double.isNaN(kinetic) ? "" : " Mean kinetic temperature: " + fixed(kinetic, 2) + " °C.");
    }

    private static String amount(QuantitySummary summary, double value) {
        return summary.title().amount(fixed(value, summary.decimals()));
    }

    private void days(QuantitySummary summary) throws IOException {
        List<Column> columns = new ArrayList<>(List.of(Column.time("Day"), Column.number("Min"), Column.time("at"), Column.number("Max"),
                Column.time("at"), Column.number("Mean"), Column.number("Minutes out<br>of range"),
                Column.number("Minutes<br>without data")));
        boolean withExcluded = summary.total().excludedMs() > 0;
        if (withExcluded) {
            columns.add(Column.number("Minutes<br>excluded"));
        }
        HtmlTable table = new HtmlTable(out, columns);
        for (int i = 0; i < period.days().size(); i++) {
            ReportPeriod.Day day = period.days().get(i);
            String name = (spansYears() ? day.date().toString() : ReportText.WEEKDAY.format(day.date()))
                    + (day.length() == Intervals.DAY ? "" : " (" + Spans.words(day.length()) + ")");
            table.row(cells(name, summary, summary.days().get(i), ReportText.CLOCK).subList(0, columns.size()));
        }
        table.totalRow(cells("All", summary, summary.total(), momentForm()).subList(0, columns.size()));
        table.end();
    }

    private List<String> cells(String name, QuantitySummary summary, Figures figures, DateTimeFormatter form) {
        boolean has = figures.readings() > 0;
        return List.of(name, fixed(figures.min(), summary.decimals()), has ? ReportText.time(figures.minTime(), period.zone(), form) : "",
                fixed(figures.max(), summary.decimals()), has ? ReportText.time(figures.maxTime(), period.zone(), form) : "",
                mean(summary, figures), outOfRange(summary, figures), minutes(figures.withoutDataMs()),
                ReportText.minutes(figures.excludedMs()));
    }

    static String mean(QuantitySummary summary, Figures figures) {
        return fixed(figures.mean(), Math.max(2, summary.decimals() + 1));
    }

    static String outOfRange(QuantitySummary summary, Figures figures) {
        return summary.range().bounds().isEmpty() ? ReportText.NONE : minutes(figures.outOfRangeMs());
    }

    static String minutes(long ms) {
        return marked(ReportText.minutes(ms));
    }

    /** Anything but 0 should catch the eye. */
    static String marked(String text) {
        return text.equals("0") ? text : "<b class=\"bad\">" + text + "</b>";
    }

    private void excursions(QuantitySummary summary) throws IOException {
        List<Excursion> listed = summary.excursions().listed();
        if (listed.isEmpty()) {
            return;
        }
        long count = summary.excursions().count();
        heading("Excursions", count > listed.size() ? " (the " + listed.size() + " longest of " + ReportText.count(count) + ")" : "");
        HtmlTable table = new HtmlTable(out, List.of(Column.time("Start"), Column.time("Length"), Column.number("Peak"), Column.time("at"),
                Column.text("Alarm")));
        for (Excursion excursion : listed) {
            List<PastAlarm> about = PeriodAlarms.about(alarms, summary.quantity(), excursion);
            about.forEach(otherAlarms::remove);
            String ending = switch (excursion.ending()) {
                case IN_RANGE -> "";
                case NO_DATA -> ", then no data";
                case EXCLUDED -> ", then excluded";
                case PERIOD_OVER -> ", up to the period's end";
            };
            table.row(List.of(moment(excursion.start()) + (excursion.start() == period.from() ? " or before" : ""),
                    Spans.words(excursion.length()) + ending, amount(summary, excursion.peak()), moment(excursion.peakTime()),
                    about.isEmpty() ? "none" : about.stream().map(this::handling).collect(Collectors.joining("<br>"))));
        }
        table.end();
    }

    private String handling(PastAlarm past) {
        String raised = past.raised() == 0 ? "held back" : "raised " + moment(past.raised());
        return raised + (past.acknowledgements().isEmpty() ? ", not acknowledged" : past.acknowledgements().stream()
                .map(ack -> ", acknowledged " + moment(ack.time()) + " by " + isolated(ack.author())
                        + (ack.comment().isEmpty() ? "" : ": “" + isolated(ack.comment()) + "”")).collect(Collectors.joining()));
    }

    private void otherAlarms() throws IOException {
        if (otherAlarms.isEmpty()) {
            return;
        }
        heading("Other alarms", "");
        HtmlTable table = new HtmlTable(out, List.of(Column.time("Start"), Column.time("Length"), Column.text("What"),
                Column.text("Alarm")));
        for (PastAlarm past : otherAlarms) {
            table.row(List.of(moment(PeriodAlarms.start(past.alarm())),
                    past.ending() == null ? "not over" : Spans.words(past.ending().lastedMs()), isolated(past.alarm().text()),
                    handling(past)));
        }
        table.end();
    }

    private void notes() throws IOException {
        if (sensor.notes().isEmpty()) {
            return;
        }
        heading("Notes", "");
        HtmlTable table = new HtmlTable(out, List.of(Column.time("No."), Column.time("From"), Column.time("To"), Column.text("Note"),
                Column.text("By")));
        int number = 0;
        for (Note note : sensor.notes()) {
            table.row(List.of(Integer.toString(++number), moment(note.from()), note.to() > note.from() ? moment(note.to()) : "",
                    (note.excludes() ? "<b>Excluded:</b> " : "") + isolated(note.text()), isolated(note.author())));
        }
        table.end();
    }

    /** It names the sensor, because it may stand at the top of a sheet. */
    private void heading(String what, String ending) throws IOException {
        out.write("<h3>" + what + " of " + isolated(sensor.name()) + ending + "</h3>\n");
    }

    private boolean spansYears() {
        return period.days().get(0).date().getYear() != period.days().get(period.days().size() - 1).date().getYear();
    }

    private DateTimeFormatter momentForm() {
        return spansYears() ? ReportText.FULL : ReportText.MOMENT;
    }

    private String moment(long time) {
        return ReportText.time(time, period.zone(), period.contains(time) ? momentForm() : ReportText.FULL);
    }
}
