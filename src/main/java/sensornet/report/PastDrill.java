package sensornet.report;

import static sensornet.report.ReportText.isolated;
import static sensornet.report.ReportText.marked;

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
import sensornet.internal.past.Past;
import sensornet.logbook.Logbook;
import sensornet.notify.delivery.Drill;
import sensornet.notify.delivery.DrillSent;
import sensornet.notify.delivery.PhoneAnswer;
import sensornet.report.HtmlTable.Column;

/**
 * One drill as the logbook's history has it, so that later changes of people do not alter it.
 *
 * @param phones see {@link Drill#phones}
 * @param takenAt by target: when the server first took its message
 * @param tappedAt by target: when the button of this very drill was first tapped
 */
record PastDrill(long at, Map<String, String> phones, Map<String, Long> takenAt, Map<String, Long> tappedAt) {
    private static final Past.Index<Long> HELD = new Past.Index<>(Set.of(Drill.KIND),
            event -> Drill.of(event).filter(drill -> !drill.isPutOff()).map(Drill::at));
    /** In these two, the outline is the id of the message. */
    private static final Past.Index<String> ASKED = new Past.Index<>(Set.of(DrillSent.KIND),
            event -> DrillSent.of(event).map(DrillSent::drill));
    private static final Past.Index<String> ANSWERED = new Past.Index<>(Set.of(PhoneAnswer.KIND),
            event -> PhoneAnswer.of(event).map(answer -> answer.messages().get(0)));

    /** Those from {@code from} up to before {@code to}, oldest first. Both sides of a cut may have written one. */
    static List<PastDrill> between(Logbook logbook, long from, long to) {
        return Past.ask(logbook, past -> {
            Map<String, PastDrill> byKey = new HashMap<>();
            past.each(HELD, entry -> {
                if (entry.outline() >= from && entry.outline() < to) {
                    Drill drill = Drill.of(entry.event()).orElseThrow();
                    byKey.putIfAbsent(drill.key(), new PastDrill(drill.at(), new HashMap<>(), new HashMap<>(), new HashMap<>()));
                    byKey.get(drill.key()).phones.putAll(drill.phones());
                }
            });
            past.each(ASKED, entry -> Optional.ofNullable(byKey.get(entry.outline()))
                    .ifPresent(drill -> DrillSent.of(entry.event()).ifPresent(drill::add)));
            past.each(ANSWERED, entry -> Optional.ofNullable(byKey.get(entry.outline()))
                    .ifPresent(drill -> PhoneAnswer.of(entry.event()).ifPresent(drill::add)));
            return byKey.values().stream().sorted(Comparator.comparingLong(PastDrill::at)).toList();
        });
    }

    private void add(DrillSent asked) {
        takenAt.merge(asked.target(), asked.takenAt(), Math::min);
    }

    private void add(PhoneAnswer answer) {
        tappedAt.merge(answer.target(), answer.at(), Math::min);
    }

    static void write(Writer out, List<PastDrill> drills, ReportPeriod period) throws IOException {
        HtmlTable.titled(out, "Alarm drills", List.of(Column.time("When"), Column.text("Recipients and response times")),
                drills.stream().map(drill -> List.of(period.moment(drill.at), drill.outcome())).toList());
    }

    /** As HTML. */
    String outcome() {
        return phones.entrySet().stream().sorted(Map.Entry.comparingByValue(String.CASE_INSENSITIVE_ORDER))
                .map(phone -> isolated(phone.getValue()) + ": " + answerOf(phone.getKey())).collect(Collectors.joining("; "));
    }

    private String answerOf(String target) {
        if (!tappedAt.containsKey(target)) {
            return marked(takenAt.containsKey(target) ? "no answer" : "could not be sent");
        }
        if (!takenAt.containsKey(target)) {
            return "answered"; // its sender died before it had recorded the time
        }
        long minutes = TimeUnit.MILLISECONDS.toMinutes(tappedAt.get(target) - takenAt.get(target));
        return minutes < 1 ? "within a minute" : "after " + DurationText.words(TimeUnit.MINUTES.toMillis(minutes));
    }
}
