package sensornet.monitor.report;

import static sensornet.monitor.report.ReportText.html;
import static sensornet.monitor.report.ReportText.isolated;
import static sensornet.monitor.report.ReportText.marked;
import static sensornet.monitor.report.ReportText.minutes;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.domain.quantity.ValueKind;
import sensornet.domain.series.Figures;
import sensornet.monitor.catalog.Note;
import sensornet.monitor.export.NamedSensor;
import sensornet.monitor.report.HtmlTable.Column;
import sensornet.monitor.timeline.SensorTimeline;
import sensornet.sensor.imports.send.ImportSpan;
import sensornet.sensor.imports.undo.PastImport;

/** The tables at the front of a report, with a line for each sensor and quantity. */
record Overview(Writer out, ReportPeriod period) {
    private static final List<Column> SUBJECT = List.of(Column.text("Sensor"), Column.time("Quantity"));
    private static final List<Column> FINDINGS = List.of(Column.number("Excursions"), Column.number("Minutes<br>out of<br>range"),
            Column.number("Minutes<br>without<br>data"), Column.number("Minutes<br>excluded"));

    /** Writes the tables of gauges, counters and states. {@code anchors} maps each sensor's name to its section's HTML id. */
    void measured(List<QuantityText> all, Map<String, String> anchors) throws IOException {
        List<List<String>> gauges = new ArrayList<>();
        List<List<String>> others = new ArrayList<>();
        for (QuantityText text : all) {
            QuantitySummary summary = text.summary();
            Figures total = summary.total();
            String name = summary.sensor().name();
            boolean hasLimits = summary.range().hasLimits();
            List<String> subject = List.of("<a href=\"#" + anchors.get(name) + "\">" + isolated(name) + "</a>", html(text.title()));
            List<String> findings = List.of(hasLimits ? marked(ReportText.count(summary.excursionCount())) : "no limit",
                    outOfRange(summary), marked(minutes(total.gapsMs())), minutes(total.excludedMs()));
            if (summary.kind() == ValueKind.GAUGE) {
                gauges.add(joined(subject,
                        List.of(text.number(total.min()), text.number(total.max()), text.timeMean(total), text.kinetic()), findings));
            } else {
                others.add(joined(subject, List.of(text.result()), findings));
            }
        }
        HtmlTable.titled(out, "Overview", joined(SUBJECT, List.of(Column.number("Min"), Column.number("Max"),
                Column.number("Time-<br>weighted<br>mean"), Column.number("MKT")), FINDINGS), gauges);
        HtmlTable.titled(out, "Counters and states", joined(SUBJECT, List.of(Column.text("In the period")), FINDINGS), others);
    }

    private static <T> List<T> joined(List<T> first, List<T> second, List<T> third) {
        return Stream.of(first, second, third).flatMap(List::stream).toList();
    }

    private static String outOfRange(QuantitySummary summary) {
        return summary.range().hasLimits() ? marked(minutes(summary.total().outOfRangeMs())) : ReportText.NONE;
    }

    void devices(List<QuantityText> all) throws IOException {
        List<List<String>> rows = all.stream().map(text -> {
            QuantitySummary summary = text.summary();
            return List.of(isolated(summary.sensor().name()), html(summary.meaning().label()), text.value(summary.total().min()),
                    text.value(summary.total().max()), text.value(summary.last()), html(text.limits(summary.range().terms())),
                    outOfRange(summary));
        }).toList();
        HtmlTable.titled(out, "Batteries and signal", List.of(Column.text("Sensor"), Column.time("Quantity"), Column.number("Min"),
                Column.number("Max"), Column.number("Last"), Column.text("Limits"), Column.number("Minutes out of range")), rows);
    }

    /** A change of a quantity's limits, as shown in one table row. */
    private record LimitChange(long at, String quantity, String before, String after, String by) {
    }

    void limitChanges(List<QuantityText> all) throws IOException {
        limitTable("Limit changes", all, false);
    }

    /**
     * Lists when sensors got their first rule. A first rule applies retroactively, so it is not a limit change and need not be on the first
     * page.
     */
    void firstLimits(List<QuantityText> all) throws IOException {
        limitTable("First limits", all, true);
    }

    /** Writes a table of limit changes. Sensors with the same change, such as from a rule with a pattern, share a row. */
    private void limitTable(String title, List<QuantityText> all, boolean ofFirstRules) throws IOException {
        Map<LimitChange, List<String>> sensors = new LinkedHashMap<>();
        for (QuantityText text : all) {
            List<AllowedRange.Term> terms = text.summary().range().terms();
            for (int i = 0; i < terms.size(); i++) {
                AllowedRange.Term term = terms.get(i);
                AllowedRange.Term earlier = terms.get(Math.max(0, i - 1));
                // A first rule set after the period leaves a single term, but must still be listed.
                boolean isChange = i > 0 || (terms.size() == 1 && term.isBeforeFirstRule());
                if (isChange && earlier.isBeforeFirstRule() == ofFirstRules) {
                    String before = ofFirstRules ? "none; the first rule applies retroactively" : text.limits(earlier);
                    sensors.computeIfAbsent(new LimitChange(term.setAt(), text.summary().meaning().label(), before, text.limits(term),
                            term.by()), change -> new ArrayList<>()).add(isolated(text.summary().sensor().name()));
                }
            }
        }
        List<List<String>> rows = sensors.keySet().stream().sorted(Comparator.comparingLong(LimitChange::at))
                .map(change -> List.of(period.moment(change.at), String.join(", ", sensors.get(change)), html(change.quantity),
                        html(change.before), html(change.after), isolated(change.by))).toList();
        HtmlTable.titled(out, title, List.of(Column.time("When"), Column.text("Sensor"), Column.time("Quantity"),
                Column.text("Before"), Column.text("After"), Column.text("By")), rows);
    }

    /** Writes the table of daily checks, if there are any. Future days, and days before the first sensor, are not flagged as unchecked. */
    void checks(List<DailyCheck> checks, List<QuantityText> all, long now) throws IOException {
        long since = all.stream().mapToLong(text -> text.summary().total().recordedSince().orElse(period.from())).min().orElse(0);
        List<List<String>> rows = new ArrayList<>();
        for (ReportPeriod.Day day : checks.isEmpty() ? List.<ReportPeriod.Day>of() : period.days()) {
            String done = checks.stream().filter(check -> check.at() >= day.from() && check.at() < day.to())
                    .map(check -> ReportText.time(check.at(), period.zone(), ReportText.CLOCK) + " by " + isolated(check.by()))
                    .collect(Collectors.joining(", "));
            if ((day.to() > since && day.from() < now) || !done.isEmpty()) {
                rows.add(List.of(period.name(day), done.isEmpty() ? marked("not checked") : done));
            }
        }
        HtmlTable.titled(out, "Daily checks", List.of(Column.time("Day"), Column.text("Checked")), rows);
    }

    /** Lists the undone imports, so that whoever signs the report knows that the statistics omit their rows. */
    void undoneImports(List<PastImport> imports, List<NamedSensor> sensors) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        for (PastImport past : imports.stream().filter(each -> each.undone().isPresent()).toList()) {
            String names = names(past, sensors);
            past.undone().filter(undo -> !names.isEmpty()).ifPresent(
                    undo -> rows.add(List.of(period.moment(undo.timeMs()), names, isolated(past.summary()), isolated(undo.author()))));
        }
        HtmlTable.titled(out, "Imports that were undone", List.of(Column.time("When"), Column.text("Sensor"), Column.text("Omitted import"),
                Column.text("By")), rows);
    }

    private String names(PastImport past, List<NamedSensor> sensors) {
        return sensors.stream().filter(sensor -> past.spans().stream().anyMatch(span -> countsFor(sensor, span)))
                .map(sensor -> isolated(sensor.name())).collect(Collectors.joining(", "));
    }

    private boolean countsFor(NamedSensor sensor, ImportSpan span) {
        long from = Math.max(span.from(), period.from());
        long to = Math.min(span.to(), period.to() - 1) + 1;
        return sensor.life().stints().stream().anyMatch(stint -> stint.id().equals(span.sensor()) && stint.overlaps(from, to));
    }

    /**
     * Lists the changes that make this report differ from one printed at the end of the period. First rules and undone imports have their
     * own tables.
     */
    void laterChanges(List<PastImport> imports, List<NamedSensor> sensors) throws IOException {
        record Change(long at, String sensors, String what, String by) {
        }

        List<Change> changes = new ArrayList<>();
        imports.stream().filter(past -> past.undone().isEmpty())
                .forEach(past -> changes.add(new Change(past.at(), names(past, sensors),
                        past.summary().replaceFirst("^(import of )?", "Import: "), past.by())));
        for (NamedSensor sensor : sensors) {
            String name = isolated(sensor.name());
            for (SensorTimeline.PastNote past : sensor.life().everNoted()) {
                Note note = past.note();
                if (note.excludes() && note.touches(period.from(), period.to())) {
                    String what = period.moment(note.from()) + " to " + period.moment(note.to()) + ": " + note.text();
                    changes.add(new Change(past.written(), name, "Excluded " + what, note.author()));
                    changes.add(new Change(past.removed(), name, "Exclusion removed, " + what, past.removedBy()));
                }
            }
            sensor.life().probes().stream().filter(probe -> probe.stint().overlaps(period.from(), period.to()))
                    .forEach(probe -> changes.add(new Change(probe.named(), name, "Probe " + probe.stint().id()
                            + " was given this name. Its readings count from the time the previous probe stopped reporting.", "")));
        }
        Stream<Change> later = changes.stream().filter(each -> each.at >= period.to() && each.at < Long.MAX_VALUE);
        List<List<String>> rows = later.filter(each -> !each.sensors.isEmpty()).sorted(Comparator.comparingLong(Change::at))
                .map(each -> List.of(period.moment(each.at), each.sensors, isolated(each.what), isolated(each.by))).toList();
        HtmlTable.titled(out, "Changes after the period",
                List.of(Column.time("When"), Column.text("Sensor"), Column.text("What"), Column.text("By")), rows);
    }
}
