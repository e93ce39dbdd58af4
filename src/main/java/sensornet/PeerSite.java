package sensornet;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import sensornet.base.Counters;
import sensornet.base.text.DurationText;
import sensornet.domain.choice.GroupSetting;
import sensornet.domain.health.Finding;
import sensornet.domain.health.FindingList;
import sensornet.domain.health.Maintenance;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.monitor.alarm.notice.PresentState;
import sensornet.monitor.alarm.notice.ProbeRole;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.Sentences;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.catalog.LiveCatalog;
import sensornet.monitor.catalog.SensorProbes;
import sensornet.monitor.notify.message.SensorLabel;
import sensornet.monitor.notify.message.WatchedSite;
import sensornet.monitor.query.SensorTable;
import sensornet.replication.logbook.Logbook;

/** Gives notifications and their buttons access to this peer: sensor labels, current values, status and acknowledgements. */
final class PeerSite implements WatchedSite {
    private static final int MAX_QUANTITIES = 4;

    private final String group;
    private final Logbook logbook;
    private final Supplier<PeerAlarms> alarms;
    private final Supplier<FindingList> findings;
    private final LiveCatalog catalog;
    private final SensorTable values;
    private volatile Counters counters = new Counters();

    PeerSite(String group, Logbook logbook, Supplier<PeerAlarms> alarms, Supplier<FindingList> findings, LiveCatalog catalog,
            SensorTable values) {
        this.group = group;
        this.logbook = logbook;
        this.alarms = alarms;
        this.findings = findings;
        this.catalog = catalog;
        this.values = values;
    }

    void countIn(Counters ofPeer) {
        counters = ofPeer;
    }

    @Override
    public void count(String name) {
        counters.count(name);
    }

    @Override
    public String group() {
        return group;
    }

    @Override
    public SensorLabel label(String sensor) {
        Catalog names = catalog.get();
        return new SensorLabel(names.name(sensor), names.place(sensor).orElse(""), names.instruction(sensor).orElse(""));
    }

    @Override
    public List<String> acknowledge(Map<String, Double> shown, String by) {
        return alarms.get().acknowledgeExactly(shown, by);
    }

    @Override
    public String status() {
        FindingList all = findings.get();
        FindingList found = all.unplanned();
        List<Maintenance> windows = all.maintenance();
        List<String> lines = new ArrayList<>();
        lines.add(verdict(found, windows.size()) + (found.of(Finding.Severity.ALARM).isEmpty() ? " No alarm is open." : ""));
        found.of(Finding.Severity.ALARM).stream().map(alarm -> "ALARM: " + alarm.text()).distinct().forEach(lines::add);
        found.of(Finding.Severity.TROUBLE).forEach(trouble -> lines.add(trouble.line()));
        windows.forEach(window -> lines.add(window.line(end -> Sentences.clock(end, System.currentTimeMillis(), ZoneId.systemDefault()))));
        lines.addAll(valueLines(Set.of(), "ago", windows.stream().map(Maintenance::sensor).toList()));
        // Advice comes last, because a phone may truncate the message.
        found.of(Finding.Severity.ADVICE).forEach(advice -> lines.add("Advice: " + advice.text()));
        return String.join("\n", lines);
    }

    private static String verdict(FindingList unplanned, int inMaintenance) {
        if (inMaintenance == 0) {
            return unplanned.verdict();
        }
        String planned = inMaintenance + (inMaintenance == 1 ? " sensor is" : " sensors are") + " in maintenance.";
        return unplanned.isWell() ? planned : unplanned.verdict() + " " + planned;
    }

    @Override
    public List<String> lastValues() {
        List<String> lines = new ArrayList<>(valueLines(alarms.get().monitoredIds(), "earlier", List.of()));
        lines.add(0, "Last values, on " + LocalDateTime.now().format(DateTimeFormatter.ofPattern("d MMM HH:mm:", Locale.ENGLISH)));
        return lines.size() > 1 ? lines : List.of();
    }

    /**
     * Returns a line of current values for each expected probe of each listed sensor.
     *
     * @param first the ids of the sensors to list first
     * @param ageSuffix the word that follows a value's age in a remark: "ago" or "earlier"
     */
    private List<String> valueLines(Set<String> first, String ageSuffix, List<String> inMaintenance) {
        Catalog names = catalog.get();
        TemperatureScale scale = GroupSetting.scale(logbook);
        Map<String, PresentState> states = alarms.get().states();
        List<SensorTable.Last> all = values.sensors();
        SensorProbes probes = new SensorProbes(names, all, alarms.get().roles());
        List<Rule> rules = AlarmRecords.rules(logbook);
        Instant now = Instant.now();
        List<String> lines = new ArrayList<>();
        for (SensorTable.Last sensor : names.listed(all, false).stream()
                .sorted(Comparator.comparing(each -> !first.contains(each.id()))).toList()) {
            String name = names.name(sensor.id());
            PresentState state = PresentState.of(name, states, sensor.quietSince(now) != null);
            List<SensorTable.Last> own = probes.expected(sensor);
            for (SensorTable.Last probe : own) {
                boolean hasStopped = own.size() > 1 && probes.role(probe) != ProbeRole.LIVING;
                String age = DurationText.words(now.toEpochMilli() - probe.pace().heard()) + " " + ageSuffix;
                PresentState ofProbe = hasStopped ? PresentState.SILENT : state;
                String remark = inMaintenance.contains(name) ? "in maintenance" : remark(ofProbe, own.size());
                lines.add(SensorProbes.label(name, probe.id(), own.size()) + ": " + formatValues(probe, rules, scale)
                        + (remark.isEmpty() ? "" : " (" + remark + ", " + age + ")"));
            }
        }
        return lines;
    }

    /** Formats a probe's measurements, monitored ones first. A value such as the battery level appears only if nothing else does. */
    private String formatValues(SensorTable.Last sensor, List<Rule> rules, TemperatureScale scale) {
        Map<String, String> given = new LinkedHashMap<>();
        sensor.forEach(given::put);
        given.values().removeIf(String::isEmpty);
        List<String> monitored = AlarmRecords.limitedColumns(rules, sensor.id(), given.keySet(), catalog);
        List<ColumnMeaning> ordered = given.keySet().stream().map(ColumnMeaning::of)
                .sorted(Comparator.comparing(ColumnMeaning::isHousekeeping).thenComparing(each -> !monitored.contains(each.column())))
                .toList();
        List<String> amounts = new ArrayList<>();
        for (ColumnMeaning meaning : ordered) {
            if (amounts.size() < MAX_QUANTITIES && (amounts.isEmpty() || !meaning.isHousekeeping())) {
                amounts.add(formatValue(meaning, Double.parseDouble(given.get(meaning.column())), scale));
            }
        }
        return amounts.isEmpty() ? "no value" : String.join(", ", amounts);
    }

    /** Formats one value, such as "-18 °C", "humidity 40 %" or "door open". */
    private static String formatValue(ColumnMeaning meaning, double value, TemperatureScale scale) {
        Optional<String> state = meaning.states().flatMap(words -> words.word(value));
        return (meaning.topic() + " " + state.orElseGet(() -> meaning.reading(value, scale))).strip();
    }

    /** Returns the remark for a value, or "". With several probes, "past its limit" names the sensor, as this probe may be in range. */
    private static String remark(PresentState state, int probes) {
        return switch (state) {
            case ALARM -> "alarm";
            case PAST_LIMIT -> probes > 1 ? "the sensor is past its limit" : "past its limit";
            case SILENT -> "silent";
            case OK, NO_RULE -> "";
        };
    }
}
