package sensornet.report;

import static sensornet.report.ReportText.html;
import static sensornet.report.ReportText.isolated;

import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import sensornet.report.HtmlTable.Column;

/** A report as one HTML file that needs no other, and no script: an overview, a section for each sensor, and the hash. */
final class ReportPage {
    private static final String METHOD = """
            <h3>How to read this report</h3>
            <ul class="method">
            <li>A reading stands for its value until the next one, and means are weighted by that time. If the next one takes more than
            three usual intervals and more than a minute, the reading stands for one interval, and the rest is <b>without data</b>.</li>
            <li><b>Limits</b> are those of the alarm rules in force when the report was made. Every reading beyond them is <b>out of
            range</b>, also if it was too short for an alarm, or came before the rule.</li>
            <li><b>Excluded</b> stretches are left out of all other figures. They are counted, and listed with their author.</li>
            <li><b>MKT</b> is the mean kinetic temperature, for an activation energy of 83.144 kJ/mol.</li>
            <li>Charts show the lowest and highest value of each moment. Dashed lines are limits, and numbers refer to notes.</li>
            <li>This report states what was recorded. It does not certify the sensors, or compliance with any regulation.</li>
            </ul>
            """;

    private final Writer out;
    private final ReportSource source;
    private final ReportPeriod period;
    private final PeriodAlarms alarms;

    ReportPage(Writer out, ReportSource source, ReportPeriod period, PeriodAlarms alarms) {
        this.out = out;
        this.source = source;
        this.period = period;
        this.alarms = alarms;
    }

    /** @param sensors for each, the summaries of its quantities */
    void write(List<List<QuantitySummary>> sensors, Fingerprint fingerprint) throws IOException {
        head();
        if (sensors.isEmpty()) {
            out.write("<p>No sensor has readings in or before this period.</p>\n");
        } else {
            overview(sensors);
        }
        if (alarms.isCut()) {
            out.write("<p class=\"bad\">Only the last " + ReportText.count(PeriodAlarms.MAX_ALARMS) + " alarms are shown.</p>\n");
        }
        out.write(METHOD);
        for (int i = 0; i < sensors.size(); i++) {
            new SensorSection(out, period, sensors.get(i), alarms.of(sensors.get(i).get(0).sensor())).write(anchor(i));
        }
        out.write("<footer><p>sha256 of " + html(fingerprint.subject()) + ": <code>" + fingerprint.sha256() + "</code></p>\n<p>"
                + html(fingerprint.check()) + " <code>" + html(fingerprint.command()) + "</code></p></footer>\n</body></html>\n");
    }

    private static String anchor(int sensor) {
        return "s" + (sensor + 1);
    }

    private void head() throws IOException {
        String span = full(period.from()) + " to " + full(period.to());
        LocalDate first = period.days().get(0).date().withDayOfMonth(1);
        boolean isMonth = first.atStartOfDay(period.zone()).toInstant().equals(Instant.ofEpochMilli(period.from()))
                && first.plusMonths(1).atStartOfDay(period.zone()).toInstant().equals(Instant.ofEpochMilli(period.to()));
        String title = "Sensor report, " + (isMonth ? ReportText.MONTH.format(first) : span);
        try (InputStream style = ReportPage.class.getResourceAsStream("/report/report.css")) {
            out.write("<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\n"
                    + "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>" + title + "</title>\n<style>\n"
                    + new String(style.readAllBytes(), StandardCharsets.UTF_8)
                    + "@page { @bottom-left { content: \"" + title + "\"; } }\n</style></head><body>\n");
        }
        out.write("<h1>" + title + "</h1>\n<p>Group " + html(source.group()) + ", from " + span + ". All times are in "
                + html(period.zone().getId()) + ". Made on " + full(source.now()) + " by host "
                + html(String.valueOf(source.directory().getFileName())) + ".</p>\n");
    }

    private String full(long time) {
        return ReportText.time(time, period.zone(), ReportText.FULL);
    }

    private void overview(List<List<QuantitySummary>> sensors) throws IOException {
        HtmlTable table = new HtmlTable(out, List.of(Column.text("Sensor"), Column.time("Quantity"), Column.number("Min"),
                Column.number("Max"), Column.number("Mean"), Column.number("MKT"), Column.number("Excursions"),
                Column.number("Minutes<br>out of<br>range"), Column.number("Minutes<br>without<br>data"),
                Column.number("Minutes<br>excluded")));
        for (int i = 0; i < sensors.size(); i++) {
            for (QuantitySummary summary : sensors.get(i)) {
                Figures total = summary.total();
                long excursions = summary.excursions().count();
                table.row(List.of("<a href=\"#" + anchor(i) + "\">" + isolated(summary.sensor().name()) + "</a>",
                        html(summary.title().with("")), ReportText.fixed(total.min(), summary.decimals()),
                        ReportText.fixed(total.max(), summary.decimals()), SensorSection.mean(summary, total),
                        ReportText.fixed(total.meanKineticTemperature(), 2),
                        summary.range().bounds().isEmpty() ? "no limit" : SensorSection.marked(ReportText.count(excursions)),
                        SensorSection.outOfRange(summary, total), SensorSection.minutes(total.withoutDataMs()),
                        ReportText.minutes(total.excludedMs())));
            }
        }
        table.end();
    }
}
