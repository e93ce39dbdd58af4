package sensornet.monitor.alarm;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.base.text.DurationText;
import sensornet.domain.choice.BluetoothIds;
import sensornet.domain.health.Finding;
import sensornet.domain.health.Maintenance;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.series.SilenceLimit;
import sensornet.monitor.alarm.book.AlarmBook;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.rule.Condition;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.Selector;
import sensornet.monitor.alarm.rule.Sentences;
import sensornet.monitor.alarm.rule.Spans;

/**
 * Creates findings for the open alarms, and for rules that protect less than they seem to, such as a limit that lacks its minus sign. Every
 * member computes the same list.
 */
record AlarmFindings(WatchList watched, HostPresence presence, Assessment result, AlarmBoard board) {
    private static final DateTimeFormatter MOMENT = DateTimeFormatter.ofPattern("EEE d MMM HH:mm z", Locale.ENGLISH);
    /**
     * A sensor at or below this temperature is assumed to be in a freezer, where an upper limit far above zero is probably a typo. A warmer
     * sensor may just be in a garage in winter, with an upper limit that is meant for summer.
     */
    private static final double FREEZER_CELSIUS = -10;

    /** @param isThermometer tests whether a sensor id belongs to a thermometer */
    List<Finding> all(Predicate<String> isThermometer) {
        List<Finding> found = new ArrayList<>();
        board.alarms().forEach(open -> found.add(alarm(open)));
        SensorStates states = new SensorStates(watched, result, board.alarms());
        List<Finding> pastLimits = states.pastLimits();
        pastLimits.forEach(past -> found.add(past.explainedBy(board.maintenanceOf(past.subject()))));
        found.addAll(states.lostProbes());
        Set<String> reported = Stream.concat(board.alarms().stream().map(AlarmBoard.Open::name), pastLimits.stream().map(Finding::subject))
                .collect(Collectors.toSet());
        found.addAll(silences(board.quiet().stream().filter(one -> !reported.contains(result.names.name(one.id()))).toList()));
        board.rules().stream().filter(listed -> listed.sensors() == 0).forEach(listed -> found.add(withoutSensor(listed.rule())));
        watched.sensors().stream().sorted(Comparator.comparing(sensor -> sensor.name)).forEach(sensor -> {
            if (!sensor.hasLimits() && sensor.series().stream().anyMatch(t -> t.lastSign() != null && isThermometer.test(t.owner.id))) {
                found.add(Finding.trouble("no_limit", sensor.name,
                        sensor.name + " has rules but no limit, so it raises no alarm if it gets too warm or too cold",
                        "add a limit with peer alarm add (see peer alarm suggest)"));
            }
            sensor.series().forEach(series -> farLimit(sensor.name, series).ifPresent(found::add));
            longSilenceLimit(sensor).ifPresent(found::add);
        });
        board.retired().stream().filter(this::isInService).forEach(host -> found.add(retiredInService(host)));
        // Snoozes are deliberate, so they come after the unintended problems: a display may show only the first few findings.
        board.snoozes().forEach(snooze -> found.add(snoozed(snooze)));
        List<String> unmonitored = board.unwatched().stream().map(result.names::name)
                .filter(name -> !BluetoothIds.isThermometer(name)).sorted().toList();
        if (!unmonitored.isEmpty()) {
            found.add(Finding.advice(Finding.UNWATCHED, Sentences.some(unmonitored),
                    "no rule monitors " + Sentences.some(unmonitored) + ", so those readings cannot raise an alarm",
                    "add limits with peer alarm add (see peer alarm suggest), or hide unneeded sensors with peer hide"));
        }
        int unnamed = board.unwatched().size() - unmonitored.size();
        if (unnamed > 0) {
            found.add(Finding.advice(Finding.UNNAMED, "", "the group has detected " + BluetoothIds.countUnnamed(unnamed),
                    "on the dashboard, press 'Name it' for your own thermometers, and 'Not mine' for the others"));
        }
        return found;
    }

    /** Returns whether a retired host is still in use: it is running, and has a notification channel or a monitored sensor. */
    private boolean isInService(String host) {
        if (!presence.isMember(host)) {
            return false;
        }
        boolean hasMonitoredSensor = watched.activeSeries().stream().filter(WatchedSeries::isExpected)
                .anyMatch(series -> series.owner.host().equals(host));
        return hasMonitoredSensor || !presence.isObserver(host);
    }

    private static Finding retiredInService(String host) {
        return Finding.advice("host_retired", host, "host " + host + " is running but retired, so you get no alarm if it fails",
                "run peer retire " + host + " --undo, unless you are about to switch it off;"
                        + " a host that is often switched off should have no channel and no monitored sensor");
    }

    private Finding withoutSensor(Rule rule) {
        return Finding.trouble("rule_without_sensor", rule.text(), "the rule '" + rule.text() + "' monitors no sensor",
                "connect the sensor, or correct the rule with peer alarm edit")
                .meaning("a rule for " + rule.subject().currentName(result.names) + " monitors no sensor, so it cannot raise an alarm");
    }

    private Finding snoozed(AlarmBoard.Snooze snooze) {
        String end = MOMENT.format(Instant.ofEpochMilli(snooze.until()).atZone(result.zone))
                + (snooze.untilRecovered() ? " at the latest" : "");
        return Finding.trouble(Finding.SNOOZED, snooze.name(), snooze.name() + " is snoozed until " + end,
                "wait, or end the snooze with peer alarm snooze \"" + result.names.name(snooze.subject()) + "\" 0")
                .explainedBy(snooze.untilRecovered() ? board.maintenanceOf(snooze.name()) : List.of());
    }

    private List<Finding> silences(List<AlarmBoard.QuietSensor> quiet) {
        Map<Boolean, List<AlarmBoard.QuietSensor>> hasOtherProbe = quiet.stream()
                .collect(Collectors.partitioningBy(AlarmBoard.QuietSensor::hasOtherProbe));
        return Stream.of(silence("silent, and therefore not monitored: ", hasOtherProbe.get(false)),
                silence("one probe is silent, but the other still reports: ", hasOtherProbe.get(true))).flatMap(Optional::stream).toList();
    }

    private Optional<Finding> silence(String what, List<AlarmBoard.QuietSensor> quiet) {
        if (quiet.isEmpty()) {
            return Optional.empty();
        }
        String some = Sentences.some(quiet.stream().map(AlarmBoard.QuietSensor::name).sorted().toList());
        List<Maintenance> windows = quiet.stream().flatMap(one -> board.maintenanceOf(result.names.name(one.id())).stream()).toList();
        return Optional.of(Finding.trouble(Finding.QUIET, some, what + some, "check the power, cable or radio link")
                .explainedBy(windows.size() == quiet.size() ? windows : List.of()));
    }

    /**
     * Returns advice if the sensor must be silent for a long time before it raises an alarm. This timeout is learned from the pauses
     * between its readings; a timeout that the user has set gets no advice.
     */
    private Optional<Finding> longSilenceLimit(WatchedSensor sensor) {
        Stream<WatchedSeries> learning = sensor.series().stream()
                .filter(series -> series.newest() != null && !series.rules().onValues().isEmpty())
                .filter(series -> !ColumnMeaning.of(series.column).isHousekeeping() && series.silence(result.now).terms().setMs() == 0);
        Optional<SilenceLimit> longest = learning.map(WatchedSeries::silence).max(Comparator.comparingLong(SilenceLimit::millis));
        return longest.filter(limit -> limit.millis() > SilenceLimit.LONG_MS).map(limit -> adviceOnPauses(sensor.name, limit));
    }

    private static Finding adviceOnPauses(String sensor, SilenceLimit limit) {
        String wait = DurationText.words(DurationText.rounded(limit.millis()));
        long hours = limit.usualMs() * 5 / 4 / Spans.HOUR + 1; // Suggest a limit safely above the sensor's usual interval.
        return Finding.advice("silence_limit_long", sensor,
                sensor + " has long pauses between readings, so it raises an alarm only after " + wait + " of silence",
                "make it report more often, or set its silence limit with peer alarm add '"
                        + new Selector(sensor) + " silent for " + hours + "h'");
    }

    /** Returns the finding for an open alarm. An acknowledged alarm keeps its severity, because its cause is not fixed yet. */
    private Finding alarm(AlarmBoard.Open open) {
        String subject = AlarmBook.subject(open.alarm().source(), result.names);
        String handling = open.isSnoozed() ? " (snoozed)" : "";
        AlarmBoard.Acknowledgement ack = open.acknowledgement();
        if (ack != null) {
            handling += " (acknowledged by " + ack.author() + (ack.comment().isEmpty() ? "" : ": " + ack.comment()) + ")";
        }
        return new Finding("alarm_" + open.alarm().source().kind().word(), Finding.Severity.ALARM, subject, open.alarm().text() + handling,
                handling.isEmpty() ? "check it, and then run peer alarm ack \"" + subject + "\""
                        : "the alarm stays open until its cause is fixed or its rule is removed")
                .explainedBy(board.isMaintenance(open) ? board.maintenanceOf(open.name()) : List.of());
    }

    /**
     * Returns a finding if the limits on this series, taken together, are unlikely ever to raise an alarm. A limit far from the current
     * value may be intended, like a frost limit in summer, so its finding is only advice. A probable typo, such as a freezer's upper limit
     * without its minus sign, gets a higher severity.
     */
    private Optional<Finding> farLimit(String name, WatchedSeries series) {
        List<Rule> rules = series.rules().onValues().stream().filter(rule -> rule.condition() instanceof Condition.Limits).toList();
        if (series.newest() == null || rules.isEmpty()) {
            return Optional.empty();
        }
        List<Condition.Limits> all = rules.stream().map(rule -> (Condition.Limits) rule.condition()).toList();
        double low = all.stream().mapToDouble(Condition.Limits::low).max().orElseThrow();
        double high = all.stream().mapToDouble(Condition.Limits::high).min().orElseThrow();
        Condition.Limits limits = new Condition.Limits(low, high, low, high);
        double value = series.newest().value();
        boolean isCelsius = ColumnMeaning.of(series.rules().quantity()).isCelsius();
        boolean isFar = isCelsius && limits.areFarFrom(value);
        boolean letsFreezerThaw = isFar && value <= FREEZER_CELSIUS && high > 0 && !Double.isFinite(low);
        boolean isTypo = letsFreezerThaw || (isCelsius && limits.lackMinus(value)) || limits.allowEveryPercent(series.rules().quantity());
        if (limits.isBad(value) || (!isTypo && !isFar)) {
            return Optional.empty();
        }
        return Optional.of(new Finding("limit_far", isTypo ? Finding.Severity.TROUBLE : Finding.Severity.ADVICE, name,
                name + " is unlikely to raise an alarm, because its current value is far from its limit: "
                        + Sentences.some(rules.stream().map(rule -> Sentences.limit(rule, result.scale)).toList()),
                "check the sign and the unit with peer alarm edit, or add a closer limit"));
    }
}
