package sensornet.cli.command;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.base.text.DurationText;
import sensornet.cli.common.Table;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.monitor.alarm.rule.RuleSuggestion;

/** Formats a peer's alarm responses as text, in this host's time zone. A malformed response may cause a RuntimeException. */
final class AlarmTables {
    private static final int MAX_IN_STATUS = 20;
    private static final int MAX_QUIET = 5;

    private AlarmTables() {
    }

    static List<Map<?, ?>> objects(Map<?, ?> answer, String name) {
        return answer.get(name) instanceof List<?> all ? all.stream().<Map<?, ?>>map(one -> (Map<?, ?>) one).toList() : List.of();
    }

    /** Returns the alarm lines of the {@code status} command, or "" if there are none. */
    static String status(Map<?, ?> board) {
        return state(board, MAX_IN_STATUS, alarm -> "")
                + (board.get("coverage") instanceof String sentence ? Table.printable(sentence) + "\n" : "");
    }

    static String list(Map<?, ?> board) {
        Table rules = new Table(">", "rule", ">sensors", "added by");
        objects(board, "rules").forEach(rule -> rules.row(rule.get("number"),
                rule.get(rule.containsKey("editable") ? "editable" : "rule"), rule.get("sensor_count"), rule.get("by")));
        return (objects(board, "rules").isEmpty() ? "The group has no rules. Add one, such as: alarm add 'freezer above -15 for 20m'\n"
                : rules)
                + "\n" + (objects(board, "alarms").isEmpty() ? "No alarm is open.\n" : "")
                + state(board, Integer.MAX_VALUE, AlarmTables::details) + problems(board) + silenceLimits(board) + coverage(board);
    }

    /** Returns one line per silence limit, longest first, with the sensors that have that limit. */
    private static String silenceLimits(Map<?, ?> board) {
        Map<Long, List<String>> sensors = new TreeMap<>(Comparator.reverseOrder());
        if (board.get("silence_limits") instanceof Map<?, ?> limits) {
            limits.forEach((id, seconds) -> sensors.computeIfAbsent(DurationText.rounded(((Number) seconds).longValue() * 1000),
                    ms -> new ArrayList<>()).add(name(id, board)));
        }
        return sensors.entrySet().stream().map(each -> Table.printable("Silence limit (alarm after " + DurationText.words(each.getKey())
                + " without a reading): " + String.join(", ", each.getValue())) + "\n").collect(Collectors.joining());
    }

    /** Returns the sensor's name from the response, or else its id. */
    private static String name(Object id, Map<?, ?> answer) {
        return String.valueOf(answer.get("names") instanceof Map<?, ?> names && names.containsKey(id) ? names.get(id) : id);
    }

    private static String coverage(Map<?, ?> board) {
        List<?> ids = (List<?>) board.get("unwatched");
        String text = String.valueOf(board.get("coverage"));
        if (!ids.isEmpty()) {
            String more = ids.size() > MAX_IN_STATUS ? " and more" : "";
            text += ": " + ids.stream().limit(MAX_IN_STATUS).map(id -> name(id, board)).collect(Collectors.joining(", ")) + more;
        }
        return Table.printable(text) + "\n";
    }

    static List<RuleSuggestion> suggestions(Map<?, ?> answer) {
        return objects(answer, "suggestions").stream().map(one -> new RuleSuggestion((String) one.get("sensor"), (String) one.get("name"),
                (String) one.get("rule"), (String) one.get("text"))).toList();
    }

    /** Returns the lines under an open alarm: its instruction and each channel's delivery state, worded as on the dashboard. */
    private static String details(Map<?, ?> alarm) {
        return Stream.concat(Stream.ofNullable(alarm.get("instruction")).map(text -> "What to do: " + text),
                objects(alarm, "told").stream().map(AlarmTables::deliveryText))
                .map(line -> "    " + Table.printable(line) + "\n").collect(Collectors.joining());
    }

    private static String deliveryText(Map<?, ?> delivery) {
        Object who = delivery.get("channel");
        Object at = delivery.get("at");
        return switch (String.valueOf(delivery.get("state"))) {
            case "sent" -> "Sent to " + who + " at " + time(at) + ".";
            case "failing" -> "A message to " + who + " is waiting because sending fails.";
            case "due" -> Instant.parse((String) at).isAfter(Instant.now())
                    ? who + " will be notified at " + time(at) + " unless somebody acknowledges."
                    : "A message to " + who + " is waiting to be sent.";
            default -> "There was no need to notify " + who + ".";
        };
    }

    /** Formats the open alarms, silent sensors and snoozes. {@code below} supplies the lines under each alarm. */
    private static String state(Map<?, ?> board, int maxAlarms, Function<Map<?, ?>, String> below) {
        StringBuilder text = new StringBuilder();
        List<Map<?, ?>> alarms = objects(board, "alarms").stream()
                .sorted(Comparator.comparing(alarm -> alarm.get("acknowledgement") != null)).toList();
        for (Map<?, ?> alarm : alarms.subList(0, Math.min(maxAlarms, alarms.size()))) {
            String held = whyHeldBack(alarm);
            String maintenance = Boolean.TRUE.equals(alarm.get("maintenance")) ? " (in maintenance)" : "";
            if (alarm.get("acknowledgement") instanceof Map<?, ?> ack) {
                line(text, "alarm: " + alarm.get("text") + " (acknowledged by " + acknowledgement(ack) + ")" + maintenance, false);
            } else {
                line(text, "ALARM: " + alarm.get("text") + held + maintenance, true);
            }
            text.append(below.apply(alarm));
        }
        if (alarms.size() > maxAlarms) {
            line(text, "and " + (alarms.size() - maxAlarms) + " more alarms: see alarm list", false);
        }
        List<Map<?, ?>> quiet = objects(board, "quiet");
        if (!quiet.isEmpty()) {
            long more = ((Number) board.get("quiet_count")).longValue() - Math.min(MAX_QUIET, quiet.size());
            line(text, "watched and quiet: " + quiet.stream().limit(MAX_QUIET).map(sensor -> String.valueOf(sensor.get("name")))
                    .collect(Collectors.joining(", ")) + (more > 0 ? " and " + more + " more" : "") + explainQuiet(quiet), false);
        }
        objects(board, "snoozes").forEach(s -> line(text, snoozed(s), false));
        return text.toString();
    }

    /** Returns a suffix that explains the "watched and quiet" line. That released wording must stay, but sounds like good news. */
    private static String explainQuiet(List<Map<?, ?>> quiet) {
        long covered = quiet.stream().filter(sensor -> Boolean.TRUE.equals(sensor.get("has_other_probe"))).count();
        if (covered == quiet.size()) {
            return " (one probe is silent, but the other still reports)";
        }
        return " (silent, and therefore not monitored"
                + (covered == 0 ? ")" : "; another probe still covers " + covered + " of these sensors)");
    }

    private static String snoozed(Map<?, ?> snooze) {
        String comment = snooze.get("comment") instanceof String why && !why.isEmpty() ? " (" + why + ")" : "";
        String early = Boolean.TRUE.equals(snooze.get("until_recovered")) ? ", or until the sensor leaves its range and recovers" : "";
        return "snoozed: " + snooze.get("name") + " until " + time(snooze.get("until")) + early + comment;
    }

    private static String whyHeldBack(Map<?, ?> alarm) {
        if (alarm.get("held_until") == null) {
            return "";
        }
        String why = Boolean.TRUE.equals(alarm.get("snoozed")) ? "snoozed until " : "flapping: no message before ";
        return " (" + why + time(alarm.get("held_until")) + ")";
    }

    private static String problems(Map<?, ?> board) {
        StringBuilder text = new StringBuilder();
        objects(board, "troubles").forEach(t -> line(text, String.valueOf(t.get("text")), Boolean.TRUE.equals(t.get("serious"))));
        return text.toString();
    }

    /** Appends a line, marked with "!" if it is bad news. Only the mark is coloured, so user text is never parsed as markup. */
    static void line(StringBuilder text, String line, boolean isBad) {
        text.append(isBad ? Format.bad("!") + " " : "  ").append(Table.printable(line)).append('\n');
    }

    private static String acknowledgement(Map<?, ?> ack) {
        return ack.get("by") + ("".equals(ack.get("comment")) ? "" : ": " + ack.get("comment"));
    }

    static String history(Map<?, ?> answer) {
        Table table = new Table("since", "state", ">lasted", "sensor or host", ">worst", "rule", "acknowledged by");
        for (Map<?, ?> alarm : objects(answer, "alarms")) {
            List<Map<?, ?>> acks = objects(alarm, "acknowledgements");
            Object sensor = alarm.get("earlier_sensor") != null ? alarm.get("earlier_sensor") : name(alarm.get("sensor"), answer);
            Object subject = alarm.containsKey("host") ? alarm.get("host") : sensor;
            table.row(time(alarm.get("since")), alarm.get("until") == null ? alarm.get("state") : "raised, cleared", lasted(alarm),
                    "".equals(subject) ? "group" : subject, worst(alarm, alarm.get("quantity"), answer), alarm.get("rule"),
                    acks.isEmpty() ? null : acks.stream().map(AlarmTables::acknowledgement).collect(Collectors.joining("; ")));
        }
        return objects(answer, "alarms").isEmpty() ? "The group has had no alarm.\n" : table.toString();
    }

    static String trial(Map<?, ?> answer) {
        long count = ((Number) answer.get("count")).longValue();
        List<Map<?, ?>> alarms = objects(answer, "alarms");
        Table table = new Table("would ring", "sensor", "since", ">lasted", ">worst");
        alarms.forEach(alarm -> table.row(time(alarm.get("raised")), name(alarm.get("sensor"), answer), time(alarm.get("since")),
                alarm.get("until") == null ? "still" : lasted(alarm), worst(alarm, answer.get("quantity"), answer)));
        String times = count == 1 ? "1 time" : count + " times";
        String outcome = count == 0 ? "not have raised an alarm" : "have raised an alarm " + times;
        long readings = ((Number) answer.get("readings")).longValue();
        return Table.printable(String.valueOf(answer.get("text"))) + "\n"
                + "It would " + outcome + " in " + readings + " readings since " + time(answer.get("from")) + ".\n"
                + (count == 0 ? "" : "\n" + table)
                + (count > alarms.size() ? "and " + (count - alarms.size()) + " more\n" : "");
    }

    static String receipts(Map<?, ?> answer) {
        Table table = new Table("channel", "message", "host", "");
        objects(answer, "receipts").forEach(receipt -> table.row(receipt.get("channel"), receipt.get("status"), receipt.get("host"),
                receipt.get("problem") == null ? "" : receipt.get("problem")));
        return table.toString();
    }

    private static String worst(Map<?, ?> alarm, Object quantity, Map<?, ?> answer) {
        TemperatureScale scale = "F".equals(answer.get("show_in")) ? TemperatureScale.F : TemperatureScale.C;
        return alarm.get("worst") instanceof Number n ? ColumnMeaning.of(String.valueOf(quantity)).amount(n.doubleValue(), scale) : null;
    }

    private static String lasted(Map<?, ?> alarm) {
        return alarm.get("until") == null ? null : DurationText.words(Duration.between(Instant.parse((String) alarm.get("since")),
                Instant.parse((String) alarm.get("until"))).toMillis());
    }

    static String time(Object iso) {
        return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss",
                Locale.ROOT).format(Instant.parse((String) iso).atZone(ZoneId.systemDefault()));
    }
}
