package sensornet.report;

import static sensornet.report.ReportText.isolated;
import static sensornet.report.ReportText.marked;

import java.io.IOException;
import java.io.Writer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import sensornet.base.text.DurationText;
import sensornet.internal.past.Past;
import sensornet.logbook.Logbook;
import sensornet.notify.delivery.Drill;
import sensornet.notify.delivery.PhoneAnswer;
import sensornet.notify.delivery.PhoneAsked;
import sensornet.report.HtmlTable.Column;

/**
 * One drill as the logbook's history has it, so that later changes of people do not alter it.
 *
 * @param asked by target
 * @param tappedAt by target: when the button of this very drill was first tapped
 */
record PastDrill(long at, Map<String, PhoneAsked> asked, Map<String, Long> tappedAt) {
    private static final Past.Index<Drill> HELD = new Past.Index<>(Set.of(Drill.KIND), event -> Drill.of(event).filter(d -> !d.isPutOff()));
    /** In these two, the outline is the id of the message. */
    private static final Past.Index<String> ASKED = new Past.Index<>(Set.of(PhoneAsked.KIND),
            event -> PhoneAsked.of(event).map(asked -> asked.drill().key()));
    private static final Past.Index<String> ANSWERED = new Past.Index<>(Set.of(PhoneAnswer.KIND),
            event -> PhoneAnswer.of(event).map(answer -> answer.messages().get(0)));

    /** Those from {@code from} up to before {@code to}, oldest first. Both sides of a cut may have written one. */
    static List<PastDrill> between(Logbook logbook, long from, long to) {
        return Past.ask(logbook, past -> {
            Map<String, PastDrill> byKey = new LinkedHashMap<>();
            past.each(HELD, entry -> {
                Drill drill = entry.outline();
                if (drill.at() >= from && drill.at() < to) {
                    byKey.putIfAbsent(drill.key(), new PastDrill(drill.at(), new TreeMap<>(), new TreeMap<>()));
                }
            });
            past.each(ASKED, entry -> Optional.ofNullable(byKey.get(entry.outline()))
                    .ifPresent(drill -> PhoneAsked.of(entry.event()).ifPresent(drill::add)));
            past.each(ANSWERED, entry -> Optional.ofNullable(byKey.get(entry.outline()))
                    .ifPresent(drill -> PhoneAnswer.of(entry.event()).ifPresent(drill::add)));
            return byKey.values().stream().sorted(Comparator.comparingLong(PastDrill::at)).toList();
        });
    }

    private void add(PhoneAsked phone) {
        asked.merge(phone.target(), phone, (one, other) -> one.takenAt() <= other.takenAt() ? one : other);
    }

    private void add(PhoneAnswer answer) {
        tappedAt.merge(answer.target(), answer.at(), Math::min);
    }

    static void write(Writer out, List<PastDrill> drills, ReportPeriod period) throws IOException {
        HtmlTable.titled(out, "Alarm drills", List.of(Column.time("When"), Column.text("Who was asked, and how soon they answered")),
                drills.stream().map(drill -> List.of(period.moment(drill.at), drill.outcome())).toList());
    }

    private String outcome() {
        if (asked.isEmpty()) {
            return marked("no phone was reached");
        }
        return asked.values().stream().sorted(Comparator.comparing(PhoneAsked::channel, String.CASE_INSENSITIVE_ORDER))
                .map(phone -> isolated(phone.channel()) + ": " + answerOf(phone)).collect(Collectors.joining("; "));
    }

    private String answerOf(PhoneAsked phone) {
        Long tap = tappedAt.get(phone.target());
        if (tap == null) {
            return marked("no answer");
        }
        long minutes = TimeUnit.MILLISECONDS.toMinutes(tap - phone.takenAt());
        return minutes < 1 ? "within a minute" : "after " + DurationText.words(TimeUnit.MINUTES.toMillis(minutes));
    }
}
