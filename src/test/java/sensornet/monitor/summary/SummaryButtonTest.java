package sensornet.monitor.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.Finding;
import sensornet.domain.health.FindingList;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.ErrandContext;
import sensornet.monitor.notify.Notices;
import sensornet.monitor.notify.StandIn;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.SensorLabel;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.MemoryLogbooks;

/** Checks which alarms a summary's Acknowledge button covers, after the summary has passed through the logbook. */
class SummaryButtonTest {
    @Test
    void buttonAcknowledgesListedAlarmsEvenIfTheirTextOmitsTheName() throws IOException {
        Edit summary = summary(open("Freezer 1", "too warm"), open("attic", "missing"));
        assertEquals(List.of("Freezer 1", "attic"), acknowledged(summary, "Freezer 1", "attic"));
    }

    @Test
    void buttonSkipsASensorWhoseNameIsOnlyPartOfAListedName() throws IOException {
        assertEquals(List.of("Freezer 1"), acknowledged(summary(open("Freezer 1", "Freezer 1 is warm")), "Freezer", "Freezer 1"));
    }

    @Test
    void buttonAcknowledgesNothingIfTheSummaryListsNoOpenAlarm() throws IOException {
        assertEquals(List.of(), acknowledged(summary(Finding.advice("k", "Fridge", "Fridge has long pauses", "")), "Fridge", ""));
    }

    @Test
    void alarmThatIsCountedButNotListedIsNotAcknowledged() throws IOException {
        Edit summary = summary(Stream.of("A", "B", "C", "D", "E", "F").map(name -> open(name, "warm")).toArray(Finding[]::new));
        assertEquals(List.of("E"), acknowledged(summary, "E", "F"));
    }

    @Test
    void anAlarmThatDoesNotFitTheMessageIsNotAcknowledged() throws IOException {
        Edit summary = summary(Stream.of("A", "B", "C", "D", "E").map(name -> open(name, "ü".repeat(200))).toArray(Finding[]::new));
        assertEquals(List.of("A"), acknowledged(summary, "A", "E"));
    }

    @Test
    void storedSummaryWithoutAlarmSubjectsIsSentAndAcknowledgesNothing() throws IOException {
        Map<String, String> fields = new HashMap<>(summary(open("Freezer 1", "Freezer 1 is warm")).fields());
        fields.remove("alarms");
        assertEquals(List.of(), acknowledged(Edit.put(Memo.KIND, "daily", fields), "Freezer 1", "Fridge"));
    }

    private static Finding open(String name, String text) {
        return new Finding("alarm_limit", Finding.Severity.ALARM, name, text, "");
    }

    private static Edit summary(Finding... findings) {
        SummaryFacts facts = new SummaryFacts(0, 1, List.of(), List.of(), List.of(), new FindingList(List.of(findings)));
        SummaryText text = SummaryText.of("Day", facts, ZoneOffset.UTC, TemperatureScale.C);
        return new Memo(Notice.digest(""), "daily", text.title(), text.text(), "", true, "", text.alarmSubjects()).edit();
    }

    /** Sends the summary while each of the names has an open alarm, and returns the names that its button covers. */
    private static List<String> acknowledged(Edit summary, String... names) throws IOException {
        Memo memo = Memo.of(new MemoryLogbooks(() -> 1L).restart("a", true).append("", summary)).orElseThrow();
        ErrandContext context = new ErrandContext();
        Stream.of(names).forEach(name -> context.ringing.put(Notice.digest(name), new SensorLabel(name, "")));
        try (StandIn server = new StandIn()) {
            Notices.sender("ntfy://" + server.address() + "/lab?reply=yes").perform(new Errand.Tell(memo), context);
            String buttons = String.valueOf(server.last().headers().getFirst("X-Actions"));
            return Pattern.compile("\"ack ([^\"]*)").matcher(buttons).results().flatMap(ids -> Stream.of(ids.group(1).split(" ")))
                    .map(id -> context.ringing.get(id).name()).toList();
        }
    }
}
