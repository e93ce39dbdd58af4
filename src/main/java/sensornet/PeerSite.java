package sensornet;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import sensornet.alarm.PresentState;
import sensornet.alarm.Rule;
import sensornet.base.Counters;
import sensornet.base.text.DurationText;
import sensornet.catalog.Catalog;
import sensornet.internal.choice.GroupSetting;
import sensornet.internal.health.Finding;
import sensornet.internal.health.FindingList;
import sensornet.internal.message.SensorLabel;
import sensornet.internal.message.WatchedSite;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.quantity.TemperatureScale;
import sensornet.logbook.Logbook;
import sensornet.query.SensorTable;

/** What the buttons of a message may do with this peer. */
final class PeerSite implements WatchedSite {
    private static final int MOST_QUANTITIES = 4;

    private final String group;
    private final Logbook logbook;
    private final Supplier<PeerAlarms> alarms;
    private final Supplier<FindingList> findings;
    private final Supplier<Catalog> catalog;
    private final SensorTable values;
    private volatile Counters counters = new Counters();

    PeerSite(String group, Logbook logbook, Supplier<PeerAlarms> alarms, Supplier<FindingList> findings, Supplier<Catalog> catalog,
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
        return new SensorLabel(names.name(sensor), names.place(sensor).orElse(""));
    }

    @Override
    public List<String> acknowledge(Map<String, Double> shown, String by) {
        return alarms.get().acknowledgeExactly(shown, by);
    }

    @Override
    public String status() {
        FindingList found = findings.get();
        List<String> lines = new ArrayList<>();
        lines.add(found.verdict() + (found.of(Finding.Severity.ALARM).isEmpty() ? " No alarm is open." : ""));
        found.of(Finding.Severity.ALARM).stream().map(alarm -> "ALARM: " + alarm.text()).distinct().forEach(lines::add);
        found.of(Finding.Severity.TROUBLE).forEach(trouble -> lines.add(trouble.line()));
        lines.addAll(present(Set.of(), "ago"));
        found.of(Finding.Severity.ADVICE).forEach(advice -> lines.add("Advice: " + advice.text())); // last, where a phone cuts
        return String.join("\n", lines);
    }

    @Override
    public List<String> lastValues() {
        List<String> lines = new ArrayList<>(present(alarms.get().limits(List.of()).keySet(), "earlier"));
        lines.add(0, "Last values, on " + LocalDateTime.now().format(DateTimeFormatter.ofPattern("d MMM HH:mm:", Locale.ENGLISH)));
        return lines.size() > 1 ? lines : List.of();
    }

    /** A line for each sensor, those ids first. The word follows the age of a value that is not good. */
    private List<String> present(Set<String> first, String ago) {
        Catalog names = catalog.get();
        TemperatureScale scale = GroupSetting.scale(logbook);
        Map<String, PresentState> states = alarms.get().states();
        return names.listed(values.sensors(), false).stream().sorted(Comparator.comparing(sensor -> !first.contains(sensor.id())))
                .map(sensor -> names.name(sensor.id()) + ": " + present(sensor, scale)
                        + remark(sensor, names.name(sensor.id()), states, ago)).toList();
    }

    private static String present(SensorTable.Last sensor, TemperatureScale scale) {
        List<String> amounts = new ArrayList<>();
        sensor.forEach((column, value) -> {
            ColumnMeaning meaning = ColumnMeaning.of(column);
            if (!value.isEmpty() && amounts.size() < MOST_QUANTITIES && (amounts.isEmpty() || !meaning.isHousekeeping())) {
                amounts.add((column.equals(Rule.TEMPERATURE) ? "" : meaning.label() + " ")
                        + meaning.reading(Double.parseDouble(value), scale));
            }
        });
        return amounts.isEmpty() ? "no value" : String.join(", ", amounts);
    }

    /** Only a value that is good needs no age. */
    private static String remark(SensorTable.Last sensor, String name, Map<String, PresentState> states, String ago) {
        Instant now = Instant.now();
        String age = DurationText.words(now.toEpochMilli() - sensor.pace().heard()) + " " + ago + ")";
        return switch (PresentState.of(name, states, sensor.quietSince(now) != null)) {
            case ALARM -> " (alarm, " + age;
            case PAST_LIMIT -> " (past its limit, " + age;
            case SILENT -> " (silent, " + age;
            case OK, NO_RULE -> "";
        };
    }
}
