package sensornet.monitor.report;

import static sensornet.monitor.report.ReportText.isolated;
import static sensornet.monitor.report.ReportText.marked;

import java.io.IOException;
import java.io.Writer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import sensornet.base.text.DurationText;
import sensornet.monitor.notify.delivery.Drill;
import sensornet.monitor.notify.delivery.DrillSent;
import sensornet.monitor.notify.delivery.PhoneAnswer;
import sensornet.monitor.report.HtmlTable.Column;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.Past;

/**
 * An alarm drill, read from the logbook's history so that later changes to the recipients do not affect it.
 *
 * @param phones the recipients' names by target; see {@link Drill#phones}
 * @param acceptedAt for each target, when the notification server first accepted the message
 * @param tappedAt for each target, when the recipient first tapped this drill's button
 */
record PastDrill(long at, Map<String, String> phones, Map<String, Long> acceptedAt, Map<String, Long> tappedAt) {
    private static final Past.Index<Long> DRILLS = new Past.Index<>(Set.of(Drill.KIND),
            event -> Drill.of(event).filter(drill -> !drill.isPostponed()).map(Drill::at));
    /** Indexes the sent drill messages by message id. {@link #ANSWERED} indexes the answers by the same id. */
    private static final Past.Index<String> SENT = new Past.Index<>(Set.of(DrillSent.KIND),
            event -> DrillSent.of(event).map(DrillSent::drill));
    private static final Past.Index<String> ANSWERED = new Past.Index<>(Set.of(PhoneAnswer.KIND),
            event -> PhoneAnswer.of(event).map(answer -> answer.messages().get(0)));

    /**
     * Returns the drills from {@code from} to {@code to} (exclusive), oldest first. If both sides of a network partition recorded the same
     * drill, their entries are merged.
     */
    static List<PastDrill> between(Logbook logbook, long from, long to) {
        return Past.ask(logbook, past -> {
            Map<String, PastDrill> byKey = new HashMap<>();
            past.each(DRILLS, entry -> {
                if (entry.outline() >= from && entry.outline() < to) {
                    Drill drill = Drill.of(entry.event()).orElseThrow();
                    byKey.putIfAbsent(drill.key(), new PastDrill(drill.at(), new HashMap<>(), new HashMap<>(), new HashMap<>()));
                    byKey.get(drill.key()).phones.putAll(drill.phones());
                }
            });
            past.each(SENT, entry -> Optional.ofNullable(byKey.get(entry.outline()))
                    .ifPresent(drill -> DrillSent.of(entry.event()).ifPresent(drill::add)));
            past.each(ANSWERED, entry -> Optional.ofNullable(byKey.get(entry.outline()))
                    .ifPresent(drill -> PhoneAnswer.of(entry.event()).ifPresent(drill::add)));
            return byKey.values().stream().sorted(Comparator.comparingLong(PastDrill::at)).toList();
        });
    }

    private void add(DrillSent sent) {
        acceptedAt.merge(sent.target(), sent.acceptedAt(), Math::min);
    }

    private void add(PhoneAnswer answer) {
        tappedAt.merge(answer.target(), answer.at(), Math::min);
    }

    static void write(Writer out, List<PastDrill> drills, ReportPeriod period) throws IOException {
        HtmlTable.titled(out, "Alarm drills", List.of(Column.time("When"), Column.text("Recipients and response times")),
                drills.stream().map(drill -> List.of(period.moment(drill.at), drill.outcome())).toList());
    }

    /** Returns each recipient's name and response, as HTML. */
    String outcome() {
        return phones.entrySet().stream().sorted(Map.Entry.comparingByValue(String.CASE_INSENSITIVE_ORDER))
                .map(phone -> isolated(phone.getValue()) + ": " + answerOf(phone.getKey())).collect(Collectors.joining("; "));
    }

    private String answerOf(String target) {
        if (!tappedAt.containsKey(target)) {
            return marked(acceptedAt.containsKey(target) ? "no answer" : "could not be sent");
        }
        if (!acceptedAt.containsKey(target)) {
            return "answered"; // The sending host failed before it recorded the send time.
        }
        long minutes = TimeUnit.MILLISECONDS.toMinutes(tappedAt.get(target) - acceptedAt.get(target));
        return minutes < 1 ? "within a minute" : "after " + DurationText.words(TimeUnit.MINUTES.toMillis(minutes));
    }
}
